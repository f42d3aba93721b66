package ariadne.chaos.service;

/**
 * How slow a database is without faults. The lab's default windows grow with that.
 *
 * @param latencyNanos of its slowest kind of operation; 0 if it is fast, or was not measured
 * @param answerMillis the timeout of an operation
 */
public record TimeScale(long latencyNanos, long answerMillis) {
  /** The default windows have room for operations that are faster than this. */
  public static final long SLOW_NANOS = 250_000_000;

  public TimeScale {
    latencyNanos = latencyNanos < SLOW_NANOS ? 0 : latencyNanos;
  }

  public boolean isSlow() {
    return latencyNanos > 0;
  }

  /** A default window, or the time of so many operations if that is longer. */
  public long window(long defaultNanos, int operations) {
    return Math.max(defaultNanos, operations * latencyNanos);
  }
}
