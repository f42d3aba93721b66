package ariadne.chaos.cluster;

import java.util.concurrent.TimeUnit;

/** A clock that advances only if a worker waits or a test says so. */
public final class ManualClock implements TestClock {
  private volatile long nanos;

  @Override
  public long getAsLong() {
    return nanos;
  }

  @Override
  public void waitUntil(long timeNanos) {
    nanos = Math.max(nanos, timeNanos);
  }

  public void advanceMillis(long millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
