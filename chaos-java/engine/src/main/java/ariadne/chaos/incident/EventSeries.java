package ariadne.chaos.incident;

import ariadne.chaos.incident.LogDigest.ScannedLine;
import ariadne.chaos.incident.LogSampler.SampledLine;
import ariadne.chaos.report.TimelineEvent;
import ariadne.chaos.report.TimelineEvent.EventRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.stream.Collectors;

/**
 * Collects the events of a timeline, and decides which log lines repeat each other. Lines that
 * differ in their numbers are folded only in a burst, because a number is often the whole clue.
 */
final class EventSeries {
  private static final int BURST_LINES = 6;
  private static final long BURST_NANOS = 1_000_000_000L;
  private static final int STEADY_LINES = 30;
  private static final double STEADY_RATE = 3;
  private static final long REPEAT_NANOS = 1_000_000_000L;

  private final List<TimelineEvent> events = new ArrayList<>();

  /** For each series, the shape of its lines; 0 if it is not from a log. */
  private final List<Long> shapes = new ArrayList<>();

  /** Returns the series of the new row. */
  int add(EventRole role, List<String> nodes, long nanos, long lastNanos, String text) {
    events.add(
        new TimelineEvent(
            role, nodes, nanos, lastNanos, LogDigest.plain(text), 1, newSeries(0), true));
    return events.getLast().series();
  }

  private int newSeries(long shape) {
    shapes.add(shape);
    return shapes.size() - 1;
  }

  /** Adds the lines of one log. No series continues across one of the node's starts. */
  void addLog(String node, List<ScannedLine> lines, NavigableSet<Long> starts) {
    Map<ScannedLine, Integer> series = new HashMap<>();
    lines.stream()
        .collect(
            Collectors.groupingBy(
                it -> Arrays.asList(it.sample().shape, starts.floor(it.sample().nanos))))
        .values()
        .forEach(similar -> assign(similar, series));
    for (ScannedLine line : lines) {
      SampledLine it = line.sample();
      events.add(
          new TimelineEvent(
              it.trace == null ? EventRole.LOG : EventRole.TRACE,
              List.of(node),
              it.nanos,
              line.isPlaced() ? it.lastNanos : line.time().endNanos(),
              line.text(),
              it.count,
              series.get(line),
              line.isPlaced()));
    }
  }

  private void assign(List<ScannedLine> similar, Map<ScannedLine, Integer> series) {
    Map<String, ScannedLine> lastByText = new HashMap<>();
    int burstEnd = isSteady(similar) ? similar.size() : -1;
    for (int i = 0; i < similar.size(); i++) {
      ScannedLine line = similar.get(i);
      ScannedLine equal = lastByText.put(line.text(), line);
      if (i > 0 && i <= burstEnd && pause(similar.get(i - 1), line) <= 2 * BURST_NANOS) {
        series.put(line, series.get(similar.get(i - 1)));
      } else if (equal != null && pause(equal, line) <= REPEAT_NANOS) {
        series.put(line, series.get(equal));
      } else {
        series.put(line, newSeries(line.sample().shape));
      }
      burstEnd = Math.max(burstEnd, burstEnd(similar, i));
    }
  }

  private static long pause(ScannedLine earlier, ScannedLine later) {
    return later.sample().nanos - earlier.sample().lastNanos;
  }

  /** Whether they are routine, like a line for each request. */
  private static boolean isSteady(List<ScannedLine> similar) {
    double seconds = pause(similar.getFirst(), similar.getLast()) / 1e9;
    return similar.size() >= STEADY_LINES && similar.size() >= STEADY_RATE * seconds;
  }

  /** The index up to which a burst from this line certainly lasts; -1 if none begins there. */
  private static int burstEnd(List<ScannedLine> similar, int from) {
    long deadline = similar.get(from).sample().nanos + BURST_NANOS;
    long count = 0;
    for (int i = from; i < similar.size() && similar.get(i).sample().nanos <= deadline; i++) {
      count += similar.get(i).sample().count;
      if (count >= BURST_LINES && i > from) {
        return i;
      }
    }
    return -1;
  }

  long shape(TimelineEvent event) {
    return shapes.get(event.series());
  }

  /** An unplaced line comes last, because any other position would suggest a time. */
  List<TimelineEvent> inOrder() {
    return events.stream()
        .sorted(
            Comparator.comparing((TimelineEvent it) -> !it.isPlaced())
                .thenComparingLong(TimelineEvent::nanos))
        .toList();
  }
}
