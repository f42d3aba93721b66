package ariadne.chaos.analysis;

import ariadne.chaos.report.FaultRecord;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The steps that a test has played, for its list of scenarios and for a replay.
 *
 * @param attempts at the classic scenarios, or at the written steps of a schedule file
 * @param text a schedule file with all steps; empty if there were none
 * @param loadShare of the planned rate at the end, if the lab lowered it for the scenarios
 */
public record PlayedSteps(List<ScenarioResult> attempts, String text, Optional<Double> loadShare) {
  public static final PlayedSteps NONE = new PlayedSteps(List.of(), "", Optional.empty());

  /** The attempts that the end of the test did not cut short. */
  public long passes() {
    return attempts.stream().filter(it -> it.outcome() != ScenarioOutcome.UNFINISHED).count();
  }

  /** The attempts in which the event of every step came. */
  public long completePasses() {
    return attempts.stream().filter(it -> it.outcome() == ScenarioOutcome.HAPPENED).count();
  }

  /** The best attempt at each scenario. */
  public static List<ScenarioResult> scenarios(RecordedTest test) {
    return ScenarioResult.best(judgedAttempts(test));
  }

  /** Every attempt. One counts only if all its faults took effect. */
  public static List<ScenarioResult> judgedAttempts(RecordedTest test) {
    long[] idleNanos =
        LongStream.concat(
                test.skippedFaults().stream().mapToLong(SkippedFault::dueNanos),
                test.test().faults().stream()
                    .filter(fault -> !EffectRule.isMetBy(fault, test.links()))
                    .mapToLong(FaultRecord::startNanos))
            .toArray();
    return test.nemesis().steps().attempts.stream()
        .map(it ->
            it.outcome().compareTo(ScenarioOutcome.INEFFECTIVE) < 0
                    && LongStream.of(idleNanos).anyMatch(at -> it.includes(at / 1_000_000))
                ? it.with(ScenarioOutcome.INEFFECTIVE)
                : it)
        .toList();
  }
}
