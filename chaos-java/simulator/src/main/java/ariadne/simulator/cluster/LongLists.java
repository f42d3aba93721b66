package ariadne.simulator.cluster;

import ariadne.simulator.SeededRandom;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.List;

/**
 * Schedules with more keys than one response has room for, so that a client reads a range part by
 * part. Others write and compact meanwhile, and nodes restart.
 */
final class LongLists {
  /** All values together are some times as long as the most that a response may have. */
  private static final int KEYS = 400;

  private static final long WRITE_GAP_MICROS = 5 * SimulationPlan.MILLI;
  private static final long READ_GAP_MICROS = 100 * SimulationPlan.MILLI;

  /** Above the values of all other clients, since each value is written once. */
  private static final long FIRST_VALUE = 1L << 30;

  private LongLists() {}

  static boolean isDrawn(long seed, SimulationPlan plan) {
    return !plan.quiet() && new SeededRandom(seed, "long lists").happens(0.01);
  }

  static SimulationSchedule schedule(long seed) {
    SeededRandom random = new SeededRandom(seed, "long lists/steps");
    SimulationPlan plan =
        SimulationPlan.withoutFaults(3)
            .with("clients 3, valueBytes 256, blockBytes 5000, messageBytes 10000, outstanding 16")
            .with("keys " + KEYS);
    ClientValues values = new ClientValues(plan.valueBytes());
    List<ScheduledAction> steps = new ArrayList<>();
    long number = FIRST_VALUE;
    for (int key = 0; key < KEYS; key++) {
      while (values.bytes(number).length() < plan.valueBytes()) {
        number++;
      }
      steps.add(
          new ScheduledAction(
              SimulationPlan.SECOND + key * WRITE_GAP_MICROS,
              new SimulatedAction.IssueOperation(1, "write", key, number++)));
    }
    for (long at = 3 * SimulationPlan.SECOND;
        at < plan.safetyMicros();
        at += random.exponential(READ_GAP_MICROS)) {
      String what = random.happens(0.2) ? "compact" : "scan";
      steps.add(new ScheduledAction(at, new SimulatedAction.IssueOperation(2, what, 0, number++)));
    }
    int node = 1 + random.below(plan.nodes());
    long killed = random.between(3, 6) * SimulationPlan.SECOND;
    steps.add(new ScheduledAction(killed, new SimulatedAction.KillNode(node, true)));
    steps.add(
        new ScheduledAction(
            killed + SimulationPlan.SECOND / 2, new SimulatedAction.StartNode(node)));
    return SimulationSchedule.draw(seed, plan, steps);
  }
}
