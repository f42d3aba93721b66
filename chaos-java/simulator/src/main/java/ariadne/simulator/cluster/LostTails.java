package ariadne.simulator.cluster;

import ariadne.simulator.SeededRandom;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.List;

/**
 * Schedules in which one node after the other campaigns unheard, loses power, and then the tail of
 * its log. It has promised more than the leader, and recovers only if that one takes a higher
 * ballot. Random faults seldom meet so.
 *
 * <p>Only one node is affected at a time, because data that a majority has lost cannot be restored.
 */
final class LostTails {
  private static final long GAP_MICROS = 3 * SimulationPlan.SECOND;

  private LostTails() {}

  static boolean isDrawn(long seed, SimulationPlan plan) {
    return !plan.quiet() && new SeededRandom(seed, "lost tail").happens(0.02);
  }

  static SimulationSchedule schedule(long seed) {
    SeededRandom random = new SeededRandom(seed, "lost tails/steps");
    int nodes = random.pick(List.of(3, 3, 4, 5));
    SimulationPlan plan =
        SimulationPlan.withoutFaults(nodes).withSafetyMicros((nodes + 1) * GAP_MICROS);
    List<ScheduledAction> steps = new ArrayList<>();
    for (int node = 1; node <= nodes; node++) {
      long cut = node * GAP_MICROS - random.between(0, SimulationPlan.SECOND);
      long campaign = cut + random.between(1, 300) * SimulationPlan.MILLI;
      long end = campaign + random.between(20, 200) * SimulationPlan.MILLI;
      for (int other = 1; other <= nodes; other++) {
        if (other != node) {
          steps.add(new ScheduledAction(cut, new SimulatedAction.CutLink(node, other)));
          steps.add(new ScheduledAction(end, new SimulatedAction.ResetConnections(node, other)));
        }
      }
      steps.add(new ScheduledAction(campaign, new SimulatedAction.NominateNode(node)));
      steps.add(new ScheduledAction(end, new SimulatedAction.KillNode(node, true)));
      steps.add(new ScheduledAction(end + 1, new SimulatedAction.HealNetwork()));
      if (random.happens(0.8)) {
        steps.add(new ScheduledAction(end + 1, new SimulatedAction.LoseTail(node)));
      }
      long start = end + random.exponential(SimulationPlan.SECOND / 2);
      steps.add(new ScheduledAction(start, new SimulatedAction.StartNode(node)));
    }
    return SimulationSchedule.draw(seed, plan, steps);
  }
}
