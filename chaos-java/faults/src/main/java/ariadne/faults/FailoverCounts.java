package ariadne.faults;

/**
 * The observations of the failover pace.
 *
 * @param isolations how often a minority was isolated
 * @param recoveries after how many of those the other nodes acknowledged a new write
 * @param slowestMillis the longest time until such a write
 * @param failovers how many isolations showed a sign of a failover; see {@link FailoverSigns}
 * @param longestMillis the length of the longest isolation
 * @param typicalMillis the median time of the latest failovers; 0 if none was measured
 * @param hungMillis the longest time without a write during which the cluster hung; 0 if it never
 *     did
 */
public record FailoverCounts(
    int isolations,
    int recoveries,
    long slowestMillis,
    int failovers,
    long longestMillis,
    long typicalMillis,
    long hungMillis) {
  /** The counts of a test at another pace. */
  public static final FailoverCounts NONE = new FailoverCounts(0, 0, 0, 0, 0, 0, 0);
}
