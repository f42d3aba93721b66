package ariadne.kv;

import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Bounds the size of a transaction's result from above, in constant memory and without executing
 * the transaction. The bound is exact for reads in the order of the keys.
 */
final class ResultSizer {
  /** No message holds more keys, so counting further would only take time. */
  private static final long MAX_KEYS = 16 << 20;

  private final KeyTable table;
  private final long revision;
  private final List<KeyPut> puts = new ArrayList<>();
  private boolean deletes;
  private ResultSize size = ResultSize.NONE;

  private ResultSizer(KeyTable table, long revision) {
    this.table = table;
    this.revision = revision;
  }

  /**
   * @param revision of the table before the transaction
   */
  static ResultSize sizeOf(KeyTable table, long revision, Txn txn) {
    ResultSizer sizer = new ResultSizer(table, revision);
    if (sizer.isReadable(revision)) {
      sizer.add(txn);
    }
    return sizer.size;
  }

  private boolean isReadable(long at) {
    return table.oldestRevision() <= at && at <= revision;
  }

  private void add(Txn txn) {
    boolean succeeds =
        txn.comparisons().stream()
            .allMatch(compare -> TxnExecution.holds(compare, table, revision));
    for (TxnOperation operation : txn.operations(succeeds)) {
      switch (operation) {
        case RangeRead read -> addRead(read);
        case KeyPut put -> {
          if (put.returnsPrevious()) {
            addRead(new RangeRead(KeyRange.of(put.key())));
          }
          puts.add(put);
        }
        case RangeDelete delete -> {
          if (delete.returnsPrevious()) {
            addRead(new RangeRead(delete.keys()));
          }
          deletes = true;
        }
        case Txn nested -> add(nested);
      }
    }
  }

  private void addRead(RangeRead read) {
    long at = read.revision() == 0 ? revision : read.revision();
    if (read.countOnly() || !isReadable(at) || size.keys() + size.discarded() > MAX_KEYS) {
      return;
    }
    long limit = read.limit() == 0 ? Long.MAX_VALUE : read.limit();
    long scanLimit = read.arranges() || deletes ? Long.MAX_VALUE : limit;
    long scanned = 0;
    long keys = 0;
    long bytes = 0;
    long largest = 0;
    Supplier<Item> items = table.items(read.keys(), at);
    for (Item item = items.get(); item != null && scanned < scanLimit; item = items.get()) {
      scanned++;
      if (read.filter().admits(item.keyValue())) {
        long itemBytes = item.key.length + (read.keysOnly() ? 0L : item.value.length);
        keys = Math.min(keys + 1, limit);
        bytes += itemBytes;
        largest = Math.max(largest, itemBytes);
      }
    }
    size =
        size.plus(
            new ResultSize(
                keys, Math.min(bytes, keys * largest), read.arranges() ? scanned - keys : 0));
    puts.stream().filter(put -> read.keys().contains(put.key())).forEach(this::addOwnPut);
  }

  private void addOwnPut(KeyPut put) {
    Item old = table.items(KeyRange.of(put.key()), revision).get();
    long valueBytes =
        put.value() != null ? put.value().length() : old == null ? 0 : old.value.length;
    size = size.plus(new ResultSize(1, put.key().length() + valueBytes, 0));
  }
}
