package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LongListsTest {
  /** All parts have the revision of the first one, so the whole stands at the place of that. */
  @Tag("slow")
  @Test
  void aRangeInSeveralPartsStandsWhereItsFirstPartWasRead() {
    System.out.println("seeds 1 to 4");
    for (long seed = 1; seed <= 4; seed++) {
      RunOutcome outcome = Simulation.run(LongLists.schedule(seed), id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as("seed %d", seed).isNull();
      assertThat(outcome.reads()).isGreaterThan(50);
    }
  }
}
