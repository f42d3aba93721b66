package ariadne.chaos.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;

/**
 * A folder with the files of an image. Its links lead where they would if the folder were the whole
 * file system, never out of it. Nothing of the image may run meanwhile: it could change a link
 * between a look and a step.
 *
 * @param root an existing folder
 * @param owners get what is made here
 */
record ImageTree(Path root, FileOwners owners) {
  private static final int MOST_LINKS = 40;

  /** Whether something is there; a link is something, wherever it leads. */
  static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  static boolean isFolder(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Where a path of the image lies, all links followed. The result has no link, and what is missing
   * may be made there.
   *
   * @throws IOException if it has too many links, or a file in place of a folder
   */
  Path find(String path) throws IOException {
    Deque<String> names = new ArrayDeque<>(names(path));
    Path found = root;
    int links = 0;
    while (!names.isEmpty()) {
      String name = names.pop();
      if (name.equals("..")) {
        found = found.equals(root) ? root : found.getParent();
        continue;
      }
      Path next = found.resolve(name);
      if (Files.isSymbolicLink(next)) {
        if (++links > MOST_LINKS) {
          throw new IOException("the image has a circle of links at " + path);
        }
        String target = Files.readSymbolicLink(next).toString();
        found = target.startsWith("/") ? root : found;
        List<String> others = names(target);
        Collections.reverse(others);
        others.forEach(names::push);
      } else if (names.isEmpty() || !exists(next) || isFolder(next)) {
        found = next;
      } else {
        throw new IOException("the image has a file in place of the folder " + shown(next));
      }
    }
    return found;
  }

  private static List<String> names(String path) {
    return Arrays.stream(path.split("/"))
        .filter(name -> !name.isEmpty() && !name.equals("."))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** The same for a folder, which is made if it is missing. */
  Path folder(String path) throws IOException {
    Path folder = find(path);
    makeFolder(folder);
    return folder;
  }

  private void makeFolder(Path folder) throws IOException {
    if (!folder.equals(root) && !isFolder(folder)) {
      if (exists(folder)) {
        throw new IOException("the image has a file in place of the folder " + shown(folder));
      }
      makeFolder(folder.getParent());
      Files.createDirectory(folder);
      own(folder, 0, 0, 0755);
    }
  }

  private String shown(Path path) {
    return "/" + root.relativize(path);
  }

  /** The same for a file, which is made if it is missing, and empty. */
  Path file(String path) throws IOException {
    Path file = find(path);
    if (!exists(file)) {
      makeFolder(file.getParent());
      Files.createFile(file);
      own(file, 0, 0, 0644);
    }
    return file;
  }

  /**
   * Where the last name of a path lies, which may be a link. Only the names before it are followed.
   *
   * @throws NoSuchElementException if the path has no name of its own, as {@code /} or {@code ..}
   */
  Path place(String path) throws IOException {
    List<String> names = names(path);
    if (names.isEmpty() || names.getLast().equals("..")) {
      throw new NoSuchElementException(path);
    }
    return folder(String.join("/", names.subList(0, names.size() - 1))).resolve(names.getLast());
  }

  /** Gives something to a user and a group of the image. The mode of a link does not count. */
  void own(Path path, long user, long group, int mode) throws IOException {
    owners.give(path, user, group);
    if (!Files.isSymbolicLink(path)) {
      Files.setAttribute(path, "unix:mode", mode);
    }
  }
}
