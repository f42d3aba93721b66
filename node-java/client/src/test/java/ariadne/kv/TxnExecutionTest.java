package ariadne.kv;

import static ariadne.kv.Compare.CompareTarget.MOD_REVISION;
import static ariadne.kv.Compare.CompareTarget.VERSION;
import static ariadne.kv.Compare.Relation.EQUAL;
import static ariadne.kv.Compare.Relation.GREATER;
import static ariadne.kv.Compare.Relation.NOT_EQUAL;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.OperationResult.KeyPutResult;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.OperationResult.TxnResult;
import ariadne.kv.Result.AbortReason;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.kv.TxnOperation.RevisionFilter;
import ariadne.kv.TxnOperation.SortOrder;
import ariadne.kv.TxnOperation.SortTarget;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Single transactions. The simulator compares random ones with a model. */
class TxnExecutionTest {
  private static final long SESSION = 7;

  private final Store store = new Store(SessionLimits.DEFAULT);
  private long sequence;
  private long height = 1;

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static KeyPut put(String key, String value) {
    return new KeyPut(bytes(key), bytes(value));
  }

  private static KeyRange one(String key) {
    return KeyRange.of(bytes(key));
  }

  private static KeyRange range(String first, String end) {
    return new KeyRange(bytes(first), bytes(end));
  }

  private static KeyValue keyValue(String key, String value, long create, long mod, long version) {
    return new KeyValue(bytes(key), bytes(value), create, mod, version, 0);
  }

  private ExecutedRequest apply(Command command) {
    return apply(transaction(++sequence, command));
  }

  private ExecutedRequest apply(Transaction transaction) {
    return store.apply(new Position(++height, 0), transaction);
  }

  private static Transaction transaction(long sequence, Command command) {
    return new Transaction(
        SESSION, sequence, Math.max(1, sequence - 1000), command, new SessionOpening(0));
  }

  private Result.Committed commit(TxnOperation... operations) {
    return (Result.Committed) apply(new Command.Transact(Txn.of(operations))).result();
  }

  private AbortReason abort(TxnOperation... operations) {
    return abort(List.of(operations));
  }

  private AbortReason abort(List<TxnOperation> operations) {
    long hash = store.entries().hash();
    Txn txn = new Txn(List.of(), operations, List.of());
    Result result = apply(new Command.Transact(txn)).result();
    assertThat(store.entries().hash()).isEqualTo(hash);
    return ((Result.Aborted) result).reason();
  }

  private List<KeyValue> read(RangeRead read) {
    return ((RangeReadResult) commit(read).result().results().getFirst()).keyValues();
  }

  @Test
  void allChangesHaveOneRevision() {
    Result.Committed first = commit(put("a", "1"), put("b", "1"));
    assertThat(first)
        .isEqualTo(
            new Result.Committed(
                true,
                true,
                2,
                new TxnResult(true, List.of(new KeyPutResult(null), new KeyPutResult(null)))));
    assertThat(commit(new KeyPut(bytes("a"), bytes("2"), 0, true)).result().results())
        .containsExactly(new KeyPutResult(keyValue("a", "1", 2, 2, 1)));
    assertThat(read(new RangeRead(KeyRange.ALL)))
        .containsExactly(keyValue("a", "2", 2, 3, 2), keyValue("b", "1", 2, 2, 1));
    assertThat(commit(new RangeRead(KeyRange.ALL)).changed()).isFalse();
    assertThat(store.entries().revision()).isEqualTo(3);
  }

