package ariadne.chaos.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.process.FreeMemory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClusterCountTest {
  private static final double ONE = 0.4; // A cluster needs so much of the machine.

  private double load;
  private int started;
  private long nanos = System.nanoTime();

  /** How many run in the end, if each needs {@code cost} of the machine. */
  private int after(ClusterCount count, double cost) {
    for (int second = 0; second < 600; second++) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      load = Math.min(1, started * cost);
      started = count.now(started, nanos);
    }
    return started;
  }

  @Test
  void asManyRunAsTheMachineCarries() {
    ClusterCount count =
        new ClusterCount(0, 4, () -> load, () -> new FreeMemory(64L << 30, 64L << 30));
    assertThat(after(count, ONE)).isEqualTo(2);
    assertThat(after(count, 2)).isEqualTo(1);
    assertThat(after(count, 0.1)).isEqualTo(8);
  }

  @Test
  void whoNamesANumberGetsIt() {
    assertThat(after(new ClusterCount(5, 4, () -> load, FreeMemory::now), ONE)).isEqualTo(5);
  }

  @Test
  void aSmallContainerOnALargeMachineBeginsWithWhatFitsItsMemory() {
    ClusterCount count =
        new ClusterCount(0, 32, () -> load, () -> new FreeMemory(5L << 30, 6L << 30));
    assertThat(count.limit(0, 0)).isEqualTo(2);
  }

  @Test
  void overdueClustersAtMostDoubleTheLimit() {
    ClusterCount count = new ClusterCount(0, 1, () -> 1, () -> new FreeMemory(8L << 30, 8L << 30));
    assertThat(count.limit(2, 2)).isEqualTo(2);
  }
}
