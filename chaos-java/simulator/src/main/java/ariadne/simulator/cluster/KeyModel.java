package ariadne.simulator.cluster;

import ariadne.kv.Bytes;
import ariadne.kv.Compare;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.OperationResult;
import ariadne.kv.OperationResult.KeyPutResult;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Result;
import ariadne.kv.Result.AbortReason;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchQuery;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keys at every revision, as plain maps: slow, and too simple to be wrong. It uses nothing of
 * the state machine but the records of requests and results.
 */
final class KeyModel {
  private static final Bytes EMPTY = Bytes.of(new byte[0]);

  /** The keys after each revision that can be read. Revision 1 is the empty state. */
  private final TreeMap<Long, TreeMap<Bytes, KeyValue>> states = new TreeMap<>();

  /** The oldest revision that can be read; -1 while no old one can. */
  private long oldest = -1;

  /** The first revision whose changes a watcher can get, while old revisions can be read. */
  private long firstChange;

  /** What changed at each revision, by key. It is never compacted. */
  private final TreeMap<Long, TreeMap<Bytes, WatchEvent>> changes = new TreeMap<>();

  private final Set<Long> leases = new HashSet<>();

  KeyModel() {
    states.put(0L, new TreeMap<>());
    states.put(1L, new TreeMap<>());
  }

  long revision() {
    return states.lastKey();
  }

  long oldest() {
    return oldest >= 0 ? oldest : revision() == 1 ? 0 : revision();
  }

  /** The first revision whose changes a watcher can get. */
  long firstChange() {
    return oldest >= 0 ? firstChange : revision() == 1 ? 1 : revision() + 1;
  }

  /** What a watcher must see from its next revision up to this one. */
  List<WatchEvent> changes(WatchQuery query, long upTo) {
    List<WatchEvent> found = new ArrayList<>();
    changes
        .tailMap(query.fromRevision())
        .forEach((revision, events) -> found.addAll(revision > upTo ? List.of() : events.values()));
    found.removeIf(each ->
        !in(query.keys(), each.keyValue().key())
            || !(each.deleted() ? query.deletes() : query.puts()));
    return query.returnsPrevious()
        ? found
        : found.stream()
            .map(each -> new WatchEvent(each.keyValue(), each.deleted(), null))
            .toList();
  }

  /** The keys after a revision. */
  TreeMap<Bytes, KeyValue> at(long revision) {
    return states.get(revision);
  }

  TreeMap<Bytes, KeyValue> now() {
    return states.lastEntry().getValue();
  }

  void put(Bytes key, Bytes value) {
    transact(Txn.of(new KeyPut(key, value)), false);
  }

  void delete(Bytes key) {
    transact(Txn.of(new RangeDelete(KeyRange.of(key), false)), false);
  }

  private void keepVersions() {
    firstChange = firstChange();
    oldest = oldest();
  }

  Result compact(long revision) {
    keepVersions();
    if (revision <= oldest) {
      return new Result.Aborted(AbortReason.COMPACTED);
    } else if (revision > revision()) {
      return new Result.Aborted(AbortReason.FUTURE_REVISION);
    }
    oldest = revision;
    firstChange = Math.max(firstChange, revision);
    states.headMap(oldest).clear();
    return new Result.Committed(true, false, revision(), null);
  }

  Result grant(long lease) {
    return leases.add(lease)
        ? new Result.Committed(true, false, revision(), null)
        : new Result.Aborted(AbortReason.LEASE_EXISTS);
  }

  /** Ends a lease, and deletes exactly the keys that it still has. */
  Result revoke(long lease) {
    if (!leases.remove(lease)) {
      return new Result.Aborted(AbortReason.NO_LEASE);
    }
    List<TxnOperation> deletes = new ArrayList<>();
    keysOfLease(lease, revision())
        .forEach(key -> deletes.add(new RangeDelete(KeyRange.of(key), false)));
    if (!deletes.isEmpty()) {
      transact(new Txn(List.of(), deletes, List.of()));
    }
    return new Result.Committed(true, !deletes.isEmpty(), revision(), null);
  }

