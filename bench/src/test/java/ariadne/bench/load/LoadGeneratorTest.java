package ariadne.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.bench.peer.PeerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs in real time, since it tests timing. */
@Tag("slow")
class LoadGeneratorTest {
  private static final BenchWorkload PUTS = new BenchWorkload("put", 10, 32, 1);
  private static final BenchWorkload GETS = new BenchWorkload("get", 10, 32, 1);

  /** Responds before the call returns. */
  private static class Immediate implements PeerClient {
    final AtomicLong puts = new AtomicLong();
    byte[] stored = new byte[32];

    @Override
    public void put(byte[] key, byte[] value, ResultCallback answer) {
      assertThat(key).hasSize(16);
      assertThat(value).hasSize(32);
      puts.incrementAndGet();
      answer.ok(null);
    }

    @Override
    public void get(byte[] key, ResultCallback answer) {
      answer.ok(stored);
    }

    @Override
    public void close() {}
  }

  @Test
  void immediateResponsesDoNotDeepenTheStack() throws InterruptedException {
    Immediate client = new Immediate();
    TrialResult result = new LoadGenerator(client::put, PUTS).runClosedLoop(1, 0, 1);
    assertThat(result.ok()).isGreaterThan(10_000);
    assertThat(result.ok()).isLessThanOrEqualTo(client.puts.get());
    assertThat(result.failed()).isZero();
  }

  @Test
  void closedLoopKeepsItsNumberOfOperationsOutstanding() throws InterruptedException {
    AtomicInteger most = new AtomicInteger();
    List<PeerClient.ResultCallback> held = new ArrayList<>();
    PeerClient client =
        new Immediate() {
          @Override
          public void put(byte[] key, byte[] value, ResultCallback answer) {
            synchronized (held) {
              held.add(answer);
              most.accumulateAndGet(held.size(), Math::max);
              if (held.size() == 7) {
                PeerClient.ResultCallback[] all = held.toArray(PeerClient.ResultCallback[]::new);
                held.clear();
                Thread.startVirtualThread(() -> {
                  for (PeerClient.ResultCallback each : all) {
                    each.ok(null);
                  }
                });
              }
            }
          }
        };
    TrialResult result = new LoadGenerator(client::put, PUTS).runClosedLoop(7, 0, 0.2);
    assertThat(most).hasValue(7);
    assertThat(result.ok()).isGreaterThan(7);
  }

  @Test
  void wrongResponseCountsAsFailed() throws Exception {
    Immediate client = new Immediate();
    client.stored = new byte[31];
    TrialResult result =
        new LoadGenerator(client.operation("get", 10), GETS).runClosedLoop(1, 0, 0.1);
    assertThat(result.ok()).isZero();
    assertThat(result.failed()).isPositive();
    assertThat(result.firstFailure()).isEqualTo("a value of 31 bytes, not 32");
    client.stored = null;
    assertThat(
            new LoadGenerator(client.operation("get", 10), GETS)
                .runClosedLoop(1, 0, 0.1)
                .firstFailure())
        .isEqualTo("a key that was put is absent");
  }

  /** A stall of half the measured time must show in the median, although only one call stalled. */
  @Test
  void openLoopLatencyCountsFromTheDueTime() throws InterruptedException {
    AtomicLong calls = new AtomicLong();
    PeerClient client =
        new Immediate() {
          @Override
          public void put(byte[] key, byte[] value, ResultCallback answer) {
            if (calls.incrementAndGet() == 100) {
              long until = System.nanoTime() + 500_000_000;
              while (System.nanoTime() < until) {
                Thread.onSpinWait();
              }
            }
            answer.ok(null);
          }
        };
    TrialResult result = new LoadGenerator(client::put, PUTS).runOpenLoop(1000, 0, 1);
    assertThat(calls.get()).isBetween(999L, 1001L);
    assertThat(result.latency().getTotalCount()).isBetween(999L, 1001L);
    assertThat(result.micros(75)).isGreaterThan(100_000);
    assertThat(result.micros(100)).isGreaterThan(490_000);
  }

  @Test
  void preloadRetriesEachKeyUntilItIsAcknowledged() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    Immediate client =
        new Immediate() {
          @Override
          public void put(byte[] key, byte[] value, ResultCallback answer) {
            if (calls.incrementAndGet() % 3 == 0) {
              answer.failed("no leader");
            } else {
              super.put(key, value, answer);
            }
          }
        };
    new LoadGenerator(client::put, PUTS).preload(4);
    assertThat(client.puts).hasValue(10);
  }
}
