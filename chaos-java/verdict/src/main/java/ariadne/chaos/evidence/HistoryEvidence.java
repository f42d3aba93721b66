package ariadne.chaos.evidence;

import java.util.List;
import java.util.Optional;

/**
 * What the checker found in the history of the clients.
 *
 * @param whole the check of the recorded history
 * @param withoutLosable the check without the operations that {@code may-lose} gives up; made only
 *     if the first check failed and there are such operations
 * @param lost what no node showed at the end, although the lab read it repeatedly
 * @param reappeared writes that the final reads lacked at first, and showed later
 * @param brokenInvariants errors in the nodes' own state, as chains that differ; a sentence each
 * @param otherAnomalies those that are independent of the first, if the model can tell
 */
public record HistoryEvidence(
    HistoryCheck whole,
    Optional<HistoryCheck> withoutLosable,
    MissingWrites lost,
    long reappeared,
    List<String> brokenInvariants,
    Optional<List<HistoryCheck>> otherAnomalies) {

  /**
   * The result of one check.
   *
   * @param anomaly the checker's name for it; empty unless the history is invalid
   * @param explanation the checker's sentence, or why it could not decide
   * @param failedNanos when the last operation of the counterexample returned
   * @param doubt an assumption of the counterexample that the calibration saw broken
   */
  public record HistoryCheck(
      Validity validity,
      String anomaly,
      String explanation,
      long failedNanos,
      Optional<String> doubt) {
    public HistoryCheck(Validity validity, String anomaly, String explanation, long failedNanos) {
      this(validity, anomaly, explanation, failedNanos, Optional.empty());
    }
  }

  /**
   * Acknowledged writes that are missing.
   *
   * @param what a plural noun: {@code writes} or {@code elements}
   * @param acknowledgedNanos when each of them was acknowledged
   * @param outOf all acknowledged writes to the keys that were read at the end
   * @param invokedNanos when each of them was sent; empty in the files of earlier releases
   */
  public record MissingWrites(
      String what, List<Long> acknowledgedNanos, long outOf, Optional<List<Long>> invokedNanos) {
    public MissingWrites(String what, List<Long> acknowledgedNanos, long outOf) {
      this(what, acknowledgedNanos, outOf, Optional.empty());
    }
  }
}
