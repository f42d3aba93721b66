package ariadne.kv;

import ariadne.kv.TxnOperation.RangeRead;
import java.util.List;
import java.util.stream.Stream;

/**
 * A transaction over any number of keys, as in etcd. All of it takes effect at one revision. If all
 * comparisons hold, {@code then} is executed, otherwise {@code otherwise}. The comparisons of
 * nested transactions see the state before the outermost one.
 */
public record Txn(List<Compare> comparisons, List<TxnOperation> then, List<TxnOperation> otherwise)
    implements TxnOperation {
  public Txn {
    comparisons = List.copyOf(comparisons);
    then = List.copyOf(then);
    otherwise = List.copyOf(otherwise);
  }

  /** These operations, without a condition. */
  public static Txn of(TxnOperation... operations) {
    return new Txn(List.of(), List.of(operations), List.of());
  }

  /** Whether it changes nothing, whatever its comparisons say. */
  public boolean isReadOnly() {
    return areReadOnly(then) && areReadOnly(otherwise);
  }

  /** A loop, since each put of etcd's API asks several times. */
  private static boolean areReadOnly(List<TxnOperation> operations) {
    for (TxnOperation operation : operations) {
      if (!(operation instanceof RangeRead
          || operation instanceof Txn nested && nested.isReadOnly())) {
        return false;
      }
    }
    return true;
  }

  /** The first {@link ExecutionRules} under which a node may take it. */
  public int rules() {
    return Stream.concat(then.stream(), otherwise.stream())
        .mapToInt(operation ->
            switch (operation) {
              case TxnOperation.KeyPut put -> put.lease() == -1 ? 2 : 1;
              case Txn nested -> nested.rules();
              default -> 1;
            })
        .max()
        .orElse(1);
  }

  /** The operations that are executed. */
  public List<TxnOperation> operations(boolean succeeds) {
    return succeeds ? then : otherwise;
  }

  /** Whether any comparison or operation covers more than one key. */
  public boolean hasRange() {
    return !ranges().allMatch(KeyRange::isSingle);
  }

  /** Everything that this transaction may read or change. */
  Stream<KeyRange> ranges() {
    return Stream.concat(
        comparisons.stream().map(Compare::keys),
        Stream.concat(then.stream(), otherwise.stream())
            .flatMap(operation ->
                switch (operation) {
                  case RangeRead read -> Stream.of(read.keys());
                  case TxnOperation.KeyPut put -> Stream.of(KeyRange.of(put.key()));
                  case TxnOperation.RangeDelete delete -> Stream.of(delete.keys());
                  case Txn nested -> nested.ranges();
                }));
  }
}
