package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WakeupsTest {
  @Test
  void aLoopWakesOnceForEachBatchAndLosesNoWakeupWhenItStops() {
    AtomicInteger woken = new AtomicInteger();
    Runnable wakeup = woken::incrementAndGet;
    ArrayDeque<Runnable> loop = new ArrayDeque<>();
    Wakeups wakeups = Wakeups.defer(loop::add);
    try (wakeups) {
      for (int batch = 0; batch < 2; batch++) {
        Wakeups.request(wakeup);
        Wakeups.request(wakeup);
        assertThat(woken).hasValue(batch);
        loop.remove().run();
        assertThat(woken).hasValue(batch + 1);
        assertThat(loop).isEmpty();
      }
      Wakeups.request(wakeup);
    }
    assertThat(woken).hasValue(3);
    Wakeups.request(wakeup);
    assertThat(woken).hasValue(4);
  }
}
