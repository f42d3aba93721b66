package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplaySeriesTest {
  private static final RegressionFile FILE = FakeReplays.file("step isolate leader for 1; loop");

  /** Enough that chance moves a share of 3.6 %, the exact maximum, to 5 % once in a million. */
  private static final int PROGRAMS = 5_000;

  private static ReplaySeries run(RegressionFile file, OptionalInt times, Supplier<RunResult> next)
      throws Exception {
    ReplaySeries series = new ReplaySeries(file, times);
    series.run((it, goal) -> next.get(), StopGoal.ANY, () -> true);
    return series;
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
            FILE.with(new FailureRate(before, before)),
            times == null ? OptionalInt.empty() : OptionalInt.of(times),
            () ->
                FakeReplays.result(
                    script.get(Math.min(count.getAndIncrement(), script.size() - 1)), directory));

    RunResult result = new ReplaySummary(series).result(List.of(), "again");

    assertThat(count).hasValue(runs);
    assertThat(result.verdict().kind()).isEqualTo(kind);
    assertThat(result.summary()).contains(text);
    assertThat(result.next())
        .isEqualTo(endings.matches(".*(bug|other|suspected).*") ? "again" : "");
    assertThat(result.notes())
        .map(RunNote::text)
        .contains("%d; every trigger fired in %d of %d passes".formatted(runs, 2 * runs, 3 * runs));
  }
}
