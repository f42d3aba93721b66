package ariadne.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.server.NodeFactory;
import ariadne.simulator.cluster.SimulatedAction.SetWallClock;
import ariadne.simulator.cluster.SimulationSchedule;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator catches each mutant within a number of seeds, and never the unmodified node. */
class MutantRunnerTest {
  /** A search of more takes minutes, in each build. */
  private static final long QUICK_SEEDS = 300;

  @Tag("slow")
  @Test
  void theWallClockLeaseFailsOnlyAfterAClockJump() {
    Mutant mutant = Mutant.WALL_CLOCK_LEASE;
    MutantRunner.MutantResult found = MutantRunner.findSeed(mutant, MutantRunner.MAX_SEEDS);
    System.out.println("seed " + found.seed() + ", " + found.oracle());
    assertThat(found.caught()).isTrue();
    SimulationSchedule failing = mutant.schedule(found.seed());
    SimulationSchedule withoutJumps =
        failing.with(
            failing.steps().stream()
                .filter(step -> !(step.action() instanceof SetWallClock))
                .toList());
    assertThat(MutantRunner.findSeed(mutant.nodeFactory, seed -> withoutJumps, 1, 1).oracle())
        .isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Mutant.class)
  void isCaught(Mutant mutant) {
    MutantRunner.MutantResult found = MutantRunner.findSeed(mutant, MutantRunner.MAX_SEEDS);
    System.out.println(mutant.label + ": seed " + found.seed() + ", " + found.oracle());
    assertThat(found.caught()).as(mutant.label).isTrue();
    assertThat(found.seed())
        .as("seed %d misses it; write %d in Mutant.%s", mutant.knownSeed, found.seed(), mutant)
        .matches(seed -> seed == mutant.knownSeed || seed <= QUICK_SEEDS);
  }

  @Tag("slow")
  @Test
  void aRunInWhichLeadersNeverStopChangingEnds() {
    Mutant mutant = Mutant.DUELING;
    assertThat(
            LongStream.rangeClosed(7, 100)
                .mapToObj(
                    seed -> MutantRunner.findSeed(mutant.nodeFactory, mutant::schedule, seed, seed))
                .anyMatch(result -> result.oracle().startsWith("the leader changes 100 times")))
        .isTrue();
  }

  @Tag("slow")
  @Test
  void theUnmodifiedNodePasses() {
    System.out.println("seeds 1 to 3"); // A control for this runner; SimulationTest has more.
    assertThat(MutantRunner.findSeed(new NodeFactory(), SimulationSchedule::draw, 1, 3).oracle())
        .isEmpty();
  }
}
