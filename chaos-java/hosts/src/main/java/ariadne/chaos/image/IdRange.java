package ariadne.chaos.image;

import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Numbers of users and groups that belong to images alone: nobody else on this machine has files or
 * processes under them. A process of an image that is root there is the first of them here.
 *
 * @param first as this process sees it
 */
record IdRange(int first) implements FileOwners {
  static final int COUNT = 65_536;

  /** Above those that systems give to people, services and containers, and below 2^31. */
  private static final long FOR_ROOT = 0x7F00_0000L;

  /** Numbers that the kernel shows for those that a process does not have. */
  private static final int NOBODY = 65_534;

  /** The numbers that this process may give to others, below it. */
  static IdRange here() {
    try {
      int users = first(Files.readString(Path.of("/proc/self/uid_map")));
      int groups = first(Files.readString(Path.of("/proc/self/gid_map")));
      if (users > 0 && users == groups) {
        return new IdRange(users);
      }
    } catch (IOException e) {
      throw new BadInput("--image needs Linux: " + e.getMessage());
    }
    throw new BadInput(
        "--image needs " + COUNT + " numbers of users for the image, and this process has too few");
  }

  /**
   * The first of them by a map of the kernel, whose lines are: first inside, first outside, count.
   *
   * @return 0 if there are too few
   */
  static int first(String map) {
    return map.lines()
        .map(line -> line.strip().split("\\s+"))
        .filter(words -> words.length == 3 && Long.parseLong(words[2]) >= COUNT)
        .mapToLong(words -> Long.parseLong(words[0]) + Long.parseLong(words[2]) - COUNT)
        .map(last -> Math.min(last, FOR_ROOT))
        .mapToInt(Math::toIntExact)
        .max()
        .orElse(0);
  }

  @Override
  public void give(Path file, long user, long group) throws IOException {
    Files.setAttribute(file, "unix:uid", outside(user), LinkOption.NOFOLLOW_LINKS);
    Files.setAttribute(file, "unix:gid", outside(group), LinkOption.NOFOLLOW_LINKS);
  }

  /** What this process calls a number of the image. */
  private int outside(long inside) {
    return first + (int) (inside >= 0 && inside < COUNT ? inside : NOBODY);
  }
}
