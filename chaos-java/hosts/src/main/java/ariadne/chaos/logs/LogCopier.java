package ariadne.chaos.logs;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the log files that one node writes itself. The copies keep what a restart, a rotation or
 * a power cut removes from the originals.
 *
 * <p>No file stays open, because the node's disk may be unmounted. A rotated file is recognized by
 * its first bytes instead, and its remaining lines go to the copy of its original name.
 */
public final class LogCopier {
  /** In the folder of a node. */
  public static final String FOLDER = "log-files";

  static final int MAX_FILES = 50;
  private static final int MAX_GENERATIONS = 10_000;
  private static final int HEAD_BYTES = 1024;
  private static final long FLUSH_MILLIS = 2_000;

  /** The magic numbers of gzip, zstd, xz, bzip2, zip and lz4. */
  private static final Pattern COMPRESSED =
      Pattern.compile("\\x1f|\\(\\xb5/\\xfd|\\xfd7zXZ|BZh\\d|PK\\x03\\x04|\\x04\"M\\x18");

  private static final Pattern CONTROL = Pattern.compile("[\\x01-\\x06\\x0e-\\x1a]");

  private final Path folder;
  private final Path data;
  private final List<Path> patterns;
  private final Map<Path, FollowedLog> followed = new ConcurrentHashMap<>();
  private final Map<Path, LogFileState> seen = new ConcurrentHashMap<>();
  private final Set<Path> excess = ConcurrentHashMap.newKeySet();
  private final Set<Path> binary = ConcurrentHashMap.newKeySet();

  /** The newest first. */
  private final Deque<LogGeneration> generations = new ArrayDeque<>();

  private boolean isSkipping;
  private int copyCount;
  private volatile Thread flusher;

  private record LogFileState(Path path, Object key, long size, FileTime modified) {}

  /** The content of a log between two rotations, whichever name it has now. */
  private static final class LogGeneration {
    FollowedLog log;
    Object key;
    String head;
    long offset;

    boolean agreesWith(String other) {
      return !other.isEmpty() && (head.startsWith(other) || other.startsWith(head));
    }
  }

  private static final class FollowedLog {
    final LogTimes times = new LogTimes();
    final Path path;
    final Pattern rotations;

    /** Null until there is something to copy. */
    volatile Path copy;

    /** Null while the file is empty. */
    LogGeneration current;

    LogGeneration lastCopied;
    boolean hasRotated;

    FollowedLog(Path path) {
      this.path = path;
      rotations = LogPattern.rotationsOf(path);
    }

    boolean rotatesTo(Path file) {
      return rotations.matcher(file.toString()).matches();
    }
  }

  /**
   * @param names paths, which are relative to {@code LAB_DATA}. They may contain the node's
   *     variables, and {@code *} in their last part
   * @throws ariadne.command.BadInput if one is malformed
   */
  public LogCopier(Path nodeDirectory, List<String> names, Map<String, String> variables) {
    folder = nodeDirectory.resolve(FOLDER);
    data = Path.of(variables.getOrDefault("LAB_DATA", "")).toAbsolutePath();
    patterns =
        names.stream()
            .map(it -> data.resolve(LogPattern.expand(it, variables)).normalize())
            .toList();
  }

