package ariadne.chaos.runner;

import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.LabDelays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Measures the lab's own delays by how late a sleeping thread wakes. */
final class StallMeter implements AutoCloseable {
  private static final long PERIOD_NANOS = 50_000_000;

  private final TestClock clock;
  private final Deque<TimeSpan> stalls = new ConcurrentLinkedDeque<>();
  private final Thread thread;
  private volatile long dueNanos = Long.MAX_VALUE;

  /**
   * @param isVirtual whether to wait with the clients' virtual threads. Code of a user can block
   *     all of those while it waits for the database, which is no stall of the lab
   */
  StallMeter(TestClock clock, boolean isVirtual) {
    Thread.Builder builder = isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    this.thread = builder.name("stall meter").unstarted(this::run);
    this.clock = clock;
  }

  /** Measures from the clock's time 0. */
  void start() {
    dueNanos = 0;
    thread.start();
  }

  private void run() {
    try {
      while (true) {
        long now = clock.getAsLong();
        overdue(now).ifPresent(stalls::add);
        dueNanos = now + PERIOD_NANOS;
        clock.waitUntil(dueNanos);
      }
    } catch (InterruptedException e) {
      overdue(clock.getAsLong()).ifPresent(stalls::add);
      dueNanos = Long.MAX_VALUE;
    }
  }

  private Optional<TimeSpan> overdue(long nowNanos) {
    long due = dueNanos;
    return due <= nowNanos - LabDelays.MIN_STALL_NANOS
        ? Optional.of(new TimeSpan(due, nowNanos))
        : Optional.empty();
  }

  /** The stalls between these times, including one that still lasts. Does not block. */
  LabDelays between(long fromNanos, long toNanos) {
    Optional<TimeSpan> current = overdue(clock.getAsLong());
    if (current.isEmpty() && (stalls.isEmpty() || stalls.getLast().endNanos() < fromNanos)) {
      return new LabDelays(List.of()); // The usual answer, for each acknowledged write.
    }
    Map<Long, TimeSpan> byStart = new TreeMap<>();
    current.ifPresent(stall -> byStart.put(stall.startNanos(), stall));
    for (TimeSpan stall : stalls.reversed()) {
      if (stall.endNanos() < fromNanos) {
        break;
      }
      byStart.put(stall.startNanos(), stall);
    }
    return new LabDelays(
        byStart.values().stream()
            .filter(it -> it.overlapNanos(fromNanos, toNanos) > 0)
            .map(it ->
                new TimeSpan(
                    Math.max(fromNanos, it.startNanos()), Math.min(toNanos, it.endNanos())))
            .toList());
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
