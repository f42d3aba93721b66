package ariadne.chaos.service;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.NodeFailure;
import ariadne.chaos.evidence.NodeFailure.FailureExtent;
import ariadne.chaos.evidence.NodeFailure.NodeSymptom;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RecoveryEvidence.ClusterState;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what the nodes answer after the faults with their {@link NodeDuties}. The run asks it
 * what to probe, and the verdict what was missed. Not thread-safe.
 */
public final class RecoveryModel {
  private final NodeDuties duties;
  private final List<RecordedRequest> finalReads;
  private final long firstFaultNanos;
  private final FailureRuns runs;

  /**
   * @param history the operations whose answers are not in doubt, in the order of their ends
   * @param followsFaults whether there were faults before the time 0
   */
  public RecoveryModel(
      NodeDuties duties,
      List<RecordedRequest> history,
      List<InjectedFault> faults,
      boolean followsFaults) {
    this.duties = duties;
    firstFaultNanos =
        faults.stream()
            .mapToLong(InjectedFault::startNanos)
            .reduce(followsFaults ? 0 : Long.MAX_VALUE, Math::min);
    // A dropped final read prevents a pass by itself, and its node did answer.
    finalReads =
        history.stream()
            .filter(it -> it.purpose() == RequestPurpose.FINAL_READ && !it.key().isEmpty())
            .filter(it -> it.outcome() != ReplyOutcome.DROPPED)
            .toList();
    runs = new FailureRuns(duties.roles().clientNodes(), new FaultWindows(faults), history);
  }

  public NodeDuties duties() {
    return duties;
  }

  public FailureRuns runs() {
    return runs;
  }

  /**
   * The answers of the nodes that listen, to the probes and final reads since the faults ended.
   *
   * @param isWanted selects the requests that count
   */
  public LastAnswers answers(
      RecoveryCheck check, List<RecordedRequest> probes, Predicate<RecordedRequest> isWanted) {
    List<String> listening =
        check.nodes().stream().filter(NodeCheck::listening).map(NodeCheck::node).toList();
    return new LastAnswers(
        Stream.concat(
                finalReads.stream(),
                probes.stream().filter(it -> it.purpose() == RequestPurpose.RECOVERY))
            .filter(it -> it.startNanos() >= check.healedNanos() && listening.contains(it.asked()))
            .filter(isWanted)
            .sorted(Comparator.comparingLong(RecordedRequest::endNanos)));
  }

  /** The keys to ask a node for: those that it owes, and those that no node has answered. */
  public Stream<RecordedRequest> owedKeys(String node, LastAnswers now) {
    List<String> nodes = duties.roles().clientNodes();
    return nodes.stream()
        .filter(it -> nodes.contains(node))
        .flatMap(now::failed)
        .filter(it -> it.asked().equals(node) || !now.isAnswered(it.name(), nodes))
        .filter(it -> !it.key().isEmpty() && duties.isBrokenBy(it, now));
  }

  /** The state while the lab waits, in which a single failure of a key counts. */
  public ClusterState stateSoFar(List<NodeCheck> nodes, LastAnswers now) {
    return state(nodes, now, failed -> true);
  }

  /** The state when a wait had ended. It omits the keys that the lab did not retry. */
  ClusterState stateAt(RecoveryCheck check, List<RecordedRequest> probes) {
    LastAnswers now = answers(check, probes, it -> it.endNanos() <= check.nanos());
    return state(
        check.nodes(),
        now,
        failed ->
            duties.isBrokenByAlone(failed)
                ? now.isConfirmed(failed)
                // A node that was not asked again may own the key.
                : now.named(failed.name(), duties.roles().nodes()).allMatch(now::isConfirmed));
  }

  /**
   * The evidence of a test.
   *
   * @param checks one for each wait, in the order of time; not empty
   */
  public RecoveryEvidence evidence(
      List<RecoveryCheck> checks, List<RecordedRequest> probes, List<NodeOutage> outages) {
    RecoveryCheck beforeRestarts =
        checks.stream().takeWhile(it -> it.restarted().isEmpty()).toList().getLast();
    return new RecoveryEvidence(
        beforeRestarts.healedNanos(),
        outages,
        stateAt(beforeRestarts, probes),
        checks.stream().flatMap(it -> it.restarted().stream()).toList(),
        stateAt(checks.getLast(), probes));
  }

  private ClusterState state(
      List<NodeCheck> nodes, LastAnswers now, Predicate<RecordedRequest> counts) {
    List<NodeFailure> failures = new ArrayList<>();
    List<RecordedRequest> lostRoles = new ArrayList<>();
    List<String> unprobed = new ArrayList<>();
    for (NodeCheck node : nodes) {
      List<RecordedRequest> broken =
          now.failed(node.node()).filter(it -> duties.isBrokenBy(it, now)).filter(counts).toList();
      if (!node.running() || !node.listening() || !broken.isEmpty()) {
        failures.add(failure(node, node.running() ? broken : List.of(), now));
      } else if (now.of(node.node()).findAny().isEmpty()) {
        unprobed.add(node.node());
      } else {
        now.failed(node.node())
            .filter(it -> it.outcome() != ReplyOutcome.NOT_SENT && duties.wasAnswered(it))
            .findFirst()
            .ifPresent(lostRoles::add);
      }
    }
    unprobed.removeAll(duties.roles().clientNodes());
    // The others may only be waiting for a node that once did what it now fails.
    failures.sort(Comparator.comparing(it -> it.request().filter(duties::wasAnswered).isEmpty()));
    return new ClusterState(
        failures, duties.roles().clientNodes().stream().anyMatch(now::works), unprobed, lostRoles);
  }

