package ariadne.chaos.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Paths for the commands of users, who write {@code --data $LAB_DATA} without quotes. A shell would
 * split such a path at its spaces, and look for files where it has a {@code *}.
 */
public final class PlainPath {
  private static final Pattern SPLIT = Pattern.compile("[\\s*?\\[\\]\\\\]");
  private static final Map<Path, Path> LINKS = new ConcurrentHashMap<>();

  private PlainPath() {}

  /**
   * Returns the path, or a link to it that stays one word. The links last as long as this process.
   */
  public static Path of(Path path) {
    return SPLIT.matcher(path.toString()).find()
        ? LINKS.computeIfAbsent(path, PlainPath::link)
        : path;
  }

  private static Path link(Path path) {
    try {
      String temporary = System.getProperty("java.io.tmpdir");
      Path parent = Path.of(SPLIT.matcher(temporary).find() ? "/tmp" : temporary);
      Path folder = Files.createTempDirectory(parent, "ariadne-");
      Path link = folder.resolve("link");
      Files.createSymbolicLink(link, path.toAbsolutePath());
      folder.toFile().deleteOnExit(); // The last one is deleted first.
      link.toFile().deleteOnExit();
      return link;
    } catch (IOException e) {
      throw new LabException("can't make a link to " + path + ": " + e.getMessage(), e);
    }
  }
}
