package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Model;
import ariadne.checker.model.Operation;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AppendOrderTest {
  /** The search over lists tries every order of the open adds. */
  private static final int MAX_OPEN = 6;

  private static final Model LIST =
      new Model() {
        @Override
        public Object initial() {
          return List.of();
        }

        @Override
        public Object step(Object state, Operation operation) {
          if (operation.f().equals("read")) {
            return operation.returned(state) ? state : IMPOSSIBLE;
          }
          return Stream.concat(((List<?>) state).stream(), Stream.of(operation.argument()))
              .toList();
        }
      };

  @Test
  void orderedReadsGetTheVerdictOfASearchOverLists() {
    for (int seed = 0; seed < Scale.rounds(300); seed++) {
      List<Op> ops = ofCarelessList(new Random(seed));
      List<Op> ordered = ops.stream().map(Op::asOrdered).toList();
      assertThat(isValid(ops, SequentialModel.SET)).as("seed " + seed).isTrue();
      assertThat(isValid(ordered, SequentialModel.SET))
          .as("seed " + seed)
          .isEqualTo(isValid(ops, LIST));
    }
  }

  /** The store sometimes inserts at the front, and sometimes reads backwards. */
  private static List<Op> ofCarelessList(Random random) {
    List<Op> ops = new ArrayList<>();
    List<Op> running = new ArrayList<>();
    List<Object> list = new ArrayList<>();
    for (long time = 0; time < 12 || !running.isEmpty(); time++) {
      if (running.isEmpty() || (time < 12 && running.size() < MAX_OPEN && random.nextBoolean())) {
        boolean isRead = random.nextBoolean();
        running.add(Op.invoke(time, isRead ? "read" : "add", null, isRead ? null : time, time));
        ops.add(running.getLast());
        continue;
      }
      Op op = running.remove(random.nextInt(running.size()));
      boolean isWrong = random.nextInt(4) == 0;
      if (op.value() == null) {
        ops.add(op.ok(List.copyOf(isWrong ? list.reversed() : list), time));
      } else {
        list.add(isWrong ? 0 : list.size(), op.value());
        ops.add(random.nextInt(4) == 0 ? op.info("timeout", time) : op.ok(time));
      }
    }
    return ops;
  }

  private static boolean isValid(List<Op> ops, Model model) {
    Verdict verdict =
        Checker.check(History.of(ops), model, CheckBudget.ofSeconds(60)).linearizability();
    assertThat(verdict).isNotInstanceOf(Verdict.Unknown.class);
    return verdict instanceof Verdict.Valid;
  }
}
