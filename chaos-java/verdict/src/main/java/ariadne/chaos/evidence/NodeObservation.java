package ariadne.chaos.evidence;

import java.util.List;

/**
 * What a node did when the lab probed it.
 *
 * @param answers one for each probe
 * @param activity measured only once the node has failed a probe for some seconds
 */
public record NodeObservation(
    String node,
    long nanos,
    boolean running,
    boolean listening,
    List<ProbeAnswer> answers,
    NodeActivity activity) {

  /** What came of a probe, from worst to best. The text of an error plays no part. */
  public enum ProbeOutcome {
    /** The lab's client program did not start in time, which says nothing about the node. */
    NOT_SENT,
    NO_ANSWER,
    REJECTED,
    DONE
  }

  /**
   * The answer to one probe.
   *
   * @param operation the name of the probe, as {@code write}
   * @param text the raw error; empty if the operation was done
   */
  public record ProbeAnswer(String operation, ProbeOutcome outcome, String text) {}

  public boolean did(String operation) {
    return answers.stream()
        .anyMatch(it -> it.operation().equals(operation) && it.outcome() == ProbeOutcome.DONE);
  }

  /** Whether it responded to any probe, if only with an error. */
  public boolean responds() {
    return listening
        && (answers.isEmpty()
            || answers.stream().anyMatch(it -> it.outcome().compareTo(ProbeOutcome.REJECTED) >= 0));
  }
}
