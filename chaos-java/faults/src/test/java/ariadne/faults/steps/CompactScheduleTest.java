package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.schedule.ScheduledFault;
import ariadne.testing.Scale;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CompactScheduleTest {
  private static FaultSchedule schedule(String... lines) {
    return FaultSchedule.parse(FaultSchedule.FIRST_LINE + "\n" + String.join("\n", lines), 60_000);
  }

  @Test
  void aFaultThatCameAfterALongOneStaysAfterIt() {
    FaultSchedule all = schedule("3 pause n1 for 10", "5 kill n2 for 1", "16 cut n1-n3 for 3");

    assertThat(all.compact().lines(List.of("n1", "n2", "n3")).lines())
        .containsExactly(
            "2.000 pause n1 for 10.000", "4.000 kill n2 for 1.000", "14.000 cut n1-n3 for 3.000");
  }

  /** Shorter rests must not change which faults overlap, or the bug may need another schedule. */
  @Test
  void noOrderOfStartsAndEndsChanges() {
    for (long seed = 0; seed < Scale.rounds(400); seed++) {
      Random random = new Random(seed);
      String[] lines = new String[1 + random.nextInt(8)];
      for (int i = 0; i < lines.length; i++) {
        lines[i] = random.nextInt(40) + " kill n1 for " + (1 + random.nextInt(12));
      }
      List<ScheduledFault> before = schedule(lines).faults();
      List<ScheduledFault> after = schedule(lines).compact().faults();

      assertThat(order(after)).as("seed %d: %s", seed, List.of(lines)).isEqualTo(order(before));
      for (int i = 0; i < lines.length; i++) {
        assertThat(after.get(i).endMillis() - after.get(i).startMillis())
            .isEqualTo(before.get(i).endMillis() - before.get(i).startMillis());
      }
    }
  }

  /** How each start and end compares with each other one. */
  private static List<Integer> order(List<ScheduledFault> faults) {
    List<Long> times =
        faults.stream().flatMap(it -> Stream.of(it.startMillis(), it.endMillis())).toList();
    return times.stream()
        .flatMap(one -> times.stream().map(other -> Long.compare(one, other)))
        .toList();
  }
}
