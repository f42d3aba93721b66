package ariadne.chaos.incident;

import ariadne.chaos.incident.HistoryAnomaly.MissedWrite;
import ariadne.chaos.incident.Incident.IncidentKind;
import ariadne.chaos.incident.Incident.IncidentStep;
import ariadne.chaos.incident.Incident.Nearness;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.CheckerReport;
import ariadne.checker.KeyFailure;
import ariadne.checker.history.History;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Calls;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the anomalies of all keys by the time at which they began. */
public final class HistoryIncidents {
  public static final String REJECTED_WRITE = "a rejected write took effect";
  public static final String DELETED_KEY = "a deleted key returned";

  /** Anomalies belong to one incident unless there is a longer pause between them. */
  private static final long GAP_NANOS = 1_000_000_000L;

  /** Operations within this time count as simultaneous, which saves rows. */
  private static final long SLOW_NANOS = 20_000_000;

  private static final int MAX_PROOF_CALLS = 8;

  /** The kinds that {@link MissedWrites} describes more completely. */
  private static final Set<AnomalyKind> MISSES =
      EnumSet.of(
          AnomalyKind.STALE_READ,
          AnomalyKind.LOST_ELEMENT,
          AnomalyKind.VANISHED_ELEMENT,
          AnomalyKind.LOST_WRITE,
          AnomalyKind.ORDER);

  private HistoryIncidents() {}

  /** The incidents of the keys that the checker rejected. */
  public static TestIncidents of(History history, SequentialModel model, CheckerReport report) {
    List<HistoryAnomaly> anomalies = anomalies(history, model, report);
    anomalies.sort(Comparator.comparingLong(HistoryAnomaly::nanos));
    List<List<HistoryAnomaly>> groups = new ArrayList<>();
    for (HistoryAnomaly anomaly : anomalies) {
      if (groups.isEmpty() || anomaly.nanos() - groups.getLast().getLast().nanos() > GAP_NANOS) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(anomaly);
    }
    return new TestIncidents(
        groups.stream().map(HistoryIncidents::incident).toList(),
        groups.size() < 2 ? "" : "In all, " + facts(anomalies));
  }

  private static List<HistoryAnomaly> anomalies(
      History history, SequentialModel model, CheckerReport report) {
    List<Counterexample> proofs = new ArrayList<>(report.lostWrites());
    for (KeyFailure failure : report.failures()) {
      if (failure.verdict() instanceof Verdict.Invalid invalid) {
        proofs.add(invalid.counterexample());
      }
    }
    List<HistoryAnomaly> anomalies = new ArrayList<>();
    if (!proofs.isEmpty() && model.hasRegistersOrSets()) {
      Set<Object> keys = proofs.stream().map(Counterexample::key).collect(Collectors.toSet());
      Calls.byKey(history, model).stream()
          .filter(key -> keys.contains(key.key()))
          .forEach(key -> anomalies.addAll(new MissedWrites(key).find()));
    }
    Set<Object> covered = anomalies.stream().map(HistoryAnomaly::key).collect(Collectors.toSet());
    proofs.stream()
        .filter(it -> !it.operations().isEmpty() || it.culprit() != null)
        .filter(it -> !covered.contains(it.key()) || !MISSES.contains(it.kind()))
        .forEach(it -> anomalies.add(HistoryAnomaly.of(it)));
    return anomalies;
  }

  /** The failed write whose value a read returned, if that is the anomaly. */
  public static Optional<Call> rejectedWrite(Counterexample found) {
    return found.operations().stream()
        .filter(call -> found.kind() == AnomalyKind.VALUE_FROM_NOWHERE)
        .filter(call -> call.failed() && found.culprit() != null && !call.equals(found.culprit()))
        .findFirst();
  }

  /** The update that a read shows twice, if that is the anomaly. */
  public static Optional<Call> repeatedWrite(Counterexample found) {
    return found.operations().stream()
        .filter(call -> found.kind() == AnomalyKind.DUPLICATE_ELEMENT)
        .filter(call -> call.action() instanceof Action.Add)
        .findFirst();
  }

  /** A history records a delete as a write of nil. */
  public static boolean isDelete(Call call) {
    return call.action() instanceof Action.Write write && write.value() == null;
  }

