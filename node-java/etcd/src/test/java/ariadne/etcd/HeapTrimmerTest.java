package ariadne.etcd;

import static ariadne.etcd.HeapTrimmer.MAX_STATE_BYTES;
import static ariadne.etcd.HeapTrimmer.MIN_GARBAGE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
  private static final long PAUSE_NANOS = 1000;
  private static final long REST_NANOS = HeapTrimmer.REST_FACTOR * PAUSE_NANOS;

  private long live;
  private long garbage;
  private long now;
  private int collections;

  private final HeapTrimmer trimmer =
      new HeapTrimmer(
          () -> live + garbage,
          () -> {
            collections++;
            garbage = 0;
            now += PAUSE_NANOS;
          },
          () -> now);

  @Test
  void collectsGarbageButRestsInBetween() {
    garbage = 2 * MIN_GARBAGE_BYTES;
    trimmer.tick(0);
    garbage = MIN_GARBAGE_BYTES;
    now += REST_NANOS - 1;
    trimmer.tick(0);
    assertThat(collections).isEqualTo(1);
    now++;
    trimmer.tick(0);
    assertThat(collections).isEqualTo(2);
  }

  @Test
  void aGrowingOrLargeStateIsNeverPaused() {
    live = MAX_STATE_BYTES;
    trimmer.tick(live);
    live++;
    garbage = 10 * MIN_GARBAGE_BYTES;
    trimmer.tick(live);
    assertThat(collections).isZero();
  }

  @Test
  void otherLiveObjectsCauseOnlyOneCollection() {
    live = 10 * MIN_GARBAGE_BYTES;
    trimmer.tick(0);
    now += REST_NANOS;
    trimmer.tick(0);
    assertThat(collections).isEqualTo(1);
  }
}
