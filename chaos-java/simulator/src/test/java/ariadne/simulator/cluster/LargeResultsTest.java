package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import ariadne.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A session keeps results with large values when a snapshot is written. Then all nodes restart. */
@Tag("slow")
class LargeResultsTest {
  private static final long SECOND = SimulationPlan.SECOND;
  private static final int MOST = WireLimits.STANDARD.valueBytes();

  @Test
  void nodesRestartFromTheirFiles() {
    ClientValues values = new ClientValues(MOST);
    long[] large =
        LongStream.iterate(1000, number -> number + 1)
            .filter(number -> values.bytes(number).length() == MOST)
            .limit(20)
            .toArray();
    SimulationPlan plan =
        SimulationPlan.withoutFaults(3)
            .withSnapshotBlocks(30)
            .with("outstanding 32, valueBytes " + MOST);
    List<ScheduledAction> steps =
        new ArrayList<>(
            List.of(
                new ScheduledAction(SECOND, new SimulatedAction.NominateNode(1)),
                new ScheduledAction(
                    2 * SECOND, new SimulatedAction.IssueOperation(1, "write", 0, large[0]))));
    for (int i = 1; i < large.length; i++) {
      steps.add(
          new ScheduledAction(
              3 * SECOND, new SimulatedAction.IssueOperation(1, "cas", 0, large[i])));
    }
    for (int i = 1; i <= 60; i++) {
      steps.add(
          new ScheduledAction(
              5 * SECOND + i * 30_000L, new SimulatedAction.IssueOperation(2, "write", 1, i)));
    }
    for (int node = 1; node <= 3; node++) {
      steps.add(new ScheduledAction(8 * SECOND, new SimulatedAction.KillNode(node, false)));
      steps.add(new ScheduledAction(9 * SECOND, new SimulatedAction.StartNode(node)));
    }
    RunOutcome outcome =
        Simulation.run(new SimulationSchedule(11, plan, steps), id -> new NodeFactory(), null);
    assertThat(outcome.violation()).isNull();
    assertThat(outcome.decidedBlocks()).isGreaterThan(60);
  }
}
