package ariadne.chaos.runner;

import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.nemesis.FailoverWatch;
import ariadne.chaos.plan.TestSpec;
import ariadne.faults.ClassicPace;
import ariadne.faults.FailoverPacer;
import ariadne.faults.Fault;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultSchedule;
import ariadne.faults.ScenarioResult;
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
  private final boolean fillsTest;

  private TestSteps(
      StepSource source,
      StepScript script,
      TestSpec plan,
      TestLength length,
      Lab lab,
      LongSupplier clockNanos) {
    this.source = source;
    this.script = script;
    fillsTest = script.repeats() || plan.pacesFailovers();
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
        () -> new PlayedSteps(attempts(), FaultSchedule.FIRST_LINE + "\n" + log.lines()));
  }

  private List<ScenarioResult> attempts() {
    return switch (source) {
      case ClassicPace classic -> classic.results();
      case StepPlayer player when !script.isRecorded() -> player.results();
      default -> List.of();
    };
  }

  /** The steps as lines of a schedule file. They loop if they went on until the test ended. */
  String lines() {
    return watch.ask(log::lines) + (fillsTest ? "loop\n" : "");
  }

  /** Whether a step has injected this fault. */
  boolean includes(Fault fault) {
    return watch.ask(() -> log.includes(fault));
  }

  /** A sentence for each part of the schedule file that was not played, or missed its event. */
  List<String> missedEvents() {
    return watch.ask(
        () -> source instanceof StepPlayer player ? player.shortfalls(script) : List.of());
  }
}
