package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LabDelaysTest {
  private static final long SECOND = 1_000_000_000;
  private static final Op READ = Op.invoke(1, "read", 1L, null, 0);

  private static LabDelays stall(long fromSeconds, long toSeconds) {
    return new LabDelays(List.of(new TimeSpan(fromSeconds * SECOND, toSeconds * SECOND)));
  }

  /** Twenty seconds of reads, one of which times out from 5 s to 15 s. */
  private static List<Op> withGap() {
    List<Op> ops = new ArrayList<>();
    for (long now = 0; now < 20 * SECOND; now = ops.getLast().timeNanos()) {
      ops.add(READ.withTime(now));
      ops.add(now == 5 * SECOND ? READ.fail("timeout", 15 * SECOND) : READ.ok(now + SECOND / 10));
    }
    return ops;
  }

  private static Exercise exercise(LabDelays delays) {
    return ExerciseMeter.measure(withGap(), List.of(), List.of("n1"), 0, 0, 20 * SECOND, delays);
  }

  @Test
  void aGapDuringAStallIsNoOutage() {
    LabDelays delays = stall(5, 15);

    assertThat(exercise(delays).silences()).isEmpty();
    assertThat(exercise(delays).possibleServedShare()).hasValue(1);
    assertThat(exercise(delays).servedShare()).isEqualTo(1);
    assertThat(delays.longestOutage(withGap(), 20 * SECOND).lengthNanos()).isEqualTo(SECOND / 10);
    assertThat(delays.tally(withGap())).isEqualTo(new Evidence.RequestTally(100, 100));
    assertThat(delays.isOverload(20 * SECOND)).isTrue();
  }

  @Test
  void aStallExcusesOnlyItsOwnTime() {
    LabDelays delays = stall(3, 7);

    assertThat(exercise(delays).silences())
        .extracting(Silence::majorityNanos)
        .containsExactly(8 * SECOND);
    assertThat(exercise(delays).possibleServedShare()).hasValue(0.5);
    assertThat(delays.longestOutage(withGap(), 20 * SECOND).lengthNanos())
        .isEqualTo(81 * SECOND / 10);
    assertThat(delays.tally(withGap())).isEqualTo(new Evidence.RequestTally(100, 101));
  }

  @Test
  void anOutageLastsFromTheStartOrUntilTheEndOfTheWorkload() {
    assertThat(LabDelays.NONE.longestOutage(List.of(READ.ok(80), READ.ok(90), READ.ok(9_000)), 100))
        .isEqualTo(new TimeSpan(0, 80));
    assertThat(
            LabDelays.NONE.longestOutage(
                List.of(READ.ok(10), READ.info("timeout", 30), Op.nemesis("start-kill", "n1", 35)),
                100))
        .isEqualTo(new TimeSpan(10, 100));
  }
}
