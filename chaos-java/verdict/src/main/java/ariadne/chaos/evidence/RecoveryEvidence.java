package ariadne.chaos.evidence;

import java.util.List;

/**
 * The probes of a test. All lists but the first are empty if the test was interrupted.
 *
 * @param baseline before any fault; nothing is expected of a node that is missing here
 * @param healedNanos when the lab began to end the last faults
 * @param afterFaults when all nodes had recovered, or their deadline had passed
 * @param restarted the nodes that the lab then restarted, as an experiment
 * @param afterRestart all nodes after that experiment; empty if there was none
 */
public record RecoveryEvidence(
    List<NodeObservation> baseline,
    long healedNanos,
    List<NodeObservation> afterFaults,
    List<String> restarted,
    List<NodeObservation> afterRestart) {
  public static final RecoveryEvidence NONE =
      new RecoveryEvidence(List.of(), 0, List.of(), List.of(), List.of());

  /** The last observation of each node. */
  public List<NodeObservation> last() {
    return afterRestart.isEmpty() ? afterFaults : afterRestart;
  }

  /** Leaves out the answers after the faults, which are derived from the recorded requests. */
  public RecoveryEvidence withoutAnswersAfterFaults() {
    return new RecoveryEvidence(
        baseline,
        healedNanos,
        afterFaults.stream().map(it -> it.withAnswers(List.of())).toList(),
        restarted,
        afterRestart.stream().map(it -> it.withAnswers(List.of())).toList());
  }
}
