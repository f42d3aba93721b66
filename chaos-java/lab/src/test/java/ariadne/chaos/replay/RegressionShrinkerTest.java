package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegressionShrinkerTest {
  private static final RegressionFile FILE =
      FakeReplays.file(
          """
          step delay 12ms all>all for 0.2
          then isolate leader, clock leader -10s, delay 12ms all>all until write + 0.4
          step isolate follower1, kill leader for 0
          then isolate follower1 until turn 3
          step isolate leader, pause leader, late follower1>follower2 until write + 0.3
          step isolate leader until write + 0.1
          loop
          """);

  private static final String LOST = "wrong answers: lost writes";

  private final List<RegressionFile> saved = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;

  /**
   * @param ending of a test with these faults
   */
  private RegressionShrinker shrinker(RegressionFile file, UnaryOperator<String> ending) {
    ReplayStarter starter =
        (test, goal) -> {
          String result = ending.apply(test.faults());
          failed.addAll(result.equals("pass") ? List.of() : List.of(test.faults()));
          elapsed = elapsed.plusSeconds(result.equals("pass") ? test.seconds() + 10 : 9);
          return FakeReplays.result(result, Path.of("."));
        };
    return new RegressionShrinker(file, starter, saved::add, () -> elapsed.toNanos());
  }

  private MinimalFaults shrink(RegressionFile file, int minutes, Predicate<String> fails)
      throws Exception {
    return shrinker(file, it -> fails.test(it) ? file.finding() : "pass")
        .shrink(Duration.ofMinutes(minutes), 1);
  }

  @Test
  void onlyTheNeededStepsAndFaultsRemainAndAreMeasured() throws Exception {
    MinimalFaults found = shrink(FILE, 15, it -> it.matches("(?s).*, late.*step.*"));

    assertThat(saved.getLast().faults())
        .isEqualTo(found.schedule())
        .isEqualTo(
            """
            step isolate leader, late follower1>follower2 until write + 0.3
            step isolate leader until write + 0.1
            loop
            """);
    assertThat(saved.getLast().measurement()).isEqualTo(FakeReplays.measured(3, 3));
    assertThat(saved).map(RegressionFile::faults).isSubsetOf(failed);
    assertThat(found.kinds()).containsExactly("partition", "late");
    assertThat(found.sentence())
        .isEqualTo("3 of 3 tests failed with these 2 steps, 0 of 3 without.");
  }

  @Test
  void aStepWhosePredecessorIsGoneAssignsTheRoles() throws Exception {
    assertThat(shrink(FILE, 9, it -> it.contains("turn 3")).schedule())
        .isEqualTo("step isolate follower1 until turn 3\nloop\n");
  }

  @Test
  void aShorterLoopKeepsAWholeMoveAndNeedsLessTime() throws Exception {
    RegressionFile slow = FILE.withSeconds(90);

    RegressionFile shorter =
        shrinker(slow, it -> it.contains("turn 3") ? "bug" : "pass")
            .shorten(Duration.ofSeconds(75));

    assertThat(shorter.faults().lines()).hasSize(4).first().asString().contains("kill leader");
    assertThat(shorter.seconds()).isEqualTo(45);
    assertThat(elapsed).isEqualTo(Duration.ofSeconds(29));
  }

  @Test
  void aFileThatNeverFailsIsNotSavedAndTheBudgetHolds() throws Exception {
    assertThat(shrink(FILE, 3, it -> false).sentence()).contains("did not reproduce");
    assertThat(saved).isEmpty();
    assertThat(elapsed).isBetween(Duration.ofMinutes(2), Duration.ofMinutes(3));
  }

  @Test
  void aMeasuredFileOfAFixedProgramIsNotSaved() throws Exception {
    assertThat(shrink(FILE.with(FakeReplays.measured(5, 5)), 15, it -> false).with().isMeasured())
        .isFalse();
    assertThat(saved).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"12, 3, 3", "45, 1, 2"})
  void aMeasurementThatIsCutShortReplacesOnlyAHigherRate(int seconds, int failures, int runs)
      throws Exception {
    RegressionFile file = FakeReplays.file("--time-limit 20").with(FakeReplays.measured(3, 3));

    shrinker(file, _ -> failed.isEmpty() ? file.finding() : "pass")
        .shrink(Duration.ofSeconds(seconds), 1);

    assertThat(saved.getLast().rate()).isEqualTo(new FailureRate(failures, runs));
  }

  @Test
  void aControlHasNoRequirementOfTheFile() throws Exception {
    shrink(FakeReplays.file("--require fault.kill>=1; 2 kill n1 for 1"), 9, it -> true);

    assertThat(saved.getLast().options().words()).containsExactly("--nemesis", "none");
  }

  @Test
  void aFailureByLuckDoesNotReplaceTheOriginal() throws Exception {
    shrink(FILE, 15, it -> (failed.isEmpty() && !it.isEmpty()) || it.equals(FILE.faults()));

    assertThat(saved.getLast()).isEqualTo(FILE.with(FakeReplays.measured(3, 3)));
  }

  @Test
  void aFailureWithoutFaultsEndsTheSearch() throws Exception {
    assertThat(
            shrink(FILE.withOptions(FILE.options().with("--pace", "classic")), 9, it -> true)
                .sentence())
        .contains("without any fault");
    assertThat(failed).containsOnly("");
    assertThat(saved.getLast().drawsFaults()).isFalse();
  }

  @Test
  void aSuspicionThatDoesNotRepeatIsNotShrunk() throws Exception {
    RegressionFile file =
        FakeReplays.file("finding slow, suspected; 2 pause n2 for 1; 4 kill n1 for 1");

    assertThat(shrink(file, 9, it -> false).sentence())
        .isEqualTo("The failure did not reproduce in 1 more test.");
    assertThat(shrink(file, 3, it -> it.contains("pause")).sentence())
        .isEqualTo("3 of 3 tests failed with this fault, 0 of 3 without.");
  }

  @Test
  void powerCutsAreRepeatedAsKills() throws Exception {
    RegressionFile file = FakeReplays.file("1 pause n2 for 1; 4 power n1 for 1");

    assertThat(shrink(file, 9, it -> it.contains("power")).sentence())
        .contains("With kill in place of power, 0 of 3 failed: the failure needs the loss");
    assertThat(shrink(file, 9, it -> it.contains("n1")).sentence())
        .endsWith("3 of 3 failed: unsynced files are not the cause.");
  }

  @ParameterizedTest
  @CsvSource({
    "cut n1-n2,       2.000 cut n1-n2 for 3.000,                           10",
    "pause n3;kill n2, 2.000 pause n3 for 1.000;5.000 kill n2 for 2.000,   15",
    "30.000 kill n2,  30.000 kill n2 for 2.000,                            40"
  })
  void timedFaultsMoveCloserUnlessTheBugNeedsTheirTimes(String needed, String lines, int seconds)
      throws Exception {
    RegressionFile file =
        FakeReplays.file(
            "--time-limit 40; 4.000 kill n1 for 2.000; 9.000 cut n1-n2 for 3.000;"
                + " 10.000 pause n3 for 1.000; 30.000 kill n2 for 2.000");

    shrink(file, 15, it -> Stream.of(needed.split(";")).allMatch(it::contains));

    assertThat(saved.getLast().faults().lines()).containsExactly(lines.split(";"));
    assertThat(saved.getLast().seconds()).isBetween(seconds, seconds + 3);
  }

  @Test
  void aStaleReadNeverJustifiesDroppingAKindOfFaultThatLostWrites() throws Exception {
    RegressionFile file =
        FakeReplays.file(
            "finding " + LOST + "; 2 pause n2 for 1; 4 kill n1 for 1; 6 kill n3 for 1");

    MinimalFaults found =
        shrinker(file, it -> "wrong answers: stale state").shrink(Duration.ofMinutes(15), 1);

    assertThat(found.kinds()).containsExactlyInAnyOrder("kill", "pause");
    assertThat(found.schedule().lines()).hasSize(2);
  }
}
