package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.cluster.SimulationSchedule.ScheduledAction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The members change while clients write. Each run ends with the liveness phase. */
class MembershipTest {
  private static final long SECOND = SimulationPlan.SECOND;

  private final List<ScheduledAction> steps = new ArrayList<>();
  private long values;

  private void at(double seconds, SimulatedAction action) {
    steps.add(new ScheduledAction(Math.round(seconds * SECOND), action));
  }

  private RunOutcome run(SimulationPlan plan) {
    for (double second = 0.5; second < 10; second += 0.1) {
      at(second, new SimulatedAction.IssueOperation(1, "write", (int) (values % 4), ++values));
    }
    steps.sort((a, b) -> Long.compare(a.atMicros(), b.atMicros()));
    RunOutcome outcome =
        Simulation.run(new SimulationSchedule(7, plan, steps), id -> new NodeFactory(), null);
    assertThat(outcome.violation()).isNull();
    return outcome;
  }

  private static SimulationPlan plan(int nodes, int spares) {
    return SimulationPlan.withoutFaults(nodes).withSpares(spares);
  }

  private static long added(RunOutcome outcome) {
    return outcome.faults().get(SimulatedFault.MEMBER_ADDED.label());
  }

  private static long removed(RunOutcome outcome) {
    return outcome.faults().get(SimulatedFault.MEMBER_REMOVED.label());
  }

  @Tag("slow")
  @Test
  void allFirstMembersCanBeReplaced() {
    for (int node = 1; node <= 3; node++) {
      at(2 * node - 0.5, new SimulatedAction.AddMember());
      at(
          2 * node + 0.4,
          new SimulatedAction
              .AddMember()); // The first attempt prepared the machine, and it has caught up by now.
      at(2 * node + 0.9, new SimulatedAction.RemoveMember(node));
    }
    RunOutcome outcome = run(plan(3, 3));
    assertThat(added(outcome)).isEqualTo(3);
    assertThat(removed(outcome)).isEqualTo(3);
    assertThat(outcome.acknowledged()).isGreaterThan(60);
  }

  @Test
  void aRemovalThatWouldLoseTheMajorityIsRefused() {
    at(3, new SimulatedAction.KillNode(1, false));
    at(4, new SimulatedAction.RemoveMember(2));
    at(4, new SimulatedAction.RemoveMember(3));
    at(
        9.5,
        new SimulatedAction.StartNode(1)); // The requests of the operator have timed out by then.
    assertThat(removed(run(plan(3, 0)))).isZero();
  }

  @Test
  void aMemberThatIsDownCanBeRemoved() {
    at(3, new SimulatedAction.KillNode(1, false));
    at(5, new SimulatedAction.RemoveMember(1));
    assertThat(removed(run(plan(3, 0)))).isOne();
  }

  @Test
  void theOnlyMemberStays() {
    at(3, new SimulatedAction.RemoveMember(1));
    assertThat(removed(run(plan(1, 0)))).isZero();
  }

  @Tag("slow")
  @Test
  void anUnreachableNodeIsNotAdded() {
    at(2.9, new SimulatedAction.CutLink(4, 1));
    at(2.9, new SimulatedAction.CutLink(4, 2));
    at(2.9, new SimulatedAction.CutLink(4, 3));
    at(3, new SimulatedAction.AddMember());
    assertThat(added(run(plan(3, 1)))).isZero();
  }

  /** It receives a snapshot and the blocks above it, and then it votes. */
  @Test
  void aLateMemberInstallsASnapshot() {
    at(6, new SimulatedAction.AddMember());
    at(8, new SimulatedAction.AddMember());
    assertThat(added(run(plan(3, 1).withSnapshotBlocks(15)))).isOne();
  }
}
