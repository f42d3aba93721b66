package ariadne.chaos.logs;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/**
 * Limits a log to its head, its tail, and the block between them that has the first crash line.
 *
 * <p>A node appends straight to its log, and readers hold offsets into it. While it grows, its
 * middle therefore becomes a hole in the file, which frees the space and moves no byte. In the end
 * the file is replaced by one without holes. Any thread may use this class.
 */
public final class BoundedLog {
  static final long MAX_BYTES = 32 << 20;

  /** The number of blocks in a full log. The search for a crash line keeps or discards a block. */
  private static final int BLOCKS = 128;

  /** One step searches at most this many blocks before it frees them. */
  private static final int STEP_BLOCKS = 4 * BLOCKS;

  private final Path file;
  private final Optional<Pattern> crash;
  private final long maxBytes;
  private final long headBytes;
  private final long tailBytes;
  private final List<LogGap> gaps = new ArrayList<>();
  private long lastSize;

  /** Where the part begins that has not been searched yet; 0 until the log exceeds its limit. */
  private long tailStart;

  private boolean hasCrashLine;

  /**
   * @param crash matches a part of a line that proves a crash
   */
  public BoundedLog(Path file, Optional<Pattern> crash) {
    this(file, crash, MAX_BYTES);
  }

  BoundedLog(Path file, Optional<Pattern> crash, long maxBytes) {
    this.file = file;
    this.crash = crash;
    this.maxBytes = maxBytes;
    headBytes = maxBytes / 4;
    tailBytes = maxBytes / 2;
  }

  /**
   * Frees a part of the middle if the log exceeds its limit. Blocks while it searches that part.
   * Where no hole can be punched, the space stays in use until {@link #compact}.
   */
  synchronized void trim() throws IOException, InterruptedException {
    if (discard(size())) {
      LogGap.set(file, gaps); // A reader must know of a hole before it can read its zeros.
      for (LogGap gap : gaps) {
        punch(gap);
      }
    }
  }

  /** The size of the log. The gaps are forgotten if the node has truncated it. */
  private long size() {
    long size = file.toFile().length();
    if (size < lastSize) {
      reset();
    }
    lastSize = size;
    return size;
  }

  private void reset() {
    gaps.clear();
    LogGap.set(file, gaps);
    tailStart = 0;
    hasCrashLine = false;
  }

  /** Takes one step towards the limit. Returns false if a log of this size is within it. */
  private boolean discard(long size) throws IOException {
    if (size - Math.max(headBytes, tailStart) <= maxBytes - headBytes) {
      return false;
    }
    try (FileChannel log = FileChannel.open(file)) {
      tailStart = tailStart == 0 ? lineStart(log, headBytes) : tailStart;
      long end = size - tailBytes;
      for (int step = 0; step < STEP_BLOCKS && tailStart < end; step++) {
        boolean isSearched = crash.isPresent() && !hasCrashLine;
        long next = lineStart(log, isSearched ? tailStart + maxBytes / BLOCKS : end);
        if (isSearched && hasMatch(tailStart, next)) {
          hasCrashLine = true;
        } else {
          boolean extendsLast = !gaps.isEmpty() && gaps.getLast().to() == tailStart;
          gaps.add(new LogGap(extendsLast ? gaps.removeLast().from() : tailStart, next));
        }
        tailStart = next;
      }
    }
    return size() >= size;
  }

  /** The start of the first line from this offset on, or the offset itself within a huge line. */
  private static long lineStart(FileChannel log, long offset) throws IOException {
    byte[] bytes =
        Channels.newInputStream(log.position(offset - 1)).readNBytes(NodeLog.MAX_LINE_BYTES);
    return offset + Math.max(0, new String(bytes, StandardCharsets.ISO_8859_1).indexOf('\n'));
  }

  private boolean hasMatch(long from, long to) throws IOException {
    try (Stream<String> lines = new NodeLog(file).lines(from, to)) {
      return lines.anyMatch(line -> LogLine.matches(line, crash.orElseThrow()));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void punch(LogGap gap) throws IOException, InterruptedException {
    String length = Long.toString(gap.to() - gap.from());
    String path = file.toAbsolutePath().toString();
    new ProcessBuilder("fallocate", "-p", "-o", Long.toString(gap.from()), "-l", length, path)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  /**
   * Replaces a log that has exceeded its limit by one with a line in place of each gap, and adjusts
   * the file with its times. A process that still has the log open no longer adds to it.
   */
  public synchronized void compact() throws IOException {
    long size = size();
    while (discard(size)) {
      LogGap.set(file, gaps);
    }
    if (gaps.isEmpty()) {
      return;
    }
    Optional<LogTimes> times = LogTimes.read(file).map(it -> it.moved(this::compactedOffset));
    Path shorter = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (FileChannel log = FileChannel.open(file);
          OutputStream out = Files.newOutputStream(shorter)) {
        long from = 0;
        for (LogGap gap : gaps) {
          copy(log, from, gap.from(), out);
          out.write(marker(gap));
          from = gap.to();
        }
        copy(log, from, size, out);
      }
      Files.move(shorter, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(shorter);
    }
    reset();
    if (times.isPresent()) {
      times.get().write(file, 0);
    }
  }

  private static void copy(FileChannel log, long from, long to, OutputStream out)
      throws IOException {
    IOUtils.copyLarge(Channels.newInputStream(log.position(from)), out, 0, to - from);
  }

  /** The line in place of a gap. It is left out if it would count as a crash. */
  private byte[] marker(LogGap gap) {
    String line = "[ariadne omitted " + (gap.to() - gap.from()) + " bytes of this log]";
    boolean isCrash = crash.filter(it -> LogLine.matches(line, it)).isPresent();
    return (isCrash ? "" : line + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private long compactedOffset(long offset) {
    return offset
        - gaps.stream()
            .filter(gap -> gap.from() < offset)
            .mapToLong(gap -> Math.min(offset, gap.to()) - gap.from() - marker(gap).length)
            .sum();
  }
}
