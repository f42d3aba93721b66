package ariadne.chaos.verdict;

import ariadne.chaos.evidence.FailureOnset;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.ProbeDuty;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.NodeRoles;
import ariadne.faults.NodeRoles.NodeRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Derives from the recorded requests what each node owes after the faults, and what it has answered
 * since. The run asks it what to probe, and the verdict what was missed. {@link Baseline} compares
 * the two. Not thread-safe.
 */
public final class RecoveryDuties {
  /** Stands for all kinds, for a probe of a kind that the workload lacks. */
  private static final String ANY_KIND = "";

  /** The failing keys of one node that the evidence keeps. */
  private static final int MAX_KEYS = 100;

  private final Baseline baseline;
  private final List<InjectedFault> faults;
  private final NodeRoles roles;
  private final long healedNanos;
  private final Map<String, KindBaseline> kinds = new HashMap<>();
  private final Set<String> servedKinds = new HashSet<>();
  private final FailureRuns failures;

  /** By role and kind: the duty of a key that has no baseline of its own. */
  private final Map<List<String>, ProbeDuty> inherited = new HashMap<>();

  /** The last request of one name to one node, and how many in a row have failed. */
  private record LastRequest(RecordedRequest request, int failures) {
    /** A failed final read proves nothing until the lab has waited for the key. */
    boolean isConfirmed() {
      return request.isAnswered()
          || request.key().isEmpty()
          || (failures > 1 && request.purpose() == RequestPurpose.RECOVERY);
    }
  }

  /**
   * @param history the operations of the workload, in the order of their ends
   * @param healedNanos when the lab began to end the last faults
   */
  public RecoveryDuties(
      List<String> nodes,
      Baseline baseline,
      List<RecordedRequest> history,
      List<InjectedFault> faults,
      long healedNanos) {
    this.baseline = baseline;
    this.faults = faults;
    this.roles = baseline.contract().roles(nodes);
    this.healedNanos = healedNanos;
    this.failures = new FailureRuns(roles.clientNodes(), new FaultWindows(faults));
    long firstFaultNanos =
        faults.stream().mapToLong(InjectedFault::startNanos).reduce(healedNanos, Math::min);
    servedKinds.addAll(Baseline.served(baseline.observations()));
    for (RecordedRequest request : history) {
      if (request.purpose() == RequestPurpose.WORKLOAD && request.startNanos() < healedNanos) {
        failures.add(request);
        for (String kind : List.of(request.kind(), ANY_KIND)) {
          KindBaseline before = kinds.computeIfAbsent(kind, it -> new KindBaseline());
          if (request.endNanos() < firstFaultNanos) {
            before.add(request);
          }
          if (request.isAnswered()) {
            servedKinds.add(kind);
          }
        }
      }
    }
  }

  public List<NodeObservation> baseline() {
    return baseline.observations();
  }

  public long healedNanos() {
    return healedNanos;
  }

  public ClusterHealth health(List<NodeObservation> nodes) {
    return new ClusterHealth(baseline, nodes, faults);
  }

  /** Whether the last request of this kind to the key on this node failed during the workload. */
  public boolean endedInFailure(String node, String kind, String key) {
    return failures.endsInFailure(node, kind, key);
  }

  /** What the role of this node owes. A key without a baseline inherits that of its kind. */
  public ProbeDuty duty(String node, String kind, String key) {
    NodeRole role = roles.of(node);
    if (kinds.containsKey(kind)
        && (isProbedOnAll(kind) || kinds.get(kind).wasServedAtOnceBy(roles.clientNodes()))
        && kinds.get(kind).isAnsweredByAll(role.nodes(), key)) {
      return ProbeDuty.OF_EACH_NODE;
    }
    return inherited.computeIfAbsent(
        List.of(role.name(), kind), it -> dutyOfKind(role.nodes(), kind));
  }

  private ProbeDuty dutyOfKind(List<String> nodes, String kind) {
    KindBaseline before = kinds.getOrDefault(kind, new KindBaseline());
    // A leader or a shard may move, so answers of all nodes alone do not show that all serve.
    boolean hasCommonKey =
        (nodes.size() > 1 && before.hasKeyOfAll(nodes))
            || baseline.observations().stream()
                .filter(it -> roles.of(it.node()).hasClients())
                .allMatch(NodeObservation::works);
    if ((isProbedOnAll(kind)
            || (hasCommonKey
                && (before.isUsuallyAnsweredBy(nodes) || before.wasServedAtOnceBy(nodes))))
        && !before.hasOwnedKey(nodes)) {
      return ProbeDuty.OF_EACH_NODE;
    }
    List<ReplyOutcome> probed = Baseline.outcomes(baseline.observations(), kind);
    ReplyOutcome worst =
        Stream.concat(probed.stream(), before.worst(nodes))
            .filter(it -> it != ReplyOutcome.DONE)
            .min(Comparator.naturalOrder())
            .orElse(ReplyOutcome.NO_ANSWER);
    return new ProbeDuty(worst, servedKinds.contains(kind));
  }

  /** Whether every node that has clients passed the probe of this kind before the faults. */
  private boolean isProbedOnAll(String kind) {
    return baseline.observations().stream()
        .filter(it -> it.did(kind))
        .map(NodeObservation::node)
        .toList()
        .containsAll(roles.clientNodes());
  }

