package ariadne.audit;

import ariadne.kv.Bytes;
import ariadne.kv.KeyValue;

/** The first difference between the replayed state and a node's. A null side is absent. */
public sealed interface StateDifference {
  /**
   * @param oldVersion whether this version is readable only at an earlier revision
   */
  record KeyMismatch(KeyValue expected, KeyValue found, boolean oldVersion)
      implements StateDifference {
    public Bytes key() {
      return (expected == null ? found : expected).key();
    }
  }

  record LeaseMismatch(long lease) implements StateDifference {}

  record RevisionMismatch(long expected, long found) implements StateDifference {}

  /** The snapshot names another block than the chain has at its height. */
  record BlockMismatch(BlockId expected, BlockId found) implements StateDifference {}
}
