package ariadne.chaos.logs;

import java.util.regex.Pattern;

/** How likely a log line is to explain a failure, judging by its text alone. */
public enum LineRelevance {
  /** A line at the level DEBUG or TRACE. */
  VERBOSE,
  ORDINARY,
  /** The node replaces or discards state, as when it restores a snapshot. */
  NOTABLE;

  /** Words within a path do not count. */
  private static final Pattern REPLACES_STATE =
      Pattern.compile(
          "(?i)(?<!failed to )(?<![\\w/.-])"
              + "(?:(?:restor|install|load|appl[iy])\\w* (?:\\S+ ){0,3}snapshot"
              + "|snapshot (?:\\S+ )?(?:restor|install|load|appli)|truncat(?:es|ed|ing)\\b)");

  public static LineRelevance of(String line) {
    if (REPLACES_STATE.matcher(line).find()) {
      return NOTABLE;
    }
    return LogEntry.of(line).severity() == LogSeverity.DEBUG ? VERBOSE : ORDINARY;
  }
}
