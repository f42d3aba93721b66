package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.model.Calls;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares all checks together with brute force, on histories of several keys in a file. */
class AllChecksTest {
  private static final CheckBudget BUDGET = new CheckBudget(Long.MAX_VALUE, 64L << 20);

  @Tag("slow")
  @Test
  void the_verdict_on_a_file_is_that_of_brute_force() {
    long seed = TestSeeds.next("all checks");
    int valid = 0;
    int count = 6_000;
    for (int i = 0; i < count; i++) {
      SequentialModel model = i % 3 == 0 ? SequentialModel.SET : SequentialModel.CAS_REGISTER;
      List<Op> ops = new ArrayList<>();
      for (long key = 0; key < 3; key++) {
        for (Op op : RandomHistory.of(model, i % 2 == 0, 5, seed + 3L * i + key).history().ops()) {
          ops.add(onKey(op, key));
        }
      }
      // Only a read tells keys from values that are pairs. A failed one changes nothing else.
      Op read = Op.invoke(300, "read", 0L, null, 0);
      ops.add(read);
      ops.add(read.fail("rejected", 0));
      History written = History.of(ops);
      String text =
          written.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
      History history = HistoryReader.read(new StringReader(text), "random");
      assertThat(history.ops()).isEqualTo(written.ops());
      assertThat(history.withoutKeys()).isEmpty();
      boolean expected = Calls.byKey(history, model).stream().allMatch(BruteForce::linearizable);
      CheckerReport report =
          Checker.check(
              history.withStartValue(null),
              model,
              BUDGET,
              CheckOptions.standard().withCrossCheck());
      assertThat(report.verdict() instanceof Verdict.Valid)
          .as("-Dariadne.seed=%s: %s%n%s", seed, report, text)
          .isEqualTo(expected);
      assertThat(report.verdict()).isNotInstanceOf(Verdict.Unknown.class);
      valid += expected ? 1 : 0;
    }
    assertThat(valid).isBetween(count / 20, count / 2);
  }

  private static Op onKey(Op op, long key) {
    return new Op(
        -1,
        op.type(),
        (Long) op.process() + 100 * key,
        op.f(),
        key,
        op.value(),
        op.timeNanos(),
        op.position(),
        op.node(),
        op.id(),
        op.seen(),
        op.error(),
        op.extra());
  }
}
