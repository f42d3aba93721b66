package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LostTailsTest {
  /** The mutant {@code given-up-recovery} fails here with the first seed. */
  @Tag("slow")
  @Test
  void nodesThatCampaignedUnheardRecover() {
    System.out.println("seeds 1 to 10");
    long recovering = 0;
    for (long seed = 1; seed <= 10; seed++) {
      RunOutcome outcome = Simulation.run(LostTails.schedule(seed), id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      recovering += outcome.faults().get(SimulatedFault.NON_VOTING.label());
    }
    assertThat(recovering).isGreaterThan(10);
  }
}
