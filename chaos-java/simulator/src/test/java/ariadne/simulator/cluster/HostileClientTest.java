package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** There is one hostile client and no other fault. The other clients must not notice it. */
class HostileClientTest {
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 6, 8}) // Enough floods that sessions expire.
  void otherClientsLoseNoSessionAndNoOperation(long seed) {
    SimulationSchedule schedule =
        SimulationSchedule.draw(seed, SimulationPlan.draw(seed).asQuietRun().withHostileClient());
    RunOutcome outcome = Simulation.run(schedule, id -> new NodeFactory(), null);
    assertThat(outcome.violation()).isNull();
    assertThat(outcome.faults().get(SimulatedFault.FLOODED.label())).isPositive();
    assertThat(outcome.faults().get(SimulatedFault.SESSION_EXPIRED.label())).isPositive();
  }
}
