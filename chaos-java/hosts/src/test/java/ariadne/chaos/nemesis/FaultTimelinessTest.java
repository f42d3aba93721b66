package ariadne.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.TrafficSource;
import ariadne.faults.DirectedLink;
import ariadne.faults.FailoverPacer;
import ariadne.faults.FaultSchedule;
import ariadne.faults.FaultTiming;
import ariadne.faults.NemesisChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class FaultTimelinessTest {
  private static final long SECOND = 1_000_000_000;
  private final List<String> started = new ArrayList<>();
  private final WatchedLab lab = new WatchedLab();
  private final SlowWorkClock clock = new SlowWorkClock();

  /** Each kill and each restart takes three seconds. */
  private static final class SlowWorkClock implements NemesisClock {
    final TreeMap<Long, Runnable> work = new TreeMap<>();
    Runnable afterWait = () -> {};
    long nanos;

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public void waitUntil(long until) {
      nanos = Math.max(nanos, until);
      while (!work.isEmpty() && work.firstKey() <= nanos) {
        work.pollFirstEntry().getValue().run();
      }
      afterWait.run();
    }

    @Override
    public void wake() {}

    @Override
    public <T> CompletableFuture<T> runInBackground(Supplier<T> slow, long waitMillis) {
      return CompletableFuture.supplyAsync(slow, task -> work.put(nanos + 3 * SECOND, task));
    }
  }

  private static final class WatchedLab extends RecordingLab implements TrafficSource {
    final List<Integer> cutsAtResume = new ArrayList<>();
    TrafficListener listener;
    boolean isSuspended;

    WatchedLab() {
      super(3);
    }

    @Override
    public void interceptTraffic() {}

    @Override
    public void watchTraffic(TrafficListener watcher) {
      listener = watcher;
    }

    @Override
    public void suspendTraffic() {
      isSuspended = true;
    }

    @Override
    public void resumeTraffic() {
      isSuspended = false;
      cutsAtResume.add(cuts.size());
    }
  }

  private NemesisRunner runner(String... lines) {
    String text = FaultSchedule.FIRST_LINE + "\n" + String.join("\n", lines);
    NemesisListener listener =
        new NemesisListener() {
          @Override
          public void onFaultStart(NemesisEvent event) {
            started.add(clock.nanos / SECOND + " " + event.fault().text());
          }
        };
    return new NemesisRunner(lab, FaultSchedule.parse(text, 60_000), 3, List::of, listener, clock);
  }

  @Test
  void aSlowRestartDelaysOnlyTheFaultsOfItsNode() {
    NemesisRunner runner =
        runner(
            "0 kill n1 for 1",
            "1 cut n1-n2 for 0.1",
            "4 pause n1 for 1",
            "4 pause n1 for 9",
            "5 pause n2 for 0.1");
    runner.start();
    runner.await();

    assertThat(started).containsExactly("0 kill n1", "1 cut n1-n2", "5 pause n2", "6 pause n1");
    assertThat(lab.calls).containsSubsequence("kill n1", "start n1", "pause n1");
    assertThat(runner.skippedCount()).isEqualTo(1);
    assertThat(lab.isHealthy()).isTrue();
  }

  @Test
  void theSystemClockDoesNotWaitForSlowWork() {
    CompletableFuture<String> restart = new CompletableFuture<>();
    CompletableFuture<String> work = NemesisClock.system().runInBackground(restart::join, 0);
    assertThat(work).isNotDone();
    restart.complete("started");
    assertThat(work.join()).isEqualTo("started");
  }

  @Test
  void anElectionWaitsUntilTheNextMinorityIsIsolated() {
    FailoverPacer pacer =
        new FailoverPacer(
            1,
            NemesisChoice.parse("partition:symmetric"),
            FaultTiming.STANDARD,
            lab.nodes(),
            false,
            20_500);
    FailoverWatch watch = new FailoverWatch(pacer, lab, clock::nanos);
    List<Long> interrupted = new ArrayList<>();
    clock.afterWait =
        () -> {
          assertThat(lab.isSuspended).isFalse();
          if (clock.nanos % SECOND == 0) {
            elect();
            watch.onWrite("", clock.nanos);
          }
          if (lab.isSuspended) {
            interrupted.add(clock.nanos);
          }
        };
    NemesisRunner runner = runner();
    runner.start(watch);
    runner.await();

    assertThat(runner.failure()).isEmpty();
    assertThat(interrupted).isNotEmpty();
    assertThat(lab.cutsAtResume)
        .filteredOn(cuts -> cuts > 0)
        .hasSize(watch.counts().isolations())
        .containsOnly(4);
    assertThat(lab.isHealthy()).isTrue();
  }

  private void elect() {
    for (int i = 0; i < 3; i++) {
      DirectedLink link = new DirectedLink(lab.nodes().get(i), lab.nodes().get((i + 1) % 3));
      for (int turn = 0; turn < 10; turn++, link = link.reversed()) {
        lab.listener.onData(link, 50 + turn);
      }
    }
  }
}
