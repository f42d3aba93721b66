package ariadne.chaos.evidence;

import java.util.Optional;

/**
 * How a node fails what it owes.
 *
 * @param request the worst that it fails; empty if it is down or does not listen
 * @param isInconclusive whether it may only be slow, or the lab could not ask it or read its answer
 * @param onsetNanos by when it had certainly begun; the greatest number if that is unknown
 * @param precedesFaults whether it began before the first fault, or the test had none
 */
public record NodeFailure(
    NodeCheck check,
    NodeSymptom symptom,
    Optional<RecordedRequest> request,
    FailureExtent extent,
    boolean isInconclusive,
    long onsetNanos,
    boolean precedesFaults) {

  /** From the mildest to the worst. */
  public enum NodeSymptom {
    REJECTS,
    NO_ANSWER,
    NOT_LISTENING,
    DOWN
  }

  public enum FailureExtent {
    /** The node answers nothing. */
    NODE,
    SOME_REQUESTS,
    /** The node fails only requests that no node answers, although their keys answer others. */
    SHARED_REQUESTS,
    /** The node fails only keys for which no node answers anything. */
    LOST_KEYS
  }

  public String node() {
    return check.node();
  }

  /** Whether all nodes fail the same, so that the cause may lie on any of them. */
  public boolean isShared() {
    return extent.compareTo(FailureExtent.SHARED_REQUESTS) >= 0;
  }
}
