package ariadne.chaos.cluster;

import ariadne.chaos.service.TimeScale;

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

  /** The timeout has room for a queue that is this many times as long as the measured one. */
  private static final int QUEUE_FACTOR = 2;

  private final long initialMillis;
  private final boolean adapts;
  private final int nodes;
  private volatile long millis;
  private int timeouts;
  private long backlogNanos;
  private long lastNanos;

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
   * @return whether the timeout has grown, which only new clients will know. The caller must then
   *     wait for {@link #backlogNanos}
   */
  boolean afterTrial(boolean hasFailed, long elapsedNanos) {
    boolean hasTimedOut = hasFailed && elapsedNanos >= millis * 1_000_000;
    timeouts += hasTimedOut ? 1 : 0;
    lastNanos = elapsedNanos;
    slowestNanos = hasFailed ? slowestNanos : Math.max(slowestNanos, elapsedNanos);
    boolean seemsSlow =
        slowestNanos < 0 ? timeouts >= nodes : FACTOR * slowestNanos > millis * 1_000_000;
    if (!adapts || !hasTimedOut || !seemsSlow || millis >= MAX_TRIAL_MILLIS) {
      return false;
    }
    long grownMillis = Math.min(MAX_TRIAL_MILLIS, FACTOR * millis);
    backlogNanos = Math.min(MAX_TRIAL_MILLIS, timeouts * (grownMillis - millis)) * 1_000_000;
    millis = grownMillis;
    timeouts = 0;
    return true;
  }

  /**
   * How long the database may still be busy with the trials that made the timeout grow, if each
   * needs the new timeout.
   */
  long backlogNanos() {
    return backlogNanos;
  }

  /** Whether a trial took this long, if only because a client or an election had to start. */
  boolean sawTrialOf(long nanos) {
    return slowestNanos >= nanos;
  }

  boolean wasLastTrialSlow() {
    return lastNanos >= TimeScale.SLOW_NANOS;
  }

  /** The timeout for a database with this latency, if its requests do not queue. */
  long millisFor(long aloneNanos) {
    long needed = Math.min(MAX_MILLIS, FACTOR * aloneNanos / 1_000_000);
    return adapts ? Math.max(initialMillis, needed) : initialMillis;
  }

  /** Sets the timeout by the latency without other requests, and that under load. */
  TimeScale settle(long aloneNanos, long loadedNanos) {
    millis = Math.max(millisFor(aloneNanos), adapts ? QUEUE_FACTOR * loadedNanos / 1_000_000 : 0);
    return new TimeScale(loadedNanos, millis);
  }
}
