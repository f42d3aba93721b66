package ariadne.chaos.analysis;

/**
 * What the history does not say about the final reads.
 *
 * @param startNanos reads that began earlier are not final
 * @param reappeared acknowledged writes that were missing at first, and appeared later
 * @param extent how much of the phase took place
 */
public record FinalReadPhase(long startNanos, long reappeared, ReadExtent extent) {
  /** The test ended without final reads. */
  public static final FinalReadPhase NONE = new FinalReadPhase(Long.MAX_VALUE, 0);

  public static final FinalReadPhase SKIPPED =
      new FinalReadPhase(Long.MAX_VALUE, 0, ReadExtent.SKIPPED);

  /** A test leaves out reads only after a proved failure, or after Ctrl-C. */
  public enum ReadExtent {
    WHOLE,
    /** Missing writes were not read again, so they do not count as lost. */
    ONCE,
    /** The test stopped at its first failure, or was cut short. */
    SKIPPED
  }

  public FinalReadPhase(long startNanos, long reappeared) {
    this(startNanos, reappeared, ReadExtent.WHOLE);
  }

  boolean hasBegun() {
    return startNanos != Long.MAX_VALUE;
  }

  /** A write is lost if no read since this time shows it. */
  long lossNanos() {
    return extent == ReadExtent.WHOLE ? startNanos : Long.MAX_VALUE;
  }
}
