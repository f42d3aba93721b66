package ariadne.chaos.cluster;

import ariadne.chaos.plan.TimeScale;

/**
 * The timeout of an operation. Unless the user has set it, it grows while trial operations time
 * out, and then follows the measured latency. Only {@link #millis} is thread-safe.
 */
final class AdaptiveTimeout {
  /** A follower that forwards needs twice the leader's time, and load adds to that. */
  private static final int FACTOR = 4;

  private static final long MAX_MILLIS = 60_000;

  /** Each longer trial also delays the report about a database that hangs. */
  private static final long MAX_TRIAL_MILLIS = 30_000;

  private final long initialMillis;
  private final boolean adapts;
  private final int nodes;
  private volatile long millis;
  private int timeouts;

  /** The longest successful trial; -1 before the first. */
  private long slowestNanos = -1;

  /**
   * @param nodes that trials take turns on
   */
  AdaptiveTimeout(long initialMillis, boolean adapts, int nodes) {
    this.initialMillis = initialMillis;
    this.adapts = adapts;
    this.nodes = nodes;
    millis = initialMillis;
  }

  long millis() {
    return millis;
  }

  /**
   * Notes a trial. One silent node may be a standby, so the timeout grows only after as many
   * timeouts as there are nodes, or when an earlier trial was slow.
   *
   * @return whether the timeout has grown, which only new clients will know
   */
  boolean afterTrial(boolean hasFailed, long elapsedNanos) {
    boolean hasTimedOut = hasFailed && elapsedNanos >= millis * 1_000_000;
    timeouts += hasTimedOut ? 1 : 0;
    slowestNanos = hasFailed ? slowestNanos : Math.max(slowestNanos, elapsedNanos);
    boolean seemsSlow =
        slowestNanos < 0 ? timeouts >= nodes : FACTOR * slowestNanos > millis * 1_000_000;
    if (!adapts || !hasTimedOut || !seemsSlow || millis >= MAX_TRIAL_MILLIS) {
      return false;
    }
    millis = Math.min(MAX_TRIAL_MILLIS, FACTOR * millis);
    timeouts = 0;
    return true;
  }

  /** Whether a trial took long, if only because a client or an election had to start. */
  boolean sawSlowTrial() {
    return slowestNanos >= TimeScale.SLOW_NANOS;
  }

  /** Sets the timeout of the test. */
  TimeScale settle(long latencyNanos) {
    long needed = Math.min(MAX_MILLIS, FACTOR * latencyNanos / 1_000_000);
    millis = adapts ? Math.max(initialMillis, needed) : initialMillis;
    return new TimeScale(latencyNanos, millis);
  }
}
