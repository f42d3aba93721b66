package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients of etcd's API get what they wait for, whatever happened before. {@code -Dfrontends=1000}
 * tests 1,000 clusters.
 */
class ApiClientsTest {
  private static RunOutcome run(long seed) {
    SimulationPlan plan = SimulationPlan.draw(seed).withFrontEnds();
    return Simulation.run(SimulationSchedule.draw(seed, plan), id -> new NodeFactory(), null);
  }

  @Tag("slow")
  @Test
  void locksLeasesAndWatchesGoOn() {
    int clusters = Integer.getInteger("frontends", 8);
    long first = Long.getLong("seed", 1);
    long locks = 0;
    for (long seed = first; seed < first + clusters; seed++) {
      RunOutcome outcome = run(seed);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      locks += outcome.faults().get(SimulatedFault.LOCKED.label());
    }
    System.out.printf("%d locks in %d clusters%n", locks, clusters);
    assertThat(locks).isGreaterThan(2L * clusters);
  }

  /** No time-out and no random number comes from the JVM. */
  @Test
  void aSeedReplays() {
    assertThat(run(1).traceHash()).isEqualTo(run(1).traceHash());
  }
}
