package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.Model;
import ariadne.checker.model.Operation;
import ariadne.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The time limit holds whatever the model of somebody else does. */
class LimitedModelTest {
  private static final CheckBudget SHORT = new CheckBudget(1_000_000, Long.MAX_VALUE);

  /** A register whose step waits for ever once a certain value was written. */
  private static final class WaitingModel implements Model {
    private final Object last;
    private final Object waitsAt;

    WaitingModel(Object last, Object waitsAt) {
      this.last = last;
      this.waitsAt = waitsAt;
    }

    @Override
    public Object initial() {
      return 0L;
    }

    @Override
    public Object step(Object state, Operation operation) {
      if (state.equals(waitsAt)) {
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      return state.equals(last) ? IMPOSSIBLE : operation.argument();
    }
  }

  private static History writes(int count) {
    List<Op> ops = new ArrayList<>();
    for (long i = 1; i <= count; i++) {
      Op write = Op.invoke(0, "write", null, i, -1);
      ops.add(write);
      ops.add(write.ok(-1));
    }
    return History.of(ops);
  }

  @Test
  void aStepThatNeverEnds() {
    CheckerReport report = Checker.check(writes(9), new WaitingModel(99L, 1L), SHORT);
    assertThat(report.verdict()).isInstanceOf(Verdict.Unknown.class);
    assertThat(((Verdict.Unknown) report.verdict()).reason())
        .startsWith("the model is slow: the time was up after 2 steps");
    assertThat(report.stats().all().ok()).isEqualTo(9);
    assertThat(report.keyCount()).isEqualTo(1);
  }

  @Test
  void whatTheModelThrowsComesFromItsOwnLine() {
    Model wrong = new WaitingModel(null, null);
    assertThatThrownBy(() ->
            Checker.check(
                History.of(
                    List.of(
                        Op.invoke(0, "write", null, null, -1),
                        Op.invoke(0, "write", null, null, -1).ok(-1),
                        Op.invoke(0, "write", null, null, -1),
                        Op.invoke(0, "write", null, null, -1).ok(-1))),
                wrong,
                CheckBudget.ofSeconds(10)))
        .isInstanceOf(NullPointerException.class)
        .satisfies(e -> assertThat(e.getStackTrace()[0].getMethodName()).isEqualTo("step"));
  }

  @Test
  void aWrongHistoryIsExplainedAsBefore() {
    CheckerReport report =
        Checker.check(writes(3), new WaitingModel(2L, null), CheckBudget.ofSeconds(10));
    assertThat(report.counterexample().orElseThrow().sentence()).contains("write 3");
  }
}
