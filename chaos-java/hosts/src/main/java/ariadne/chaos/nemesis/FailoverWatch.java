package ariadne.chaos.nemesis;

import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.TrafficSource;
import ariadne.faults.DirectedLink;
import ariadne.faults.FailoverCounts;
import ariadne.faults.FailoverPacer;
import ariadne.faults.FailoverStep;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Shows a {@link FailoverPacer} the writes of clients and the traffic between nodes. Traffic is
 * suspended from the message that makes a step due until that step is in effect. Thread-safe.
 */
public final class FailoverWatch {
  private final FailoverPacer pacer;
  private final Optional<TrafficSource> traffic;
  private final LongSupplier clockNanos;
  private boolean closed;

  /**
   * @param clockNanos the time since the start of the test
   */
  public FailoverWatch(FailoverPacer pacer, Lab lab, LongSupplier clockNanos) {
    this.pacer = pacer;
    this.clockNanos = clockNanos;
    traffic = lab instanceof TrafficSource source ? Optional.of(source) : Optional.empty();
    traffic.ifPresent(source -> source.watchTraffic(this::onData));
  }

  /** See {@link FailoverPacer#onWrite}. */
  public synchronized void onWrite(String node, long invokedNanos) {
    if (!closed) {
      pacer.onWrite(node, invokedNanos / 1_000_000, nowMillis());
    }
  }

  private synchronized void onData(DirectedLink link, int bytes) {
    if (!closed && pacer.onData(link, bytes, nowMillis())) {
      traffic.orElseThrow().suspendTraffic();
    }
  }

  public synchronized FailoverCounts counts() {
    return pacer.counts();
  }

  /** Injects the next step if it is due. Holds no lock meanwhile, so that no client waits. */
  void runDue(Consumer<FailoverStep> injector) {
    Optional<FailoverStep> step;
    synchronized (this) {
      step = pacer.poll(nowMillis());
    }
    if (step.isPresent()) {
      traffic.ifPresent(TrafficSource::suspendTraffic);
      injector.accept(step.get());
      traffic.ifPresent(TrafficSource::resumeTraffic);
      synchronized (this) {
        pacer.began(nowMillis());
      }
    }
  }

  /** The time until the last step ends. */
  long remainingNanos() {
    return pacer.durationMillis() * 1_000_000 - clockNanos.getAsLong();
  }

  /** Traffic is never suspended after this. {@link Lab#healAll} ends an earlier suspension. */
  synchronized void close() {
    closed = true;
  }

  private long nowMillis() {
    return clockNanos.getAsLong() / 1_000_000;
  }
}
