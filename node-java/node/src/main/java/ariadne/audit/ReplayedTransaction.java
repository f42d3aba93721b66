package ariadne.audit;

import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.WatchEvent;
import java.util.stream.Stream;

/**
 * A transaction with its outcome.
 *
 * @param executed null if a gap hides the state before it
 */
public record ReplayedTransaction(
    Position position, Transaction transaction, ExecutedRequest executed) {
  /** The changes of a txn or of a lease's end, read from the store directly after it. */
  Stream<WatchEvent> changes(Store store, KeyRange keys) {
    return executed != null
            && !executed.repeat()
            && executed.result() instanceof Result.Committed committed
            && committed.changed()
            && store.entries().keepsVersions()
        ? store.entries().changesAt(committed.revision(), keys)
        : Stream.empty();
  }
}
