package ariadne.faults;

/**
 * Plans the long isolations of the failover pace, which reach the timeouts of a database.
 *
 * <p>Fixed cuts do not depend on the cluster's reactions: the first isolation is one, and longer
 * ones follow at intervals. Sweeps are additional. Once as many isolations as there are nodes had
 * no visible effect, each node is isolated for longer, because an isolated leader may keep
 * acknowledging writes. Ordinary steps follow, and then a sweep of twice the length.
 */
final class LongCuts {
  private static final int STEPS_BETWEEN_SWEEPS = 12;

  /** The first fixed cut is this much longer than any fault at the other paces. */
  private static final long FIXED_EXTRA_MILLIS = 2_000;

  /** A fixed cut is followed by the next after this multiple of its length. */
  private static final int FIXED_PERIOD = 9;

  private final int nodes;
  private final long firstMillis;
  private final long maxMillis;

  private long fixedMillis;
  private long fixedDueMillis;

  /** The isolations since the last failover or stall. */
  private int misses;

  LongCuts(int nodes, FaultTiming timing, long maxMillis, long durationMillis) {
    this.nodes = nodes;
    this.firstMillis = (2 * timing.activeMinMillis() + timing.activeMaxMillis()) / 3;
    this.maxMillis = maxMillis;
    fixedMillis = Math.min(timing.activeMaxMillis() + FIXED_EXTRA_MILLIS, durationMillis / 3);
  }

  boolean isFixedCutDue(long nowMillis) {
    return nowMillis >= fixedDueMillis;
  }

  /** Returns the length of the fixed cut that starts now, and plans the next one. */
  long startFixedCut(long nowMillis) {
    long lengthMillis = fixedMillis;
    fixedDueMillis = nowMillis + FIXED_PERIOD * lengthMillis;
    fixedMillis = Math.min(maxMillis, 2 * lengthMillis);
    return lengthMillis;
  }

  void onMiss() {
    misses++;
  }

  void onHit() {
    misses = 0;
  }

  /** The minimum length of the next isolation; 0 outside a sweep. */
  long sweepMillis() {
    int period = nodes + STEPS_BETWEEN_SWEEPS;
    int beyond = misses - nodes;
    return beyond < 0 || beyond % period >= nodes
        ? 0
        : Math.min(maxMillis, (long) Math.scalb((double) firstMillis, beyond / period));
  }
}
