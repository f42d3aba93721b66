package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.generate.HistoryGenerator;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.HandWrittenHistory;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Histories that a search alone can't decide in reasonable time, at moderate size. */
@Timeout(60)
class HardCasesTest {
  private static final CheckBudget BUDGET = new CheckBudget(40_000_000_000L, 200L << 20);

  private static List<Op> ops(HistoryGenerator generator) {
    return HistoryGenerator.withoutPositions(generator.ops());
  }

  @Tag("slow")
  @Test
  void one_stale_read_among_a_hundred_thousand_operations_on_ten_keys() {
    List<Op> ops = ops(new HistoryGenerator(1, 10, 20, 100_000, 0, 10));
    assertThat(Checker.check(History.of(ops), SequentialModel.CAS_REGISTER, BUDGET).verdict())
        .isEqualTo(new Verdict.Valid());
    CheckerReport report =
        Checker.check(
            HistoryGenerator.staleRead(ops, 150_000), SequentialModel.CAS_REGISTER, BUDGET);
    Counterexample example = report.counterexample().orElseThrow();
    assertThat(report.failures()).hasSize(1);
    assertThat(report.failures().get(0).check()).isEqualTo(Checker.ZONES);
    assertThat(example.kind()).isEqualTo(AnomalyKind.STALE_READ);
    assertThat(example.operations()).hasSizeLessThanOrEqualTo(4);
  }

  @Test
  void one_hot_key_with_unique_values() {
    List<Op> ops = ops(new HistoryGenerator(2, 1, 20, 4_000, 0, 0));
    assertThat(Checker.check(History.of(ops), SequentialModel.CAS_REGISTER, BUDGET).verdict())
        .isEqualTo(new Verdict.Valid());
    assertThat(
            Checker.check(
                    HistoryGenerator.staleRead(ops, 6_000), SequentialModel.CAS_REGISTER, BUDGET)
                .verdict())
        .isInstanceOf(Verdict.Invalid.class);
  }

  /** Most recorders don't write the seen value. Two of these operations need a guess. */
  @Test
  void a_hot_key_whose_failed_cas_do_not_say_what_they_saw() {
    List<Op> ops =
        ops(new HistoryGenerator(2, 1, 50, 2_000, 0, 0)).stream()
            .map(op ->
                op.seen() == null
                    ? op
                    : new Op(
                        -1,
                        op.type(),
                        op.process(),
                        op.f(),
                        op.key(),
                        op.value(),
                        op.timeNanos(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        op.extra()))
            .toList();
    assertThat(Checker.check(History.of(ops), SequentialModel.CAS_REGISTER, BUDGET).verdict())
        .isEqualTo(new Verdict.Valid());
  }

  @Test
  void a_hot_key_with_five_values_needs_the_search() {
    List<Op> ops = ops(new HistoryGenerator(3, 1, 10, 2_000, 5, 5));
    CheckerReport report = Checker.check(History.of(ops), SequentialModel.CAS_REGISTER, BUDGET);
    assertThat(report.verdict()).isEqualTo(new Verdict.Valid());
    assertThat(report.check(Checker.SEARCH).orElseThrow().outcome())
        .isEqualTo(CheckResult.CheckOutcome.PASSED);
  }

  @Test
  void twenty_keys_with_five_values_are_searched_in_parallel() {
    List<Op> ops = ops(new HistoryGenerator(4, 20, 10, 20_000, 5, 10));
    assertThat(Checker.check(History.of(ops), SequentialModel.CAS_REGISTER, BUDGET).verdict())
        .isEqualTo(new Verdict.Valid());
  }

  @Test
  void twenty_two_indeterminate_operations_and_an_injected_anomaly() {
    List<Op> ops = new ArrayList<>();
    HandWrittenHistory history = HandWrittenHistory.onKey(0L);
    for (int p = 0; p < 22; p++) {
      history.invoke(1_000 + p, "write", (long) (p % 5)).info(1_000 + p);
    }
    ops.addAll(history.history().ops());
    List<Op> later = ops(new HistoryGenerator(5, 1, 5, 1_000, 5, 0));
    later.forEach(op -> ops.add(op.withIndex(-1)));
    Op read = Op.invoke(7_777, "read", 0L, null, 50_000_000L);
    ops.add(1_500, read);
    ops.add(1_501, read.ok(77L, 50_000_001L));
    List<Op> renumbered = ops.stream().map(op -> op.withIndex(-1)).toList();
    CheckerReport report =
        Checker.check(History.of(renumbered), SequentialModel.CAS_REGISTER, BUDGET);
    Counterexample example = report.counterexample().orElseThrow();
    assertThat(example.kind()).isEqualTo(AnomalyKind.VALUE_FROM_NOWHERE);
    assertThat(example.operations()).hasSize(1);
  }
}
