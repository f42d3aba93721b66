package ariadne.faults;

/**
 * Plans the long isolations of the failover pace, which reach the timeouts of a database.
 *
 * <p>Every test gets fixed cuts. The first comes after the short isolations have had time to find a
 * bug, and longer ones follow at intervals. Sweeps are additional. Once as many isolations as there
 * are nodes had no visible effect, each node is isolated for longer, because an isolated leader may
 * keep acknowledging writes. Ordinary steps follow, and then a sweep of twice the length.
 */
final class LongCuts {
  private static final int STEPS_BETWEEN_SWEEPS = 12;

  /** The first fixed cut is this much longer than any fault at the other paces. */
  private static final long FIXED_EXTRA_MILLIS = 2_000;

  /** With this, the usual first cut of 7 s outlasts a timeout of 10 s. */
  private static final long STRETCH_MILLIS = 5_000;

  private static final long MIN_STRETCHED_TEST_MILLIS = 30_000;

  /** A fixed cut is followed by the next after this multiple of its length. */
  private static final int FIXED_PERIOD = 9;

  /** The first fixed cut is due by then, and earlier if the test has no room for three of it. */
  private static final long FIRST_DUE_MILLIS = 40_000;

  /** A series of interrupted elections, the cut and the last recovery fit into so many. */
  private static final int RESERVED_FAILOVERS = 10;

  private final int nodes;
  private final long durationMillis;
  private final long firstMillis;
  private final long maxMillis;
  private final long stretchMillis;

  private long fixedMillis;
  private long fixedDueMillis;
  private boolean hasCut;

  /** The isolations since the last failover or stall. */
  private int misses;

  /**
   * @param isLonger whether the first fixed cut is stretched, if the test has room for that
   */
  LongCuts(int nodes, FaultTiming timing, long maxMillis, long durationMillis, boolean isLonger) {
    this.nodes = nodes;
    this.durationMillis = durationMillis;
    this.firstMillis = (2 * timing.activeMinMillis() + timing.activeMaxMillis()) / 3;
    this.maxMillis = maxMillis;
    fixedMillis = Math.min(timing.activeMaxMillis() + FIXED_EXTRA_MILLIS, durationMillis / 3);
    fixedDueMillis = Math.min(FIRST_DUE_MILLIS, durationMillis - 3 * fixedMillis);
    stretchMillis = isLonger && durationMillis >= MIN_STRETCHED_TEST_MILLIS ? STRETCH_MILLIS : 0;
  }

  /** A cluster that recovers slowly gets the first at once, or the test might end without it. */
  boolean isFixedCutDue(long nowMillis, long longestIsolationMillis, long failoverMillis) {
    boolean isSlow =
        longestIsolationMillis > fixedMillis
            || nowMillis + RESERVED_FAILOVERS * failoverMillis >= durationMillis;
    return nowMillis >= fixedDueMillis || (!hasCut && isSlow);
  }

  /** Returns the length of the fixed cut that starts now, and plans the next one. */
  long startFixedCut(long nowMillis) {
    long lengthMillis = fixedMillis + (hasCut ? 0 : stretchMillis);
    hasCut = true;
    fixedDueMillis = nowMillis + FIXED_PERIOD * fixedMillis;
    fixedMillis = Math.min(maxMillis, 2 * fixedMillis);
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