  Result transact(Txn txn) {
    return transact(txn, true);
  }

  /** Executes a transaction that only reads. */
  Result query(Txn txn) {
    return transact(txn, false);
  }

  /** The keys that the end of a lease would delete after a revision that can be read. */
  List<Bytes> keysOfLease(long lease, long revision) {
    return at(revision).values().stream()
        .filter(each -> each.lease() == lease)
        .map(KeyValue::key)
        .toList();
  }

  private Result transact(Txn txn, boolean keepsVersions) {
    if (keepsVersions) {
      keepVersions();
    }
    List<AbortReason> errors = new ArrayList<>();
    findErrors(txn, errors, new HashSet<>());
    if (!errors.isEmpty()) {
      return new Result.Aborted(errors.getFirst());
    }
    TreeMap<Bytes, KeyValue> next = new TreeMap<>(now());
    TxnResult result = execute(txn, next);
    boolean changed = !next.equals(now());
    if (changed) {
      states.put(revision() + 1, next);
      states.headMap(oldest()).clear();
    }
    return new Result.Committed(result.succeeded(), changed, revision(), result);
  }

  private static boolean in(KeyRange range, Bytes key) {
    if (range.end() == null) {
      return key.equals(range.first());
    }
    boolean endless = range.end().equals(KeyRange.NO_END);
    return range.first().compareTo(key) <= 0 && (endless || key.compareTo(range.end()) < 0);
  }

  private static List<KeyValue> select(KeyRange range, TreeMap<Bytes, KeyValue> state) {
    return state.values().stream().filter(each -> in(range, each.key())).toList();
  }

  private boolean holds(Compare compare) {
    List<KeyValue> found = select(compare.keys(), now());
    if (found.isEmpty()) {
      return compare.target() != Compare.CompareTarget.VALUE
          && holds(compare.relation(), 0L, compare.number());
    }
    return found.stream()
        .allMatch(each ->
            switch (compare.target()) {
              case VALUE -> holds(compare.relation(), each.value(), compare.value());
              case LEASE -> holds(compare.relation(), each.lease(), compare.number());
              case VERSION -> holds(compare.relation(), each.version(), compare.number());
              case MOD_REVISION -> holds(compare.relation(), each.modRevision(), compare.number());
              case CREATE_REVISION ->
                  holds(compare.relation(), each.createRevision(), compare.number());
            });
  }

  private static <T extends Comparable<T>> boolean holds(
      Compare.Relation relation, T own, T given) {
    return switch (relation) {
      case EQUAL -> own.equals(given);
      case NOT_EQUAL -> !own.equals(given);
      case GREATER -> own.compareTo(given) > 0;
      case LESS -> own.compareTo(given) < 0;
    };
  }

  private List<TxnOperation> chosen(Txn txn) {
    return txn.comparisons().stream().allMatch(this::holds) ? txn.then() : txn.otherwise();
  }

  /** All operations that will be executed, also those of nested transactions. */
  private List<TxnOperation> flat(Txn txn) {
    List<TxnOperation> all = new ArrayList<>();
    for (TxnOperation each : chosen(txn)) {
      if (each instanceof Txn nested) {
        all.addAll(flat(nested));
      } else {
        all.add(each);
      }
    }
    return all;
  }

  private void findErrors(Txn txn, List<AbortReason> errors, Set<Bytes> puts) {
    for (TxnOperation each : flat(txn)) {
      if (each instanceof RangeRead read && read.revision() > revision()) {
        errors.add(AbortReason.FUTURE_REVISION);
      } else if (each instanceof RangeRead read
          && read.revision() > 0
          && read.revision() < oldest()) {
        errors.add(AbortReason.COMPACTED);
      } else if (each instanceof KeyPut put && !puts.add(put.key())) {
        errors.add(AbortReason.DUPLICATE_KEY);
      } else if (each instanceof KeyPut put
          && (put.value() == null || put.keepsLease())
          && !now().containsKey(put.key())) {
        errors.add(AbortReason.NO_KEY);
      } else if (each instanceof KeyPut put && put.lease() != 0 && !leases.contains(put.lease())) {
        errors.add(AbortReason.NO_LEASE);
      }
    }
    for (TxnOperation each : flat(txn)) {
      if (each instanceof RangeDelete delete
          && puts.stream().anyMatch(put -> in(delete.keys(), put))) {
        errors.add(AbortReason.DUPLICATE_KEY);
      }
    }
  }

