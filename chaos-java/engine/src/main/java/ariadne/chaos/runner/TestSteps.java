package ariadne.chaos.runner;

import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.nemesis.FailoverWatch;
import ariadne.chaos.plan.TestSpec;
import ariadne.faults.ClassicPace;
import ariadne.faults.FailoverPacer;
import ariadne.faults.FaultKind;
import ariadne.faults.StepLog;
import ariadne.faults.StepPlayer;
import ariadne.faults.StepScript;
import ariadne.faults.StepSource;
import ariadne.faults.TestLength;
import java.util.List;
import java.util.Optional;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;

/**
 * The faults of a test that come in steps: its scenarios and failovers, or the steps of its
 * schedule file. Thread-safe.
 */
final class TestSteps {
  private final StepSource source;
  private final StepScript script;
  private final StepLog log;
  private final FailoverWatch watch;

  private TestSteps(
      StepSource source,
      StepScript script,
      TestSpec plan,
      TestLength length,
      Lab lab,
      LongSupplier clockNanos) {
    this.source = source;
    this.script = script;
    log = new StepLog(source, lab.nodes());
    boolean mayFreeze = !plan.sparesMajority() && plan.faultKinds().contains(FaultKind.PARTITION);
    watch = new FailoverWatch(log, length, mayFreeze, lab, clockNanos);
  }

  /** Empty if the test has only faults with times and triggers. */
  static Optional<TestSteps> of(
      TestSpec plan,
      StepScript script,
      TestLength length,
      Lab lab,
      LongSupplier clockNanos,
      StallMeter stalls) {
    LongBinaryOperator delays =
        (from, to) -> stalls.between(from * 1_000_000, to * 1_000_000).totalNanos() / 1_000_000;
    List<String> nodes = lab.nodes();
    StepSource source;
    if (!script.scenarios().isEmpty()) {
      source = StepPlayer.of(script, plan.seed(), nodes, plan.faultTiming(), delays);
    } else if (plan.playsScenarios()) {
      source =
          new ClassicPace(
              plan.seed(),
              plan.limits(),
              plan.faultTiming(),
              nodes,
              length,
              plan.pacesFailovers(),
              delays);
    } else if (plan.pacesFailovers()) {
      source =
          new FailoverPacer(
              plan.seed(), plan.limits(), plan.faultTiming(), nodes, length::endMillis, delays);
    } else {
      return Optional.empty();
    }
    return Optional.of(new TestSteps(source, script, plan, length, lab, clockNanos));
  }

  FailoverWatch watch() {
    return watch;
  }

  /** Whether classic scenarios are still to come, which random faults would disturb. */
  boolean isPlayingScenarios() {
    return source instanceof ClassicPace classic && watch.ask(classic::isPlaying);
  }

  PlayedSteps played() {
    return watch.ask(
        () ->
            new PlayedSteps(
                source instanceof ClassicPace classic ? classic.results() : List.of(), log.text()));
  }

  /**
   * A sentence for each step of the schedule file that was not played, or whose event never came.
   */
  List<String> missedEvents() {
    return watch.ask(
        () ->
            script.steps().stream()
                .filter(step -> source instanceof StepPlayer player && !player.hasFired(step))
                .map(step -> "the step of line " + step.line() + " never happened: " + step.text())
                .toList());
  }
}
