package ariadne.chaos.incident;

import ariadne.chaos.evidence.FailureOnset;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.incident.Incident.IncidentKind;
import ariadne.chaos.incident.Incident.IncidentStep;
import ariadne.chaos.incident.Incident.Nearness;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuorumBasis;
import ariadne.checker.history.Op;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The incidents that are no anomalies of the history: crashes, failed recoveries and outages. */
public final class NodeIncidents {
  /** Under changing faults, several elections in a row may take nearly as long. */
  private static final long LONG_OUTAGE_NANOS = 10_000_000_000L;

  private static final long STEP_NANOS = 100_000_000;

  private NodeIncidents() {}

  /** The incident of a finding about an exit or a recovery; otherwise empty. */
  public static Optional<Incident> of(
      TestFinding finding, FindingText text, List<Op> acknowledgedWrites) {
    String name = FindingText.capitalized(text.name(finding));
    if (finding.basis() instanceof ExitBasis(NodeRun run)) {
      return Optional.of(
          Incident.ofNode(
              run.node(),
              run.endNanos(),
              "%s of %s at %s."
                  .formatted(name, run.node(), ReportFormatter.time(run.endNanos(), 3)),
              text.title(finding)));
    }
    if (finding.basis() instanceof QuorumBasis(QuorumTrial trial)) {
      return Optional.of(deadReplica(finding, name, trial));
    }
    if (!(finding.basis() instanceof ProbeBasis probe)) {
      return Optional.empty();
    }
    return Optional.of(
        probe
            .shortfall()
            .partialFailure()
            .map(failed -> partialFailure(finding, failed, text, acknowledgedWrites))
            .orElseGet(() -> nodeFailure(finding, text, acknowledgedWrites)));
  }

  private static Incident deadReplica(TestFinding finding, String name, QuorumTrial trial) {
    long worked = trial.workedNanos().orElseThrow();
    return new Incident(
        IncidentKind.NODE_FAILURE,
        "%s: %s was part of a quorum at %s, but no longer at %s."
            .formatted(
                name,
                ReportFormatter.listed(finding.nodes()),
                ReportFormatter.time(worked, 3),
                ReportFormatter.time(finding.nanos(), 1)),
        finding.nodes(),
        new TimeSpan(worked, trial.isolation().startNanos()),
        finding.nanos(),
        List.of(
            new IncidentStep(
                trial.quorum(), worked, "these nodes alone acknowledge a write", Nearness.AT_CAUSE),
            new IncidentStep(
                trial.quorum(),
                finding.nanos(),
                "they still acknowledge none",
                Nearness.AFTERMATH)));
  }

  private static Incident nodeFailure(
      TestFinding finding, FindingText text, List<Op> acknowledgedWrites) {
    String node = finding.nodes().getFirst();
    Optional<Long> worked =
        acknowledgedWrites.reversed().stream()
            .filter(op -> node.equals(op.responder()))
            .map(Op::timeNanos)
            .findFirst();
    long since =
        Math.min(
            finding.nanos(),
            worked.or(() -> finding.fault().map(InjectedFault::startNanos)).orElse(0L));
    long healed = text.evidence().recovery().healedNanos();
    List<IncidentStep> proof = new ArrayList<>();
    worked.ifPresent(
        it ->
            proof.add(
                new IncidentStep(
                    List.of(node), it, "its last acknowledged write", Nearness.AT_CAUSE)));
    proof.add(new IncidentStep(List.of(), healed, "the lab ends all faults", Nearness.AFTERMATH));
    proof.add(
        new IncidentStep(List.of(node), finding.nanos(), "still unavailable", Nearness.AFTERMATH));
    long until = Math.max(since, finding.fault().map(InjectedFault::endNanos).orElse(since));
    return new Incident(
        IncidentKind.NODE_FAILURE,
        "%s: %s acknowledged no write%s, and was still unavailable at %s."
            .formatted(
                FindingText.capitalized(text.name(finding)),
                node,
                worked.map(it -> " after " + ReportFormatter.time(it, 3)).orElse(""),
                ReportFormatter.time(finding.nanos(), 1)),
        finding.nodes(),
        new TimeSpan(since, until),
        finding.nanos(),
        proof);
  }

