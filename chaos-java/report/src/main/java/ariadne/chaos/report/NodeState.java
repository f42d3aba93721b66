package ariadne.chaos.report;

/**
 * The status that a node reported at one time.
 *
 * @param id of the member; a replaced node has a new one
 * @param process id of the operating system; a restarted node has a new one
 * @param timeNanos time of the test when the status was requested
 * @param leads the ballot under which it leads, or {@link #NO_BALLOT}
 * @param promised ballot, as {@code epoch.round.node}
 * @param applied height
 * @param offsetMillis its wall clock minus the correct time
 */
public record NodeState(
    String node,
    int id,
    long process,
    long timeNanos,
    String leads,
    String promised,
    long decided,
    long applied,
    String tipHash,
    String stateHash,
    long offsetMillis) {
  public static final String NO_BALLOT = "0.0.0";

  public boolean leading() {
    return !leads.equals(NO_BALLOT);
  }

  /** Whether a ballot is lower than another; both as {@code epoch.round.node}. */
  public static boolean isLower(String ballot, String other) {
    String[] a = ballot.split("\\.");
    String[] b = other.split("\\.");
    for (int i = 0; i < 3; i++) {
      int c = Long.compare(Long.parseLong(a[i]), Long.parseLong(b[i]));
      if (c != 0) {
        return c < 0;
      }
    }
    return false;
  }
}
