package ariadne.chaos.incident;

import ariadne.chaos.incident.Incident.IncidentStep;
import ariadne.chaos.incident.Incident.Nearness;
import ariadne.chaos.page.CounterexampleOperations;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.verdict.CallFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the timeline rows of an incident's operations. Each operation appears once. */
final class ProofRows {
  /** Operations within this time count as simultaneous, which saves rows. */
  static final long SLOW_NANOS = 20_000_000;

  /** A longer proof gets no rows for its requests. */
  private static final int MAX_DETAILED_CALLS = 8;

  private static final int MAX_CALLS = 24;

  private final Set<Integer> starts = new HashSet<>();
  private final List<IncidentStep> steps = new ArrayList<>();

  /** The rows in the order in which they were added, which is that of their importance. */
  List<IncidentStep> steps() {
    return List.copyOf(steps);
  }

  void addProof(HistoryAnomaly anomaly) {
    add(anomaly, List.of(anomaly.witness(), anomaly.origin()));
    add(anomaly, anomaly.proof().reversed());
  }

  void add(HistoryAnomaly anomaly, List<Call> calls) {
    calls.stream().limit(MAX_CALLS).forEach(call -> add(anomaly, call));
  }

  private void add(HistoryAnomaly anomaly, Call call) {
    if (call.isStartValue() || !starts.add(call.start())) {
      return;
    }
    String key = anomaly.key() == null ? "" : "key " + CallFormatter.value(anomaly.key()) + ": ";
    String text = key + CounterexampleOperations.text(call, anomaly.proof()).strip();
    List<String> nodes = HistoryAnomaly.nodes(call);
    Nearness nearness = nearness(anomaly, call);
    boolean isRead = call.action().isReadOnly();
    if (nearness != Nearness.BACKGROUND
        && anomaly.proof().size() <= MAX_DETAILED_CALLS
        && (!isRead || HistoryAnomaly.end(call) - call.invokedNanos() > SLOW_NANOS)) {
      String request = isRead ? key + call.invocation().f() : text;
      steps.add(new IncidentStep(nodes, call.invokedNanos(), request + " is requested", nearness));
    }
    String remark =
        anomaly.misses(call)
            ? "; a read will miss it"
            : call.equals(anomaly.witness()) && !anomaly.missed().isEmpty()
                ? " and misses a write"
                : "";
    steps.add(
        new IncidentStep(nodes, HistoryAnomaly.end(call), text + outcome(call) + remark, nearness));
  }

  private static Nearness nearness(HistoryAnomaly anomaly, Call call) {
    if (!anomaly.proof().contains(call)) {
      return Nearness.BACKGROUND;
    } else if (call.isLastRead()) {
      return Nearness.AFTERMATH;
    }
    return call.equals(anomaly.origin()) || !call.certain() ? Nearness.AT_CAUSE : Nearness.POSSIBLE;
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
}
