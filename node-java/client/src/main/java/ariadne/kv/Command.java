package ariadne.kv;

/** What a transaction does. Reads are not transactions and don't enter the chain. */
public sealed interface Command {
  /** Ends a session. It succeeds too when there is no such session any more. */
  record Close(long session) implements Command {}

  record Put(Bytes key, Bytes value) implements Command {}

  record Delete(Bytes key) implements Command {}

  /**
   * Compare and set.
   *
   * @param expected value that the key must have; null for "absent"
   * @param value the new one; null to delete
   */
  record Cas(Bytes key, Bytes expected, Bytes value) implements Command {}

  /** Compares, reads and changes any number of keys. The result is {@link Result.Committed}. */
  record Transact(Txn txn) implements Command {}

  /** Forgets all versions that can only be read at revisions below this one. */
  record Compact(long revision) implements Command {}

  /**
   * Grants a lease. The result is {@link Result.Committed}, or {@link Result.Aborted} when there is
   * one with this id.
   *
   * @param lease its id, not 0
   */
  record GrantLease(long lease, long ttlSeconds) implements Command {}

  /**
   * Ends a lease and deletes its keys. The result is {@link Result.Committed}, or {@link
   * Result.Aborted} when there is none.
   */
  record RevokeLease(long lease) implements Command {}

  /**
   * The leader ends a lease that has expired. Another one with the same id is not meant.
   *
   * @param requestId chosen by the leader
   */
  record EndLease(long requestId, Lease lease) implements Command {}

  /**
   * The leader lets other rules count from the next transaction on, see {@link ExecutionRules}.
   *
   * @param requestId chosen by the leader
   * @param rules their number; without effect unless it is above the current one
   */
  record ChangeRules(long requestId, int rules) implements Command {}

  /**
   * Ends an epoch. It is alone in its block, and the next members decide the next block.
   *
   * @param requestId a random number
   * @param next the cluster configuration of the next epoch
   */
  record Reconfigure(long requestId, ClusterConfig next) implements Command {}
}
