package ariadne.chaos.results;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.report.ScenarioAttempt;
import ariadne.chaos.report.TimeSpan;
import ariadne.faults.steps.ScenarioPurposes;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.List;
import java.util.Optional;

/** Turns the attempts at scenarios into data for the report page. */
final class ReportedScenarios {
  private ReportedScenarios() {}

  static List<ScenarioAttempt> of(JudgedTest result) {
    boolean isClassic = result.plan().schedule().isEmpty();
    return PlayedSteps.judgedAttempts(result.recorded()).stream()
        .map(it -> of(it, isClassic, result.test().workedNanos()))
        .toList();
  }

  /**
   * @param isClassic false for a schedule file, which may use a classic name for other steps
   */
  static ScenarioAttempt of(ScenarioResult attempt, boolean isClassic, long workedNanos) {
    long startNanos = attempt.startMillis() * 1_000_000;
    // An attempt that was still running when the workload ended has no end of its own.
    long endNanos = attempt.endMillis() == 0 ? workedNanos : attempt.endMillis() * 1_000_000;
    boolean wasPlayed = attempt.startMillis() > 0 || attempt.endMillis() > 0;
    return new ScenarioAttempt(
        attempt.name(),
        isClassic ? ScenarioPurposes.of(attempt.name()) : "",
        attempt.outcome() == ScenarioOutcome.HAPPENED ? "" : attempt.outcome().phrase(),
        wasPlayed
            ? Optional.of(new TimeSpan(startNanos, Math.max(startNanos, endNanos)))
            : Optional.empty());
  }
}