  private NodeFailure failure(NodeCheck node, List<RecordedRequest> broken, LastAnswers now) {

    Optional<RecordedRequest> worst =
        broken.stream()
            .min(
                Comparator.comparing((RecordedRequest it) -> !it.key().isEmpty())
                    .thenComparing(RecordedRequest::outcome)
                    .thenComparingLong(it -> onset(List.of(it), Long.MIN_VALUE)));
    ReplyOutcome outcome = worst.map(RecordedRequest::outcome).orElse(ReplyOutcome.NO_ANSWER);
    boolean isUnclear = outcome == ReplyOutcome.NOT_SENT || outcome == ReplyOutcome.DROPPED;
    NodeSymptom symptom =
        outcome == ReplyOutcome.REJECTED ? NodeSymptom.REJECTS : NodeSymptom.NO_ANSWER;
    return new NodeFailure(
        node,
        !node.running() ? NodeSymptom.DOWN : worst.isEmpty() ? NodeSymptom.NOT_LISTENING : symptom,
        worst,
        extent(broken, now),
        node.running() && (isBusy(node) || isUnclear),
        onset(broken, Long.MIN_VALUE),
        firstFaultNanos == Long.MAX_VALUE
            || onset(broken, firstFaultNanos - Thresholds.GRACE_NANOS) < firstFaultNanos);
  }

  private long onset(List<RecordedRequest> broken, long seenNanos) {
    return broken.stream()
        .mapToLong(
            it -> runs.onset(it, duties.isOfEachNode(it.asked(), it.kind(), it.key()), seenNanos))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  private FailureExtent extent(List<RecordedRequest> broken, LastAnswers now) {
    List<String> nodes = duties.roles().nodes();
    List<RecordedRequest> answered =
        nodes.stream().flatMap(now::of).filter(it -> it.isAnswered() && !it.isReadiness()).toList();
    if (broken.stream().allMatch(it -> it.key().isEmpty())
        && answered.stream()
            .noneMatch(it -> !broken.isEmpty() && it.asked().equals(broken.getFirst().asked()))) {
      return FailureExtent.NODE;
    } else if (broken.stream()
        .anyMatch(it -> it.key().isEmpty() || now.isAnswered(it.name(), nodes))) {
      return FailureExtent.SOME_REQUESTS;
    }
    Set<String> keys = answered.stream().map(RecordedRequest::key).collect(Collectors.toSet());
    return broken.stream().anyMatch(it -> keys.contains(it.key()))
        ? FailureExtent.SHARED_REQUESTS
        : FailureExtent.LOST_KEYS;
  }

  /** Whether a node uses or awaits a CPU, and so may only be slow. */
  public static boolean isBusy(NodeCheck node) {
    NodeActivity it = node.activity();
    return it.cpuShare() >= Thresholds.BUSY_SHARE
        || it.cpuShare() + it.waitShare() >= Thresholds.RUNNABLE_SHARE;
  }

  /** The outcomes of the isolations, unless no write was sent or an answer was not understood. */
  public static List<QuorumTrial> trials(RoundJournal journal) {
    return journal.all(QuorumIsolation.class).stream()
        .flatMap(it -> trial(it, journal.all(RecordedRequest.class)).stream())
        .toList();
  }

  private static Optional<QuorumTrial> trial(QuorumIsolation time, List<RecordedRequest> probes) {
    List<RecordedRequest> sent =
        probes.stream()
            .filter(it -> it.purpose() == RequestPurpose.QUORUM)
            .filter(it -> it.outcome() != ReplyOutcome.NOT_SENT)
            .filter(it -> time.startNanos() <= it.endNanos() && it.endNanos() <= time.endNanos())
            .toList();
    if (sent.stream().anyMatch(it -> it.isAnsweredBy(time.quorum()))) {
      return Optional.of(new QuorumTrial(time, Optional.empty()));
    }
    // A follower may reject every client, so a timeout or the first node's error says more.
    return sent.reversed().stream()
        .min(
            Comparator.comparing(RecordedRequest::outcome)
                .thenComparing(it -> !it.asked().equals(sent.getFirst().asked())))
        .filter(worst -> sent.stream().noneMatch(it -> it.outcome() == ReplyOutcome.DROPPED))
        .map(it -> it.asked() + ": " + (it.isAnswered() ? "a redirect" : it.error()))
        .map(error -> new QuorumTrial(time, Optional.of(error)));
  }
}
