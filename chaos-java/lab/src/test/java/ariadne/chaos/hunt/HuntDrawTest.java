package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.shrink.MinimalFaults;
import ariadne.chaos.verdict.Standing;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HuntDrawTest {
  private static final List<String> FAULTS =
      List.of("partition", "kill", "pause", "clock", "power", "disk");
  private static final HuntFailure FAILURE =
      new HuntFailure(
          "gone",
          "gone",
          Standing.PROVED,
          "",
          "",
          "set",
          1,
          Set.of("clock", "pause", "disk"),
          "1",
          0);

  /** How many of a thousand clusters meet some kinds. */
  private static long meeting(Set<String> kinds, ShrunkFailure shrunk) {
    HuntDraw draw = new HuntDraw(FAULTS, "set");
    List<HuntCause> known = List.of(new HuntCause(FAILURE, shrunk, List.of(FAILURE)));
    Random random = new Random(1);
    return IntStream.range(0, 1000)
        .filter(
            i -> draw.draw(random, known, List.of("set"), List.of()).faults().containsAll(kinds))
        .count();
  }

  @Test
  void clustersAreSparedAFailureThatIsNotShrunkYet() {
    assertThat(meeting(FAILURE.kinds(), null)).isZero();
  }

  @Test
  void mostClustersLookBehindACauseWhoseFaultsAreKnown() {
    ShrunkFailure shrunk =
        new ShrunkFailure(
            "run", new MinimalFaults(List.of("pause"), "", 9, 0, 10, Optional.empty()));
    assertThat(meeting(Set.of("pause"), shrunk)).isBetween(700L, 800L);
  }
}