  private static Incident incident(List<HistoryAnomaly> group) {
    HistoryAnomaly first = group.getFirst();
    HistoryAnomaly revealing =
        Collections.min(group, Comparator.comparingLong(it -> HistoryAnomaly.end(it.witness())));
    Set<IncidentStep> proof = new LinkedHashSet<>();
    revealing.proof().stream()
        .skip(Math.max(0, revealing.proof().size() - MAX_PROOF_CALLS))
        .forEach(call -> proof.addAll(steps(revealing, call)));
    long revealed = HistoryAnomaly.end(revealing.witness());
    if (first.nanos() < revealing.nanos() - SLOW_NANOS) {
      proof.addAll(steps(first, first.origin()));
    }
    long last =
        group.stream()
            .flatMap(it -> it.missed().stream())
            .mapToLong(it -> it.write().returnedNanos())
            .filter(nanos -> nanos < revealed)
            .reduce(group.getLast().nanos(), Math::max);
    String when =
        last - first.nanos() < 1_000_000
            ? "at " + ReportFormatter.time(last, 3)
            : "from "
                + ReportFormatter.time(first.nanos(), 3)
                + " to "
                + ReportFormatter.time(last, 3);
    String names = String.join(", ", group.stream().map(HistoryAnomaly::name).distinct().toList());
    return new Incident(
        IncidentKind.ANOMALIES,
        FindingText.capitalized(names) + " " + when + ": " + facts(group),
        nodes(group.stream().map(HistoryAnomaly::origin)),
        new TimeSpan(first.nanos(), last),
        revealed,
        List.copyOf(proof));
  }

  private static List<IncidentStep> steps(HistoryAnomaly anomaly, Call call) {
    String key = anomaly.key() == null ? "" : "key " + CallFormatter.value(anomaly.key()) + ": ";
    String text =
        key
            + (isDelete(call)
                ? "delete"
                : CounterexampleOperations.text(call, anomaly.proof()).strip());
    List<String> nodes = HistoryAnomaly.nodes(call);
    Nearness nearness =
        call.equals(anomaly.origin())
            ? Nearness.AT_CAUSE
            : call.isLastRead() ? Nearness.AFTERMATH : Nearness.POSSIBLE;
    List<IncidentStep> steps = new ArrayList<>();
    if (!call.action().isReadOnly()
        || HistoryAnomaly.end(call) - call.invokedNanos() > SLOW_NANOS) {
      String request = call.action().isReadOnly() ? key + call.invocation().f() : text;
      steps.add(new IncidentStep(nodes, call.invokedNanos(), request + " is requested", nearness));
    }
    String remark =
        anomaly.missed().isEmpty()
            ? ""
            : call.equals(anomaly.witness())
                ? " and misses a write"
                : call.equals(anomaly.proof().getFirst()) ? "; a read will miss it" : "";
    steps.add(
        new IncidentStep(nodes, HistoryAnomaly.end(call), text + outcome(call) + remark, nearness));
    return steps;
  }

  private static String outcome(Call call) {
    if (call.completion() == null || call.completion().type() == OpType.INFO) {
      return " gets no definite answer";
    }
    return call.failed()
        ? " is rejected" + call.completion().rawAnswer().map(it -> ": " + it).orElse("")
        : call.action() instanceof Action.Described
            ? " succeeds"
            : call.action().isReadOnly() ? " returns" : " is acknowledged";
  }

  /** What these anomalies share. */
  private static String facts(List<HistoryAnomaly> anomalies) {
    List<MissedWrite> missed = anomalies.stream().flatMap(it -> it.missed().stream()).toList();
    if (missed.isEmpty()) {
      return "at least "
          + ReportFormatter.counted(anomalies.size(), "wrong response")
          + phrase(" on ", anomalies.stream().map(HistoryAnomaly::origin))
          + ".";
    }
    List<HistoryAnomaly> misses = anomalies.stream().filter(it -> !it.missed().isEmpty()).toList();
    long seen = missed.stream().filter(it -> !it.sightings().isEmpty()).count();
    String readers = phrase(" on ", missed.stream().flatMap(it -> it.sightings().stream()));
    return "reads%s missed %s on %s, %s. %s"
        .formatted(
            phrase(" on ", misses.stream().map(HistoryAnomaly::witness)),
            ReportFormatter.counted(missed.size(), "write"),
            ReportFormatter.counted(
                misses.stream().map(HistoryAnomaly::key).distinct().count(), "key"),
            acknowledgements(missed),
            seen == 0
                ? "No read ever returned " + (missed.size() == 1 ? "it." : "any of those writes.")
                : "Other reads%s returned %s."
                    .formatted(
                        readers,
                        missed.size() == 1
                            ? "it"
                            : ReportFormatter.count(seen) + " of the writes"));
  }

  private static String acknowledgements(List<MissedWrite> missed) {
    List<Call> certain = missed.stream().map(MissedWrite::write).filter(Call::certain).toList();
    String share =
        certain.size() == missed.size()
            ? ""
            : "with " + ReportFormatter.counted(certain.size(), "write") + " ";
    return certain.isEmpty()
        ? "whose clients got no definite answer"
        : share + phrase("acknowledged by ", certain.stream());
  }

  private static String phrase(String preposition, Stream<Call> calls) {
    List<String> nodes = nodes(calls);
    return preposition + (nodes.isEmpty() ? "unknown nodes" : ReportFormatter.listed(nodes));
  }

  private static List<String> nodes(Stream<Call> calls) {
    return calls.flatMap(call -> HistoryAnomaly.nodes(call).stream()).distinct().sorted().toList();
  }
}
