package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All disks are full for a while. Puts are refused with a reason, reads and deletes succeed. */
class FullDiskTest {
  private static final long SECOND = SimulationPlan.SECOND;

  private final List<String> events = new ArrayList<>();

  private List<String> of(String operation, long from, long to) {
    return events.stream()
        .filter(event ->
            event.contains(operation) && at(event) >= from * SECOND && at(event) < to * SECOND)
        .toList();
  }

  private static long at(String event) {
    return Long.parseLong(event.substring(0, event.indexOf(' ')));
  }

  @Test
  void putsAloneAreRefused() {
    List<ScheduledAction> steps = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      steps.add(new ScheduledAction(2 * SECOND, new SimulatedAction.FillDisk(node, true)));
      steps.add(new ScheduledAction(8 * SECOND, new SimulatedAction.FillDisk(node, false)));
    }
    // The first node without space tells the leader within a second.
    for (int i = 0; i < 120; i++) {
      long at = SECOND + i * SECOND / 10;
      steps.add(new ScheduledAction(at, new SimulatedAction.IssueOperation(1, "write", i % 2, i)));
      steps.add(new ScheduledAction(at, new SimulatedAction.IssueOperation(1, "delete", 2, 0)));
      steps.add(new ScheduledAction(at, new SimulatedAction.IssueOperation(2, "read", i % 3, 0)));
    }
    RunOutcome outcome =
        Simulation.run(
            new SimulationSchedule(
                7, SimulationPlan.withoutFaults(3).withSafetyMicros(13 * SECOND), steps),
            id -> new NodeFactory(),
            event -> {
              if (event instanceof Trace.Event.HostEvent happened) {
                events.add(happened.atMicros() + " " + happened.text());
              }
            });
    assertThat(outcome.violation()).isNull();
    assertThat(of(" fail write 0", 4, 8)).hasSizeGreaterThan(15);
    assertThat(of(" fail write 1", 4, 8)).hasSizeGreaterThan(15);
    assertThat(of(" ok write 0", 4, 8)).isEmpty();
    assertThat(of(" ok write 2", 4, 8)).hasSizeGreaterThan(35);
    assertThat(of(" ok read", 4, 8)).hasSizeGreaterThan(35);
    assertThat(of(" fail write 2", 0, 13)).isEmpty();
    assertThat(of(" ok write 0", 11, 13)).hasSizeGreaterThan(8);
  }
}
