package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.model.Model;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.SmallObject;
import ariadne.checker.testing.SmallObjects;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the verdicts on queues, counters, locks and a model of one's own with brute force. */
class SmallObjectsTest {
  private static final CheckBudget BUDGET = new CheckBudget(Long.MAX_VALUE, 64L << 20);

  private static void compare(Model model, SmallObject object, int count) {
    long seed = TestSeeds.next(model.getClass().getSimpleName());
    int valid = 0;
    for (long i = seed; i < seed + count; i++) {
      List<Op> ops = object.history(7, i);
      boolean expected = object.isLinearizable(ops);
      Verdict verdict = Checker.check(History.of(ops), model, BUDGET).linearizability();
      if (verdict instanceof Verdict.Valid != expected || verdict instanceof Verdict.Unknown) {
        throw new AssertionError(
            "-Dariadne.seed=%d: expected %s, found %s%n%s"
                .formatted(
                    i,
                    expected,
                    verdict,
                    ops.stream().map(HistoryWriter::line).collect(Collectors.joining("\n"))));
      }
      if (verdict instanceof Verdict.Invalid invalid) {
        assertThat(invalid.counterexample().sentence()).endsWith(".");
      }
      valid += expected ? 1 : 0;
    }
    int twoDeviations = (int) Math.sqrt(count); // Few histories vary more.
    assertThat(valid).as("valid histories").isBetween(count / 10, count / 10 * 9 + twoDeviations);
  }

  @Test
  void queues() {
    compare(SequentialModel.QUEUE, SmallObjects.queue(), Scale.rounds(1_000));
  }

  @Test
  void queues_that_deliver_at_least_once() {
    compare(SequentialModel.QUEUE_TWICE, SmallObjects.repeatingQueue(), Scale.rounds(1_000));
  }

  @Test
  void logs() {
    compare(SequentialModel.LOG, SmallObjects.log(), Scale.rounds(1_000));
  }

  @Test
  void counters() {
    compare(SequentialModel.COUNTER, SmallObjects.counter(), Scale.rounds(1_000));
  }

  @Test
  void locks() {
    compare(SequentialModel.LOCK, SmallObjects.lock(), Scale.rounds(1_000));
  }

  @Test
  void a_model_of_ones_own() {
    compare(new Texts(), SmallObjects.text(), Scale.rounds(200));
  }
}