  /** The copies in the folder of a node. */
  public static List<Path> copies(Path nodeDirectory) {
    Path folder = nodeDirectory.resolve(FOLDER);
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Stream::of)
        .filter(it -> !it.endsWith(LogTimes.SUFFIX))
        .sorted()
        .map(folder::resolve)
        .toList();
  }

  /** Skips what the files contain before the test, such as the log of an earlier one. */
  public synchronized void skipExisting() {
    isSkipping = true;
    patterns.forEach(this::copyMatches);
    isSkipping = false;
  }

  /** Copies all that the node has written so far. Stops waiting if its disk hangs. */
  public void flush() {
    if (flusher != null && flusher.isAlive()) {
      return;
    }
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("log copy")
            .start(() -> patterns.forEach(this::copyMatches));
    try {
      thread.join(FLUSH_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    flusher = thread;
  }

  /** Whether it follows the file with this path below {@code LAB_DATA}. */
  public boolean follows(String path) {
    return patterns.stream().anyMatch(it -> LogPattern.matches(it, data.resolve(path)));
  }

  List<Path> patterns() {
    return patterns;
  }

  /** The files that the name with this index has matched. */
  List<Path> found(int index) {
    return seen.keySet().stream()
        .filter(it -> LogPattern.matches(patterns.get(index), it))
        .sorted()
        .toList();
  }

  boolean isBeyondLimit(Path file) {
    return excess.contains(file);
  }

  boolean isBinary(Path file) {
    return binary.contains(file);
  }

  /** Copies what is new in the files of a pattern. Blocks while the node's disk is slow. */
  synchronized void copyMatches(Path pattern) {
    List<LogFileState> files =
        pattern.getFileName().toString().contains("*")
            ? list(pattern.getParent(), it -> LogPattern.matches(pattern, it))
            : state(pattern).stream().toList();
    Set<Path> present = files.stream().map(LogFileState::path).collect(Collectors.toSet());
    for (FollowedLog log : followed.values()) {
      if (LogPattern.matches(pattern, log.path)
          && (log.hasRotated || !present.contains(log.path))) {
        copyRotations(log, present.contains(log.path) ? null : log.current);
      }
    }
    // A log has a shorter name than its rotations, and must be known before them.
    files.stream()
        .sorted(Comparator.comparingInt(it -> it.path.toString().length()))
        .forEach(this::copy);
  }

  private static List<LogFileState> list(Path directory, Predicate<Path> isWanted) {
    return Stream.ofNullable(directory.toFile().listFiles())
        .flatMap(Stream::of)
        .map(it -> it.toPath())
        .filter(isWanted)
        .flatMap(it -> state(it).stream())
        .sorted(
            Comparator.comparing(LogFileState::modified)
                .thenComparing(LogFileState::path, Comparator.reverseOrder()))
        .toList();
  }

  private static Optional<LogFileState> state(Path file) {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class))
          .filter(BasicFileAttributes::isRegularFile)
          .map(it -> new LogFileState(file, it.fileKey(), it.size(), it.lastModifiedTime()));
    } catch (IOException e) {
      return Optional.empty(); // The file does not exist yet, or its disk has a fault.
    }
  }

  /** Copies the rest of a log's earlier files. Returns whether the given one has been renamed. */
  private boolean copyRotations(FollowedLog log, LogGeneration last) {
    boolean isRenamed = false;
    for (LogFileState file :
        list(
            log.path.getParent(),
            it -> !followed.containsKey(it) && (last != null || log.rotatesTo(it)))) {
      boolean isLast = last != null && file.key != null && file.key.equals(last.key);
      if (isLast || log.rotatesTo(file.path)) {
        copy(file);
        isRenamed |= isLast;
      }
    }
    return isRenamed;
  }

  private void copy(LogFileState file) {
    if (file.equals(seen.get(file.path))) {
      return;
    }
    try {
      if (file.path.startsWith(data) && !file.path.toRealPath().startsWith(data.toRealPath())) {
        return; // A link in an image must not expose a file of the host.
      }
      try (FileChannel in = FileChannel.open(file.path)) {
        if (state(file.path).filter(it -> Objects.equals(it.key, file.key)).isEmpty()) {
          return; // It is being rotated.
        }
        String head =
            new String(
                Channels.newInputStream(in).readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        LogGeneration generation =
            followed.containsKey(file.path)
                ? ofLog(followed.get(file.path), file, head, in.size())
                : ofOtherFile(file, head);
        if (generation != null) {
          generation.head = head.length() > generation.head.length() ? head : generation.head;
          append(generation, in);
        }
      }
      seen.put(file.path, file);
    } catch (IOException e) {
      // The file is gone, or its disk has a fault. The next look tries again.
    }
  }

  /** Identifies the content under the name that the node writes to; null if it is empty. */
  private LogGeneration ofLog(FollowedLog log, LogFileState file, String head, long size) {
    LogGeneration last = log.current;
    // A new inode alone is no rotation: a remounted disk may have new ones.
    if (last != null
        && last.agreesWith(head)
        && (Objects.equals(file.key, last.key) || !copyRotations(log, last))) {
      last.key = file.key;
      if (size < last.offset && size > 0) { // A power cut has removed its end.
        last.offset = size;
        last.head = head;
        log.lastCopied = null;
      }
      return last;
    }
    log.current = head.isEmpty() ? null : newGeneration(log, file, head);
    copyRotations(log, last);
    return log.current;
  }

  /** Identifies a rotated or new file; null if it is not to be copied. */
  private LogGeneration ofOtherFile(LogFileState file, String head) {
    if (head.isEmpty() || COMPRESSED.matcher(head).lookingAt()) {
      return null;
    }
    List<LogGeneration> similar = generations.stream().filter(it -> it.agreesWith(head)).toList();
    Optional<LogGeneration> known =
        similar.stream()
            .filter(it -> file.key != null && file.key.equals(it.key))
            .findFirst()
            .or(() -> similar.stream().filter(it -> it.log.rotatesTo(file.path)).findFirst());
    if (known.isPresent()) {
      known.get().log.hasRotated = true;
      return known.get();
    } else if (!patterns.contains(file.path)
        && CONTROL.matcher(head).results().count() > 2 + head.length() / 40) {
      binary.add(file.path);
      return null;
    }
    for (FollowedLog log : followed.values()) {
      // Until a log has rotated, db-2.log may be unrelated to db.log.
      if (log.rotatesTo(file.path)
          && (log.hasRotated
              || isSkipping
              || file.path.toString().startsWith(log.path.toString()))) {
        return newGeneration(log, file, head);
      }
    }
    return patterns.stream().anyMatch(it -> LogPattern.matches(it, file.path))
        ? ofLog(followed.computeIfAbsent(file.path, FollowedLog::new), file, head, file.size)
        : null;
  }

  private LogGeneration newGeneration(FollowedLog log, LogFileState file, String head) {
    LogGeneration generation = new LogGeneration();
    generation.log = log;
    generation.key = file.key;
    generation.head = head;
    generations.addFirst(generation);
    if (generations.size() > MAX_GENERATIONS) {
      generations.removeLast();
    }
    return generation;
  }

  private void append(LogGeneration generation, FileChannel in) throws IOException {
    FollowedLog log = generation.log;
    long size = in.size();
    long nanos = System.nanoTime();
    if (isSkipping || size <= generation.offset) {
      generation.offset = Math.max(size, generation.offset);
      return;
    } else if (log.copy == null && copyCount == MAX_FILES) {
      excess.add(log.path);
      return;
    } else if (log.copy == null) {
      log.copy =
          Files.createDirectories(folder).resolve(++copyCount + "-" + log.path.getFileName());
    }
    try (OutputStream out =
        Files.newOutputStream(log.copy, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      if (log.lastCopied != generation && Files.size(log.copy) > 0) {
        out.write('\n'); // The last line may be incomplete.
      }
      log.lastCopied = generation;
      generation.offset +=
          in.transferTo(generation.offset, size - generation.offset, Channels.newChannel(out));
    }
    synchronized (log.times) {
      log.times.add(Files.size(log.copy), nanos);
    }
  }

  void store(long originNanos) throws IOException {
    for (FollowedLog log : followed.values()) {
      synchronized (log.times) {
        if (log.copy != null) {
          log.times.write(log.copy, originNanos);
        }
      }
    }
  }
}