  @Test
  void comparisonsChooseTheBranch() {
    commit(put("a", "1"), put("b", "2"));
    List<TxnOperation> yes = List.of(put("yes", ""));
    for (Compare holds :
        List.of(
            Compare.value(one("a"), EQUAL, bytes("1")),
            Compare.value(range("a", "c"), GREATER, bytes("0")),
            Compare.number(range("a", "c"), VERSION, EQUAL, 1),
            Compare.number(one("none"), VERSION, EQUAL, 0),
            Compare.number(range("m", "n"), MOD_REVISION, EQUAL, 0))) {
      assertThat(apply(new Command.Transact(new Txn(List.of(holds), yes, List.of()))).result())
          .as("%s", holds)
          .isInstanceOfSatisfying(Result.Committed.class, r -> assertThat(r.succeeded()).isTrue());
    }
    long revision = store.entries().revision();
    for (Compare fails :
        List.of(
            Compare.value(one("none"), NOT_EQUAL, bytes("1")),
            Compare.value(range("a", "c"), EQUAL, bytes("1")),
            Compare.number(one("a"), VERSION, GREATER, 1))) {
      assertThat(apply(new Command.Transact(new Txn(List.of(fails), yes, List.of()))).result())
          .as("%s", fails)
          .isEqualTo(new Result.Committed(false, false, revision, new TxnResult(false, List.of())));
    }
  }

  /** As in etcd: all branches are chosen first. */
  @Test
  void nestedComparisonsSeeTheStateBeforeTheTransaction() {
    Txn nested =
        new Txn(
            List.of(Compare.number(one("a"), VERSION, EQUAL, 0)),
            List.of(new RangeRead(one("a"))),
            List.of());
    assertThat(commit(put("a", "1"), nested).result().results().getLast())
        .isEqualTo(
            new TxnResult(
                true,
                List.of(new RangeReadResult(List.of(keyValue("a", "1", 2, 2, 1)), false, 1))));
  }

  @Test
  void impossibleTransactionsChangeNothing() {
    commit(put("a", "1"));
    commit(put("a", "2"));
    apply(new Command.Compact(3));
    RangeRead all = new RangeRead(KeyRange.ALL);
    assertThat(abort(put("x", "1"), put("x", "2"))).isEqualTo(AbortReason.DUPLICATE_KEY);
    assertThat(abort(put("x", "1"), new RangeDelete(range("w", "y"), false)))
        .isEqualTo(AbortReason.DUPLICATE_KEY);
    assertThat(abort(put("x", "1"), new KeyPut(bytes("y"), null, 0, false)))
        .isEqualTo(AbortReason.NO_KEY);
    assertThat(abort(put("x", "1"), new KeyPut(bytes("y"), bytes("1"), 5, false)))
        .isEqualTo(AbortReason.NO_LEASE);
    assertThat(abort(put("x", "1"), at(all, 4))).isEqualTo(AbortReason.FUTURE_REVISION);
    assertThat(abort(put("x", "1"), at(all, 2))).isEqualTo(AbortReason.COMPACTED);
    assertThat(apply(new Command.Compact(3)).result())
        .isEqualTo(new Result.Aborted(AbortReason.COMPACTED));
    assertThat(apply(new Command.Compact(4)).result())
        .isEqualTo(new Result.Aborted(AbortReason.FUTURE_REVISION));
    assertThat(read(at(all, 3))).containsExactly(keyValue("a", "2", 2, 3, 2));
  }

  private static RangeRead at(RangeRead read, long revision) {
    return new RangeRead(
        read.keys(), 0, revision, false, false, RevisionFilter.NONE, SortOrder.BY_KEY);
  }

  @Test
  void putCanKeepTheValue() {
    commit(put("a", "1"));
    commit(new KeyPut(bytes("a"), null, 0, true, false));
    assertThat(read(new RangeRead(one("a")))).containsExactly(keyValue("a", "1", 2, 3, 2));
  }

  @Test
  void rangesAreFilteredSortedAndLimited() {
    commit(put("a", "3"));
    commit(put("b", "1"));
    commit(put("c", "2"));
    RevisionFilter fromThree = new RevisionFilter(3, 0, 0, 0);
    SortOrder byValue = new SortOrder(SortTarget.VALUE, true);
    RangeRead first = new RangeRead(KeyRange.ALL, 2, 0, true, false, RevisionFilter.NONE, byValue);
    assertThat(commit(first).result().results())
        .containsExactly(
            new RangeReadResult(
                List.of(keyValue("a", "", 2, 2, 1), keyValue("c", "", 4, 4, 1)), true, 3));
    assertThat(
            commit(new RangeRead(KeyRange.ALL, 2, 0, false, false, fromThree, byValue))
                .result()
                .results())
        .containsExactly(
            new RangeReadResult(
                List.of(keyValue("c", "2", 4, 4, 1), keyValue("b", "1", 3, 3, 1)), false, 3));
    assertThat(
            commit(
                    new RangeRead(
                        range("a", "c"), 1, 0, false, false, RevisionFilter.NONE, SortOrder.BY_KEY))
                .result()
                .results())
        .containsExactly(new RangeReadResult(List.of(keyValue("a", "3", 2, 2, 1)), true, 2));
  }

