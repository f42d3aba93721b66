package ariadne.simulator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ariadne.simulator.EventQueue;
import org.junit.jupiter.api.Test;

class SimulatedHostTest {
  @Test
  void aClockThatChangesItsRateDuringATurnNeverGoesBack() {
    SimulatedHost host = new SimulatedHost(1, "n1", new EventQueue(1000), 1, 0);
    host.runOnThread(() -> host.waitForDisk(2_000_000));
    host.setRate(0.5);
    host.runOnThread(() -> {
      assertEquals(2_000_000_000, host.nanoTime());
      host.waitForDisk(1_000_000);
      assertEquals(2_500_000_000L, host.nanoTime());
    });
  }
}
