package ariadne.chaos.logs;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * When a log had which size, on the lab's clock. Not thread-safe.
 *
 * <p>The file beside the log has a header, and then one line for each observation: the size in
 * bytes and the time in nanoseconds. Sizes increase, and times never decrease.
 */
public final class LogTimes {
  static final String SUFFIX = ".times";
  private static final String HEADER = "ariadne log times 1";

  /** At this number, the older half of the observations is thinned out. */
  private static final int MAX_COUNT = 1 << 19;

  private long[] sizes = new long[64];
  private long[] times = new long[64];
  private int count;

  /** Records that the log had this size by this time, unless it has not grown. */
  public void add(long size, long nanos) {
    if (size <= size()) {
      return;
    }
    if (count == MAX_COUNT) {
      thinOut();
    } else if (count == sizes.length) {
      sizes = Arrays.copyOf(sizes, 2 * count);
      times = Arrays.copyOf(times, 2 * count);
    }
    sizes[count] = size;
    times[count] = count == 0 ? nanos : Math.max(nanos, times[count - 1]);
    count++;
  }

  private void thinOut() {
    count = 0;
    for (int i = 1; i < MAX_COUNT; i += i < MAX_COUNT / 2 ? 2 : 1) {
      sizes[count] = sizes[i];
      times[count++] = times[i];
    }
  }

  /** The number of bytes that have a time. */
  public long size() {
    return count == 0 ? 0 : sizes[count - 1];
  }

  /** The bytes before {@code size} had been written by {@code nanos}. */
  public record LogMark(long size, long nanos) {}

  /** The first observation that includes a byte. Bytes beyond the last one get its time. */
  public LogMark at(long offset) {
    if (offset >= size()) {
      return new LogMark(Long.MAX_VALUE, count == 0 ? 0 : times[count - 1]);
    }
    int found = Arrays.binarySearch(sizes, 0, count, offset + 1);
    int index = found < 0 ? -found - 1 : found;
    return new LogMark(sizes[index], times[index]);
  }

  /** The same times for a log whose bytes have moved, but kept their order. */
  LogTimes moved(LongUnaryOperator newOffset) {
    LogTimes moved = new LogTimes();
    for (int i = 0; i < count; i++) {
      moved.add(newOffset.applyAsLong(sizes[i]), times[i]);
    }
    return moved;
  }

  private static Path file(Path log) {
    return log.resolveSibling(log.getFileName() + SUFFIX);
  }

  /** Writes the file beside a log, with times relative to an origin. */
  public void write(Path log, long originNanos) throws IOException {
    try (Writer out = Files.newBufferedWriter(file(log))) {
      out.write(HEADER + "\n");
      for (int i = 0; i < count; i++) {
        out.write(sizes[i] + " " + (times[i] - originNanos) + "\n");
      }
    }
  }

  /** Reads the file beside a log. Empty if it is missing or malformed. */
  public static Optional<LogTimes> read(Path log) throws IOException {
    try (Stream<String> all = new NodeLog(file(log)).lines()) {
      Iterator<String> lines = all.map(String::strip).filter(it -> !it.isEmpty()).iterator();
      if (!lines.hasNext() || !lines.next().endsWith(HEADER)) {
        return Optional.empty();
      }
      LogTimes read = new LogTimes();
      while (lines.hasNext()) {
        String[] numbers = lines.next().split(" ", -1);
        if (numbers.length != 2 || Long.parseLong(numbers[0]) <= read.size()) {
          return Optional.empty();
        }
        read.add(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
      }
      return Optional.of(read);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
