package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.replay.ReplaySeries.SeriesLimits;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplaySeriesTest {
  private static final RegressionFile FILE = FakeReplays.file("step isolate leader for 1; loop");

  /** Enough that chance moves a share of 3.6 %, the exact maximum, to 5 % once in a million. */
  private static final int PROGRAMS = 5_000;

  /** Chooses the limits as the command does. */
  private static ReplaySeries run(RegressionFile file, OptionalInt times, Supplier<RunResult> next)
      throws Exception {
    SeriesLimits usual = file.rate().isEnough() ? SeriesLimits.check(0) : SeriesLimits.MEASUREMENT;
    return run(
        file,
        (it, goal) -> next.get(),
        times.isPresent() ? SeriesLimits.exactly(times.getAsInt()) : usual);
  }

  private static ReplaySeries run(RegressionFile file, ReplayStarter starter, SeriesLimits limits)
      throws Exception {
    return new ReplaySeries(file, starter, limits).run(StopGoal.ANY, () -> true);
  }

  /** A store that fails at its hundredth write, unless it is fixed. */
  private static ReplayStarter store(
      double writesPerSecond, boolean isFixed, List<Integer> seconds) {
    return (file, goal) -> {
      seconds.add(file.seconds());
      long writes = (long) (writesPerSecond * file.seconds());
      return writes >= 100 && !isFixed
          ? FakeReplays.result("bug", Path.of("."))
          : FakeReplays.result("pass", Path.of("."), writes);
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5   | true  | 0 | 20 20 20 20    | is at most 3.1 %.
          2.5 | false | 1 | 20 56          |
          2.5 | true  | 0 | 20 56 56 56 56 | is at most 3.1 %.
          1   | false | 0 | 20 80 80       | reached only 2 passes, 0 failovers, 80 writes, and
          0   | false | 0 | 20 80 80       | This is weak evidence
          """)
  void aSlowerStoreRunsLongerOrPassesWithoutARisk(
      double speed, boolean isFixed, int failures, String lengths, String proof) throws Exception {
    List<Integer> seconds = new ArrayList<>();
    RegressionFile file = FILE.with(FakeReplays.measured(3, 3));

    ReplaySeries series = run(file, store(speed, isFixed, seconds), SeriesLimits.check(0));

    assertThat(seconds).map(String::valueOf).containsExactly(lengths.split(" "));
    assertThat(series.seen().failed()).isEqualTo(failures);
    if (failures == 0) {
      assertThat(series.proof()).contains(proof);
      assertThat(series.proof().contains("%")).isEqualTo(isFixed);
      assertThat(series.isFixShown()).isEqualTo(isFixed);
    }
    assertThat(series.measured()).isEqualTo(file);
  }

  @Test
  void writesAfterTheLastTimedFaultMakeNoReplayStronger() throws Exception {
    RegressionFile file = FakeReplays.file("5 kill n1 for 2").with(FakeReplays.measured(3, 3));
    List<Integer> seconds = new ArrayList<>();

    ReplaySeries series = run(file, store(2.5, true, seconds), SeriesLimits.check(0));

    assertThat(seconds).containsExactly(20, 20, 20, 20);
    assertThat(series.isFixShown()).isFalse();
  }

  @Test
  void aMeasurementKeepsTheLengthThatItNeeded() throws Exception {
    RegressionFile file = FILE.with(FakeReplays.measured(5, 5));

    RegressionFile measured =
        run(file, store(2.5, false, new ArrayList<>()), SeriesLimits.MEASUREMENT).measured();

    assertThat(measured.seconds()).isEqualTo(56);
    assertThat(measured.measurement()).isEqualTo(FakeReplays.measured(3, 3));
  }

  @ParameterizedTest
  @CsvSource({"bug pass pass pass, 1, 4", "pass pass pass pass, 3, 3"})
  void aMeasurementWithAFailureReplacesTheOldOne(String endings, int failed, int runs)
      throws Exception {
    Iterator<String> script = List.of(endings.split(" ")).iterator();
    ReplaySeries series =
        run(
            FILE.with(FakeReplays.measured(3, 3)),
            OptionalInt.of(4),
            () -> FakeReplays.result(script.next(), Path.of(".")));

    assertThat(series.measured().rate()).isEqualTo(new FailureRate(failed, runs));
  }

  @Test
  void aRateWithoutItsCountsStatesNoRisk() throws Exception {
    RegressionFile file = FILE.with(Measurement.of(new FailureRate(3, 3)));

    ReplaySeries series = run(file, store(9, true, new ArrayList<>()), SeriesLimits.check(0));

    assertThat(series.isFixShown()).isFalse();
    assertThat(series.proof()).contains("3 of 3 before, 0 of 4 after").doesNotContain("%");
  }

  @ParameterizedTest
  @CsvSource({"0000000a, true", "0000000b, false"})
  void aRateLapsesUnderAnotherContract(String contract, boolean holds) throws Exception {
    RegressionFile file =
        FakeReplays.file(
            "failed 3 of 3; reached 0 passes, 0 failovers, 1 writes contract " + contract);
    ReplayStarter starter =
        new ReplayStarter() {
          @Override
          public RunResult run(RegressionFile test, StopGoal goal) {
            return FakeReplays.result("pass", Path.of("."));
          }

          @Override
          public String contract(RegressionFile test) {
            return "0000000a";
          }
        };

    assertThat(run(file, starter, SeriesLimits.check(0)).proof().contains("3 of 3"))
        .isEqualTo(holds);
  }

  /** The user measures again until there is a rate, changes nothing, and checks the "fix". */
  @ParameterizedTest
  @ValueSource(ints = {10, 20, 30, 40, 50, 60, 70, 80, 90})
  void anUnfixedProgramPassesAtMostFivePercentOfItsChecks(int percent) throws Exception {
    long seed = Long.getLong("ariadne.seed", new Random().nextLong());
    System.out.println("ReplaySeriesTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    RunResult failure = FakeReplays.result("bug", Path.of("."));
    RunResult pass = FakeReplays.result("pass", Path.of("."));
    Supplier<RunResult> program = () -> random.nextInt(100) < percent ? failure : pass;
    int passed = 0;
    for (int i = 0; i < PROGRAMS; i++) {
      RegressionFile file = FILE;
      while (!file.rate().isMeasured()) {
        file = run(FILE, OptionalInt.empty(), program).measured();
      }
      passed += run(file, OptionalInt.empty(), program).seen().isMeasured() ? 0 : 1;
    }
    assertThat(passed).as("seed %d", seed).isLessThanOrEqualTo(PROGRAMS / 20);
  }

  @ParameterizedTest
  @CsvSource({"5, 5, 3", "3, 3, 4", "3, 4, 6", "3, 8, 18", "3, 20, 60", "1, 300, 60", "0, 0, 5"})
  void aRarerFailureNeedsMorePasses(int failed, int runs, int passes) {
    assertThat(new FailureRate(failed, runs).passesNeeded()).isEqualTo(passes);
  }

  /** The last ending repeats. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 |   | bug pass bug        | 4 | INVALID | Failed 3 of 4 replays.
          0 |   | pass                | 5 | PARTIAL | was not measured before the fix
          0 |   | pass other          | 2 | INVALID | 1 of them with another finding
          0 | 3 | bug pass            | 3 | INVALID | Failed 1 of 3 replays.
          3 |   | pass                | 4 | VALID   | 3 of 3 before, 0 of 4 after. The risk
          3 |   | missed unknown pass | 6 | VALID   | is at most 3.1 %.
          3 |   | pass pass pass bug  | 4 | INVALID | Failed 1 of 4 replays; before, 3 of 3.
          3 | 1 | pass                | 1 | PARTIAL | at most 25.1 %, so this is weak evidence
          1 |   | bug                 | 3 | INVALID | Failed 3 of 3 replays; before, 1 of 1.
          3 |   | suspected pass      | 1 | UNKNOWN | 1 of them with another finding
          3 |   | missed              | 3 | UNKNOWN | Only 0 of 3 replays counted
          3 |   | pass unknown        | 5 | UNKNOWN | Only 1 of 5 replays counted
          """)
  void theVerdictSaysWhatTheReplaysAreWorth(
      int before,
      Integer times,
      String endings,
      int runs,
      VerdictKind kind,
      String text,
      @TempDir Path directory)
      throws Exception {
    Files.writeString(directory.resolve("results.edn"), "{:passes 3 :complete-passes 2}");
    List<String> script = List.of(endings.split(" "));
    AtomicInteger count = new AtomicInteger();
    ReplaySeries series =
        run(
            FILE.with(FakeReplays.measured(before, before)),
            times == null ? OptionalInt.empty() : OptionalInt.of(times),
            () ->
                FakeReplays.result(
                    script.get(Math.min(count.getAndIncrement(), script.size() - 1)), directory));

    RunResult result = new ReplaySummary(series).result(List.of(), "again");

    assertThat(count).hasValue(runs);
    assertThat(result.verdict().kind()).isEqualTo(kind);
    assertThat(result.summary()).contains(text);
    assertThat(result.notes().toString().contains("did not count: answers were corrupt"))
        .isEqualTo(endings.contains("unknown pass"));
    assertThat(result.next())
        .isEqualTo(endings.matches(".*(bug|other|suspected).*") ? "again" : "");
    assertThat(result.notes())
        .map(RunNote::text)
        .contains("%d; every trigger fired in %d of %d passes".formatted(runs, 2 * runs, 3 * runs));
  }
}
