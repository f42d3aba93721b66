package ariadne.kv;

import java.util.function.Function;

/**
 * The size of a result, from which a front end estimates the memory to build it.
 *
 * @param keys in the result
 * @param bytes of those keys and their values
 * @param discarded keys that are collected, but left out after filtering and sorting
 */
public record ResultSize(long keys, long bytes, long discarded) {
  public static final ResultSize NONE = new ResultSize(0, 0, 0);

  /** The size of one version, which may be null. */
  public static ResultSize of(KeyValue version) {
    return version == null ? NONE : new ResultSize(1, version.bytes() - KeyValue.OVERHEAD_BYTES, 0);
  }

  public static ResultSize of(WatchEvent event) {
    return of(event.keyValue()).plus(of(event.previous()));
  }

  public static ResultSize of(OperationResult result) {
    return switch (result) {
      case OperationResult.RangeReadResult read -> sum(read.keyValues(), ResultSize::of);
      case OperationResult.KeyPutResult put -> of(put.previous());
      case OperationResult.RangeDeleteResult delete -> sum(delete.previous(), ResultSize::of);
      case OperationResult.TxnResult txn -> sum(txn.results(), ResultSize::of);
    };
  }

  public static <T> ResultSize sum(Iterable<T> parts, Function<T, ResultSize> size) {
    ResultSize sum = NONE;
    for (T part : parts) {
      sum = sum.plus(size.apply(part));
    }
    return sum;
  }

  public ResultSize plus(ResultSize other) {
    return new ResultSize(keys + other.keys, bytes + other.bytes, discarded + other.discarded);
  }
}
