package ariadne.chaos.plan;

import ariadne.faults.ExpectedEffects;
import ariadne.faults.FaultPace;
import ariadne.faults.FaultSchedule;
import java.util.List;
import java.util.stream.IntStream;

/** Draws the random faults of a test, and chooses a seed with which it can pass. */
public final class SeededFaults {
  private static final int MAX_SEEDS = 30;

  private SeededFaults() {}

  /** The faults that a seed gives. A seed keeps them in every release. */
  public static FaultSchedule draw(
      TestSpec plan, long seed, FaultPace pace, List<String> nodes, long durationMillis) {
    var choices =
        plan.choices().stream()
            .map(it -> plan.sparesMajority() ? it.sparingMajority() : it)
            .toList();
    return FaultSchedule.of(
        seed, pace, choices, plan.faultTiming(), plan.contract().roles(nodes), durationMillis);
  }

  /**
   * The test with the first seed, from its own on, that lets each kind of fault take effect. A pass
   * needs that, but in a short test every pause may hit a dead node. The test is unchanged if none
   * of the next seeds is better.
   */
  public static TestSpec withEffectiveSeed(TestSpec plan) {
    if (plan.pace().isReactive()) {
      return plan;
    }
    List<String> nodes = IntStream.rangeClosed(1, plan.nodes()).mapToObj(i -> "n" + i).toList();
    for (long seed = plan.seed(); seed < plan.seed() + MAX_SEEDS; seed++) {
      FaultSchedule faults = draw(plan, seed, plan.pace(), nodes, plan.timeLimitSeconds() * 1000L);
      if (ExpectedEffects.kinds(faults, plan.limits(), nodes).size() == plan.choices().size()) {
        return plan.withSeed(seed);
      }
    }
    return plan;
  }
}
