package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.evidence.RecoveryEvidence.ClusterState;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.service.LastAnswers;
import ariadne.chaos.service.RecoveryModel;
import ariadne.chaos.verdict.ClusterHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Probes whatever the journal shows to be unavailable after the faults. Not thread-safe. */
public final class RecoveryWatch {
  private final NodeProber prober;
  private final RoundJournal journal;
  private final RecoveryModel model;
  private final Function<ClusterState, ClusterHealth> rules;
  private final Map<String, NodeProbe> probesOfKeys = new HashMap<>();
  private RecoveryCheck last;
  private int observations;

  /**
   * @param ofKeys the requests to keys that can be repeated. Failures of others do not count
   */
  public RecoveryWatch(
      NodeProber prober,
      RoundJournal journal,
      RecoveryModel model,
      Function<ClusterState, ClusterHealth> rules,
      List<NodeProbe> ofKeys) {
    this.prober = prober;
    this.journal = journal;
    this.model = model;
    this.rules = rules;
    ofKeys.forEach(it -> probesOfKeys.put(it.name(), it));
    last = journal.last(RecoveryCheck.class).orElse(new RecoveryCheck(0, List.of(), List.of()));
  }

  public RecoveryModel model() {
    return model;
  }

  public LastAnswers answers() {
    return answers(it -> it.key().isEmpty() || probesOfKeys.containsKey(it.name()));
  }

  private LastAnswers answers(Predicate<RecordedRequest> isWanted) {
    return model.answers(last, journal.all(RecordedRequest.class), isWanted);
  }

  /** The state of the nodes by the last observation, and all requests until now. Sends nothing. */
  public ClusterHealth health() {
    return rules.apply(model.stateSoFar(last.nodes(), answers()));
  }

  /** The same without the failures of single keys. */
  public ClusterHealth healthOfNodes() {
    return rules.apply(model.stateSoFar(last.nodes(), answers(it -> it.key().isEmpty())));
  }

  /** Forgets all answers, because a fault has ended just now. */
  void restartAt(long nanos) {
    prober.close();
    last = new RecoveryCheck(nanos, List.of(), List.of());
  }

  /** Probes the nodes, and the keys that they still owe. Blocks until the probes have ended. */
  List<NodeCheck> observe() throws InterruptedException {
    LastAnswers answers = answers();
    Map<String, List<NodeProbe>> owed = new HashMap<>();
    for (NodeCheck node : last.nodes()) {
      Stream<String> names = model.owedKeys(node.node(), answers).map(RecordedRequest::name);
      List<NodeProbe> probes = new ArrayList<>(names.map(probesOfKeys::get).distinct().toList());
      // A key that hangs must not keep the others from being asked, but each needs a retry.
      Collections.rotate(probes, -observations / 2);
      owed.put(node.node(), probes);
    }
    observations++;
    last =
        new RecoveryCheck(
            last.healedNanos(), List.of(), prober.observe(RequestPurpose.RECOVERY, owed));
    return last.nodes();
  }

  /** The last observation as the end of a wait, for which these nodes were restarted. */
  RecoveryCheck endOfWait(List<String> restarted) {
    return new RecoveryCheck(last.healedNanos(), restarted, last.nodes());
  }

  void record(List<RecoveryCheck> checks) {
    journal.addAll(checks);
  }
}
