package ariadne.chaos.incident;

import ariadne.chaos.logs.LogTimes;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.TestRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A log with the lab's times of its lines. Without a record of those, they are estimated. */
record TimedLog(String node, Path file, LogTimes times, LogTimeSource source) {
  /** The maximum number of timestamps that are parsed in one log. */
  private static final int MAX_SAMPLES = 10_000;

  /** Threads print their timestamps slightly out of order. */
  private static final long DISORDER_NANOS = 50_000_000;

  private static final long MAX_MILLIS = TimeUnit.DAYS.toMillis(3650);

  /** Where the times come from. */
  enum LogTimeSource {
    RECORDED,
    TIMESTAMPS,
    POSITION
  }

  /** Empty unless the lab recorded the times of this log. */
  static Optional<TimedLog> recorded(String node, Path file) throws IOException {
    return LogTimes.read(file).map(it -> new TimedLog(node, file, it, LogTimeSource.RECORDED));
  }

  /**
   * @param clock readings of this node's clock, in the order of time
   */
  static TimedLog of(String node, Path file, TestRecord test, List<MeasuredOffset> clock)
      throws IOException {
    Optional<TimedLog> recorded = recorded(node, file);
    if (recorded.isPresent()) {
      return recorded.get();
    }
    LogTimes times = fromTimestamps(file, test.start(), clock);
    if (times.size() > 0) {
      return new TimedLog(node, file, times, LogTimeSource.TIMESTAMPS);
    }
    long size = Files.size(file);
    for (int i = 1; i <= MAX_SAMPLES; i++) {
      times.add(size * i / MAX_SAMPLES, test.workedNanos() / MAX_SAMPLES * i);
    }
    return new TimedLog(node, file, times, LogTimeSource.POSITION);
  }

  private static LogTimes fromTimestamps(Path file, Instant start, List<MeasuredOffset> clock)
      throws IOException {
    LogTimes times = new LogTimes();
    long step = Files.size(file) / MAX_SAMPLES;
    long due = 0;
    long last = Long.MIN_VALUE;
    try (LineCursor line = new LineCursor(file)) {
      while (line.next()) {
        if (line.offset() < due) {
          continue;
        }
        due = line.offset() + step;
        Optional<Long> millis =
            OwnTimestamp.of(line.text(), start)
                .map(it -> it.toEpochMilli() - start.toEpochMilli())
                .filter(it -> Math.abs(it) < MAX_MILLIS);
        if (millis.isPresent()) {
          times.add(last == Long.MIN_VALUE ? 0 : line.offset(), last);
          last = unskewed(millis.get() * 1_000_000, last, clock);
        }
      }
      times.add(last == Long.MIN_VALUE ? 0 : line.end(), last);
    }
    return times;
  }

  /**
   * The first time since the previous line at which the clock may have shown this value. A reading
   * may hold from the one before it until the one after it.
   */
  private static long unskewed(long shown, long previous, List<MeasuredOffset> clock) {
    for (int i = 0; i < clock.size(); i++) {
      long nanos = shown - clock.get(i).offsetMillis() * 1_000_000;
      if (nanos + DISORDER_NANOS >= previous
          && (i == 0 || nanos >= clock.get(i - 1).timeNanos())
          && (i == clock.size() - 1 || nanos <= clock.get(i + 1).timeNanos())) {
        return Math.max(previous, nanos);
      }
    }
    return clock.isEmpty() ? Math.max(previous, shown) : previous;
  }

  /** The time of the first line that begins like this one. */
  Optional<Long> timeOf(String text) throws IOException {
    int length = Math.min(text.getBytes(StandardCharsets.UTF_8).length, LineCursor.MAX_BYTES);
    String start = text.substring(0, Math.min(text.length(), LineCursor.MAX_BYTES / 4));
    try (LineCursor line = new LineCursor(file)) {
      while (line.next()) {
        if (line.length() == length && line.text().startsWith(start)) {
          return Optional.of(times.at(line.offset()).nanos());
        }
      }
    }
    return Optional.empty();
  }
}
