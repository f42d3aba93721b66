package ariadne.kv;

import java.util.Comparator;
import java.util.List;

/** What a {@link Txn} does after its comparisons. */
public sealed interface TxnOperation
    permits TxnOperation.RangeRead, TxnOperation.KeyPut, TxnOperation.RangeDelete, Txn {
  /**
   * Reads keys.
   *
   * @param limit most keys that are returned; 0 for all that fit into one result
   * @param revision at which to read; 0 for the present
   * @param keysOnly leaves out the values
   * @param countOnly returns only the number of keys
   * @param filter which of the keys are returned. All of them are counted
   */
  record RangeRead(
      KeyRange keys,
      long limit,
      long revision,
      boolean keysOnly,
      boolean countOnly,
      RevisionFilter filter,
      SortOrder order)
      implements TxnOperation {
    /** Reads all of it as it is now. */
    public RangeRead(KeyRange keys) {
      this(keys, 0, 0, false, false, RevisionFilter.NONE, SortOrder.BY_KEY);
    }

    /** Whether all keys of the range are needed to know which come first. */
    public boolean arranges() {
      return !filter.equals(RevisionFilter.NONE) || !order.equals(SortOrder.BY_KEY);
    }

    /**
     * Filters and sorts the keys of the whole range, and applies the limit. If {@link #arranges} is
     * false the limit may have been applied before.
     */
    public OperationResult.RangeReadResult arrange(OperationResult.RangeReadResult all) {
      if (!arranges()) {
        return all;
      }
      List<KeyValue> found =
          all.keyValues().stream().filter(filter::admits).sorted(order.comparator()).toList();
      boolean more = limit > 0 && found.size() > limit;
      return new OperationResult.RangeReadResult(
          found.stream()
              .limit(more ? limit : found.size())
              .map(each -> keysOnly ? each.withoutValue() : each)
              .toList(),
          more,
          all.count());
    }
  }

  /** Bounds for the revisions of a key, all inclusive; 0 for none. */
  record RevisionFilter(long minMod, long maxMod, long minCreate, long maxCreate) {
    public static final RevisionFilter NONE = new RevisionFilter(0, 0, 0, 0);

    boolean admits(KeyValue key) {
      return key.modRevision() >= minMod
          && (maxMod == 0 || key.modRevision() <= maxMod)
          && key.createRevision() >= minCreate
          && (maxCreate == 0 || key.createRevision() <= maxCreate);
    }
  }

  /** The order in which keys are returned, before the limit is applied. */
  record SortOrder(SortTarget target, boolean descending) {
    public static final SortOrder BY_KEY = new SortOrder(SortTarget.KEY, false);

    Comparator<KeyValue> comparator() {
      Comparator<KeyValue> ascending =
          switch (target) {
            case KEY -> Comparator.comparing(KeyValue::key);
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
            case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
            case VALUE -> Comparator.comparing(KeyValue::value);
          };
      return descending ? ascending.reversed() : ascending;
    }
  }

  /** By what keys are sorted, see {@link KeyValue}. */
  enum SortTarget {
    KEY,
    VERSION,
    CREATE_REVISION,
    MOD_REVISION,
    VALUE
  }

  /**
   * Puts a value.
   *
   * @param value null to keep the key's present one, which must be there
   * @param lease 0 for none
   * @param keepsLease instead keeps the present one of the key, which must be there
   * @param returnsPrevious whether the result contains what the key held before
   */
  record KeyPut(Bytes key, Bytes value, long lease, boolean keepsLease, boolean returnsPrevious)
      implements TxnOperation {
    public KeyPut {
      if (keepsLease && lease != 0) {
        throw new IllegalArgumentException("a put that keeps the lease, and has lease " + lease);
      }
    }

    /** A put with this lease, or with 0 for none. */
    public KeyPut(Bytes key, Bytes value, long lease, boolean returnsPrevious) {
      this(key, value, lease, false, returnsPrevious);
    }

    /** A put without lease. */
    public KeyPut(Bytes key, Bytes value) {
      this(key, value, 0, false);
    }
  }

  /**
   * Deletes all keys of a range.
   *
   * @param returnsPrevious whether the result contains what they held
   */
  record RangeDelete(KeyRange keys, boolean returnsPrevious) implements TxnOperation {}
}
