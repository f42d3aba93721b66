package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AbsentNodesTest {
  /** The mutant {@code snapshot-blind} fails here with the first seed. */
  @Test
  void watchersMissNothingThatComesInASnapshot() {
    System.out.println("seeds 1 to 5");
    long snapshots = 0;
    long changes = 0;
    for (long seed = 1; seed <= 5; seed++) {
      RunOutcome outcome =
          Simulation.run(AbsentNodes.schedule(seed), id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      snapshots += outcome.faults().get(SimulatedFault.SNAPSHOT_INSTALLED.label());
      changes += outcome.faults().get(SimulatedFault.CHANGE_WATCHED.label());
    }
    assertThat(snapshots).isPositive();
    assertThat(changes).isPositive();
  }
}
