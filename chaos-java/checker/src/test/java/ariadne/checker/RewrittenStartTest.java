package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Transactions that write the initial value again. */
final class RewrittenStartTest {
  @Test
  void anInitialValueActsLikeAFirstWrite() {
    Op first = Op.invoke(99, "txn", null, Edn.parse("[[:w 0 10] [:w 1 10]]"), 0);
    for (int seed = 0; seed < Scale.rounds(300); seed++) {
      List<Op> ops = transactions(new Random(seed));
      History explicit =
          History.of(Stream.concat(Stream.of(first, first.ok(0)), ops.stream()).toList());
      assertThat(verdict(History.of(ops).withStartValue(10L)))
          .as("seed " + seed)
          .isEqualTo(verdict(explicit));
    }
  }

  private static List<Op> transactions(Random random) {
    List<Op> ops = new ArrayList<>();
    List<Op> running = new ArrayList<>();
    for (long time = 1; time < 5 || !running.isEmpty(); time++) {
      if (running.isEmpty() || (time < 5 && random.nextBoolean())) {
        running.add(Op.invoke(time, "txn", null, List.of(step(random), step(random)), time));
        ops.add(running.getLast());
      } else {
        Op op = running.remove(random.nextInt(running.size()));
        ops.add(
            switch (random.nextInt(6)) {
              case 0 -> op.fail("aborted", time);
              case 1 -> op.info("timeout", time);
              default -> op.ok(time);
            });
      }
    }
    return ops;
  }

  private static Object step(Random random) {
    return Edn.parse(
        "[%s %d %d]"
            .formatted(
                random.nextBoolean() ? ":r" : ":w", random.nextInt(2), 10 + random.nextInt(3) / 2));
  }

  private static Class<?> verdict(History history) {
    return Checker.check(history, SequentialModel.RW_REGISTER, CheckBudget.ofSeconds(60))
        .linearizability()
        .getClass();
  }
}
