package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Entry;
import ariadne.kv.Position;
import ariadne.kv.SingleKeyWrite;
import ariadne.kv.Store;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Finds the writes of one key by replay: a search would miss range deletes and expired leases. */
public final class KeyHistoryReader implements ChainReplay.ReplayObserver {
  /**
   * A transaction that changed the key or tried to, or the key's value in a snapshot.
   *
   * @param cause null for a snapshot
   * @param after the key's entry afterwards; null if a gap hides it
   */
  public record KeyHistoryEntry(
      long height, ReplayedTransaction cause, Entry after, boolean changed) {}

  private final Bytes key;
  private final Consumer<KeyHistoryEntry> entries;
  private Position written = Position.NONE;

  private KeyHistoryReader(Bytes key, Consumer<KeyHistoryEntry> entries) {
    this.key = key;
    this.entries = entries;
  }

  /** Verifies a whole chain, and streams the key's history, oldest first. */
  public static ChainCoverage read(
      ChainSource source, Bytes key, Consumer<KeyHistoryEntry> entries, LongConsumer progress)
      throws ChainException, IOException {
    return ChainReplay.of(source, Long.MAX_VALUE, new KeyHistoryReader(key, entries), progress)
        .coverage();
  }

  @Override
  public void onTransaction(ReplayedTransaction replayed, Store store) {
    Entry after = store == null ? null : store.get(key);
    boolean changed = after != null && !after.written().equals(written);
    if (changed) {
      written = after.written();
    }
    if (changed || targetsKey(replayed.transaction().command())) {
      entries.accept(new KeyHistoryEntry(replayed.position().height(), replayed, after, changed));
    }
  }

  @Override
  public void onSnapshot(long height, Store store) {
    written = store.get(key).written();
    entries.accept(new KeyHistoryEntry(height, null, store.get(key), false));
  }

  private boolean targetsKey(Command command) {
    return command instanceof Command.Transact transact
        ? targetsKey(transact.txn())
        : SingleKeyWrite.of(command).filter(write -> write.key().equals(key)).isPresent();
  }

  private boolean targetsKey(TxnOperation operation) {
    return switch (operation) {
      case TxnOperation.RangeRead read -> false;
      case TxnOperation.KeyPut put -> put.key().equals(key);
      case TxnOperation.RangeDelete delete -> delete.keys().contains(key);
      case Txn txn ->
          Stream.concat(txn.then().stream(), txn.otherwise().stream()).anyMatch(this::targetsKey);
    };
  }
}
