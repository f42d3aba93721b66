package ariadne.chaos.logs;

import ariadne.command.BadInput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Follows the log files that one node writes itself. The copies keep what a restart, a rotation or
 * a power cut removes from the originals.
 */
public final class LogCopier {
  /** In the folder of a node. */
  public static final String FOLDER = "log-files";

  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");

  /** A file whose first bytes have changed is a new file. */
  private static final int HEAD_BYTES = 1024;

  private static final int MAX_FILES = 50;

  private final Path folder;
  private final Path data;
  private final List<Path> patterns;
  private final Map<Path, FollowedLog> followed = new ConcurrentHashMap<>();

  private boolean isSkipping;

  private static final class FileState {
    final Object key;
    final byte[] head;
    final long offset;

    FileState(Object key, byte[] head, long offset) {
      this.key = key;
      this.head = head;
      this.offset = offset;
    }
  }

  private static final class FollowedLog {
    final Path copy;
    final LogTimes times = new LogTimes();
    byte[] head = {};
    long offset;
    FileTime modified;
    Object fileKey;

    /** The file that had this name before; may be null. */
    FileState rotated;

    FollowedLog(Path copy) {
      this.copy = copy;
    }
  }

  /**
   * @param names paths, which are relative to {@code LAB_DATA}. They may contain the node's
   *     variables, and {@code *} in their last part
   * @throws BadInput if one has an unknown variable, or names no file
   */
  public LogCopier(Path nodeDirectory, List<String> names, Map<String, String> variables) {
    folder = nodeDirectory.resolve(FOLDER);
    data = Path.of(variables.getOrDefault("LAB_DATA", "")).toAbsolutePath();
    patterns = names.stream().map(name -> resolve(name, variables)).toList();
  }

  private Path resolve(String name, Map<String, String> variables) {
    String expanded =
        VARIABLE
            .matcher(name)
            .replaceAll(
                found -> {
                  String variable = found.group(1) == null ? found.group(2) : found.group(1);
                  String value = variables.getOrDefault(variable, System.getenv(variable));
                  BadInput.require(
                      value != null, "--log-file " + name + ": unknown variable " + variable);
                  return Matcher.quoteReplacement(value);
                });
    BadInput.require(!expanded.endsWith("/"), "--log-file " + name + ": name a file, or use *");
    return data.resolve(expanded).normalize();
  }

  /** The copies in the folder of a node. */
  public static List<Path> copies(Path nodeDirectory) throws IOException {
    if (!Files.isDirectory(nodeDirectory.resolve(FOLDER))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(nodeDirectory.resolve(FOLDER))) {
      return files.filter(it -> !it.toString().endsWith(LogTimes.SUFFIX)).sorted().toList();
    }
  }

  /** Skips what the files contain before the test, such as the log of an earlier one. */
  void skipExisting() {
    isSkipping = true;
    patterns.forEach(this::copyMatches);
    isSkipping = false;
  }

  /** Whether the name with this index has matched a file. */
  public boolean hasFound(int index) {
    return followed.keySet().stream().anyMatch(file -> matches(patterns.get(index), file));
  }

  static boolean matches(Path pattern, Path file) {
    return Objects.equals(file.getParent(), pattern.getParent())
        && FilenameUtils.wildcardMatch("" + file.getFileName(), "" + pattern.getFileName());
  }

  /** Whether it follows the file with this path below {@code LAB_DATA}. */
  public boolean follows(String path) {
    return patterns.stream().anyMatch(it -> matches(it, data.resolve(path)));
  }

  List<Path> patterns() {
    return patterns;
  }

  /** Copies what is new in the files of a pattern. Blocks while the node's disk is slow. */
  void copyMatches(Path pattern) {
    try {
      if (pattern.getFileName().toString().contains("*")) {
        try (var files =
            Files.newDirectoryStream(pattern.getParent(), it -> matches(pattern, it))) {
          for (Path file : files) {
            copy(file);
          }
        }
      } else {
        copy(pattern);
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The file does not exist yet, or its disk has a fault. The next look tries again.
    }
  }

  private void copy(Path file) throws IOException {
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    long nanos = System.nanoTime();
    if (!now.isRegularFile() || (followed.size() == MAX_FILES && !followed.containsKey(file))) {
      return;
    }
    int number = followed.size() + 1;
    FollowedLog log =
        followed.computeIfAbsent(
            file, it -> new FollowedLog(folder.resolve(number + "-" + it.getFileName())));
    if (now.size() == log.offset && now.lastModifiedTime().equals(log.modified)) {
      return;
    }
    if (file.startsWith(data) && !file.toRealPath().startsWith(data.toRealPath())) {
      return; // A link in an image must not expose a file of the host.
    }
    Files.createDirectories(folder);
    try (FileChannel in = FileChannel.open(file);
        OutputStream out =
            Files.newOutputStream(log.copy, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      byte[] head = Channels.newInputStream(in).readNBytes(HEAD_BYTES);
      long from =
          isSkipping ? now.size() : Math.min(now.size(), copiedBytes(log, head, now.fileKey()));
      if (from < log.offset) {
        out.write('\n'); // The last line may be incomplete.
      }
      if (log.fileKey != null && !log.fileKey.equals(now.fileKey())) {
        log.rotated = new FileState(log.fileKey, log.head, log.offset);
      }
      log.fileKey = now.fileKey();
      log.head = head;
      log.offset = from + in.transferTo(from, now.size() - from, Channels.newChannel(out));
      log.modified = now.lastModifiedTime();
    }
    synchronized (log.times) {
      log.times.add(Files.size(log.copy), nanos);
    }
  }

  /** How much of a file has been copied, under this name or under the one before a rotation. */
  private long copiedBytes(FollowedLog log, byte[] head, Object key) {
    for (FollowedLog other : followed.values()) {
      for (FileState known :
          Arrays.asList(new FileState(other.fileKey, other.head, other.offset), other.rotated)) {
        if (known != null && key != null && key.equals(known.key) && agree(head, known.head)) {
          return known.offset;
        }
      }
    }
    return agree(head, log.head) ? log.offset : 0; // A remounted disk may have new inodes.
  }

  private static boolean agree(byte[] one, byte[] other) {
    int length = Math.min(one.length, other.length);
    return Arrays.equals(one, 0, length, other, 0, length);
  }

  void store(long originNanos) throws IOException {
    for (FollowedLog log : followed.values()) {
      synchronized (log.times) {
        log.times.write(log.copy, originNanos);
      }
    }
  }
}
