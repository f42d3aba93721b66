package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies {@code may-lag} to every kind of update, with every outcome. */
final class StaleReadsTest {
  private static final long FINAL_NANOS = 1_000;

  private final List<Op> ops = new ArrayList<>();

  static List<Arguments> updates() {
    List<Arguments> rows = new ArrayList<>();
    for (String f : List.of("write", "cas", "add")) {
      for (OpType outcome : List.of(OpType.OK, OpType.FAIL, OpType.INFO)) {
        rows.add(
            Arguments.of(
                f.equals("add") ? SequentialModel.SET : SequentialModel.CAS_REGISTER, f, outcome));
        rows.add(Arguments.of(SequentialModel.REGISTERS_AND_SETS, f, outcome));
      }
    }
    return rows;
  }

  @ParameterizedTest
  @MethodSource("updates")
  void aStaleReadIsExcusedUnlessItsUpdateFailed(SequentialModel model, String f, OpType outcome) {
    update(f, 1, outcome);
    read(state(f, 1L), 0);
    update(f.equals("add") ? f : "write", 2, OpType.OK);
    read(state(f, 1L), 0);
    assertThat(isValid(model, 0)).as("without the excuse").isFalse();
    read(outcome == OpType.FAIL ? state(f, 2L) : state(f, 1L, 2L), FINAL_NANOS);
    assertThat(isValid(model, FINAL_NANOS)).isEqualTo(outcome != OpType.FAIL);
    read(null, FINAL_NANOS);
    assertThat(isValid(model, FINAL_NANOS)).as("with a stale final read").isFalse();
  }

