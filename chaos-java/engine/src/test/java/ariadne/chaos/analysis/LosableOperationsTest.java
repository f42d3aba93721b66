package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.verdict.LossAllowance.LossWindow;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates from time 80 to the power cut at 100 may be lost, and the power returns at 120. */
final class LosableOperationsTest {
  private static final List<LossWindow> WINDOWS = List.of(new LossWindow(80, 100, 120));
  private static final long POWER_OFF = 110;

  private final List<Op> ops = new ArrayList<>();
  private SequentialModel model = SequentialModel.CAS_REGISTER;

  /** Adds an operation on key 7, and returns whether it becomes indeterminate. */
  private boolean isGivenUp(long nanos, String f, Object value, UnaryOperator<Op> completion) {
    Op invocation = Op.invoke(ops.size(), f, f.equals("txn") ? null : 7L, value, nanos);
    ops.addAll(List.of(invocation, completion.apply(invocation)));
    return LosableOperations.asIndeterminate(ops, WINDOWS, model).getLast() != ops.getLast();
  }

  private boolean succeeds(long nanos, String f, Object value) {
    return isGivenUp(nanos, f, value, it -> it.ok(value, nanos + 1));
  }

  private boolean reads(long nanos, Object value) {
    return isGivenUp(nanos, "read", null, it -> it.ok(value, nanos + 1));
  }

  @Test
  void onlyAnOperationThatWasExecutedIsGivenUp() {
    assertThat(succeeds(90, "write", 1L)).isTrue();
    assertThat(ops.get(1).type()).as("the history itself").isEqualTo(OpType.OK);
    assertThat(isGivenUp(92, "cas", List.of(5L, 6L), it -> it.fail(null, 93))).isTrue();
    assertThat(isGivenUp(94, "write", 2L, it -> it.fail("not the leader", 95))).isFalse();
    assertThat(isGivenUp(96, "write", 3L, it -> it.info(null, 97))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"70, false", "100, true", "101, true", "120, true", "121, false"})
  void aReadOfALosableWriteIsGivenUpUntilThePowerReturns(long nanos, boolean expected) {
    succeeds(90, "write", 1L);
    assertThat(reads(nanos, 1L)).isEqualTo(expected);
  }

  @Test
  void aWriteIsLosableIfItMayHaveTakenEffectInTheWindow() {
    succeeds(10, "write", 1L);
    isGivenUp(20, "write", 2L, it -> it.info("timeout", 21));
    isGivenUp(90, "write", 3L, it -> it.fail("not the leader", 91));
    reads(92, 4L);

    assertThat(List.of(1L, 2L, 3L, 4L)).filteredOn(it -> reads(POWER_OFF, it)).containsExactly(2L);
    assertThat(reads(POWER_OFF, null)).isFalse();
    assertThat(succeeds(POWER_OFF, "write", 2L)).isFalse();
  }

  @Test
  void aCompareAndSetIsGivenUpIfItMayHaveSeenALosableValue() {
    UnaryOperator<Op> mismatch = it -> it.fail(null, POWER_OFF + 1);
    assertThat(isGivenUp(POWER_OFF, "cas", List.of(5L, 6L), mismatch)).isFalse();
    succeeds(90, "write", 1L);

    assertThat(succeeds(POWER_OFF, "cas", List.of(1L, 2L))).isTrue();
    assertThat(succeeds(POWER_OFF, "cas", List.of(2L, 3L))).isFalse();
    assertThat(isGivenUp(POWER_OFF, "cas", List.of(5L, 6L), mismatch)).isTrue();
    for (long seen : List.of(1L, 3L)) {
      assertThat(
              isGivenUp(POWER_OFF, "cas", List.of(5L, 6L), it -> mismatch.apply(it).withSeen(seen)))
          .isEqualTo(seen == 1);
    }
  }

  @Test
  void aTransactionIsGivenUpIfItReadALosableElement() {
    succeeds(90, "txn", List.of(step("append", 1, 5L), step("r", 2, List.of(6L))));

    assertThat(succeeds(POWER_OFF, "txn", List.of(step("r", 1, List.of(4L, 5L))))).isTrue();
    assertThat(succeeds(POWER_OFF, "txn", List.of(step("r", 2, List.of(5L, 6L))))).isFalse();
  }

  @Test
  void anyOperationMayHaveSeenTheLosableUpdateOfAQueue() {
    model = SequentialModel.QUEUE;
    assertThat(succeeds(POWER_OFF, "enqueue", 1L)).isFalse();
    succeeds(90, "enqueue", 2L);
    assertThat(succeeds(POWER_OFF, "enqueue", 3L)).isTrue();
  }

  private static List<Object> step(String f, long key, Object value) {
    return Arrays.asList(Keyword.of(f), key, value);
  }
}
