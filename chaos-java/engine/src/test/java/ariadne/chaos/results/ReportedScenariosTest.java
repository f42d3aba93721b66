package ariadne.chaos.results;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.ScenarioAttempt;
import ariadne.chaos.report.TimeSpan;
import ariadne.faults.steps.ScenarioPurposes;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import org.junit.jupiter.api.Test;

final class ReportedScenariosTest {
  private static final long SECOND = 1_000_000_000;

  private static ScenarioAttempt reported(ScenarioOutcome outcome, long start, long end) {
    return ReportedScenarios.of(new ScenarioResult("alone", outcome, start, end), true, 9 * SECOND);
  }

  @Test
  void anAttemptHasItsTimesAndItsOutcome() {
    ScenarioAttempt happened = reported(ScenarioOutcome.HAPPENED, 1_000, 3_000);
    assertThat(happened.span()).contains(new TimeSpan(SECOND, 3 * SECOND));
    assertThat(happened.obstacle()).isEmpty();
    assertThat(reported(ScenarioOutcome.MISSED_LEADER, 1_000, 3_000).obstacle())
        .isEqualTo("missed the leader");
  }

  @Test
  void anUnfinishedAttemptEndsWithTheWorkload() {
    assertThat(reported(ScenarioOutcome.UNFINISHED, 8_000, 0).span())
        .contains(new TimeSpan(8 * SECOND, 9 * SECOND));
    assertThat(reported(ScenarioOutcome.UNFINISHED, 10_000, 0).span())
        .contains(new TimeSpan(10 * SECOND, 10 * SECOND));
  }

  @Test
  void aScenarioWithoutAnAttemptHasNoTimes() {
    assertThat(reported(ScenarioOutcome.UNFINISHED, 0, 0).span()).isEmpty();
  }

  @Test
  void onlyAClassicScenarioIsExplained() {
    ScenarioResult attempt = new ScenarioResult("alone", ScenarioOutcome.HAPPENED, 1, 2);
    assertThat(ReportedScenarios.of(attempt, true, SECOND).purpose())
        .isNotEmpty()
        .isEqualTo(ScenarioPurposes.of("alone"));
    assertThat(ReportedScenarios.of(attempt, false, SECOND).purpose()).isEmpty();
  }
}
