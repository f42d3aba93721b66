package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes of the first release are upgraded one at a time, and some go back, while all other faults
 * happen. {@code -Dupgrades=1000} tests 1,000 clusters.
 */
class UpgradeTest {
  @Tag("slow")
  @Test
  void theRulesChangeOnceAllNodesKnowThem() {
    int clusters = Integer.getInteger("upgrades", 12);
    long first = Long.getLong("seed", 1);
    long upgraded = 0;
    long back = 0;
    for (long seed = first; seed < first + clusters; seed++) {
      SimulationPlan plan = SimulationPlan.draw(seed).withUpgrade();
      RunOutcome outcome =
          Simulation.run(SimulationSchedule.draw(seed, plan), id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      upgraded += outcome.faults().get(SimulatedFault.UPGRADED.label());
      back += outcome.faults().get(SimulatedFault.DOWNGRADED.label());
    }
    System.out.printf("%d nodes were upgraded, %d went back before%n", upgraded, back);
    assertThat(upgraded).isGreaterThanOrEqualTo(clusters);
    assertThat(back).isPositive();
  }
}
