package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MovedMembersTest {
  @Tag("slow")
  @Test
  void theOthersFindAMemberAtItsNextAddress() {
    System.out.println("seeds 1 to 20");
    long moved = 0;
    for (long seed = 1; seed <= 20; seed++) {
      RunOutcome outcome =
          Simulation.run(MovedMembers.schedule(seed), id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      moved += outcome.faults().get(SimulatedFault.MEMBER_MOVED.label());
    }
    assertThat(moved).isGreaterThan(50);
  }
}
