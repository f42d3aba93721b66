package ariadne.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ariadne.mutants.MutantRunner.MutantResult;
import ariadne.server.NodeFactory;
import ariadne.simulator.cluster.Shrinker;
import ariadne.simulator.cluster.SimulatedAction.SetWallClock;
import ariadne.simulator.cluster.SimulationSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator catches each mutant within a number of seeds, and never the unmodified node. */
class MutantRunnerTest {
  private static final Path SCHEDULES = Path.of("src/main/resources/ariadne/mutants");

  /** A search of more takes minutes, in each build. */
  private static final long QUICK_SEEDS = 300;

  private static final int SHRINKING_RUNS = 100;

  @Test
  void eachStoredScheduleBelongsToAMutant() throws IOException {
    try (Stream<Path> files = Files.list(SCHEDULES)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(
              Arrays.stream(Mutant.values())
                  .filter(mutant -> mutant.storedSchedule().isPresent())
                  .map(mutant -> mutant.label + ".schedule")
                  .toList());
    }
  }

  @Tag("slow")
  @Test
  void theWallClockLeaseFailsOnlyAfterAClockJump() {
    Mutant mutant = Mutant.WALL_CLOCK_LEASE;
    MutantResult found = MutantRunner.search(mutant, MutantRunner.MAX_SEEDS);
    assertThat(found.caught()).isTrue();
    SimulationSchedule failing = found.schedule();
    SimulationSchedule withoutJumps =
        failing.with(
            failing.steps().stream()
                .filter(step -> !(step.action() instanceof SetWallClock))
                .toList());
    assertThat(MutantRunner.firstFailure(mutant.nodeFactory, Stream.of(withoutJumps)).oracle())
        .isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(Mutant.class)
  void isCaught(Mutant mutant) throws IOException {
    MutantResult found = MutantRunner.search(mutant, MutantRunner.MAX_SEEDS);
    assertThat(found.caught()).as(mutant.label).isTrue();
    long seed = found.schedule().seed();
    System.out.printf(
        "%s: %s, %s%n", mutant.label, found.stored() ? "schedule" : "seed " + seed, found.oracle());
    if (!found.stored() && seed > QUICK_SEEDS) {
      Shrinker shrinker = new Shrinker(id -> mutant.nodeFactory, SHRINKING_RUNS, (run, best) -> {});
      Path file = Path.of("target", mutant.label + ".schedule");
      Files.writeString(file, shrinker.shrink(found.schedule()).text());
      fail("no seed below %d catches %s; copy %s to %s", seed, mutant.label, file, SCHEDULES);
    }
    assertThat(MutantRunner.firstFailure(new NodeFactory(), Stream.of(found.schedule())).oracle())
        .as("the unmodified node")
        .isEmpty();
  }

  @Tag("slow")
  @Test
  void aRunInWhichLeadersNeverStopChangingEnds() {
    Mutant mutant = Mutant.DUELING;
    assertThat(
            LongStream.rangeClosed(7, 100)
                .mapToObj(mutant::schedule)
                .map(schedule -> MutantRunner.firstFailure(mutant.nodeFactory, Stream.of(schedule)))
                .anyMatch(result -> result.oracle().startsWith("the leader changes 100 times")))
        .isTrue();
  }
}
