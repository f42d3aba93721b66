package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ThroughputWindowsTest {
  private static final long END = 60_000_000_000L;

  @Test
  void quantilesEqualASimpleCount() {
    List<OperationSpan> operations = operations(Scale.rounds(4_000));
    ThroughputWindows windows = ThroughputWindows.of(operations, END);
    for (int w = 0; w < windows.p50Micros().length; w++) {
      long start = w * windows.widthNanos();
      List<Long> here =
          operations.stream()
              .filter(OperationSpan::returned)
              .filter(
                  o -> o.invokeNanos() >= start && o.invokeNanos() < start + windows.widthNanos())
              .map(OperationSpan::latencyNanos)
              .toList();
      assertThat(windows.p50Micros()[w]).isEqualTo(simpleQuantile(here, 0.5));
      assertThat(windows.p95Micros()[w]).isEqualTo(simpleQuantile(here, 0.95));
      assertThat(windows.p99Micros()[w]).isEqualTo(simpleQuantile(here, 0.99));
    }
  }

  /**
   * The lowest latency such that at least the share q of all is not higher, found by trying each.
   */
  private static long simpleQuantile(List<Long> latencies, double q) {
    return latencies.stream()
        .filter(l -> latencies.stream().filter(m -> m <= l).count() >= q * latencies.size())
        .min(Long::compare)
        .map(l -> l / 1000)
        .orElse(-1L);
  }

  @Test
  void ratesAddUpToAllOperations() {
    List<OperationSpan> operations = operations(30_000);
    ThroughputWindows windows = ThroughputWindows.of(operations, END);
    double seconds = windows.widthNanos() / 1e9;
    double all = Arrays.stream(windows.perSecond()).flatMapToDouble(Arrays::stream).sum() * seconds;
    assertThat(all).isCloseTo(operations.size(), within(operations.size() * 0.001));
  }

  @Test
  void aPartialWindowAtTheEndDoesNotLowerTheRate() {
    List<OperationSpan> steady = new ArrayList<>();
    long end = 1_020_000_000L;
    for (long t = 0; t < end; t += 1_000_000) {
      steady.add(new OperationSpan(0, "read", OperationOutcome.OK, t, t, "", "", "", "", ""));
    }
    for (double rate : ThroughputWindows.of(steady, end).perSecond()[0]) {
      assertThat(rate).isCloseTo(1000, within(1.0));
    }
  }

  @Test
  void theNumberOfWindowsIsLimited() {
    for (long seconds : new long[] {1, 11, 12, 59, 60, 61, 3600, 86_400, 10_000_000}) {
      ThroughputWindows windows = ThroughputWindows.of(List.of(), seconds * 1_000_000_000);
      assertThat(windows.p50Micros().length).isBetween(1, ThroughputWindows.MAX_WINDOWS);
      assertThat(windows.p50Micros()).containsOnly(-1);
    }
  }

  private static List<OperationSpan> operations(int size) {
    SplittableRandom random = new SplittableRandom(11);
    List<OperationSpan> operations = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      long invoke = random.nextLong(END - 1_000_000_000);
      boolean lost = random.nextInt(50) == 0;
      long back = lost ? OperationSpan.NEVER : invoke + random.nextLong(900_000_000);
      OperationOutcome outcome =
          lost ? OperationOutcome.INFO : OperationOutcome.values()[random.nextInt(3)];
      operations.add(new OperationSpan(i, "write", outcome, invoke, back, "", "", "", "", ""));
    }
    return operations;
  }
}
