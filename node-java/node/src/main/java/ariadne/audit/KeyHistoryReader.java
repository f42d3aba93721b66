package ariadne.audit;

import ariadne.chain.ChainException;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Entry;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.SingleKeyWrite;
import ariadne.kv.Store;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Finds the writes of some keys by replay: a search would miss range deletes and expired leases.
 */
public final class KeyHistoryReader implements ChainReplay.ReplayObserver {
  /**
   * A transaction that changed a key or tried to, or the key's value in a snapshot.
   *
   * @param key null if a gap hides which keys a range delete found
   * @param cause null for a snapshot
   * @param after the key's entry afterwards; null if a gap hides it
   */
  public record KeyHistoryEntry(
      long height, Bytes key, ReplayedTransaction cause, Entry after, boolean changed) {}

  private final KeyRange keys;
  private final Consumer<KeyHistoryEntry> entries;
  private long revision;

  private KeyHistoryReader(KeyRange keys, Consumer<KeyHistoryEntry> entries) {
    this.keys = keys;
    this.entries = entries;
  }

  /** Verifies a whole chain, and streams the history of the keys, oldest first. */
  public static ChainCoverage read(
      ChainSource source, KeyRange keys, Consumer<KeyHistoryEntry> entries, LongConsumer progress)
      throws ChainException, IOException {
    return ChainReplay.of(
            source, Long.MAX_VALUE, null, new KeyHistoryReader(keys, entries), progress)
        .coverage();
  }

  @Override
  public void onTransaction(ReplayedTransaction replayed, Store store) {
    Command command = replayed.transaction().command();
    long height = replayed.position().height();
    long before = revision;
    revision = store == null ? revision : store.entries().revision();
    Map<Bytes, Boolean> changed = new TreeMap<>();
    SingleKeyWrite.of(command)
        .filter(write -> keys.contains(write.key()))
        .ifPresent(write -> changed.put(write.key(), revision != before));
    List<KeyRange> targets =
        command instanceof Command.Transact transact
            ? targets(transact.txn()).filter(this::overlaps).toList()
            : List.of();
    for (KeyRange target : targets) {
      if (target.isSingle()) {
        changed.put(target.first(), false);
      } else if (store != null) {
        existingKeys(store, target).forEach(key -> changed.put(key, false));
      }
    }
    replayed.changes(store, keys).forEach(event -> changed.put(event.keyValue().key(), true));
    if (store == null && changed.isEmpty() && !targets.isEmpty()) {
      entries.accept(new KeyHistoryEntry(height, null, replayed, null, false));
    }
    changed.forEach((key, hasChanged) ->
        entries.accept(
            new KeyHistoryEntry(
                height, key, replayed, store == null ? null : store.get(key), hasChanged)));
  }

  @Override
  public void onSnapshot(long height, Store store) {
    (keys.isSingle() ? Stream.of(keys.first()) : existingKeys(store, keys))
        .forEach(
            key -> entries.accept(new KeyHistoryEntry(height, key, null, store.get(key), false)));
  }

  @Override
  public void onState(BlockId after, Store store) {
    revision = store.entries().revision();
  }

  /** The wanted keys that exist in an overlapping range. */
  private Stream<Bytes> existingKeys(Store store, KeyRange range) {
    return StateComparison.keys(store.entries(), new KeyRange(laterStart(range), range.end()))
        .map(KeyValue::key)
        .takeWhile(keys::contains);
  }

  private boolean overlaps(KeyRange range) {
    Bytes start = laterStart(range);
    return keys.contains(start) && range.contains(start);
  }

  private Bytes laterStart(KeyRange range) {
    return range.first().compareTo(keys.first()) > 0 ? range.first() : keys.first();
  }

  private static Stream<KeyRange> targets(TxnOperation operation) {
    return switch (operation) {
      case TxnOperation.RangeRead read -> Stream.empty();
      case TxnOperation.KeyPut put -> Stream.of(KeyRange.of(put.key()));
      case TxnOperation.RangeDelete delete -> Stream.of(delete.keys());
      case Txn txn ->
          Stream.concat(txn.then().stream(), txn.otherwise().stream())
              .flatMap(KeyHistoryReader::targets);
    };
  }
}
