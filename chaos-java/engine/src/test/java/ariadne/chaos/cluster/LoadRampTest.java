package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.cluster.LoadRamp.TimedOutcome;
import ariadne.chaos.plan.StoreCapacity;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three nodes, whose latency a function of the burst models. */
final class LoadRampTest {
  private static final long MILLI = 1_000_000;

  private final List<Integer> bursts = new ArrayList<>();
  private long timeoutMillis = Long.MAX_VALUE;

  private interface LatencyModel {
    /** The latency of a request that arrives after these, which include itself. */
    long millis(List<String> queue, int burst);
  }

  private StoreCapacity measure(long aloneMillis, int clients, LatencyModel model)
      throws InterruptedException {
    LoadRamp.BurstSender sender =
        asked -> {
          bursts.add(asked.size());
          return IntStream.range(0, asked.size())
              .mapToObj(
                  i -> outcome(asked.get(i), model.millis(asked.subList(0, i + 1), asked.size())))
              .toList();
        };
    long timeoutNanos = Math.max(1_500, 4 * aloneMillis) * MILLI;
    return new LoadRamp(List.of("n1", "n2", "n3"), aloneMillis * MILLI, timeoutNanos, sender)
        .measure(clients);
  }

  private TimedOutcome outcome(String node, long millis) {
    return millis > timeoutMillis
        ? new TimedOutcome(node, ReplyOutcome.NO_ANSWER, timeoutMillis * MILLI)
        : new TimedOutcome(node, ReplyOutcome.DONE, millis * MILLI);
  }

  private static StoreCapacity limited(long aloneMillis, int clients, long loadedMillis) {
    return new StoreCapacity(aloneMillis * MILLI, OptionalInt.of(clients), loadedMillis * MILLI);
  }

  @Test
  void oneQueueForTheClusterLeavesOneClientForEachNode() throws Exception {
    assertThat(measure(4_000, 20, (queue, burst) -> 4_000L * queue.size()))
        .isEqualTo(limited(4_000, 3, 12_000));
    assertThat(bursts).containsExactly(3);
  }

  @Test
  void aQueueOnEachNodeIsFoundEvenIfTheWorkloadHasOneClient() throws Exception {
    assertThat(
            measure(
                4_000, 1, (queue, burst) -> 4_000L * Collections.frequency(queue, queue.getLast())))
        .isEqualTo(limited(4_000, 6, 8_000));
  }

  @Test
  void aShortLatencyCountsIfTheQueueWouldOutlastTheTimeout() throws Exception {
    assertThat(measure(150, 20, (queue, burst) -> 150L * queue.size()))
        .isEqualTo(limited(150, 6, 900));
  }

  @Test
  void aConcurrentStoreKeepsItsClientsDespiteASilentStandby() throws Exception {
    timeoutMillis = 24_000;
    assertThat(measure(4_000, 20, (queue, burst) -> queue.getLast().equals("n2") ? 99_000 : 4_000))
        .isEqualTo(StoreCapacity.unlimited(4_000 * MILLI));
    assertThat(bursts).containsExactly(3, 1, 4, 8, 13);
  }

  @Test
  void aFixedTimeoutLeavesFewerClientsThanNodes() throws Exception {
    timeoutMillis = 10_000;
    assertThat(measure(4_000, 20, (queue, burst) -> 4_000L * queue.size()))
        .isEqualTo(limited(4_000, 2, 8_000));
    assertThat(measure(8_000, 20, (queue, burst) -> 8_000L * queue.size()))
        .isEqualTo(limited(8_000, 1, 8_000));
  }

  @Test
  void aTimeoutInALaterStepKeepsAClientOnEachNode() throws Exception {
    timeoutMillis = 12_000;
    assertThat(
            measure(
                8_000,
                20,
                (queue, burst) -> 8_000L * Collections.frequency(queue, queue.getLast())))
        .isEqualTo(limited(8_000, 3, 8_000));
  }

  @Test
  void aFastStoreGetsNoBurst() throws Exception {
    assertThat(measure(20, 150, (queue, burst) -> 20).maxClients()).isEmpty();
    assertThat(bursts).isEmpty();
  }

  @Test
  void aBusyMachineIsNoQueue() throws Exception {
    assertThat(measure(100, 20, (queue, burst) -> 100L * burst).maxClients()).isEmpty();
    bursts.clear();
    LatencyModel stallsOnce = (queue, burst) -> bursts.size() == 1 ? 400L * queue.size() : 100;
    assertThat(measure(100, 20, stallsOnce).maxClients()).isEmpty();
  }
}
