package ariadne.faults.steps;

/**
 * The end of a test's workload. A test without a time limit runs on, within a bound, while it has
 * not yet done what it must. Thread-safe, and never blocks for long.
 */
public final class TestLength {
  /** A test that runs on ends at this multiple of its usual length. */
  public static final int BOUND_FACTOR = 3;

  /** The scenarios of a store that fails over slowly may extend it to this multiple. */
  public static final int MAX_FACTOR = 10;

  /** Long enough for a fault of each kind at the standard pace, and a recovery. */
  private static final long PORTION_MILLIS = 20_000;

  /** The end moves this long before it is reached, so that no client has stopped yet. */
  static final long NOTICE_MILLIS = 2_000;

  private final long boundMillis;
  private final long usualBoundMillis;
  private final boolean isOpenEnded;
  private volatile long endMillis;

  /**
   * @param isOpenEnded whether the test may last longer than the limit
   */
  public TestLength(long limitMillis, boolean isOpenEnded) {
    this.isOpenEnded = isOpenEnded;
    boundMillis = isOpenEnded ? MAX_FACTOR * limitMillis : limitMillis;
    usualBoundMillis = BOUND_FACTOR * limitMillis;
    endMillis = limitMillis;
  }

  public long endMillis() {
    return endMillis;
  }

  /** The latest possible end. */
  public long boundMillis() {
    return boundMillis;
  }

  long usualBoundMillis() {
    return usualBoundMillis;
  }

  boolean isOpenEnded() {
    return isOpenEnded;
  }

  /** Asks for more time. The end moves only if it is near, so a caller keeps asking. */
  public synchronized void runOn(long nowMillis) {
    if (nowMillis >= endMillis - NOTICE_MILLIS && nowMillis < endMillis) {
      runOnUntil(Math.min(endMillis + PORTION_MILLIS, usualBoundMillis));
    }
  }

  /** Moves the end to at least this time, as far as the bound allows. */
  synchronized void runOnUntil(long millis) {
    endMillis = Math.clamp(Math.ceilDiv(millis, 1_000) * 1_000, endMillis, boundMillis);
  }
}
