package ariadne.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.paxos.BlockArchive;
import ariadne.paxos.Hasher;
import ariadne.paxos.PersistedState;
import ariadne.paxos.RandomSource;
import ariadne.paxos.ReadMutants;
import ariadne.paxos.Reconfigurations;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaSettings;
import ariadne.server.NodeFactory;
import ariadne.simulator.RunOutcome;
import ariadne.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final NodeFactory STALE_READS =
      new NodeFactory() {
        @Override
        public Replica replica(
            ReplicaSettings settings,
            PersistedState saved,
            BlockArchive archive,
            Hasher hasher,
            Reconfigurations reconfigurations,
            RandomSource random) {
          return ReadMutants.localReads()
              .replica(settings, saved, archive, hasher, reconfigurations, random);
        }
      };

  private static boolean fails(SimulationSchedule schedule, NodeFactory nodeFactory) {
    return !Simulation.run(schedule, id -> nodeFactory, null).passed();
  }

  @Tag("slow")
  @Test
  void anInjectedBugShrinksToAtMostADozenSteps() {
    NodeFactory nodeFactory = STALE_READS;
    SimulationSchedule failing =
        LongStream.rangeClosed(1, 200)
            .mapToObj(SimulationSchedule::draw)
            .filter(schedule -> fails(schedule, nodeFactory))
            .findFirst()
            .orElseThrow();
    List<Integer> runs = new ArrayList<>();
    SimulationSchedule small =
        new Shrinker(id -> nodeFactory, 400, (run, best) -> runs.add(run)).shrink(failing);
    System.out.println(
        "seed "
            + failing.seed()
            + ": "
            + failing.steps().size()
            + " steps, "
            + runs.size()
            + " runs\n"
            + small.text());
    assertThat(small.steps()).hasSizeLessThanOrEqualTo(12);
    SimulationPage page = new SimulationPage(small);
    RunOutcome outcome = Simulation.run(small, id -> nodeFactory, page);
    assertThat(outcome.passed()).isFalse();
    String html = page.text(outcome);
    assertThat(html)
        .contains(
            "<svg",
            "</html>",
            outcome
                .violation()
                .getMessage()
                .replaceFirst("^seed \\d+ at [\\d.]+ s: ", "")
                .substring(0, 20));
    small.steps().forEach(step -> assertThat(html).contains(step.action().line()));
    assertThat(fails(small, new NodeFactory())).as("the unmodified node passes").isFalse();
  }

  /** Its first events are left out, but not which nodes they killed. */
  @Test
  void aLongRunHasAPage() {
    SimulationSchedule schedule =
        LongStream.rangeClosed(1, 200)
            .mapToObj(SimulationSchedule::draw)
            .filter(drawn -> drawn.text().contains(" kill n"))
            .findFirst()
            .orElseThrow();
    SimulationPage page = new SimulationPage(schedule);
    RunOutcome outcome = Simulation.run(schedule, id -> new NodeFactory(), page);
    assertThat(page.text(outcome)).contains("events are left out");
  }

  @Test
  void aPassingRunCannotBeShrunk() {
    assertThatThrownBy(() ->
            new Shrinker(id -> new NodeFactory(), 10, (run, best) -> {})
                .shrink(SimulationSchedule.draw(3)))
        .hasMessage("this schedule does not fail");
  }

  @Test
  void theKindOfAViolationHasNoNumbers() {
    assertThat(Shrinker.kind(new Violation("seed 4 at 1.500000 s: node 3 decides #7 late")))
        .isEqualTo(Shrinker.kind(new Violation("seed 9 at 22.000001 s: node 11 decides #1 late")));
  }
}
