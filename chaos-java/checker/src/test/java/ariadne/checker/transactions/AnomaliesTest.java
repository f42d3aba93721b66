package ariadne.checker.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.edn.Edn;
import ariadne.checker.generate.TransactionGenerator;
import ariadne.checker.history.History;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.HandWrittenHistory;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Dependency;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each anomaly of transactions, by its name and sentence. */
class AnomaliesTest {
  private final HandWrittenHistory history = HandWrittenHistory.onKey(null);
  private CheckerReport report;

  private void begin(long process, String steps) {
    history.invoke(process, "txn", Edn.parse(steps));
  }

  private void end(long process, String steps) {
    history.ok(process, Edn.parse(steps));
  }

  private void run(long process, String steps) {
    begin(process, steps);
    end(process, steps);
  }

  private Counterexample judge(SequentialModel model) {
    report = Checker.check(history.history(), model, CheckBudget.ofSeconds(10));
    return report.counterexample().orElseThrow();
  }

  private List<String> levels() {
    return report.remarks();
  }

  @Test
  void anAcknowledgedAppendThatALaterReadLacks() {
    run(1, "[[:append 3 7]]");
    run(2, "[[:r 3 nil]]");
    Counterexample found = judge(SequentialModel.LIST_APPEND);
    assertThat(found.sentence())
        .isEqualTo(
            "Stale read of 3 by process 2: it returned no element 7, but process 1 had appended"
                + " that, and returned 1 ms before that transaction began (G-single-realtime).");
    assertThat(found.dependencies())
        .extracting(Dependency::type)
        .containsExactly(Dependency.DependencyType.READ_WRITE, Dependency.DependencyType.REAL_TIME);
  }

  /** A register does not begin with what somebody tried to write. */
  @Test
  void aReadOfAFailedWriteOfAUsualValue() {
    begin(1, "[[:w 3 0]]");
    history.fail(1);
    run(2, "[[:r 3 0]]");
    assertThat(judge(SequentialModel.RW_REGISTER).sentence()).contains("(G1a)");
  }

  @Test
  void twoTransactionsThatEachMissTheOther() {
    begin(1, "[[:r 1 nil] [:append 2 5]]");
    begin(2, "[[:r 2 nil] [:append 1 6]]");
    end(1, "[[:r 1 nil] [:append 2 5]]");
    end(2, "[[:r 2 nil] [:append 1 6]]");
    assertThat(judge(SequentialModel.LIST_APPEND).kind().label()).isEqualTo("G2");
  }

  @Test
  void twoTransactionsThatReplaceWhatBothHadRead() {
    begin(0, "[[:r 1 nil] [:append 1 5]]");
    begin(1, "[[:r 1 nil] [:append 1 6]]");
    end(0, "[[:r 1 []] [:append 1 5]]");
    end(1, "[[:r 1 []] [:append 1 6]]");
    assertThat(judge(SequentialModel.LIST_APPEND).sentence())
        .isEqualTo(
            "Lost update: process 0 and process 1 both read [] in key 1, and both updated it (lost"
                + " update).");
    assertThat(levels())
        .containsExactly(
            "proved: read-committed, since each read returned what a committed transaction had"
                + " left",
            "broken: snapshot-isolation, as said above");
  }

  /** One saw the first write and not the second, the other the second and not the first. */
  @Test
  void aLongFork() {
    begin(0, "[[:w 1 5]]");
    begin(1, "[[:w 2 6]]");
    begin(2, "[[:r 1 nil] [:r 2 nil]]");
    begin(3, "[[:r 1 nil] [:r 2 nil]]");
    end(0, "[[:w 1 5]]");
    end(1, "[[:w 2 6]]");
    end(2, "[[:r 1 5] [:r 2 nil]]");
    end(3, "[[:r 1 nil] [:r 2 6]]");
    assertThat(judge(SequentialModel.RW_REGISTER).kind().label()).isEqualTo("G-nonadjacent");
    assertThat(levels()).last().isEqualTo("broken: snapshot-isolation, as said above");
  }

  /** Snapshot isolation allows write skew, so the cycle that breaks it has another name. */
  @ParameterizedTest
  @CsvSource({"1, G-nonadjacent-process", "3, G-nonadjacent-realtime"})
  void aLongForkThroughTheOrderOfTransactions(long reader, String name) {
    begin(0, "[[:r 1 nil] [:r 2 nil]]");
    begin(2, "[[:append 2 7]]");
    run(1, "[[:append 1 5]]");
    run(reader, "[[:r 2 nil]]");
    end(2, "[[:append 2 7]]");
    end(0, "[[:r 1 []] [:r 2 [7]]]");
    assertThat(judge(SequentialModel.LIST_APPEND).kind().label()).isEqualTo(name);
  }

