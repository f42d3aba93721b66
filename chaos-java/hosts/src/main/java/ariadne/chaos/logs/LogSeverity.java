package ariadne.chaos.logs;

/** How strongly a part of a log indicates that its program failed, the weakest first. */
enum LogSeverity {
  /** A banner, a separator, or a continuation line. */
  DECORATION,
  DEBUG,
  /** Information or a warning. */
  ROUTINE,
  /** A line without a level, which may mean anything. */
  UNLABELLED,
  ERROR,
  /** At least a thread has failed. */
  SEVERE,
  /** The program called it fatal, but may have continued. */
  FATAL,
  /** The runtime or the logger ends the program after this. */
  CRASH;

  boolean isAtLeast(LogSeverity other) {
    return compareTo(other) >= 0;
  }
}
