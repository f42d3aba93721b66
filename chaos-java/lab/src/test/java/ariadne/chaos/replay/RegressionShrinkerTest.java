package ariadne.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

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

  private final List<RegressionFile> saved = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;

  private Optional<RegressionFile> shrink(RegressionFile file, int minutes, Predicate<String> fails)
      throws Exception {
    ReplayStarter starter =
        (test, goal) -> {
          boolean hasFailed = fails.test(test.faults());
          failed.addAll(hasFailed ? List.of(test.faults()) : List.of());
          elapsed = elapsed.plusSeconds(hasFailed ? 9 : test.seconds() + 10);
          return FakeReplays.result(hasFailed ? "bug" : "pass", Path.of("."));
        };
    return new RegressionShrinker(file, starter, saved::add, () -> elapsed.toNanos())
        .shrink(Duration.ofMinutes(minutes), 1);
  }

  @Test
  void onlyTheNeededStepsAndFaultsRemainAndAreMeasured() throws Exception {
    RegressionFile best = shrink(FILE, 9, it -> it.matches("(?s).*, late.*step.*")).orElseThrow();

    assertThat(best.faults())
        .isEqualTo(
            """
            step isolate leader, late follower1>follower2 until write + 0.3
            step isolate leader until write + 0.1
            loop
            """);
    assertThat(best.rate()).isEqualTo(new FailureRate(3, 3));
    assertThat(best.seconds()).isEqualTo(FILE.seconds());
    assertThat(saved).map(RegressionFile::faults).isSubsetOf(failed);
  }

  @Test
  void aStepWhosePredecessorIsGoneAssignsTheRoles() throws Exception {
    assertThat(shrink(FILE, 9, it -> it.contains("turn 3")).orElseThrow().faults())
        .isEqualTo("step isolate follower1 until turn 3\nloop\n");
  }

  @Test
  void aFileThatNeverFailsIsNotSavedAndTheBudgetHolds() throws Exception {
    assertThat(shrink(FILE, 3, it -> false)).isEmpty();
    assertThat(saved).isEmpty();
    assertThat(elapsed).isBetween(Duration.ofMinutes(2), Duration.ofMinutes(3));
  }

  @Test
  void aShortMeasurementDoesNotReplaceALongerOne() throws Exception {
    RegressionFile measured = FILE.with(new FailureRate(5, 5));

    assertThat(shrink(measured, 9, FILE.faults()::equals)).contains(measured);
  }

  @Test
  void aFailureByLuckDoesNotReplaceAMeasuredFile() throws Exception {
    RegressionFile measured = FILE.with(new FailureRate(3, 3));

    assertThat(shrink(measured, 9, it -> failed.isEmpty())).contains(measured);
  }
}