  /** The node's other writes do not date this failure, so the incident begins at a fault. */
  private static Incident partialFailure(
      TestFinding finding, ProbeAnswer failed, FindingText text, List<Op> acknowledgedWrites) {
    List<String> node = List.of(finding.nodes().getFirst());
    long healed = text.evidence().recovery().healedNanos();
    long seen = failed.onset().map(FailureOnset::nanos).orElse(healed);
    List<IncidentStep> proof = new ArrayList<>();
    acknowledgedWrites.reversed().stream()
        .filter(op -> node.getFirst().equals(op.responder()) && op.f().equals(failed.operation()))
        .filter(op -> failed.key().map(String.valueOf(op.key())::equals).orElse(true))
        .findFirst()
        .ifPresent(
            op ->
                proof.add(
                    new IncidentStep(
                        node,
                        op.timeNanos(),
                        "its last acknowledged " + failed.name(),
                        Nearness.AT_CAUSE)));
    if (failed.onset().isPresent()) {
      proof.add(
          new IncidentStep(
              node, seen, "repeated failures, with no fault active", Nearness.POSSIBLE));
    }
    long last = proof.isEmpty() ? healed : proof.getLast().nanos();
    long since =
        text.evidence().faults().stream()
            .mapToLong(InjectedFault::startNanos)
            .filter(start -> start <= last)
            .max()
            .orElse(last);
    since = Math.min(since, proof.isEmpty() ? healed : proof.getFirst().nanos());
    proof.add(new IncidentStep(List.of(), healed, "the lab ends all faults", Nearness.AFTERMATH));
    proof.add(
        new IncidentStep(
            node, finding.nanos(), "still fails the " + failed.name(), Nearness.AFTERMATH));
    return new Incident(
        IncidentKind.NODE_FAILURE,
        "%s: %s still failed the %s at %s."
            .formatted(
                FindingText.capitalized(text.name(finding)),
                node.getFirst(),
                failed.name(),
                ReportFormatter.time(finding.nanos(), 1)),
        finding.nodes(),
        new TimeSpan(since, last),
        finding.nanos(),
        proof);
  }

  /** The long outages with a quorum. */
  public static List<Incident> outages(Exercise exercise) {
    List<Silence> silences = new ArrayList<>(exercise.silences());
    Silence total = exercise.longestOutage();
    if (total.majorityNanos() >= LONG_OUTAGE_NANOS) {
      silences.add(total);
    }
    List<Incident> outages = new ArrayList<>();
    for (Silence silence : silences) {
      long from = silence.startNanos();
      if (outages.stream()
          .allMatch(it -> it.onset().overlapNanos(from, from + silence.lengthNanos()) == 0)) {
        outages.add(outage(silence));
      }
    }
    return outages;
  }

  /** The longest outage, if it had a quorum for a second. */
  public static Optional<Incident> longestOutage(Exercise exercise) {
    return Optional.of(exercise.longestOutage())
        .filter(it -> it.majorityNanos() >= 1_000_000_000L)
        .map(NodeIncidents::outage);
  }

  /**
   * The long outage of a Jepsen test. Its record lacks the cut links, so a quorum is known to exist
   * only while a majority of the nodes had no fault, apart from clock skew.
   */
  public static List<Incident> outagesOfJepsen(TestRecord test) {
    TimeSpan span = test.unavailable();
    long quorumNanos =
        STEP_NANOS
            * LongStream.range(0, span.lengthNanos() / STEP_NANOS)
                .filter(step -> sparesMajority(test, span.startNanos() + step * STEP_NANOS))
                .count();
    return quorumNanos < LONG_OUTAGE_NANOS
        ? List.of()
        : List.of(
            outage(new Silence("operation", span.startNanos(), span.lengthNanos(), quorumNanos)));
  }

  private static boolean sparesMajority(TestRecord test, long nanos) {
    long disturbed =
        test.faults().stream()
            .filter(it -> it.startNanos() <= nanos && nanos <= it.endNanos())
            .filter(it -> !it.kind().equals(FaultKind.CLOCK.label()))
            .flatMap(it -> (it.lanes().isEmpty() ? test.nodes() : it.lanes()).stream())
            .distinct()
            .count();
    return 2 * disturbed < test.nodes().size();
  }

  private static Incident outage(Silence silence) {
    long from = silence.startNanos();
    long to = from + silence.lengthNanos();
    return new Incident(
        IncidentKind.OUTAGE,
        "Outage from " + ReportFormatter.time(from, 3) + ": " + silence.words() + ".",
        List.of(),
        new TimeSpan(from, to),
        from,
        List.of(
            new IncidentStep(List.of(), from, "the outage begins", Nearness.AT_CAUSE),
            new IncidentStep(List.of(), to, "the outage or the workload ends", Nearness.AT_CAUSE)));
  }
}
