package ariadne.kv;

import ariadne.kv.OperationResult.KeyPutResult;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Result.AbortReason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Executes one transaction. First it finds out which operations will be executed, and whether all
 * of them can be. Only then it changes something.
 */
final class TxnExecution {
  /**
   * Most items that one transaction looks at: about half a second of work. Every node must do it
   * while clients and other nodes wait.
   */
  private static final long MAX_WORK = 8 << 20;

  /** A key that is deleted counts as so many that are read. */
  private static final int DELETE_WORK = 16;

  /**
   * What it may take.
   *
   * @param resultBytes about the most bytes of keys and values in the result
   * @param work see {@link #MAX_WORK}
   * @param cutsReads whether a range ends early there, and says that there are more. If other parts
   *     don't fit, the whole result is left out
   */
  private record TxnLimits(long resultBytes, long work, boolean cutsReads) {}

  private static final TxnLimits IN_CHAIN =
      new TxnLimits(OperationResult.MAX_BYTES, MAX_WORK, true);

  private final TxnLimits limits;

  /** The keys at present, which the transaction changes. */
  private final KeyTable keys;

  /** For reads at a given revision. */
  private final KeyTable history;

  /** Null in a repeat. */
  private final Leases leases;

  private final Position at;

  /** Which rules count, see {@link ExecutionRules}. */
  private final int rules;

  /** Whether the comparisons of each transaction hold, in the order of their execution. */
  private final ArrayDeque<Boolean> decisions = new ArrayDeque<>();

  private final TreeSet<Bytes> puts = new TreeSet<>();
  private final List<KeyRange> deletes = new ArrayList<>();
  private long work;
  private long resultBytes;
  private boolean fits = true;

  private TxnExecution(
      KeyTable keys, KeyTable history, Leases leases, Position at, TxnLimits limits, int rules) {
    this.keys = keys;
    this.history = history;
    this.leases = leases;
    this.at = at;
    this.limits = limits;
    this.rules = rules;
  }

  /** Executes a transaction for the first time. */
  static Result execute(KeyTable keys, Leases leases, Txn txn, Position at, int rules) {
    TxnExecution execution = new TxnExecution(keys, keys, leases, at, IN_CHAIN, rules);
    return execution.decideAndRun(txn);
  }

  /** Executes a transaction that only reads. */
  static Result query(KeyTable keys, Txn txn, long maxResultBytes, int rules) {
    return query(keys, txn, new TxnLimits(maxResultBytes, MAX_WORK, true), rules);
  }

  /** The same, but a result that is too long is left out instead of cut. */
  static Result queryUncut(KeyTable keys, Txn txn, long maxResultBytes, int rules) {
    return query(keys, txn, new TxnLimits(maxResultBytes, MAX_WORK, false), rules);
  }

  private static Result query(KeyTable keys, Txn txn, TxnLimits limits, int rules) {
    return new TxnExecution(keys, keys, null, Position.NONE, limits, rules).decideAndRun(txn);
  }

  private Result decideAndRun(Txn txn) {
    long before = keys.revision();
    AbortReason reason = decide(txn);
    return reason == null ? run(txn, before) : new Result.Aborted(reason);
  }

  /**
   * Computes the results of an executed transaction again.
   *
   * @param first as its session keeps it, without the results
   * @param rules that counted then
   * @return the same if a revision that this needs can't be read any more, or if the branches that
   *     were not executed would be too much work
   */
  static Result repeat(KeyTable keys, Txn txn, Result.Committed first, Position at, int rules) {
    long before = revisionBefore(first);
    if (before < keys.oldestRevision()) {
      return first;
    }
    List<KeyRange> ranges = txn.ranges().toList();
    long work = 0;
    for (KeyRange range : ranges) {
      work += keys.work(range, before, Long.MAX_VALUE);
      if (work > MAX_WORK) {
        return first;
      }
    }
    return repeat(
        first, txn, new TxnExecution(keys.past(before, ranges), keys, null, at, IN_CHAIN, rules));
  }

  /**
   * @param execution on the keys as they were before
   */
  private static Result repeat(Result.Committed first, Txn txn, TxnExecution execution) {
    long before = execution.keys.revision();
    boolean isCompacted = execution.decide(txn) != null;
    return isCompacted ? first : execution.run(txn, before);
  }

  /**
   * Computes a result that was too long. Nobody else waits for it, so it may be any work.
   *
   * @param keys right after the transaction
   * @param first its result so far
   * @param maxBytes if the result has more, it is left out
   */
  static Result whole(KeyTable keys, int rules, Txn txn, Result first, Position at, long maxBytes) {
    TxnLimits limits = new TxnLimits(maxBytes, Long.MAX_VALUE, false);
    if (txn.isReadOnly()) {
      return query(keys, txn, limits, rules);
    }
    if (!(first instanceof Result.Committed committed)
        || revisionBefore(committed) < keys.oldestRevision()) {
      return first;
    }
    KeyTable past = keys.past(revisionBefore(committed), txn.ranges().toList());
    return repeat(committed, txn, new TxnExecution(past, keys, null, at, limits, rules));
  }

  static long revisionBefore(Result.Committed first) {
    return first.revision() - (first.changed() ? 1 : 0);
  }

  private Result run(Txn txn, long before) {
    TxnResult result = run(txn);
    boolean changed = keys.revision() > before;
    return new Result.Committed(result.succeeded(), changed, keys.revision(), fits ? result : null);
  }

