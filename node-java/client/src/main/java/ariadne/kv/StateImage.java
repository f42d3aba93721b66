package ariadne.kv;

import java.util.List;

/**
 * An immutable copy of a {@link Store} after one transaction. Snapshots are written from it and
 * restored to it. Thread-safe.
 *
 * @param last position of the last transaction applied
 * @param stateHash of the store, see {@link Store#stateHash}
 * @param clusterConfigSince height of the block that decided the cluster configuration, 0 for the
 *     first
 * @param entries never changed again
 * @param sessions in the order of their last use
 * @param ended in the order of the heights at which they began
 * @param leases by their ids
 * @param rules by which the next transaction is executed
 */
public record StateImage(
    Position last,
    long stateHash,
    ClusterConfig clusterConfig,
    long clusterConfigSince,
    KeyTable entries,
    List<SessionImage> sessions,
    List<EndedSessionImage> ended,
    List<Lease> leases,
    ExecutionRules rules) {
  /** The keys and rules for an {@link ExecutedRequest} that this state contains. */
  public ExecutedRequest completing(ExecutedRequest executed) {
    return executed.with(new ExecutedState(entries, rules.at(executed.position())));
  }

  /** Bounds the size of the result that a transaction would have in this state. */
  public ResultSize sizeOf(Txn txn) {
    return ResultSizer.sizeOf(entries, entries.revision(), txn);
  }

  /**
   * A session with the results that it keeps.
   *
   * @param opening by which it was opened
   * @param results as repeated requests get them
   */
  public record SessionImage(
      long number,
      SessionOpening opening,
      long firstUnacknowledged,
      Position lastUsed,
      SessionResults results) {}

  /** An ended session. {@link SessionOpening#since} explains {@code since}. */
  public record EndedSessionImage(long number, long since) {}
}
