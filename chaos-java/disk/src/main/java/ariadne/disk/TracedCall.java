package ariadne.disk;

import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A recorded call, as people and the explorer see it.
 *
 * @param path from the top of the disk; of a rename, the old one
 * @param newPath of a rename or link; else empty
 * @param offset of a read or write; of a truncate, the new size
 * @param failed by an injected fault
 */
public record TracedCall(
    CallKind kind, String path, String newPath, long offset, long length, boolean failed)
    implements Serializable {
  /** Directories of hashes, long hexadecimal names, and the six letters of mkstemp. */
  private static final Pattern RANDOM =
      Pattern.compile(
          "(?<![^/])[0-9a-f]{2}(?=/|$)(?<!db)|[0-9a-f]{8,}|(?<=[._-])(?=[a-z\\d]*[A-Z])\\w{6}$");

  private static final Pattern NUMBERED = Pattern.compile("[\\d#][\\p{Alnum}#]*");

  /** A trace has few paths and many calls. */
  private static final Map<String, String> ROLES = new ConcurrentHashMap<>();

  private static final int MOST_REMEMBERED = 100_000;

  /** The path with # for what differs between files of one role, as in {@code wal/log-#.dat}. */
  public String role() {
    return roleOf(path);
  }

  /** The same for any path. */
  public static String roleOf(String path) {
    if (ROLES.size() > MOST_REMEMBERED) {
      ROLES.clear();
    }
    return ROLES.computeIfAbsent(
        path, it -> NUMBERED.matcher(RANDOM.matcher(it).replaceAll("#")).replaceAll("#"));
  }

  /** Whether it is on this directory at the top of the disk, or within it. */
  public boolean isIn(String directory) {
    return isIn(path, directory);
  }

  static boolean isIn(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }

  TracedCall asFailed() {
    return new TracedCall(kind, path, newPath, offset, length, true);
  }
}