  /** Null when the transaction can be executed. */
  private AbortReason decide(Txn txn) {
    AbortReason reason = decideBranch(txn);
    for (KeyRange range : deletes) {
      Bytes put = puts.ceiling(range.first());
      if (reason == null && put != null && range.contains(put)) {
        reason = AbortReason.DUPLICATE_KEY;
      }
    }
    return reason;
  }

  private AbortReason decideBranch(Txn txn) {
    boolean succeeds = true;
    for (Compare compare : txn.comparisons()) {
      if (!hasTimeFor(compare.keys(), 0, Long.MAX_VALUE, 1)) {
        return AbortReason.TOO_MUCH_WORK;
      }
      succeeds &= holds(compare, keys, keys.revision());
    }
    decisions.add(succeeds);
    for (TxnOperation operation : txn.operations(succeeds)) {
      AbortReason reason =
          switch (operation) {
            case TxnOperation.RangeRead read -> decideRead(read);
            case TxnOperation.KeyPut put -> decidePut(put);
            case TxnOperation.RangeDelete delete -> {
              deletes.add(delete.keys());
              yield hasTimeFor(delete.keys(), 0, Long.MAX_VALUE, DELETE_WORK)
                  ? null
                  : AbortReason.TOO_MUCH_WORK;
            }
            case Txn nested -> decideBranch(nested);
          };
      if (reason != null) {
        return reason;
      }
    }
    return null;
  }

  static boolean holds(Compare compare, KeyTable keys, long revision) {
    Supplier<Item> items = keys.items(compare.keys(), revision);
    Item item = items.get();
    if (item == null) {
      return compare.holdsForAbsentKey();
    }
    while (item != null && compare.holdsFor(item.keyValue())) {
      item = items.get();
    }
    return item == null;
  }

  private boolean hasTimeFor(KeyRange range, long revision, long most, int each) {
    KeyTable table = revision == 0 ? keys : history;
    work += each * table.work(range, revision == 0 ? keys.revision() : revision, most);
    return work <= limits.work;
  }

  private AbortReason decideRead(TxnOperation.RangeRead read) {
    long revision = read.revision();
    if (revision > keys.revision()) {
      return AbortReason.FUTURE_REVISION;
    } else if (revision > 0 && revision < history.oldestRevision()) {
      return AbortReason.COMPACTED;
    }
    long most = limits.resultBytes / KeyValue.OVERHEAD_BYTES; // The read ends there.
    return hasTimeFor(read.keys(), revision, most, 1) ? null : AbortReason.TOO_MUCH_WORK;
  }

  private AbortReason decidePut(TxnOperation.KeyPut put) {
    if (!puts.add(put.key())) {
      return AbortReason.DUPLICATE_KEY;
    } else if ((put.value() == null || put.keepsLease()) && keys.get(put.key()) == null) {
      return AbortReason.NO_KEY;
    }
    return put.lease() == 0 || leases == null || leases.get(put.lease()) != null
        ? null
        : AbortReason.NO_LEASE;
  }

  private TxnResult run(Txn txn) {
    boolean succeeds = decisions.remove();
    List<OperationResult> results = new ArrayList<>();
    for (TxnOperation operation : txn.operations(succeeds)) {
      results.add(
          switch (operation) {
            case TxnOperation.RangeRead read -> read(read);
            case TxnOperation.KeyPut put -> put(put);
            case TxnOperation.RangeDelete delete -> delete(delete);
            case Txn nested -> run(nested);
          });
    }
    return new TxnResult(succeeds, results);
  }

  private RangeReadResult read(TxnOperation.RangeRead read) {
    KeyTable table = read.revision() == 0 ? keys : history;
    long revision = read.revision() == 0 ? keys.revision() : read.revision();
    if (read.countOnly()) {
      return new RangeReadResult(List.of(), false, table.count(read.keys(), revision));
    }
    long limit = read.arranges() ? 0 : read.limit();
    RangeReadResult all =
        table.read(
            read.keys(),
            revision,
            limit,
            limits.resultBytes - resultBytes,
            read.keysOnly() && !read.arranges());
    all.keyValues().forEach(each -> resultBytes += each.bytes());
    boolean isCut = all.more() && (limit == 0 || all.keyValues().size() < limit);
    fits &= !isCut || limits.cutsReads && !read.arranges();
    return read.arrange(all);
  }

  private KeyPutResult put(TxnOperation.KeyPut put) {
    Item item = keys.get(put.key());
    KeyValue previous = item == null ? null : item.keyValue();
    long lease = put.keepsLease() ? previous.lease() : put.lease();
    Bytes value = put.value() == null ? previous.value() : put.value();
    changeLease(put.key(), keys.put(put.key(), value, lease, at), lease);
    boolean returned = previous != null && put.returnsPrevious() && hasRoomFor(previous);
    return new KeyPutResult(returned ? previous : null);
  }

  private RangeDeleteResult delete(TxnOperation.RangeDelete delete) {
    List<Bytes> found = new ArrayList<>();
    List<KeyValue> previous = new ArrayList<>();
    Supplier<Item> items = keys.items(delete.keys(), keys.revision());
    for (Item item = items.get(); item != null; item = items.get()) {
      found.add(item.key());
      if (delete.returnsPrevious() && hasRoomFor(item.keyValue())) {
        previous.add(item.keyValue());
      }
    }
    found.forEach(key -> changeLease(key, keys.remove(key, at), 0));
    return new RangeDeleteResult(found.size(), previous);
  }

  private void changeLease(Bytes key, long before, long after) {
    if (leases != null) {
      leases.onKeyChanged(key, before, after);
    }
  }

  private boolean hasRoomFor(KeyValue previous) {
    fits &= resultBytes <= limits.resultBytes;
    resultBytes += previous.bytes();
    return fits;
  }
}
