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
 */
public record TimelineEvent(
    EventRole role,
    List<String> nodes,
    long nanos,
    long lastNanos,
    String text,
    long count,
    int series) {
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
    return new TimelineEvent(role, nodes, nanos, next.lastNanos, text, count + next.count, series);
  }

  public boolean overlaps(TimeSpan span) {
    return lastNanos >= span.startNanos() && nanos <= span.endNanos();
  }

  /** An upper bound for the bytes that an event with this text adds to the page. */
  public static int pageBytes(String text) {
    return 70 + text.chars().map(c -> c > '~' || "<>&\"\\".indexOf(c) >= 0 ? 6 : 1).sum();
  }
}