  /** Only time says that the value was old: another order of the transactions explains all. */
  @Test
  void aStaleReadIsNoCircleOfReads() {
    run(0, "[[:w 1 5] [:w 2 5]]");
    begin(1, "[[:r 2 nil] [:w 1 6]]");
    end(1, "[[:r 2 5] [:w 1 6]]");
    begin(2, "[[:r 1 nil]]");
    end(2, "[[:r 1 5]]");
    assertThat(judge(SequentialModel.RW_REGISTER).sentence())
        .isEqualTo(
            "Stale read of 1 by process 2: it returned 5, but process 1 had replaced it with 6, and"
                + " returned 1 ms before that transaction began (G-single-realtime).");
    assertThat(levels())
        .first()
        .asString()
        .startsWith("proved: strong-session-serializable, since an order");
  }

  @Test
  void aProcessThatDoesNotSeeItsOwnWrite() {
    run(0, "[[:w 1 5]]");
    run(0, "[[:r 1 nil]]");
    assertThat(judge(SequentialModel.RW_REGISTER).sentence())
        .isEqualTo(
            "Stale read of 1 by process 0: it returned nil, but it had replaced it with 5, and"
                + " returned 1 ms before that transaction began (G-single-process).");
    assertThat(levels()).first().asString().startsWith("proved: serializable, since");
  }

  /**
   * Key 1 tells that the second transaction came after the first, and so did its value in key 2.
   */
  @Test
  void anOrderThatAnotherKeyProves() {
    begin(0, "[[:w 1 5] [:w 2 5]]");
    begin(1, "[[:r 1 nil] [:w 2 6] [:r 3 nil]]");
    begin(2, "[[:r 2 nil] [:w 3 7]]");
    end(0, "[[:w 1 5] [:w 2 5]]");
    end(1, "[[:r 1 5] [:w 2 6] [:r 3 nil]]");
    end(2, "[[:r 2 5] [:w 3 7]]");
    assertThat(judge(SequentialModel.RW_REGISTER).sentence())
        .isEqualTo(
            "No order explains transactions A (process 1), B (process 2) and C (process 0): A read"
                + " nil in key 3, which B replaced with 7, but B read 5 in key 2, which A replaced"
                + " with 6 (since A read the 5 of C in key 1) (G2).");
  }

  @Test
  void aReadOfAFailedTransaction() {
    begin(1, "[[:append 1 5]]");
    history.fail(1);
    run(2, "[[:r 1 [5]]]");
    assertThat(judge(SequentialModel.LIST_APPEND).sentence())
        .isEqualTo(
            "A transaction of process 2 read 5 in key 1, but the transaction that wrote it had"
                + " failed (G1a).");
  }

  @Test
  void registersThatAreReadAcrossATransaction() {
    begin(1, "[[:w 1 5] [:w 2 5]]");
    begin(2, "[[:r 1 nil] [:r 2 nil]]");
    end(1, "[[:w 1 5] [:w 2 5]]");
    end(2, "[[:r 1 5] [:r 2 nil]]");
    assertThat(judge(SequentialModel.RW_REGISTER).kind().label()).isEqualTo("G-single");
  }

  /** Nobody knows where the 1 came, so the read of it tells nothing of the 5. */
  @Test
  void aReadThatFitsNoOrderOfTheElements() {
    run(1, "[[:append 1 1]]");
    run(1, "[[:r 1 [1]]]");
    run(0, "[[:append 1 5] [:append 1 6] [:r 1 [5 6]]]");
    assertThat(judge(SequentialModel.LIST_APPEND).sentence())
        .isEqualTo(
            "A transaction of process 1 read [1] in key 1, and another one read [5 6]: neither"
                + " continues the other (incompatible order).");
  }

  /**
   * The 2 came before the 3, between the 3 and the 1, or after the 1: each contradicts another
   * read. What was found out for the order of a process moves the 2, so it must be asked again.
   */
  @Test
  void aValueThatHasNoPlaceAmongOthers() {
    begin(0, "[[:r 0 nil] [:r 1 nil] [:w 0 1]]");
    run(1, "[[:w 0 2] [:r 1 nil]]");
    run(1, "[[:r 1 nil] [:r 0 nil] [:w 0 3]]");
    begin(1, "[[:w 1 4] [:w 1 5] [:r 0 nil]]");
    end(0, "[[:r 0 3] [:r 1 nil] [:w 0 1]]");
    end(1, "[[:w 1 4] [:w 1 5] [:r 0 1]]");
    judge(SequentialModel.RW_REGISTER);
    assertThat(levels())
        .first()
        .isEqualTo(
            "proved: snapshot-isolation, since each transaction can have read one snapshot, and no"
                + " update was lost");
    assertThat(levels()).last().asString().startsWith("broken: serializable. No order explains");
  }

  @Test
  void oneStaleReadAmongManyTransactions() {
    int count = Math.min(20_000, Scale.rounds(4_000));
    History many = History.of(TransactionGenerator.of(20, count).withStaleReadAt(count / 2).ops());
    CheckerReport report =
        Checker.check(many, SequentialModel.LIST_APPEND, CheckBudget.ofSeconds(10));
    assertThat(report.counterexample().orElseThrow().operations()).hasSize(2);
    History right = History.of(TransactionGenerator.of(20, count).ops());
    assertThat(
            Checker.check(right, SequentialModel.LIST_APPEND, CheckBudget.ofSeconds(10)).verdict())
        .isInstanceOf(Verdict.Valid.class);
  }
}