  /**
   * The same observations, with each node's last answers since the faults ended.
   *
   * @param requests in the order of their ends
   */
  public List<NodeObservation> latest(List<NodeObservation> nodes, List<RecordedRequest> requests) {
    return withAnswers(nodes, requests, false, node -> Long.MAX_VALUE);
  }

  /** The evidence of a finished test. It omits the failures of keys that the lab did not retry. */
  public RecoveryEvidence evidence(RecoveryEvidence observed, List<RecordedRequest> requests) {
    boolean hasRestarted = !observed.afterRestart().isEmpty();
    return new RecoveryEvidence(
        observed.baseline(),
        healedNanos,
        withAnswers(
            observed.afterFaults(),
            requests,
            true,
            node -> hasRestarted ? node.nanos() : Long.MAX_VALUE),
        observed.restarted(),
        withAnswers(observed.afterRestart(), requests, true, NodeObservation::nanos));
  }

  private List<NodeObservation> withAnswers(
      List<NodeObservation> nodes,
      List<RecordedRequest> requests,
      boolean mustBeConfirmed,
      ToLongFunction<NodeObservation> untilNanos) {
    List<NodeObservation> all = new ArrayList<>();
    Set<String> unconfirmed = new HashSet<>();
    for (NodeObservation node : nodes) {
      List<ProbeAnswer> answers = new ArrayList<>();
      for (LastRequest last : lastRequests(node, requests, untilNanos.applyAsLong(node))) {
        ProbeAnswer answer = answer(last.request);
        if (!mustBeConfirmed || last.isConfirmed()) {
          answers.add(answer);
        } else {
          unconfirmed.add(answer.name());
        }
      }
      all.add(node.withAnswers(answers));
    }
    // The node that was not asked again may own the key.
    unconfirmed.removeAll(Baseline.served(all));
    Set<String> failing = new HashSet<>();
    Set<String> failingKeys = new HashSet<>();
    for (NodeObservation node : all) {
      baseline.unmet(node, all).stream()
          .filter(
              it ->
                  !unconfirmed.contains(it.name())
                      || it.duty().filter(ProbeDuty::isOfEachNode).isPresent())
          .sorted(
              Comparator.comparing(
                  it -> it.onset().map(FailureOnset::nanos).orElse(Long.MAX_VALUE)))
          .limit(mustBeConfirmed ? MAX_KEYS : Long.MAX_VALUE)
          .forEach(
              it -> {
                failing.add(it.name());
                it.key().ifPresent(failingKeys::add);
              });
    }
    return all.stream().map(node -> withOnly(node, failing, failingKeys)).toList();
  }

  /** Keeps the probes of the node, the failing requests, and the answers for their keys. */
  private static NodeObservation withOnly(
      NodeObservation node, Set<String> names, Set<String> keys) {
    return node.withAnswers(
        node.answers().stream()
            .filter(
                it ->
                    it.key().isEmpty()
                        || names.contains(it.name())
                        || (it.isDone() && keys.contains(it.key().orElseThrow())))
            .toList());
  }

  private Collection<LastRequest> lastRequests(
      NodeObservation node, List<RecordedRequest> requests, long untilNanos) {
    Map<String, LastRequest> last = new LinkedHashMap<>();
    for (RecordedRequest request : node.listening() ? requests : List.<RecordedRequest>of()) {
      if (!request.asked().equals(node.node())
          || !counts(request)
          || request.endNanos() > untilNanos) {
        continue;
      }
      String name = ProbeAnswer.name(request.kind(), request.key());
      int earlier = last.containsKey(name) ? last.get(name).failures : 0;
      if (request.kind().equals(ProbeAnswer.READINESS) && !request.isAnswered() && earlier == 0) {
        // What a node answered before it became unready says nothing about it now.
        last.values().removeIf(it -> it.request.key().isEmpty());
      }
      last.put(name, new LastRequest(request, request.isAnswered() ? 0 : earlier + 1));
    }
    return last.values();
  }

  /** A dropped final read prevents a pass by itself, and its node did answer. */
  private boolean counts(RecordedRequest request) {
    return request.startNanos() >= healedNanos
        && (request.purpose() == RequestPurpose.RECOVERY
            || (request.purpose() == RequestPurpose.FINAL_READ
                && !request.key().isEmpty()
                && request.outcome() != ReplyOutcome.DROPPED));
  }

  private ProbeAnswer answer(RecordedRequest request) {
    String node = request.asked();
    String kind = request.kind();
    Optional<String> key = Optional.of(request.key()).filter(it -> !it.isEmpty());
    if (request.isAnswered()) {
      return new ProbeAnswer(kind, ReplyOutcome.DONE, "", key, Optional.empty(), Optional.empty());
    }
    boolean hasOwnBaseline =
        key.isEmpty() && !Baseline.outcomes(baseline.observations(), kind).isEmpty();
    String inherited =
        key.isEmpty() && !kinds.containsKey(kind) && !hasOwnBaseline ? ANY_KIND : kind;
    ProbeDuty duty = duty(node, inherited, request.key());
    return new ProbeAnswer(
        kind,
        request.outcome(),
        request.error(),
        key,
        Optional.of(duty).filter(it -> !hasOwnBaseline),
        failures.onset(node, kind, request.key(), duty.isOfEachNode()));
  }
}