  @ParameterizedTest
  @MethodSource("updates")
  void aReadBeforeItsUpdateIsNotExcused(SequentialModel model, String f, OpType outcome) {
    read(state(f, 1L), 0);
    update(f, 1, outcome);
    assertThat(isValid(model, FINAL_NANOS)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"OK", "INFO"})
  void aDuplicateIsNotExcused(OpType outcome) {
    update("add", 1, outcome);
    read(List.of(1L), 0);
    read(List.of(), 0);
    assertThat(isValid(SequentialModel.REGISTERS_AND_SETS, FINAL_NANOS)).isTrue();
    read(List.of(1L, 1L), 0);
    assertThat(isValid(SequentialModel.REGISTERS_AND_SETS, FINAL_NANOS)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"OK", "FAIL", "INFO"})
  void aMismatchIsExcusedLikeARead(OpType outcome) {
    update("write", 1, outcome);
    if (outcome == OpType.INFO) {
      read(1L, 0); // Otherwise the write could take effect after the next one.
    }
    update("write", 2, OpType.OK);
    Op cas = Op.invoke(ops.size(), "cas", 7L, List.of(2L, 3L), ops.size());
    ops.addAll(List.of(cas, cas.failedCas(1L, cas.timeNanos() + 1)));
    assertThat(isValid(SequentialModel.CAS_REGISTER, 0)).isFalse();
    assertThat(isValid(SequentialModel.CAS_REGISTER, FINAL_NANOS))
        .isEqualTo(outcome != OpType.FAIL);
    ops.set(ops.size() - 1, cas.failedCas(cas.timeNanos() + 1));
    assertThat(isValid(SequentialModel.CAS_REGISTER, 0)).isFalse();
    assertThat(isValid(SequentialModel.CAS_REGISTER, FINAL_NANOS)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("updates")
  void anUpdateKeepsItsOutcomeAndExcusesNoOtherKey(
      SequentialModel model, String f, OpType outcome) {
    update(f, 1, outcome);
    Op other = Op.invoke(9, "read", 8L, null, 9);
    ops.addAll(List.of(other, other.ok(state(f, 1L), 10)));
    assertThat(StaleReads.excused(ops, model, FINAL_NANOS)).isEqualTo(ops);
  }

  @ParameterizedTest
  @EnumSource(names = {"OK", "FAIL", "INFO"})
  void onlyTheFinalCountMustBeCurrent(OpType outcome) {
    update("increment", 1, OpType.OK);
    update("increment", 1, outcome);
    Op stale = Op.invoke(8, "count", 7L, null, 8);
    ops.addAll(List.of(stale, stale.ok(0L, 9)));
    assertThat(isValid(SequentialModel.COUNTER, 0)).isFalse();
    Op last = Op.invoke(9, "count", 7L, null, FINAL_NANOS);
    ops.add(last);
    for (long count = 0; count <= 3; count++) {
      ops.add(last.ok(count, FINAL_NANOS));
      assertThat(isValid(SequentialModel.COUNTER, FINAL_NANOS))
          .as("final count %d", count)
          .isEqualTo(
              (count == 1 && outcome != OpType.OK) || (count == 2 && outcome != OpType.FAIL));
      ops.removeLast();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OK, 3, nil, true",
    "OK, 3, 5, true",
    "OK, 3, 6, false",
    "INFO, 3, 5, true",
    "FAIL, 3, 2, true",
    "FAIL, 3, 5, false",
    "OK, 3, -1, false",
    "INFO, -3, -3, true",
    "OK, -3, 2, true",
    "OK, -3, -4, false",
    "OK, 3, q, false"
  })
  void aCountIsExcusedOnlyIfEarlierUpdatesCanHaveReachedIt(
      OpType outcome, long amount, String count, boolean isExcused) {
    Op other = Op.invoke(99, "increment", 8L, 50L, 0);
    ops.addAll(List.of(Op.nemesis("kill", null, 0), other, other.ok(0)));
    update("increment", 2, OpType.OK);
    update("increment", amount, outcome);
    Op read = Op.invoke(98, "count", 7L, null, ops.size());
    ops.addAll(List.of(read, read.ok(Edn.parse(count), ops.size())));
    update("increment", 50, OpType.OK);
    assertThat(isValid(SequentialModel.COUNTER, FINAL_NANOS)).isEqualTo(isExcused);
  }

  @ParameterizedTest
  @MethodSource("updates")
  void theLagHasEndedOnlyIfAllReadsSucceedAndAreCurrent(
      SequentialModel model, String f, OpType outcome) {
    update(f, 1, outcome);
    Op read = Op.invoke(9, "read", 7L, null, FINAL_NANOS);
    ops.addAll(List.of(Op.nemesis("heal", null, FINAL_NANOS), read));
    Map.of(
            read.ok(state(f, 1L), FINAL_NANOS + 1),
            outcome != OpType.FAIL,
            read.ok(f.equals("add") ? Set.of() : null, FINAL_NANOS + 1),
            outcome != OpType.OK,
            read.fail("rejected", FINAL_NANOS),
            false,
            read.info("timed out", FINAL_NANOS + 1),
            false)
        .forEach((completion, expected) -> {
          ops.add(completion);
          assertThat(StaleReads.haveEnded(ops, model, FINAL_NANOS))
              .as("%s", completion)
              .isEqualTo(expected);
          ops.removeLast();
        });
  }

  @Test
  void theLagHasNotEndedWhileAKeysLatestReadIsStale() {
    update("write", 1, OpType.OK);
    read(null, 0);
    assertThat(StaleReads.haveEnded(ops, SequentialModel.CAS_REGISTER, FINAL_NANOS)).isFalse();
    read(1L, FINAL_NANOS);
    assertThat(StaleReads.haveEnded(ops, SequentialModel.CAS_REGISTER, FINAL_NANOS)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(SequentialModel.class)
  void otherModelsExcuseNothing(SequentialModel model) {
    update(model == SequentialModel.COUNTER ? "add" : "write", 1, OpType.OK);
    read(1L, 0);
    boolean isExcused =
        switch (model) {
          case CAS_REGISTER, SET, REGISTERS_AND_SETS, COUNTER -> true;
          default -> false;
        };
    assertThat(StaleReads.areExcusedIn(model)).isEqualTo(isExcused);
    Op read = StaleReads.excused(ops, model, FINAL_NANOS).getLast();
    assertThat(read.type()).isEqualTo(isExcused ? OpType.FAIL : OpType.OK);
    assertThat(read.value()).isEqualTo(isExcused ? null : 1L);
  }

  private static Object state(String f, Long... updates) {
    return f.equals("add") ? Set.of(updates) : updates[updates.length - 1];
  }

  @Test
  void aWrongOrderIsNotExcused() {
    update("add", 1, OpType.OK);
    update("add", 2, OpType.OK);
    read(List.of(2L), 0);
    ops.add(ops.removeLast().asOrdered());
    read(List.of(2L, 1L), 0);
    assertThat(isValid(SequentialModel.REGISTERS_AND_SETS, FINAL_NANOS)).isTrue();
    ops.add(ops.removeLast().asOrdered());
    assertThat(isValid(SequentialModel.REGISTERS_AND_SETS, FINAL_NANOS)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("updates")
  void aValueIsFromNowhereOnlyIfItsUpdateFailed(SequentialModel model, String f, OpType outcome) {
    update(f, 1, outcome);
    read(state(f, 1L), 0);
    assertThat(StaleReads.haveValueFromNowhere(ops, model)).isEqualTo(outcome == OpType.FAIL);
    ops.add(ops.removeLast().withDoubt("the reply belongs to this request"));
    assertThat(StaleReads.haveValueFromNowhere(ops, model)).as("with a doubt").isFalse();
  }

  @Test
  void aWrongOrderIsNoValueFromNowhere() {
    aWrongOrderIsNotExcused();
    assertThat(StaleReads.haveValueFromNowhere(ops, SequentialModel.REGISTERS_AND_SETS)).isFalse();
  }

  @Test
  void onlyRegistersAndSetsAreSearchedForValuesFromNowhere() {
    Op dequeue = Op.invoke(0, "dequeue", 7L, null, 0);
    ops.addAll(List.of(dequeue, dequeue.ok(1L, 1)));
    assertThat(isValid(SequentialModel.QUEUE, 0)).isFalse();
    assertThat(StaleReads.haveValueFromNowhere(ops, SequentialModel.QUEUE)).isFalse();
  }

  private void update(String f, long value, OpType outcome) {
    Op op =
        Op.invoke(
            ops.size(), f, 7L, f.equals("cas") ? Arrays.asList(null, value) : value, ops.size());
    ops.add(op);
    ops.add(
        switch (outcome) {
          case OK -> op.ok(ops.size());
          case FAIL -> op.fail("rejected", ops.size());
          default -> op.info("timed out", ops.size());
        });
  }

  private void read(Object value, long offsetNanos) {
    Op op = Op.invoke(ops.size(), "read", 7L, null, offsetNanos + ops.size());
    ops.addAll(List.of(op, op.ok(value, op.timeNanos() + 1)));
  }

  private boolean isValid(SequentialModel model, long finalNanos) {
    History excused = History.of(StaleReads.excused(ops, model, finalNanos)).withStartValue(null);
    return Checker.check(excused, model, CheckBudget.ofSeconds(10)).counterexample().isEmpty();
  }
}
