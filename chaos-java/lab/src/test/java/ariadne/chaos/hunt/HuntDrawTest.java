package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.replay.FailureRate;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.verdict.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HuntDrawTest {
  private static final List<String> FAULTS =
      List.of("partition", "kill", "pause", "clock", "power", "disk");
  private static final Map<String, Long> COUNTS = Map.of("clock", 1L, "partition", 2L, "disk", 15L);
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
          0,
          List.of(),
          List.of());

  /** How many of a thousand clusters meet some kinds. */
  private static long meeting(Set<String> kinds, ShrunkFailure shrunk) {
    HuntDraw draw = new HuntDraw(FAULTS);
    List<HuntCause> known = List.of(new HuntCause(FAILURE, shrunk, List.of(FAILURE)));
    Random random = new Random(1);
    return IntStream.range(0, 1000)
        .filter(i -> draw.draw(random, known, List.of(), COUNTS).faults().containsAll(kinds))
        .count();
  }

  @Test
  void clustersAreSparedAFailureThatIsNotShrunkYet() {
    assertThat(meeting(FAILURE.kinds(), null)).isZero();
  }

  @Test
  void mostClustersGetTheRarestKindThatHasAnEffect() {
    assertThat(meeting(Set.of("clock"), null)).isBetween(700L, 850L);
    assertThat(meeting(Set.of("kill"), null)).isBetween(100L, 400L);
  }

  @Test
  void mostClustersLookBehindACauseWhoseFaultsAreKnown() {
    ShrunkFailure shrunk =
        new ShrunkFailure(
            "run",
            new MinimalFaults(
                List.of("pause"),
                "",
                new FailureRate(9, 10),
                new FailureRate(0, 10),
                Optional.empty()));
    assertThat(meeting(Set.of("pause"), shrunk)).isBetween(700L, 800L);
  }

  @Test
  void missingDiskErrorsShareOneRound() {
    assertThat(
            new HuntDraw(FAULTS)
                .draw(new Random(1), List.of(), List.of("disk:full", "disk:slow"), COUNTS))
        .isEqualTo(new HuntDraw.Choice(List.of("disk:full+slow"), 1));
  }

  @Test
  void aimedClustersMostlyLag() {
    HuntDraw draw = new HuntDraw(List.of("pause", "kill", "power", "restart", "lag"));
    assertThat(Stream.generate(() -> String.join(",", draw.aimed(new Random(1)))).limit(3))
        .containsExactly("lag,restart", "lag,kill,restart", "power,restart");
    assertThat(new HuntDraw(FAULTS).canAim()).isFalse();
  }

  @Test
  void eachWorkloadRunsOnceBeforeTheStrongestRepeats() {
    assertThat(fourRounds(new HuntRecord())).containsExactly("append", "set", "echo", "append");
  }

  @Test
  void aCauseEarnsItsWorkloadOneExtraRoundHoweverOftenItIsSeen() {
    HuntRecord record = new HuntRecord();
    var failure =
        HuntLine.of(HuntLine.FAILURE)
            .with("symptom", "gone")
            .with("group", "gone")
            .with("workload", "set")
            .with("kinds", List.of("kill"));
    record.add(failure, "");
    record.add(failure, "");
    assertThat(fourRounds(record)).containsExactly("append", "set", "set", "echo");
  }

  private static List<String> fourRounds(HuntRecord record) {
    List<String> used = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      used.add(
          WorkloadOrder.of(List.of("append", "log", "set", "echo"), record, List.of()).getFirst());
      record.add(
          HuntLine.of(HuntLine.ROUND)
              .with("workload", used.getLast())
              .with("workloads", List.of("append", "set", "echo")),
          "");
    }
    return used;
  }
}
