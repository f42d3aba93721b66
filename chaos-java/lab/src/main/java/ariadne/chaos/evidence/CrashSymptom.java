package ariadne.chaos.evidence;

/**
 * What went wrong when a program was started on a state.
 *
 * @param quote the program's own words, or the key that was wrong; may be empty
 * @param number how many keys were wrong, the exit code, or the seconds that the lab waited
 */
public record CrashSymptom(SymptomKind kind, String quote, int number) {
  /** The step of a recovery that failed. */
  public enum SymptomKind {
    EXITS,
    NOT_AVAILABLE,
    READ_FAILS,
    LOST_WRITES,
    FOREIGN_VALUE,
    PARTIAL_TRANSACTION,
    WRITE_FAILS,
    /** After the recovery, a write, a kill and another start, the data is different. */
    CHANGES_AFTER_RECOVERY,
    /** The recovery succeeds, but not the start after the next kill. */
    EXITS_AFTER_RECOVERY,
    CHECK_FAILS,
    CHECK_HANGS,
    /** The running program stopped answering after a failed call. */
    STALLS
  }

  /** Whether the lab gave up waiting, so that more time might have helped. */
  public boolean isTimeout() {
    return switch (kind) {
      case NOT_AVAILABLE, CHECK_HANGS, READ_FAILS, WRITE_FAILS -> true;
      default -> false;
    };
  }
}
