package ariadne.chaos.process;

import ariadne.chaos.lab.KernelFiles;
import ariadne.chaos.lab.SystemTool;
import ariadne.command.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Numbers of users and groups that an ordinary user may give to programs. Rootless Podman and
 * Docker need the same.
 *
 * @param users the first number; as many follow as {@link #COUNT} says
 */
public record SubordinateIds(long users, long groups) {
  public static final int COUNT = 65_536;

  /**
   * Those of who runs this.
   *
   * @throws BadInput if there are none; it says what to do
   */
  public static SubordinateIds here() {
    if (Arrays.stream(System.getenv("PATH").split(":"))
        .noneMatch(folder -> Files.isExecutable(Path.of(folder, "newuidmap")))) {
      throw new BadInput(
          "--image needs newuidmap, or root; Debian and Ubuntu: apt-get install uidmap");
    }
    String name = System.getProperty("user.name");
    String number = SystemTool.run("id", "-u").strip();
    long users = first(KernelFiles.read(Path.of("/etc/subuid")), List.of(name, number));
    long groups = first(KernelFiles.read(Path.of("/etc/subgid")), List.of(name, number));
    if (users == 0 || groups == 0) {
      throw new BadInput(
          "--image needs "
              + COUNT
              + " numbers for the users of the image, and /etc/subuid and /etc/subgid give "
              + name
              + " none; as root: usermod --add-subuids 100000-165535 --add-subgids 100000-165535 "
              + name);
    }
    return new SubordinateIds(users, groups);
  }

  /** By lines such as {@code anna:100000:65536}; 0 if nobody of these names has enough. */
  static long first(String text, List<String> names) {
    return text.lines()
        .map(line -> line.strip().split(":"))
        .filter(fields -> fields.length == 3 && names.contains(fields[0]))
        .filter(fields -> fields[1].matches("\\d{1,10}") && fields[2].matches("\\d{1,10}"))
        .filter(fields -> Long.parseLong(fields[2]) >= COUNT)
        .mapToLong(fields -> Long.parseLong(fields[1]))
        .findFirst()
        .orElse(0);
  }
}
