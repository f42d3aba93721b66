package ariadne.chaos.verdict;

import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeObservation.ProbeOutcome;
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

  /** Whether the node may only be slow, or could not be asked. */
  boolean isInconclusive() {
    return symptom != NodeSymptom.DOWN
        && (observation.activity().isBusy()
            || answer.filter(it -> it.outcome() == ProbeOutcome.NOT_SENT).isPresent());
  }
}
