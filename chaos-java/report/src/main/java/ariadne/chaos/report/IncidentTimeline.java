package ariadne.chaos.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What happened on the nodes around each incident of a test.
 *
 * @param summary how many incidents there were, and what they share
 * @param incidents that of the verdict, other failures in the order of time, and then outages
 * @param events in the order of time, and then the unplaced ones
 * @param traces the new ones first, then the recurring ones, and otherwise in the order of time
 * @param notes which times are estimates, and what was left out
 */
public record IncidentTimeline(
    List<String> nodes,
    String summary,
    List<IncidentView> incidents,
    List<TimelineEvent> events,
    List<LoggedTrace> traces,
    List<String> notes) {
  public static final String TEXT_FILE = "timeline.txt";
  public static final IncidentTimeline NONE = missing("");

  /** A timeline that only says why it is empty. */
  public static IncidentTimeline missing(String reason) {
    return new IncidentTimeline(List.of(), reason, List.of(), List.of(), List.of(), List.of());
  }

  /**
   * One incident.
   *
   * @param nanos when it began
   * @param revealedNanos when a client or the lab first saw it
   * @param window includes what led up to it
   * @param keySeries the series of the window that are shown first
   */
  public record IncidentView(
      String sentence, long nanos, long revealedNanos, TimeSpan window, Set<Integer> keySeries) {}

  /**
   * A distinct stack trace or panic of one node.
   *
   * @param source file and line; empty if the trace names none
   * @param time of its first occurrence; longer than an instant if only bounds are known
   * @param text the beginning of its first occurrence
   * @param isNew whether it first occurred at the first incident
   * @param recurs whether the node still logged it at the end, and no fault explains that
   */
  public record LoggedTrace(
      String node,
      String message,
      String source,
      long count,
      TimeSpan time,
      String text,
      boolean isNew,
      boolean recurs) {
    /** The earliest time at which it may have occurred. */
    public long nanos() {
      return time.startNanos();
    }

    public String sentence() {
      return "%s %s %s%s: %s"
          .formatted(
              node,
              count == 1 ? "at" : ReportFormatter.counted(count, "time") + " from",
              time.lengthNanos() == 0
                  ? ReportFormatter.time(nanos(), 3)
                  : "an unknown time" + TimelineEvent.bounds(nanos(), time.endNanos()),
              source.isEmpty() ? "" : ", in " + source,
              message);
    }
  }

  /** Warnings that quote the most frequent recurring traces, each from another source line. */
  public List<String> recurringTraces() {
    Set<String> sources = new HashSet<>();
    return traces.stream()
        .filter(LoggedTrace::recurs)
        .sorted(Comparator.comparingLong(it -> -it.count))
        .filter(it -> sources.add(it.source))
        .limit(2)
        .map(it -> "a stack trace still recurs at the end, on " + it.sentence())
        .toList();
  }

  /** The new traces for a terminal, and how many others there are. */
  public List<String> traceLines() {
    Set<String> sources = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (LoggedTrace trace : traces) {
      if (trace.isNew && !trace.recurs && lines.size() < 2 && sources.add(trace.source)) {
        lines.add(trace.sentence());
      }
    }
    if (traces.size() > lines.size()) {
      lines.add(
          "the report lists " + ReportFormatter.counted(traces.size(), "distinct stack trace"));
    }
    return lines;
  }
}
