package ariadne.chaos.cluster;

import java.util.concurrent.TimeUnit;

/** A clock that begins anew with each round, for whoever keeps it over all of them. */
public final class RoundClock implements TestClock {
  private volatile long originNanos = System.nanoTime();

  /** Makes this moment its time 0. Returns the time that it showed. */
  public long restart() {
    long previous = originNanos;
    originNanos = System.nanoTime();
    return originNanos - previous;
  }

  /** The value of {@link System#nanoTime} at its time 0. */
  public long originNanos() {
    return originNanos;
  }

  @Override
  public long getAsLong() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public void waitUntil(long timeNanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(timeNanos - getAsLong());
  }
}
