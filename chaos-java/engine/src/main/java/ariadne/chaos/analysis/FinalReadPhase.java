package ariadne.chaos.analysis;

/**
 * What the history does not say about the final reads.
 *
 * @param startNanos reads that began earlier are not final
 * @param reappeared acknowledged writes that were missing at first, and appeared later
 */
public record FinalReadPhase(long startNanos, long reappeared) {
  /** The test ended without final reads. */
  public static final FinalReadPhase NONE = new FinalReadPhase(Long.MAX_VALUE, 0);
}
