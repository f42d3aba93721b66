package ariadne.chaos.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of the incident timeline.
 *
 * @param nodes its columns; empty for all
 * @param lastNanos the time of the last of its lines, or the end of a fault
 * @param count how many log lines it stands for
 * @param series events with the same number repeat each other, and are folded into one row
 * @param isPlaced false for a log line whose time is unknown; its two times are then only bounds
 */
public record TimelineEvent(
    EventRole role,
    List<String> nodes,
    long nanos,
    long lastNanos,
    String text,
    long count,
    int series,
    boolean isPlaced) {
  /** A bound at this distance from second 0 is no bound. */
  public static final long UNBOUNDED_NANOS = 1_000_000_000_000_000L;

  /** The sources of events. A detail adds little to the row of its fault, as its end does. */
  public enum EventRole {
    LOG,
    TRACE,
    FAULT,
    /** A fault that stops a node. */
    STOP,
    DETAIL,
    PROCESS,
    PROOF
  }

  /** Merges the events of each series into its first one. The page's script does the same. */
  public static List<TimelineEvent> folded(List<TimelineEvent> events) {
    Map<Integer, TimelineEvent> rows = new LinkedHashMap<>();
    events.forEach(event -> rows.merge(event.series, event, TimelineEvent::plus));
    return List.copyOf(rows.values());
  }

  private TimelineEvent plus(TimelineEvent next) {
    return new TimelineEvent(
        role, nodes, nanos, next.lastNanos, text, count + next.count, series, isPlaced);
  }

  /** The bounds of an unknown time in words, each after a comma. The script does the same. */
  static String bounds(long fromNanos, long toNanos) {
    return (fromNanos > -UNBOUNDED_NANOS ? ", after " + ReportFormatter.time(fromNanos, 3) : "")
        + (toNanos < UNBOUNDED_NANOS ? ", before " + ReportFormatter.time(toNanos, 3) : "");
  }

  public boolean overlaps(TimeSpan span) {
    return lastNanos >= span.startNanos() && nanos <= span.endNanos();
  }

  /** An upper bound for the bytes that an event with this text adds to the page. */
  public static int pageBytes(String text) {
    return 70 + text.chars().map(c -> c > '~' || "<>&\"\\".indexOf(c) >= 0 ? 6 : 1).sum();
  }
}
