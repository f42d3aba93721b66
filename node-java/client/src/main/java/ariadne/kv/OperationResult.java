package ariadne.kv;

import java.util.List;

/** The result of a {@link TxnOperation}. */
public sealed interface OperationResult {
  /** About the most bytes of keys and values that nodes compute for the result of one request. */
  long MAX_BYTES = 4 << 20;

  /** About how long it is on the wire. */
  default long bytes() {
    return switch (this) {
      case RangeReadResult read -> bytes(read.keyValues);
      case KeyPutResult put -> put.previous == null ? 0 : put.previous.bytes();
      case RangeDeleteResult delete -> bytes(delete.previous);
      case TxnResult txn -> txn.resultBytes();
    };
  }

  private static long bytes(List<KeyValue> all) {
    long bytes = 0;
    for (KeyValue each : all) {
      bytes += each.bytes();
    }
    return bytes;
  }

  /**
   * Of a {@link TxnOperation.RangeRead}.
   *
   * @param more whether some keys were left out, by the limit or because the result is long enough
   * @param count of all keys in the range
   */
  record RangeReadResult(List<KeyValue> keyValues, boolean more, long count)
      implements OperationResult {
    public RangeReadResult {
      keyValues = List.copyOf(keyValues);
    }
  }

  /**
   * Of a {@link TxnOperation.KeyPut}.
   *
   * @param previous null when the key was absent, or when it was not asked for
   */
  record KeyPutResult(KeyValue previous) implements OperationResult {}

  /**
   * Of a {@link TxnOperation.RangeDelete}.
   *
   * @param deleted how many keys
   * @param previous empty when it was not asked for
   */
  record RangeDeleteResult(long deleted, List<KeyValue> previous) implements OperationResult {
    public RangeDeleteResult {
      previous = List.copyOf(previous);
    }
  }

  /**
   * Of a {@link Txn}.
   *
   * @param succeeded whether all comparisons held
   * @param results of the operations that were executed, in their order
   */
  record TxnResult(boolean succeeded, List<OperationResult> results) implements OperationResult {
    public TxnResult {
      results = List.copyOf(results);
    }

    private long resultBytes() {
      long bytes = 0;
      for (OperationResult result : results) {
        bytes += result.bytes();
      }
      return bytes;
    }
  }
}
