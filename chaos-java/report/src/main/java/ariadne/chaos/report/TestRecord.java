package ariadne.chaos.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * What the lab did in a test, and what it saw of the nodes. It goes with the test from its end to
 * the page.
 *
 * @param start when the clock of the test began
 * @param workedNanos how long clients worked; below the time limit if the test ended early
 * @param lab description of the lab, for example {@code network namespaces}
 * @param nodes in the order in which the charts show them
 * @param faults in the order in which they began
 * @param leaders in the order of time; empty if they are not known
 * @param samples of all nodes, ordered by time
 * @param finalStates of the nodes at the end
 * @param unavailable from the start of the longest outage to its end
 * @param exercise how much was served, and what the faults met
 */
public record TestRecord(
    Instant start,
    long workedNanos,
    String lab,
    List<String> nodes,
    List<FaultRecord> faults,
    List<ElectedLeader> leaders,
    List<NodeState> samples,
    List<NodeState> finalStates,
    TimeSpan unavailable,
    Exercise exercise) {
  private static final long NOTABLE_NANOS = 500_000_000;

  public TestRecord {
    Objects.requireNonNull(start);
    Objects.requireNonNull(lab);
    nodes = List.copyOf(nodes);
    faults = List.copyOf(faults);
    leaders = List.copyOf(leaders);
    samples = List.copyOf(samples);
    finalStates = List.copyOf(finalStates);
    Objects.requireNonNull(unavailable);
    Objects.requireNonNull(exercise);
  }

  /** The length of the longest outage, without the time that is not charged to the database. */
  public long outageNanos() {
    Silence longest = exercise.longestOutage();
    return longest.span().equals(unavailable) ? longest.lengthNanos() : unavailable.lengthNanos();
  }

  /** The name of {@link #outageNanos}. A gap that costs no availability is not an outage. */
  public String outageLabel() {
    return exercise.availableShare() == 1 ? "longest gap" : "longest outage";
  }

  /** A clause, with its comma, if the longest outage may have gone on; else empty. */
  public String outageEnd() {
    return exercise.availableShare() < 1 && unavailable.endNanos() >= workedNanos
        ? ", still open when the workload ended"
        : "";
  }

  /** A clause if nothing succeeded for much longer than the longest outage; else empty. */
  public String longerGap() {
    TimeSpan gap = exercise.longestGap();
    return gap.lengthNanos() < outageNanos() + NOTABLE_NANOS
        ? ""
        : ("no operation succeeded for %s from %s; an outage excludes the time in which the lab"
                + " stalled, sent nothing, or asked no node that was serving")
            .formatted(
                ReportFormatter.time(gap.lengthNanos(), 1),
                ReportFormatter.time(gap.startNanos(), 1));
  }

  public TestRecord withFaults(List<FaultRecord> others) {
    return new TestRecord(
        start,
        workedNanos,
        lab,
        nodes,
        others,
        leaders,
        samples,
        finalStates,
        unavailable,
        exercise);
  }

  public TestRecord withExercise(Exercise measured) {
    return new TestRecord(
        start,
        workedNanos,
        lab,
        nodes,
        faults,
        leaders,
        samples,
        finalStates,
        measured.longestOutage().span(),
        measured);
  }
}
