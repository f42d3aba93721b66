package ariadne.chaos.runner;

import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.nemesis.FailoverWatch;
import ariadne.chaos.plan.TestSpec;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.ClassicPace;
import ariadne.faults.steps.FailoverMoves;
import ariadne.faults.steps.FaultSchedule;
import ariadne.faults.steps.LabAbility;
import ariadne.faults.steps.PaceSettings;
import ariadne.faults.steps.ScenarioResult;
import ariadne.faults.steps.ScenarioSource;
import ariadne.faults.steps.StepPlayer;
import ariadne.faults.steps.StepScript;
import ariadne.faults.steps.TestLength;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The faults of a test that come in steps: its scenarios and failovers, or the steps of its
 * schedule file. Thread-safe.
 */
record TestSteps(
    ScenarioSource source,
    StepPlayer player,
    StepScript script,
    FailoverWatch watch,
    boolean fillsTest) {
  /** Empty if the test has only faults with times and triggers. */
  static Optional<TestSteps> of(
      TestSpec plan,
      StepScript written,
      TestLength length,
      Lab lab,
      boolean resends,
      LongSupplier clockNanos,
      StallMeter stalls) {
    StepScript script = written.forEachOf(lab.nodes().size());
    Set<LabAbility> abilities = EnumSet.noneOf(LabAbility.class);
    if (lab instanceof FaultyDisks disks
        && disks.replacedFiles(lab.nodes().getFirst()).isPresent()) {
      abilities.add(LabAbility.SEES_FILES);
    }
    if (resends) {
      abilities.add(LabAbility.RESENDS);
    }
    PaceSettings settings =
        new PaceSettings(
            plan.seed(),
            plan.limits(),
            plan.faultTiming(),
            lab.nodes(),
            length,
            plan.contract().hasFixedPrimary(),
            abilities);
    Optional<FailoverMoves> moves =
        plan.pacesFailovers()
            ? Optional.of(new FailoverMoves(settings, plan.tempo().hasSomeMoves()))
            : Optional.empty();
    ScenarioSource source;
    if (!script.scenarios().isEmpty()) {
      source = script.source();
    } else if (plan.playsScenarios()) {
      source = new ClassicPace(settings, moves);
    } else if (moves.isPresent()) {
      source = moves.get();
    } else {
      return Optional.empty();
    }
    LongBinaryOperator delays =
        (from, to) -> stalls.between(from * 1_000_000, to * 1_000_000).totalNanos() / 1_000_000;
    StepPlayer player = new StepPlayer(settings, source, delays);
    boolean mayFreeze = !plan.sparesMajority() && plan.faultKinds().contains(FaultKind.PARTITION);
    FailoverWatch watch = new FailoverWatch(player, length, mayFreeze, lab, clockNanos);
    return Optional.of(
        new TestSteps(source, player, script, watch, script.repeats() || moves.isPresent()));
  }

  /** Tells the player whom the target names before the first fault. */
  void onFirstLeaders(List<String> leaders) {
    watch.tell(
        leaders.size() > 1 ? player::onSeveralLeaders : () -> leaders.forEach(player::onLeader));
  }

  /** Whether classic scenarios are still to come, which random faults would disturb. */
  boolean isPlayingScenarios() {
    return source instanceof ClassicPace classic && watch.ask(classic::isPlaying);
  }

  /** The share of the planned rate that the store can keep up with. Does not block. */
  double loadShare() {
    return source instanceof ClassicPace classic ? classic.loadShare() : 1;
  }

  PlayedSteps played(double loadShare) {
    return new PlayedSteps(
        watch.ask(this::attempts),
        FaultSchedule.FIRST_LINE + "\n" + recording(),
        Optional.of(loadShare).filter(it -> it < 1));
  }

  private List<ScenarioResult> attempts() {
    if (source instanceof ClassicPace classic) {
      return classic.results(player);
    }
    return script.scenarios().isEmpty() || script.isRecorded() ? List.of() : player.results();
  }

  private String recording() {
    return FaultSchedule.RECORDING_LINE
        + watch.ask(player::recording).stream()
            .map(it -> it.text() + "\n")
            .collect(Collectors.joining());
  }

  /** The steps as lines of a schedule file. They loop if they went on until the test ended. */
  String lines() {
    return recording() + (fillsTest ? "loop\n" : "");
  }

  /** A sentence for each part of the schedule file that was not played, or missed its event. */
  List<String> missedEvents() {
    return script.scenarios().isEmpty() ? List.of() : watch.ask(() -> player.shortfalls(script));
  }
}
