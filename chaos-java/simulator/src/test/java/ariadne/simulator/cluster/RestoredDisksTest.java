package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Disks are replaced by old copies while others know more. {@code -Dcopies=1000} tests 1,000
 * copies.
 */
class RestoredDisksTest {
  @Tag("slow")
  @Test
  void noNodeVotesOnAnOldCopy() {
    int wanted = Integer.getInteger("copies", 20);
    long first = Long.getLong("seed", 1);
    long restored = 0;
    long found = 0;
    long seed = first;
    for (; found < wanted; seed++) {
      SimulationPlan plan = SimulationPlan.draw(seed);
      if (RestoredDisks.suits(plan)) {
        RunOutcome outcome =
            Simulation.run(RestoredDisks.schedule(seed, plan), id -> new NodeFactory(), null);
        assertThat(outcome.violation()).as("seed %d", seed).isNull();
        restored += outcome.faults().get(SimulatedFault.DISK_RESTORED.label());
        found += outcome.faults().get(SimulatedFault.RESTORE_DETECTED.label());
      }
    }
    System.out.printf(
        "seeds %d to %d: %d disks replaced by old copies, %d lacked what others knew, and"
            + " none of these voted again%n",
        first, seed - 1, restored, found);
    assertThat(found).isGreaterThan(restored / 2);
  }
}
