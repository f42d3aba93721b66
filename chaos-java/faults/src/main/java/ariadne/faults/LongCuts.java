package ariadne.faults;

/**
 * Lengthens the isolations while they cause no failover. An isolated leader that clients still
 * reach keeps acknowledging writes, and the other nodes replace it only after their timeout.
 *
 * <p>Once as many isolations as there are nodes showed no failover, each node is isolated for
 * longer. Ordinary steps follow, so that a leaderless store gets the other faults too, and then
 * isolations of twice the length.
 */
final class LongCuts {
  private static final int STEPS_BETWEEN_SWEEPS = 12;

  private final int nodes;
  private final long firstMillis;
  private final long maxMillis;

  /** The isolations since the last sign of a failover. */
  private int misses;

  LongCuts(int nodes, FaultTiming timing, long maxMillis) {
    this.nodes = nodes;
    this.firstMillis = (2 * timing.activeMinMillis() + timing.activeMaxMillis()) / 3;
    this.maxMillis = maxMillis;
  }

  void onMiss() {
    misses++;
  }

  void onFailover() {
    misses = 0;
  }

  /** The minimum length of the next isolation; 0 if it is an ordinary one. */
  long nextMillis() {
    int period = nodes + STEPS_BETWEEN_SWEEPS;
    int beyond = misses - nodes;
    return beyond < 0 || beyond % period >= nodes
        ? 0
        : Math.min(maxMillis, (long) Math.scalb((double) firstMillis, beyond / period));
  }
}
