package ariadne.kv;

/** The result of a transaction. It depends only on the chain below. */
public sealed interface Result {
  /** A new epoch begins with the next block. */
  record Reconfigured(int epoch) implements Result {}

  /** A put or delete took effect, or a cas found the expected value. */
  record Done() implements Result {}

  /** The key of a delete was absent already. */
  record Absent() implements Result {}

  /**
   * A cas found another value, and changed nothing.
   *
   * @param written where the found value was written; {@link Position#NONE} when the key was absent
   * @param actual the found value; null in a repeat, since sessions keep no values
   */
  record Mismatch(Position written, ActualValue actual) implements Result {}

  /**
   * The value that a cas found.
   *
   * @param value null when the key was absent
   */
  record ActualValue(Bytes value) {}

  /**
   * A {@link Txn} was executed, or a compaction, or a lease was granted or ended.
   *
   * @param succeeded whether its comparisons held
   * @param changed whether it changed something. Then it has a revision of its own
   * @param revision after it
   * @param result null if it is too long, and in a repeat if the revision is compacted
   */
  record Committed(
      boolean succeeded, boolean changed, long revision, OperationResult.TxnResult result)
      implements Result {}

  /** A {@link Txn} or compaction can't be executed, and changed nothing. */
  record Aborted(AbortReason reason) implements Result {}

  /** Why a transaction was aborted. The wire has the ordinal, so new reasons go to the end. */
  enum AbortReason {
    /** A revision is older than the last compaction. */
    COMPACTED,
    /** A revision is above the present one. */
    FUTURE_REVISION,
    /** A put that keeps the value or the lease of a key needs that key. */
    NO_KEY,
    /** There is no such lease. */
    NO_LEASE,
    /** A key would be put twice, or put and deleted. */
    DUPLICATE_KEY,
    /** There is a lease with this id already. */
    LEASE_EXISTS,
    /** It reads or changes so many keys that the nodes could do nothing else for too long. */
    TOO_MUCH_WORK
  }

  /**
   * Not executed: the session is unknown or has expired, or the request is too old or one too many.
   */
  record Rejected(RejectionReason reason) implements Result {}

  /** Why a request was rejected. */
  enum RejectionReason {
    /**
     * No such session: it ended, or began too long ago. An earlier attempt may have been executed.
     */
    NO_SESSION,
    /** The client has already acknowledged this result. */
    BELOW_FIRST_UNACKNOWLEDGED,
    /** The session keeps as many unacknowledged results as it may. */
    TOO_MANY_OUTSTANDING
  }
}
