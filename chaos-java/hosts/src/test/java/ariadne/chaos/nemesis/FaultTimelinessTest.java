package ariadne.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.PeerTraffic;
import ariadne.chaos.lab.TrafficSource;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.FailoverMoves;
import ariadne.faults.steps.FaultSchedule;
import ariadne.faults.steps.PaceSettings;
import ariadne.faults.steps.ScenarioSource;
import ariadne.faults.steps.StepPlayer;
import ariadne.faults.steps.TestLength;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class FaultTimelinessTest {
  private static final String QUIET_ELECTION =
      """
      ariadne schedule 1
      step cut held leader-follower1, reads all until turn 1
      then isolate leader until write
      loop
      """;

  private static final long SECOND = 1_000_000_000;
  private final List<String> started = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private FaultLimits limits = FaultLimits.none(3);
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
    public PeerTraffic peerTraffic(long sinceNanos) {
      return PeerTraffic.UNOBSERVED;
    }

    @Override
    public void watchTraffic(TrafficListener watcher) {
      listener = watcher;
    }

    @Override
    public void setTrafficNeeded(boolean isNeeded) {
      assertThat(isSuspended && !isNeeded).as("a freeze that the kernel would pass").isFalse();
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

          @Override
          public void onFaultSkipped(FaultGenerator.DueFault due, String why) {
            skipped.add(due.fault().text() + ": " + why);
          }
        };
    return new NemesisRunner(
        lab, FaultSchedule.parse(text, 60_000), limits, List::of, listener, clock);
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
    assertThat(skipped).containsExactly("pause n1: it could not start before its end");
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
    FailoverWatch watch =
        watch(
            "partition",
            false,
            30_500,
            settings -> FaultSchedule.parse(QUIET_ELECTION, 30_500).steps().source());
    AtomicLong second = new AtomicLong();
    List<Long> interrupted = new ArrayList<>();
    clock.afterWait =
        () -> {
          assertThat(lab.isSuspended).isFalse();
          if (clock.nanos / SECOND > second.getAndSet(clock.nanos / SECOND)) {
            elect();
            write(watch);
            write(watch);
            write(watch);
          }
          if (lab.isSuspended) {
            interrupted.add(clock.nanos);
          }
        };
    NemesisRunner runner = runner();
    runner.add(watch);
    runner.start();
    runner.await();

    assertThat(runner.failure()).isEmpty();
    assertThat(interrupted).isNotEmpty();
    assertThat(watch.freezes())
        .hasSameSizeAs(lab.cutsAtResume)
        .extracting(FailoverWatch.LinkFreeze::startNanos)
        .containsAll(interrupted);
    assertThat(lab.cutsAtResume)
        .filteredOn(cuts -> cuts > 0)
        .hasSizeGreaterThanOrEqualTo(watch.counts().isolations()) // Steps may share their cut.
        .containsOnly(4, 2);
    assertThat(lab.cutsAtResume).filteredOn(cuts -> cuts == 2).hasSameSizeAs(watch.pauses());
    assertThat(lab.isHealthy()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "kill:one, false",
    "'partition,kill:one', false",
    "pause:one, false",
    "'kill,pause', true"
  })
  void theFailoverPaceKeepsItsLimitsWhileNodesRestart(String faults, boolean sparesMajority) {
    FailoverWatch watch =
        watch(faults, sparesMajority, 200_000, settings -> new FailoverMoves(settings, false));
    Map<String, Long> lastDown = new HashMap<>();
    Set<Long> downAtOnce = new HashSet<>();
    clock.afterWait =
        () -> {
          // A node listens four seconds after its start.
          lab.nodes().stream()
              .filter(it -> !lab.isRunning(it))
              .forEach(it -> lastDown.put(it, clock.nanos));
          lab.slow.addAll(lastDown.keySet());
          lab.slow.removeIf(node -> clock.nanos - lastDown.get(node) > 4 * SECOND);
          downAtOnce.add(
              lab.nodes().stream()
                  .filter(it -> !lab.listens(it) || lab.paused.contains(it))
                  .count());
          write(watch);
        };
    NemesisRunner runner = runner();
    runner.add(watch);
    runner.start();
    runner.await();

    assertThat(runner.failure()).isEmpty();
    assertThat(started).hasSizeGreaterThan(10);
    assertThat(downAtOnce).containsOnly(0L, 1L);
    assertThat(lab.cutsAtResume.isEmpty())
        .as("never frozen")
        .isEqualTo(!faults.contains("partition"));
  }

  @Test
  void aFaultThatWasDueAtTheEndIsNamed() {
    NemesisRunner runner = runner("1 pause n1 for 9", "1.8 kill n2 for 1", "3 kill n3 for 1");
    clock.nanos = 2 * SECOND;
    runner.stop();
    runner.start(0);
    runner.await();

    assertThat(skipped)
        .containsExactly("pause n1: the test ended first", "kill n2: the test ended first");
  }

  private FailoverWatch watch(
      String faults,
      boolean sparesMajority,
      long millis,
      Function<PaceSettings, ScenarioSource> source) {
    limits = new FaultLimits(3, sparesMajority, NemesisChoice.parse(faults));
    TestLength length = new TestLength(millis, false);
    PaceSettings settings =
        new PaceSettings(1, limits, FaultTiming.STANDARD, lab.nodes(), length, false, Set.of());
    return new FailoverWatch(
        new StepPlayer(settings, source.apply(settings), (from, to) -> 0),
        length,
        !limits.sparesMajority()
            && limits.choices().stream().anyMatch(it -> it.kind() == FaultKind.PARTITION),
        lab,
        clock::nanos);
  }

  private void write(FailoverWatch watch) {
    watch.observe(new FaultGenerator.WriteAcknowledged("", clock.nanos, clock.nanos));
  }

  private void elect() {
    for (int i = 0; i < 3; i++) {
      DirectedLink link = new DirectedLink(lab.nodes().get(i), lab.nodes().get((i + 1) % 3));
      for (int turn = 0; turn < 10; turn++, link = link.reversed()) {
        lab.listener.onData(link, 50 + turn, false);
      }
    }
  }
}
