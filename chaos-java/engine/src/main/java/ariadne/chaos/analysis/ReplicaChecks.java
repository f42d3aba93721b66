package ariadne.chaos.analysis;

import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import java.util.List;
import java.util.Optional;

/**
 * How far the lab has checked each node's copy after the time limit.
 *
 * @param rotation empty if the lab forced no further failovers
 * @param copies one for each node if the database has local reads; otherwise none
 * @param quorums the isolations after the final reads; empty if there were none
 * @param alarm a sentence if the nodes themselves reported that their copies have diverged
 */
public record ReplicaChecks(
    Optional<RotationResult> rotation,
    List<ComparedCopy> copies,
    Optional<List<QuorumIsolation>> quorums,
    Optional<String> alarm) {
  public static final ReplicaChecks NONE =
      new ReplicaChecks(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

  /** When the lab began to check the quorums; never if it did not. */
  public long quorumsNanos() {
    return quorums.stream()
        .flatMap(List::stream)
        .mapToLong(QuorumIsolation::startNanos)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** Why the test cannot pass, as a clause, even if its history does not prove the difference. */
  Optional<String> obstacle() {
    return copies.stream()
        .filter(it -> it.state() == CopyState.DIVERGED)
        .findFirst()
        .map(it -> "the copy on " + it.node() + " kept differing from the cluster's answers");
  }

  /**
   * The outcome of the forced failovers.
   *
   * @param planned the number of changes of the quorum
   * @param completed the changes after which a write and all reads succeeded
   * @param leaders that redirects or the target named during those reads; empty if nothing did
   */
  public record RotationResult(
      int planned, int completed, List<String> leaders, long elapsedMillis) {}

  public enum CopyState {
    EQUAL,
    /** Equal except for the order of appends, which the test does not require. */
    REORDERED,
    /** The node shows a later write, and still differed at the deadline. */
    DIVERGED,
    /** The node lagged or did not answer until the deadline, which proves nothing. */
    UNCHECKED
  }

  /**
   * A node's own copy, compared with the answers of the cluster.
   *
   * @param keys the number of keys that are not known to be equal
   */
  public record ComparedCopy(String node, CopyState state, int keys) {}
}
