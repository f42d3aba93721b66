package ariadne.checker;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.checks.StartValue;
import ariadne.checker.checks.Zones;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.testing.BruteForce;
import ariadne.checker.testing.RandomHistory;
import ariadne.checker.testing.TestSeeds;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.io.StringReader;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Registers that do not begin with nil. */
class StartValueTest {
  private static final CheckBudget BUDGET = new CheckBudget(Long.MAX_VALUE, 64L << 20);

  private static CheckerReport check(String text) {
    return Checker.check(
        HistoryReader.read(new StringReader(text), "h"), SequentialModel.CAS_REGISTER, BUDGET);
  }

  private static String read(Object value) {
    return "{:process 0, :type :invoke, :f :read, :value nil}"
        + "{:process 0, :type :ok, :f :read, :value %s}".formatted(value);
  }

  private static String write(String outcome, Object value) {
    return ("{:process 1, :type :invoke, :f :write, :value %1$s}"
            + "{:process 1, :type %2$s, :f :write, :value %1$s}")
        .formatted(value, outcome);
  }

  @Test
  void zero_or_an_empty_text_is_assumed_if_the_reads_show_it() {
    for (String value : new String[] {"0", "\"\""}) {
      CheckerReport report = check(read(value) + write(":ok", 3) + read(3) + write(":ok", value));
      assertThat(report.verdict()).isEqualTo(new Verdict.Valid());
      assertThat(report.remarks()).anyMatch(remark -> remark.contains("began with " + value));
    }
  }

  @Test
  void no_other_value_is_assumed_and_none_where_the_history_speaks_against_it() {
    assertThat(check(read(7)).verdict()).isInstanceOf(Verdict.Invalid.class);
    assertThat(check(write(":ok", 7) + read(0)).counterexample().orElseThrow().sentence())
        .isEqualTo("Read by process 0 returned 0; but nobody ever wrote 0.");
    assertThat(check(read(0) + read("nil")).verdict()).isInstanceOf(Verdict.Invalid.class);
    assertThat(check(write(":fail", 0) + read(0)).verdict()).isInstanceOf(Verdict.Invalid.class);
    CheckerReport open = check(write(":info", 0) + read(0));
    assertThat(open.verdict()).isEqualTo(new Verdict.Valid());
    assertThat(open.remarks())
        .as("the open write explains it")
        .noneMatch(remark -> remark.startsWith("Assumed"));
  }

  @Test
  void a_recorder_that_writes_it_down_leaves_nothing_to_guess() {
    String first = read(0).replaceFirst(":read", ":read, :initial nil");
    assertThat(check(first).verdict()).isInstanceOf(Verdict.Invalid.class);
    String seven = read(7).replaceFirst(":read", ":read, :initial 7");
    assertThat(check(seven).verdict()).isEqualTo(new Verdict.Valid());
    Recorder recorder = new Recorder().startingWith(5);
    recorder.read("x", () -> 5);
    recorder.assertLinearizable();
  }

  @Test
  void aMismatchOfAnotherValueDoesNotShowThatTheStartValueIsGone() {
    String history =
        """
        {:process 1, :type :invoke, :f :write, :value 1, :initial 0}
        {:process 2, :type :invoke, :f :cas, :value [%1$s 2]}
        {:process 2, :type :fail, :f :cas, :value [%1$s 2], :executed true}
        {:process 3, :type :invoke, :f :cas, :value [0 3]}
        {:process 2, :type :invoke, :f :write, :value 0}
        {:process 3, :type :ok, :f :cas, :value [0 3]}
        {:process 2, :type :ok, :f :write, :value 0}
        {:process 2, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :write, :value 1}
        {:process 2, :type :ok, :f :read, :value 0}
        """;

    assertThat(check(history.formatted(1)).verdict()).isInstanceOf(Verdict.Valid.class);
    assertThat(check(history.formatted(0)).verdict()).isInstanceOf(Verdict.Invalid.class);
  }

  /** The value is written again at most once, so zones can tell the two apart nearly always. */
  @Test
  void every_check_agrees_with_brute_force() {
    long seed = TestSeeds.next("start values");
    int count = Scale.rounds(2_000);
    int valid = 0;
    int undecided = 0;
    for (long i = seed; i < seed + count; i++) {
      boolean unique = i % 3 != 0;
      History history = RandomHistory.of(SequentialModel.CAS_REGISTER, unique, 0L, 6, i).history();
      KeyHistory key = Calls.byKey(history, SequentialModel.CAS_REGISTER).getFirst();
      boolean expected = BruteForce.linearizable(key.calls(), 0L);
      Verdict zones = Zones.check(StartValue.added(key, 0L));
      Verdict verdict =
          Checker.check(history.withStartValue(0L), SequentialModel.CAS_REGISTER, BUDGET)
              .linearizability();
      boolean agree =
          verdict instanceof Verdict.Valid == expected
              && !(zones instanceof Verdict.Valid && !expected)
              && !(zones instanceof Verdict.Invalid && expected);
      assertThat(agree).as(() -> text(history)).isTrue();
      valid += expected ? 1 : 0;
      undecided += unique && zones instanceof Verdict.Unknown ? 1 : 0;
    }
    assertThat(valid).isBetween(count / 5, count / 5 * 4);
    // The rate is 9.5 %. The limit is more than five standard deviations above it, at any scale.
    assertThat(undecided)
        .as("left to the search")
        .isLessThan(count / 10 + (int) (1.5 * Math.sqrt(count)));
  }

  @Test
  void no_guess_accuses_a_register_that_is_right() {
    long seed = TestSeeds.next("guessed start values");
    for (long i = seed; i < seed + Scale.rounds(2_000); i++) {
      Object start = i % 2 == 0 ? 0L : null;
      History history =
          RandomHistory.of(SequentialModel.CAS_REGISTER, i % 3 == 0, start, 6, i).history();
      boolean isClear =
          history.ops().stream().noneMatch(op -> op.type() == OpType.FAIL || isAboutNil(op));
      KeyHistory key = Calls.byKey(history, SequentialModel.CAS_REGISTER).getFirst();
      if (isClear
          && BruteForce.linearizable(key.calls(), start)
          && !BruteForce.linearizable(key.calls(), null)) {
        assertThat(Checker.check(history, SequentialModel.CAS_REGISTER, BUDGET).verdict())
            .as(() -> text(history))
            .isNotInstanceOf(Verdict.Invalid.class);
      }
    }
  }

  /** Whether somebody saw or wrote nil, which speaks against any other beginning. */
  private static boolean isAboutNil(Op op) {
    return op.f().equals("read")
        ? op.type() == OpType.OK && op.value() == null
        : op.value() == null || op.value() instanceof List<?> pair && pair.contains(null);
  }

  private static String text(History history) {
    return history.ops().stream().map(HistoryWriter::line).collect(Collectors.joining("\n"));
  }
}
