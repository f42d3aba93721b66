package ariadne.kv;

/** Computes a result that was too long for the thread of the node, on that of its client. */
public interface LongResult {
  /** See {@link ExecutedRequest#whole}. */
  Result whole(Txn txn, Result first, Position at, long maxBytes);

  /** Bounds the size of {@link #whole} without computing it. This may take long too. */
  ResultSize size(Txn txn, Result first);
}
