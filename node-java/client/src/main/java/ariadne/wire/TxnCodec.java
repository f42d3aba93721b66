package ariadne.wire;

import ariadne.kv.Bytes;
import ariadne.kv.Compare;
import ariadne.kv.Compare.CompareTarget;
import ariadne.kv.Compare.Relation;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.OperationResult;
import ariadne.kv.OperationResult.KeyPutResult;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import ariadne.kv.TxnOperation.SortTarget;
import java.util.ArrayList;
import java.util.List;

/**
 * Transactions over many keys, and their results, as bytes. A list follows its length in 4 bytes,
 * an operation or result its kind in one. A transaction is its comparisons, and its two lists of
 * operations.
 *
 * <p>A put that keeps the lease of its key has lease -1. A put to the lease whose id is -1 has
 * {@link #LEASE_IS_ID} in its last byte, too. The first release does not know that, see {@link
 * Txn#rules}.
 */
final class TxnCodec {
  private static final int READ = 1;
  private static final int PUT = 2;
  private static final int DELETE = 3;
  private static final int TXN = 4;

  private static final long SAME_LEASE = -1;

  /** Of the last byte of a put. */
  private static final int RETURNS_PREVIOUS = 1;

  private static final int LEASE_IS_ID = 2;

  private static final int MIN_OPERATION_BYTES = 10;
  private static final int MIN_RESULT_BYTES = 2;
  private static final int KEY_VALUE_BYTES = 4 + 4 + 4 * 8;

  private final WireLimits limits;

  TxnCodec(WireLimits limits) {
    this.limits = limits;
  }

  /** How many puts a transaction contains, whether they are executed or not. */
  static int puts(Txn txn) {
    return puts(txn.then()) + puts(txn.otherwise());
  }

  private static int puts(List<TxnOperation> operations) {
    int puts = 0;
    for (TxnOperation operation : operations) {
      puts += operation instanceof KeyPut ? 1 : operation instanceof Txn txn ? puts(txn) : 0;
    }
    return puts;
  }

  static ByteWriter write(ByteWriter out, Txn txn) {
    out.i32(txn.comparisons().size());
    for (Compare compare : txn.comparisons()) {
      write(out, compare.keys());
      out.u8(compare.target().ordinal()).u8(compare.relation().ordinal());
      if (compare.target() == CompareTarget.VALUE) {
        out.array(compare.value().array());
      } else {
        out.i64(compare.number());
      }
    }
    write(out, txn.then());
    return write(out, txn.otherwise());
  }

  private static ByteWriter write(ByteWriter out, List<TxnOperation> operations) {
    out.i32(operations.size());
    for (TxnOperation operation : operations) {
      switch (operation) {
        case RangeRead read -> write(write(out.u8(READ), read.keys()), read);
        case KeyPut put -> write(out.u8(PUT), put);
        case RangeDelete delete ->
            write(out.u8(DELETE), delete.keys()).flag(delete.returnsPrevious());
        case Txn txn -> write(out.u8(TXN), txn);
      }
    }
    return out;
  }

  private static ByteWriter write(ByteWriter out, KeyPut put) {
    return out.array(put.key().array())
        .bytes(put.value())
        .i64(put.keepsLease() ? SAME_LEASE : put.lease())
        .u8(
            (put.returnsPrevious() ? RETURNS_PREVIOUS : 0)
                | (put.lease() == SAME_LEASE ? LEASE_IS_ID : 0));
  }

  private static ByteWriter write(ByteWriter out, KeyRange keys) {
    return out.array(keys.first().array()).bytes(keys.end());
  }

  private static ByteWriter write(ByteWriter out, RangeRead read) {
    RevisionFilter filter = read.filter();
    return out.i64(read.limit())
        .i64(read.revision())
        .flag(read.keysOnly())
        .flag(read.countOnly())
        .i64(filter.minMod())
        .i64(filter.maxMod())
        .i64(filter.minCreate())
        .i64(filter.maxCreate())
        .u8(read.order().target().ordinal())
        .flag(read.order().descending());
  }

  Txn read(ByteReader in) throws WireException {
    return read(in, WireLimits.TXN_DEPTH);
  }

