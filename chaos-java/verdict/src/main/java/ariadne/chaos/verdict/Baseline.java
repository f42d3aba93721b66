package ariadne.chaos.verdict;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeObservation.ProbeOutcome;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the nodes did before any fault, as the measure of their recovery.
 *
 * <p>Each node is compared with the nodes of its declared role. An operation that all of them did
 * is expected of each. One that only some did belongs to a leader, and leaders change: one of them
 * must do it, and the others must respond at least as well as the worst did before. An operation
 * without a baseline is the probe of a key, and some node of any role must do it.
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
    } else if (observations.stream().noneMatch(before -> before.node().equals(node.node()))) {
      return Optional.empty();
    }
    return node.answers().stream()
        .filter(answer -> fallsShort(node.node(), answer, all))
        .min(Comparator.comparing(ProbeAnswer::outcome))
        .map(answer -> new Shortfall(node, symptom(answer), Optional.of(answer)));
  }

  private static NodeSymptom symptom(ProbeAnswer answer) {
    return answer.outcome() == ProbeOutcome.REJECTED ? NodeSymptom.REJECTS : NodeSymptom.NO_ANSWER;
  }

  private boolean fallsShort(String name, ProbeAnswer answer, List<NodeObservation> all) {
    List<ProbeOutcome> before =
        peers(name, observations).stream()
            .flatMap(node -> node.answers().stream())
            .filter(it -> it.operation().equals(answer.operation()))
            .map(ProbeAnswer::outcome)
            .toList();
    boolean isOfKey =
        before.isEmpty() && observations.stream().anyMatch(node -> !node.answers().isEmpty());
    return !before.isEmpty() && answer.outcome().compareTo(Collections.min(before)) < 0
        || (isOfKey || before.contains(ProbeOutcome.DONE))
            && (isOfKey ? all : peers(name, all))
                .stream().noneMatch(node -> node.did(answer.operation()));
  }

  /** The observations of the nodes that have the same role as this one. */
  private List<NodeObservation> peers(String node, List<NodeObservation> all) {
    List<String> names = all.stream().map(NodeObservation::node).toList();
    List<String> role = contract.roles(names).of(node).nodes();
    return all.stream().filter(it -> role.contains(it.node())).toList();
  }

  /** The nodes that fail a probe that they passed before the faults, and yet do not fall short. */
  public List<Shortfall> lostRoles(List<NodeObservation> now) {
    return now.stream()
        .filter(node -> shortfall(node, now).isEmpty())
        .flatMap(
            node ->
                node.answers().stream()
                    .filter(answer -> answer.outcome() != ProbeOutcome.DONE)
                    .filter(answer -> answer.outcome() != ProbeOutcome.NOT_SENT)
                    .map(answer -> new Shortfall(node, symptom(answer), Optional.of(answer)))
                    .filter(this::didBefore)
                    .limit(1))
        .toList();
  }

  /** Whether this node did the operation that it fails now. */
  boolean didBefore(Shortfall shortfall) {
    return shortfall.answer().stream()
        .anyMatch(
            answer ->
                observations.stream()
                    .anyMatch(
                        it -> it.node().equals(shortfall.node()) && it.did(answer.operation())));
  }
}
