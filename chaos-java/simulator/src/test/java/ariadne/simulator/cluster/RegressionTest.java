package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Schedules that each found a bug. Each file begins with that bug, and fails when the bug is put
 * back. They are whole schedules, since a seed draws another one once the plan changes.
 *
 * <p>Bugs that a smaller test finds are in {@link SimulatedFileSystemTest} and in the tests of the
 * module {@code node}.
 */
class RegressionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "bit-flip-behind-a-torn-tail",
        "contradicted-before-a-connection",
        "damaged-copy-of-a-segments-tail",
        "damaged-segment-above-the-logs-start",
        "dead-link-of-a-busy-leader",
        "later-part-from-a-node-behind",
        "lost-block-in-a-snapshot-only",
        "refusal-for-an-earlier-incarnation",
        "scrub-before-the-first-tick"
      })
  void nodesPass(String name) throws IOException {
    assertPasses(name);
  }

  static Stream<String> falseViolations() {
    List<String> names =
        List.of(
            "a-round-trip-behind-a-steady-writer",
            "applied-from-memory-lost-on-disk",
            "decided-while-a-damaged-node-asks",
            "deletes-behind-a-slow-turn",
            "kill-that-waits-for-a-force",
            "late-start-disturbs-the-rest",
            "log-repair-on-a-slow-disk",
            "members-change-after-the-majority-was-chosen",
            "one-round-trip-for-each-block",
            "retention-during-a-repair",
            "silence-after-a-pause");
    return Arrays.stream(Scale.sample(names.size(), 1)).mapToObj(names::get);
  }

  /** The simulator itself was wrong: it failed runs in which no node had made a mistake. */
  @ParameterizedTest
  @MethodSource("falseViolations")
  void theSimulatorReportsNoFalseViolation(String name) throws IOException {
    assertPasses(name);
  }

  /**
   * A read through a follower takes up to six one-way delays: to the leader, the confirmation round
   * in flight, its own round, and back. Seed 2026123001659 drew a timeout below that.
   */
  @Test
  void everyPlanLeavesAFollowerWithAFastClockTimeToRead() {
    double fastestClock = 1.3;
    for (long seed = 2026123000000L; seed < 2026123002000L; seed++) {
      SimulationPlan plan = SimulationPlan.draw(seed);
      assertThat(plan.limits().responseTimeoutMillis() * SimulationPlan.MILLI / fastestClock)
          .as("seed %d", seed)
          .isGreaterThan(6.0 * (plan.leastMicros() + plan.jitterMicros()));
    }
  }

  private static void assertPasses(String name) throws IOException {
    try (InputStream in = RegressionTest.class.getResourceAsStream(name + ".schedule")) {
      SimulationSchedule schedule =
          SimulationSchedule.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      RunOutcome outcome = Simulation.run(schedule, id -> new NodeFactory(), null);
      assertThat(outcome.violation()).as(name).isNull();
    }
  }
}
