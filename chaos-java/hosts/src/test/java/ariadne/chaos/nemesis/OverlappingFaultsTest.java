package ariadne.chaos.nemesis;

import ariadne.chaos.nemesis.OverlapCheck.LinkState;
import ariadne.testing.Scale;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Several faults at a time, each of which must end without ending another. */
@Timeout(60)
class OverlappingFaultsTest {
  private static final List<String> KINDS =
      List.of("cut", "cut", "delay 100ms", "delay 300ms", "loss 20%", "loss 50%", "kill");

  private static void check(String schedule) {
    RecordingLab lab = new RecordingLab(3);
    OverlapCheck.run(
        schedule,
        lab,
        link ->
            new LinkState(
                lab.cuts.contains(link),
                lab.delays.getOrDefault(link, 0L),
                (int) Math.round(100 * lab.losses.getOrDefault(link, 0.0))));
  }

  @Test
  void theEndOfAPartitionKeepsTheOtherOne() {
    check("1 cut n1-n2 for 3\n 2 cut n1>n2 for 1");
    check("1 cut n1-n2 n1-n3 for 2\n 2 cut n1-n2 for 3");
  }

  @Test
  void theEndOfADelayKeepsTheOtherOne() {
    check("1 delay 300ms n1-n2 for 3\n 2 delay 100ms n1>n2 for 1");
    check("1 delay 300ms n1-n2 for 2\n 2 delay 100ms n1>n2 for 3");
  }

  @Test
  void theEndOfALossKeepsTheOtherOne() {
    check("1 loss 20% n1-n2 for 3\n 2 loss 50% n1>n2 for 1");
  }

  @Test
  void aKilledNodeStaysDeadUntilItsLastKillEnds() {
    check("1 kill n1 for 3\n 2 kill n1 for 1");
    check("1 kill n1 for 2\n 2 kill n1 for 3");
  }

  @Test
  void anyFaultsOfLinksAndNodes() {
    int seeds = Scale.rounds(200);
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      // On the links between two nodes or among three; the first schedules are the shortest.
      check(OverlapCheck.draw(random, 2 + 10 * seed / seeds, 2 + random.nextInt(2), KINDS));
    }
  }
}
