package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes have decided another block than their majority. {@code -Dcontradictions=1000} tests 1,000
 * of them.
 */
class ContradictionsTest {
  @Tag("slow")
  @Test
  void aContradictedNodeNeverVotesAgain() {
    int wanted = Integer.getInteger("contradictions", 20);
    long first = Long.getLong("seed", 1);
    long runs = 0;
    long found = 0;
    long seed = first;
    for (; found < wanted; seed++) {
      SimulationPlan plan = SimulationPlan.draw(seed);
      if (Contradictions.suits(plan)) {
        RunOutcome outcome =
            Simulation.run(Contradictions.schedule(seed, plan), id -> new NodeFactory(), null);
        assertThat(outcome.violation()).as("seed %d", seed).isNull();
        runs++;
        found += outcome.faults().get(SimulatedFault.CONTRADICTED.label());
      }
    }
    System.out.printf(
        "seeds %d to %d: in %d of %d runs a node decided another block, and none took"
            + " part again%n",
        first, seed - 1, found, runs);
    assertThat(found).isGreaterThan(runs / 2);
  }
}
