package ariadne.chaos.verdict;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.checker.history.ReplyOutcome;
import java.util.Optional;

/**
 * How a node does less than it did before the faults.
 *
 * @param answer to the probe that it fails; empty if it is down or does not listen
 */
public record Shortfall(
    NodeObservation observation, NodeSymptom symptom, Optional<ProbeAnswer> answer) {

  /** From the mildest to the worst. */
  public enum NodeSymptom {
    REJECTS,
    NO_ANSWER,
    NOT_LISTENING,
    DOWN
  }

  public String node() {
    return observation.node();
  }

  /** The request that the node fails, if it concerns one key or the node answers other probes. */
  public Optional<ProbeAnswer> partialFailure() {
    boolean answersOthers =
        observation.answers().stream().anyMatch(it -> it.isDone() && !it.isReadiness());
    return answer.filter(it -> it.key().isPresent() || answersOthers);
  }

  /** Whether the node may only be slow, or the lab could not ask it or read its answer. */
  boolean isInconclusive() {
    return symptom != NodeSymptom.DOWN
        && (observation.activity().isBusy()
            || answer
                .map(ProbeAnswer::outcome)
                .filter(it -> it == ReplyOutcome.NOT_SENT || it == ReplyOutcome.DROPPED)
                .isPresent());
  }
}
