package ariadne.simulator.cluster;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.Violation;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Makes a failing schedule small: a simpler plan, fewer faults, then fewer operations, as long as
 * the same oracle fails. Zeller and Hildebrandt, <i>Simplifying and Isolating Failure-Inducing
 * Input</i> (2002).
 *
 * <p>Equal delays for all frames are tried first, so that removing a step moves no other event.
 */
public final class Shrinker {
  /**
   * Size of the smallest part to remove at first. Large parts of both kinds go first, since short
   * runs are quick.
   */
  private static final int COARSE = 20;

  private final IntFunction<NodeFactory> nodeFactories;
  private final int maxRuns;
  private final BiConsumer<Integer, SimulationSchedule> progress;
  private SimulationSchedule best;
  private String kind;
  private int runs;

  /**
   * A shrinker.
   *
   * @param nodeFactories the parts of the nodes that failed, by node id
   * @param maxRuns after which it returns its best result
   * @param progress receives the number of runs and the smallest schedule so far
   */
  public Shrinker(
      IntFunction<NodeFactory> nodeFactories,
      int maxRuns,
      BiConsumer<Integer, SimulationSchedule> progress) {
    this.nodeFactories = nodeFactories;
    this.maxRuns = maxRuns;
    this.progress = progress;
  }

  /**
   * Returns the smallest failing schedule found.
   *
   * @throws IllegalArgumentException when the schedule does not fail
   */
  public SimulationSchedule shrink(SimulationSchedule failing) {
    RunOutcome outcome = Simulation.run(failing, nodeFactories, null);
    if (outcome.passed()) {
      throw new IllegalArgumentException("this schedule does not fail");
    }
    best = failing;
    kind = kind(outcome.violation());
    long endMicros = outcome.simulatedMicros();
    fails(best.with(best.steps().stream().filter(step -> step.atMicros() <= endMicros).toList()));
    simplifyPlan();
    removeSteps(step -> !step.action().isFault(), COARSE);
    removeSteps(step -> step.action().isFault(), COARSE);
    int before;
    do {
      before = best.steps().size();
      simplifyPlan();
      removeSteps(step -> step.action().isFault(), 1);
      removeSteps(step -> !step.action().isFault(), 1);
    } while (best.steps().size() < before && runs < maxRuns);
    return best;
  }

  /** Identifies the oracle that failed by the begin of its message, without numbers. */
  static String kind(Violation violation) {
    String words =
        violation
            .getMessage()
            .replaceFirst("^seed -?\\d+ at [\\d.]+ s: ", "")
            .replaceAll("\\d+", "#");
    return words.substring(0, Math.min(24, words.length()));
  }

  private boolean fails(SimulationSchedule smaller) {
    if (runs >= maxRuns) {
      return false;
    }
    runs++;
    RunOutcome outcome = Simulation.run(smaller, nodeFactories, null);
    boolean same = !outcome.passed() && kind(outcome.violation()).equals(kind);
    if (same) {
      best = smaller;
    }
    progress.accept(runs, best);
    return same;
  }

  private void simplifyPlan() {
    SimulationPlan steady = withEarlierEnd(best.plan().withFixedDelays());
    if (steady.equals(best.plan()) || fails(best.with(steady))) {
      return;
    }
    List<UnaryOperator<SimulationPlan>> calmer =
        List.of(
            SimulationPlan::withoutRandomFaults,
            p -> p.with("loss 0"),
            p -> p.with("repeat 0"),
            p -> p.with("stray 0"),
            p -> p.with("jitterMicros 0"),
            p -> p.with("drift 0"),
            p -> p.with("forceJitterMicros 0"),
            p -> p.with("slowForce 0"),
            this::withEarlierEnd);
    for (UnaryOperator<SimulationPlan> each : calmer) {
      SimulationPlan plan = each.apply(best.plan());
      if (!plan.equals(best.plan())) {
        fails(best.with(plan));
      }
    }
  }

  private SimulationPlan withEarlierEnd(SimulationPlan plan) {
    long last =
        best.steps().stream()
            .map(ScheduledAction::atMicros)
            .max(Comparator.naturalOrder())
            .orElse(0L);
    return plan.withSafetyMicros(Math.min(plan.safetyMicros(), last + SimulationPlan.SECOND));
  }

  /** Removes ever smaller groups of the steps that this predicate allows. */
  private void removeSteps(Predicate<ScheduledAction> isRemovable, int smallestPart) {
    int size = (int) best.steps().stream().filter(isRemovable).count();
    while (size > 0) {
      size = (size + 1) / 2;
      int from = 0;
      while (from < best.steps().stream().filter(isRemovable).count()) {
        if (!fails(best.with(without(isRemovable, from, size)))) {
          from += size;
        }
      }
      if (size <= smallestPart) {
        break;
      }
    }
  }

  private List<ScheduledAction> without(
      Predicate<ScheduledAction> isRemovable, int from, int count) {
    List<ScheduledAction> left = new ArrayList<>();
    int place = 0;
    for (ScheduledAction step : best.steps()) {
      if (!isRemovable.test(step) || place < from || place >= from + count) {
        left.add(step);
      }
      place += isRemovable.test(step) ? 1 : 0;
    }
    return left;
  }
}