  private Txn read(ByteReader in, int depth) throws WireException {
    ByteReader.check(depth > 0, "more than %d transactions in each other", WireLimits.TXN_DEPTH);
    int count = in.count(Integer.MAX_VALUE, MIN_OPERATION_BYTES);
    List<Compare> comparisons = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      KeyRange keys = readRange(in);
      CompareTarget target = in.constant(CompareTarget.values());
      Relation relation = in.constant(Relation.values());
      comparisons.add(
          target == CompareTarget.VALUE
              ? Compare.value(keys, relation, Bytes.of(in.array(limits.valueBytes())))
              : Compare.number(keys, target, relation, in.i64()));
    }
    return new Txn(comparisons, readOperations(in, depth), readOperations(in, depth));
  }

  private List<TxnOperation> readOperations(ByteReader in, int depth) throws WireException {
    int count = in.count(Integer.MAX_VALUE, MIN_OPERATION_BYTES);
    List<TxnOperation> operations = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int kind = in.u8();
      operations.add(
          switch (kind) {
            case READ -> readRead(in);
            case PUT -> readPut(in);
            case DELETE -> new RangeDelete(readRange(in), in.flag());
            case TXN -> read(in, depth - 1);
            default -> throw WireException.of("unknown kind of operation %d", kind);
          });
    }
    return operations;
  }

  private KeyPut readPut(ByteReader in) throws WireException {
    Bytes key = in.key(limits);
    Bytes value = in.bytesOrNull(limits.valueBytes());
    long lease = in.i64();
    int flags = in.u8();
    int known = lease == SAME_LEASE ? RETURNS_PREVIOUS | LEASE_IS_ID : RETURNS_PREVIOUS;
    ByteReader.check((flags & ~known) == 0, "a flag of %d", flags);
    boolean keepsLease = lease == SAME_LEASE && (flags & LEASE_IS_ID) == 0;
    return new KeyPut(
        key, value, keepsLease ? 0 : lease, keepsLease, (flags & RETURNS_PREVIOUS) != 0);
  }

  private KeyRange readRange(ByteReader in) throws WireException {
    Bytes first = in.key(limits);
    Bytes end = in.bytesOrNull(limits.keyBytes());
    ByteReader.check(end == null || end.length() > 0, "an empty end of a range");
    return new KeyRange(first, end);
  }

  private RangeRead readRead(ByteReader in) throws WireException {
    return new RangeRead(
        readRange(in),
        in.natural(),
        in.natural(),
        in.flag(),
        in.flag(),
        new RevisionFilter(in.i64(), in.i64(), in.i64(), in.i64()),
        new SortOrder(in.constant(SortTarget.values()), in.flag()));
  }

  static ByteWriter write(ByteWriter out, TxnResult result) {
    out.flag(result.succeeded()).i32(result.results().size());
    for (OperationResult each : result.results()) {
      switch (each) {
        case RangeReadResult read ->
            writeAll(out.u8(READ).flag(read.more()).i64(read.count()), read.keyValues());
        case KeyPutResult put ->
            writeAll(out.u8(PUT), put.previous() == null ? List.of() : List.of(put.previous()));
        case RangeDeleteResult delete ->
            writeAll(out.u8(DELETE).i64(delete.deleted()), delete.previous());
        case TxnResult txn -> write(out.u8(TXN), txn);
      }
    }
    return out;
  }

  private static void writeAll(ByteWriter out, List<KeyValue> keyValues) {
    out.i32(keyValues.size());
    for (KeyValue each : keyValues) {
      out.array(each.key().array())
          .array(each.value().array())
          .i64(each.createRevision())
          .i64(each.modRevision())
          .i64(each.version())
          .i64(each.lease());
    }
  }

  TxnResult readResult(ByteReader in) throws WireException {
    return readResult(in, WireLimits.TXN_DEPTH);
  }

  private TxnResult readResult(ByteReader in, int depth) throws WireException {
    ByteReader.check(depth > 0, "more than %d results in each other", WireLimits.TXN_DEPTH);
    boolean succeeded = in.flag();
    int count = in.count(Integer.MAX_VALUE, MIN_RESULT_BYTES);
    List<OperationResult> results = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int kind = in.u8();
      results.add(
          switch (kind) {
            case READ -> {
              boolean more = in.flag();
              long all = in.natural();
              yield new RangeReadResult(readAll(in), more, all);
            }
            case PUT -> {
              List<KeyValue> previous = readAll(in);
              ByteReader.check(previous.size() <= 1, "a put replaced %d values", previous.size());
              yield new KeyPutResult(previous.isEmpty() ? null : previous.getFirst());
            }
            case DELETE -> new RangeDeleteResult(in.natural(), readAll(in));
            case TXN -> readResult(in, depth - 1);
            default -> throw WireException.of("unknown kind of result %d", kind);
          });
    }
    return new TxnResult(succeeded, results);
  }

  private List<KeyValue> readAll(ByteReader in) throws WireException {
    int count = in.count(Integer.MAX_VALUE, KEY_VALUE_BYTES);
    List<KeyValue> keyValues = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      keyValues.add(
          new KeyValue(
              in.key(limits),
              Bytes.of(in.array(limits.valueBytes())),
              in.i64(),
              in.i64(),
              in.i64(),
              in.i64()));
    }
    return keyValues;
  }
}
