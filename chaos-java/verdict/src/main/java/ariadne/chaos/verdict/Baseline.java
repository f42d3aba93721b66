package ariadne.chaos.verdict;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.ProbeDuty;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import ariadne.checker.history.ReplyOutcome;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule of recovery, for each role, node, key and kind of operation.
 *
 * <p>What all nodes of a role served before the faults, each must serve afterwards. What only some
 * served belongs to a leader or a shard, and those move: one node must serve it, and the others
 * must respond at least as well as the worst did before.
 *
 * @param observations of the nodes before any fault. {@link RecoveryDuties} derives the duties of
 *     all other requests
 */
public record Baseline(List<NodeObservation> observations, Contract contract) {
  /** The nodes that fall short now, with the worst symptom of each. */
  public List<Shortfall> shortfalls(List<NodeObservation> now) {
    return now.stream().flatMap(node -> shortfall(node, now).stream()).toList();
  }

  private Optional<Shortfall> shortfall(NodeObservation node, List<NodeObservation> all) {
    if (!node.running() || !node.listening()) {
      NodeSymptom symptom = node.running() ? NodeSymptom.NOT_LISTENING : NodeSymptom.DOWN;
      return Optional.of(new Shortfall(node, symptom, Optional.empty()));
    }
    return unmet(node, all).stream()
        .min(
            Comparator.comparing((ProbeAnswer it) -> it.key().isPresent())
                .thenComparing(ProbeAnswer::outcome)
                .thenComparing(it -> it.onset().isEmpty()))
        .map(answer -> new Shortfall(node, symptom(answer), Optional.of(answer)));
  }

  private static NodeSymptom symptom(ProbeAnswer answer) {
    return answer.outcome() == ReplyOutcome.REJECTED ? NodeSymptom.REJECTS : NodeSymptom.NO_ANSWER;
  }

  /** The answers with which a node fails its duties. A readiness check overrules no answer. */
  public List<ProbeAnswer> unmet(NodeObservation node, List<NodeObservation> all) {
    Set<String> servedByPeers = served(peers(node.node(), all));
    Set<String> servedByAny = served(all);
    return node.answers().stream()
        .filter(answer -> !answer.isDone() && !(answer.isReadiness() && node.works()))
        .filter(
            answer -> {
              ProbeDuty duty = answer.duty().orElseGet(() -> duty(node.node(), answer.name()));
              // The shard of a key may belong to any role.
              boolean isOfKey =
                  answer.key().isPresent() || outcomes(observations, answer.name()).isEmpty();
              Set<String> served = isOfKey ? servedByAny : servedByPeers;
              return answer.outcome().compareTo(duty.worst()) < 0
                  || (duty.wasServed() && !served.contains(answer.name()));
            })
        .toList();
  }

  /** The names of the requests that some of these nodes have answered. */
  public static Set<String> served(List<NodeObservation> nodes) {
    return nodes.stream()
        .flatMap(node -> node.answers().stream())
        .filter(ProbeAnswer::isDone)
        .map(ProbeAnswer::name)
        .collect(Collectors.toSet());
  }

  /**
   * Files of earlier releases have the probes of keys without a duty; some node must pass those.
   */
  private ProbeDuty duty(String node, String name) {
    List<ReplyOutcome> before = outcomes(peers(node, observations), name);
    if (observations.stream().noneMatch(it -> it.node().equals(node))) {
      return new ProbeDuty(ReplyOutcome.NOT_SENT, false);
    }
    return before.isEmpty()
        ? new ProbeDuty(
            ReplyOutcome.NOT_SENT, observations.stream().anyMatch(it -> !it.answers().isEmpty()))
        : new ProbeDuty(Collections.min(before), before.contains(ReplyOutcome.DONE));
  }

  static List<ReplyOutcome> outcomes(List<NodeObservation> nodes, String name) {
    return nodes.stream()
        .flatMap(node -> node.answers().stream())
        .filter(it -> it.name().equals(name))
        .map(ProbeAnswer::outcome)
        .toList();
  }

  /** The observations of the nodes that have the same role as this one. */
  private List<NodeObservation> peers(String node, List<NodeObservation> all) {
    List<String> names = all.stream().map(NodeObservation::node).toList();
    return contract.declaredRoles().isEmpty()
        ? all
        : all.stream()
            .filter(it -> contract.roles(names).of(node).nodes().contains(it.node()))
            .toList();
  }

  /** The nodes that fail a probe that they passed before the faults, and yet do not fall short. */
  public List<Shortfall> lostRoles(List<NodeObservation> now) {
    return now.stream()
        .filter(node -> shortfall(node, now).isEmpty())
        .flatMap(
            node ->
                node.answers().stream()
                    .filter(answer -> !answer.isDone() && answer.outcome() != ReplyOutcome.NOT_SENT)
                    .map(answer -> new Shortfall(node, symptom(answer), Optional.of(answer)))
                    .filter(this::didBefore)
                    .limit(1))
        .toList();
  }

  /** Whether this node passed the probe that it fails now. */
  boolean didBefore(Shortfall shortfall) {
    return shortfall.answer().stream()
        .anyMatch(
            answer ->
                observations.stream()
                    .anyMatch(it -> it.node().equals(shortfall.node()) && it.did(answer.name())));
  }
}