  @Test
  void deletesCountWhatWasThere() {
    commit(put("a", "1"), put("b", "1"), put("c", "1"));
    assertThat(commit(new RangeDelete(range("a", "c"), true)).result().results())
        .containsExactly(
            new RangeDeleteResult(
                2, List.of(keyValue("a", "1", 2, 2, 1), keyValue("b", "1", 2, 2, 1))));
    assertThat(commit(new RangeDelete(range("a", "c"), true)).changed()).isFalse();
    assertThat(read(new RangeRead(KeyRange.ALL))).hasSize(1);
  }

  /** The keys that it read were changed since, and by the transaction itself. */
  @Test
  void repeatReadsWhatTheFirstOneRead() {
    commit(put("a", "1"), put("b", "1"));
    Command command =
        new Command.Transact(
            Txn.of(
                new RangeRead(KeyRange.ALL),
                new KeyPut(bytes("a"), bytes("2"), 0, true),
                new RangeRead(KeyRange.ALL),
                new RangeDelete(one("b"), true)));
    ExecutedRequest first = apply(command);
    Transaction again = transaction(sequence, command);
    apply(new Command.Put(bytes("a"), bytes("3")));
    apply(new Command.Delete(bytes("a")));
    ExecutedRequest repeat = apply(again);
    assertThat(repeat).isEqualTo(new ExecutedRequest(first.result(), first.position(), true));
    apply(new Command.Compact(3));
    assertThat(apply(again).result()).isEqualTo(new Result.Committed(true, true, 3, null));
  }

  /** One such request would have stopped every node, again after each start. */
  @Test
  void endlessWorkIsRefused() {
    for (int i = 0; i < 10_000; i++) {
      apply(new Command.Put(bytes("k" + i), bytes("v")));
    }
    Compare all = Compare.number(KeyRange.ALL, VERSION, EQUAL, 1);
    Txn thousand = new Txn(Collections.nCopies(1000, all), List.of(), List.of());
    assertThat(apply(new Command.Transact(thousand)).result())
        .isEqualTo(new Result.Aborted(AbortReason.TOO_MUCH_WORK));
    assertThat(abort(Collections.nCopies(1000, new RangeDelete(KeyRange.ALL, false))))
        .isEqualTo(AbortReason.TOO_MUCH_WORK);
    Txn otherwise =
        new Txn(List.of(), List.of(), Collections.nCopies(1000, new RangeRead(KeyRange.ALL)));
    Result first = apply(new Command.Transact(otherwise)).result();
    assertThat(first).isInstanceOf(Result.Committed.class);
    assertThat(apply(transaction(sequence, new Command.Transact(otherwise))).result())
        .isEqualTo(new Result.Committed(true, false, ((Result.Committed) first).revision(), null));
    assertThat(commit(new RangeDelete(KeyRange.ALL, false)).changed()).isTrue();
  }

  /** A cluster that never heard of transactions pays nothing for them. */
  @Test
  void oldVersionsAreKeptFromTheFirstTransactionOn() {
    apply(new Command.Put(bytes("a"), bytes("1")));
    long bytes = store.entries().bytes();
    apply(new Command.Put(bytes("a"), bytes("2")));
    assertThat(store.entries().bytes()).isEqualTo(bytes);
    assertThat(store.entries().oldestRevision()).isEqualTo(3);
    commit(new RangeRead(one("a")));
    apply(new Command.Put(bytes("a"), bytes("3")));
    assertThat(store.entries().oldestRevision()).isEqualTo(3);
    assertThat(read(at(new RangeRead(one("a")), 3))).containsExactly(keyValue("a", "2", 2, 3, 2));
    assertThat(store.entries().bytes()).isGreaterThan(bytes);
  }
}
