package ariadne.chaos.cluster;

/**
 * When to start a node that keeps exiting. It may be waiting for a lock or a session of its
 * previous process to expire, so the attempts are spread over some time.
 */
final class RestartBackoff {
  private static final int MIN_RESTARTS = 2;
  private static final long FIRST_PAUSE_NANOS = 1_000_000_000L;
  private static final long MAX_SPAN_NANOS = 15_000_000_000L;

  private final long lastNanos;
  private long dueNanos;
  private int restarts;
  private boolean hasGivenUp;

  /**
   * @param nowNanos when the node was first found down; its first restart is due at once
   * @param startNanos how long a node may take to start
   */
  RestartBackoff(long nowNanos, long startNanos) {
    this.dueNanos = nowNanos;
    this.lastNanos = nowNanos + Math.min(startNanos, MAX_SPAN_NANOS);
  }

  boolean hasGivenUp() {
    return hasGivenUp;
  }

  /** Whether the node is to be started now. If so, that counts as done. */
  boolean takeIfDue(long nowNanos) {
    if (hasGivenUp || nowNanos < dueNanos) {
      return false;
    }
    dueNanos = Math.min(lastNanos, nowNanos + (FIRST_PAUSE_NANOS << restarts++));
    hasGivenUp = restarts >= MIN_RESTARTS && nowNanos >= lastNanos;
    return true;
  }
}