  private TxnResult execute(Txn txn, TreeMap<Bytes, KeyValue> next) {
    List<OperationResult> results = new ArrayList<>();
    for (TxnOperation each : chosen(txn)) {
      results.add(
          switch (each) {
            case RangeRead read -> read(read, read.revision() == 0 ? next : at(read.revision()));
            case KeyPut put -> put(put, next);
            case RangeDelete delete -> {
              List<KeyValue> deleted = select(delete.keys(), next);
              deleted.forEach(gone -> delete(gone, next));
              yield new RangeDeleteResult(
                  deleted.size(), delete.returnsPrevious() ? deleted : List.of());
            }
            case Txn nested -> execute(nested, next);
          });
    }
    return new TxnResult(txn.comparisons().stream().allMatch(this::holds), results);
  }

  private KeyPutResult put(KeyPut put, TreeMap<Bytes, KeyValue> next) {
    KeyValue old = next.get(put.key());
    long at = revision() + 1;
    KeyValue now =
        new KeyValue(
            put.key(),
            put.value() == null ? old.value() : put.value(),
            old == null ? at : old.createRevision(),
            at,
            old == null ? 1 : old.version() + 1,
            put.keepsLease() ? old.lease() : put.lease());
    next.put(put.key(), now);
    addChange(new WatchEvent(now, false, old));
    return new KeyPutResult(put.returnsPrevious() ? old : null);
  }

  private void delete(KeyValue old, TreeMap<Bytes, KeyValue> next) {
    next.remove(old.key());
    addChange(new WatchEvent(new KeyValue(old.key(), EMPTY, 0, revision() + 1, 0, 0), true, old));
  }

  private void addChange(WatchEvent change) {
    changes
        .computeIfAbsent(change.keyValue().modRevision(), revision -> new TreeMap<>())
        .put(change.keyValue().key(), change);
  }

  static RangeReadResult read(RangeRead read, TreeMap<Bytes, KeyValue> state) {
    List<KeyValue> all = select(read.keys(), state);
    if (read.countOnly()) {
      return new RangeReadResult(List.of(), false, all.size());
    }
    Comparator<KeyValue> order =
        Comparator.comparing(each ->
            switch (read.order().target()) {
              case KEY -> each.key();
              case VALUE -> each.value();
              case VERSION -> number(each.version());
              case MOD_REVISION -> number(each.modRevision());
              case CREATE_REVISION -> number(each.createRevision());
            });
    List<KeyValue> found = new ArrayList<>();
    TxnOperation.RevisionFilter filter = read.filter();
    for (KeyValue each : all) {
      if (within(filter.minMod(), each.modRevision(), filter.maxMod())
          && within(filter.minCreate(), each.createRevision(), filter.maxCreate())) {
        found.add(each);
      }
    }
    found.sort(read.order().descending() ? order.reversed() : order);
    boolean more = read.limit() > 0 && found.size() > read.limit();
    return new RangeReadResult(
        found.subList(0, more ? (int) read.limit() : found.size()).stream()
            .map(each -> read.keysOnly() ? withoutValue(each) : each)
            .toList(),
        more,
        all.size());
  }

  private static boolean within(long least, long number, long most) {
    return number >= least && (most == 0 || number <= most);
  }

  /** A number that is not negative, as bytes of the same order. */
  private static Bytes number(long value) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  private static KeyValue withoutValue(KeyValue of) {
    return new KeyValue(
        of.key(), EMPTY, of.createRevision(), of.modRevision(), of.version(), of.lease());
  }
}
