package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The latencies as Jepsen's checker {@code set-full} has them. */
class StableLatenciesTest {
  private final List<Op> ops = new ArrayList<>();

  private void broadcast(long value, long beginMillis, long endMillis) {
    Op invocation = Op.invoke(0, "broadcast", null, value, beginMillis * 1_000_000);
    ops.add(invocation);
    ops.add(invocation.ok(endMillis * 1_000_000));
  }

  private void read(long beginMillis, long endMillis, Long... values) {
    Op invocation = Op.invoke(1, "read", null, null, beginMillis * 1_000_000);
    ops.add(invocation);
    ops.add(invocation.ok(List.of(values), endMillis * 1_000_000));
  }

  @Test
  void theyEndWithTheLastReadThatLacksAMessage() {
    broadcast(7, 100, 110);
    broadcast(8, 110, 120);
    read(130, 131);
    read(430, 431, 7L);
    broadcast(9, 500, 510);
    read(600, 601, 7L, 8L, 9L);
    // 7 was absent at 130 and known at 110; 8 at 430 and 120; 9 never.
    assertThat(StableLatencies.millis(History.of(ops))).containsExactly(0L, 20L, 310L);
    assertThat(StableLatencies.of(History.of(ops)))
        .isEqualTo("{0 0, 0.5 20, 0.95 310, 0.99 310, 1 310}");
  }

  /** What was there and is gone is no latency, but an error. */
  @Test
  void aLostMessageHasNone() {
    broadcast(7, 100, 110);
    read(130, 131, 7L);
    read(230, 231);
    assertThat(StableLatencies.of(History.of(ops))).isEmpty();
  }
}
