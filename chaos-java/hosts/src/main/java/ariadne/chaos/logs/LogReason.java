package ariadne.chaos.logs;

import ariadne.chaos.secrets.Secrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses the message that explains why a program exited, or why it is unavailable.
 *
 * <p>An exit is explained by the last error, because the program survived the earlier ones. A
 * program that still runs is explained by the first of its most severe errors.
 */
public final class LogReason {
  private static final int MAX_CHARS = 300;
  private static final String CAUSED_BY = "Caused by: ";

  /** A program that logs so many routine lines after an error has survived it. */
  private static final int SURVIVAL_LINES = 5;

  /** The same for a fatal error, after which a program may log a long shutdown. */
  private static final int FATAL_SURVIVAL_LINES = 50;

  /** The number of the process, as Redis, PostgreSQL and syslog put it before the text. */
  private static final Pattern SPEAKER =
      Pattern.compile("(\\d{1,7}):[XCSM] .*|.{0,60}?\\[(\\d{1,7})\\][: ].*");

  private static final Pattern PANIC_PREFIX =
      Pattern.compile(
          "^(?:panic: |fatal error: |==\\d+== ?ERROR: |thread '.*' panicked at '(.*)', \\S+$)");

  /** A shell's notice that a signal ended its child. */
  private static final Pattern SIGNAL =
      Pattern.compile(
          "(?:.*: +\\d+ )?(Aborted|Killed|Segmentation fault|Bus error|Illegal instruction"
              + "|Floating point exception)(?: *\\(core dumped\\).*| {2}.*)?");

  /** Correct programs log these at the level of an error. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?i)the database system is (?:starting|shutting|in recovery|not yet)"
              + "|terminating connection|overcommit|transparent huge|bye bye|^[-+][a-z]"
              + "|redis is starting|server initialized|configuration loaded|^warning: "
              + "|redis version|connection with (?:master|replica)|sync with master"
              + "|socket for sync|aborted replication|sentinel id is|diskless");

  /** A message that begins with one of some verbs, and gives no cause. */
  private static final String ANNOUNCEMENT =
      "(?i)(?:^|[:\\]-] *)(?:\\w+ ){0,2}(?:%s)\\b(?!.*(?:: |because|due to|, ))";

  private static final Pattern SHUTDOWN =
      Pattern.compile(
          ANNOUNCEMENT.formatted("(?:good)?bye|exit(?:ing|ed)?|shut(?:ting)? ?down|aborting$")
              + "|^usage\\b|--help");

  /** Programs log these while they shut down, but also in normal operation. */
  private static final Pattern CLEANUP =
      Pattern.compile(ANNOUNCEMENT.formatted("stopp(?:ing|ed)|closing|cleaning up|terminating"));

  /** Failures of Rust and MongoDB that only pass on an earlier one. */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("PoisonError|Any \\{ \\.\\. }|JoinError|aborting after \\w+\\(\\)");

  private static final Pattern FAILURE =
      Pattern.compile(
          "(?i)\\b(?:can(?:not|'t)|could(?: not|n't)|unable|fail(?:ed|ure)|error|invalid|corrupt"
              + "|unexpected|mismatch|no such|denied|refused|already in use|no space)");

  private final List<LogEntry> errors = new ArrayList<>();

  /** The best explanation of an exit so far. */
  private LogEntry cause = new LogEntry(LogSeverity.DECORATION, "");

  private int linesSinceCause;
  private boolean isShuttingDown;
  private LogEntry lastLine = cause;

  private String signal = "";

  private final List<LogTrace> traces = new ArrayList<>();

  /**
   * @param log the lines since the program's start
   * @param isNeighbour whether a pid belongs to another program, which shares the log and runs on
   */
  LogReason(Collection<String> log, LongPredicate isNeighbour) {
    List<String> own = log.stream().filter(line -> !speaks(line, isNeighbour)).toList();
    LogReader reader = new LogReader(this::addLine, this::addTrace);
    long number = 0;
    for (String line : own.isEmpty() ? log : own) {
      reader.accept(number++, line);
    }
    reader.finish();
    // Under slog, Go's log.Fatal has the level INFO.
    if (!isShuttingDown
        && !cause.severity().isAtLeast(linesSinceCause > 1 ? LogSeverity.FATAL : LogSeverity.SEVERE)
        && lastLine.severity() != LogSeverity.DEBUG
        && !(cause.severity().isAtLeast(LogSeverity.ERROR)
            && LogEntry.isOfConnection(lastLine.message()))
        && FAILURE.matcher(lastLine.message()).find()
        && !HARMLESS.matcher(lastLine.message()).find()) {
      blame(new LogEntry(LogSeverity.ERROR, lastLine.message()));
    }
  }

  /** The reason of an exit, or else the last message. Empty if nothing was logged. */
  public static String of(Collection<String> log, LongPredicate isNeighbour) {
    return text(new LogReason(log, isNeighbour).exit());
  }

  /** The worst error of a program that has not exited. Empty if it logged none. */
  public static String ofFailure(Collection<String> log, LongPredicate isNeighbour) {
    return text(new LogReason(log, isNeighbour).failure());
  }

  /** The same among the errors whose messages pass a test. */
  public static String ofFailureAmong(Collection<String> log, Predicate<String> counts) {
    LogReason reason = new LogReason(log, pid -> false);
    reason.errors.removeIf(it -> !counts.test(text(it)));
    return text(reason.failure());
  }

  /** The messages of all errors, as a reason quotes them. */
  public static List<String> errors(Collection<String> log) {
    return new LogReason(log, pid -> false).errors.stream().map(LogReason::text).toList();
  }

  /** The message of the last stack trace. */
  public static Optional<String> ofLastTrace(Collection<String> log) {
    return new LogReason(log, pid -> false)
        .traces.reversed().stream()
            .findFirst()
            .map(trace -> text(new LogEntry(LogSeverity.ERROR, trace.message())));
  }

  /** The last trace with which a runtime ends a program with this exit code, if the log has one. */
  public static Optional<LogTrace> ofCrash(
      Collection<String> log, LongPredicate isNeighbour, int exitCode) {
    // A trace may only pass on an earlier one.
    return new LogReason(log, isNeighbour)
        .traces.reversed().stream()
            .filter(it -> it.explainsExit(exitCode))
            .min(
                Comparator.comparing(LogTrace::mayBeCaught)
                    .thenComparing(it -> CONSEQUENCE.matcher(it.message()).find()));
  }

  static String text(LogEntry entry) {
    String text = Secrets.maskLog(entry.message()).strip().replaceFirst("^\"([^\"]+)\"$", "$1");
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "...";
  }

  /** The severity says how certain the reason is, for a comparison with the node's other logs. */
  LogEntry exit() {
    if (cause.severity().isAtLeast(LogSeverity.FATAL)) {
      return cause;
    }
    boolean isCurrent = cause.severity().isAtLeast(LogSeverity.UNLABELLED) && linesSinceCause == 0;
    // A program aborts itself, and usually says why. The other signals take it by surprise.
    if (signal.equals("Aborted") ? !isCurrent : !signal.isEmpty()) {
      return new LogEntry(
          signal.equals("Aborted") ? LogSeverity.ROUTINE : LogSeverity.SEVERE, signal);
    }
    return cause.severity().isAtLeast(LogSeverity.ERROR)
        ? new LogEntry(isCurrent ? LogSeverity.ERROR : LogSeverity.UNLABELLED, cause.message())
        : cause;
  }

  LogEntry failure() {
    return errors.stream()
        .filter(it -> !LogEntry.isOfConnection(it.message()))
        .reduce((first, later) -> first.severity().isAtLeast(later.severity()) ? first : later)
        .orElse(new LogEntry(LogSeverity.DECORATION, ""));
  }

  /** The last message, unless a trace follows it. */
  LogEntry lastLine() {
    return lastLine;
  }

  private static boolean speaks(String line, LongPredicate isNeighbour) {
    Matcher speaker = SPEAKER.matcher(LogLine.uncoloured(line));
    return speaker.matches()
        && isNeighbour.test(
            Long.parseLong(speaker.group(1) == null ? speaker.group(2) : speaker.group(1)));
  }

  private void addLine(LogLine line) {
    Matcher notice = SIGNAL.matcher(line.text());
    LogEntry entry = LogEntry.of(line.text());
    if (notice.matches()) {
      signal = notice.group(1);
      errors.add(new LogEntry(LogSeverity.FATAL, signal));
    } else if (line.begins(CAUSED_BY)) {
      addDetail(LogSeverity.ERROR, line.text().substring(CAUSED_BY.length()));
    } else if (entry.severity() != LogSeverity.DECORATION) {
      lastLine = entry;

      add(
          entry.severity().isAtLeast(LogSeverity.ERROR) && HARMLESS.matcher(entry.message()).find()
              ? new LogEntry(LogSeverity.ROUTINE, entry.message())
              : entry);
    } else if (cause.severity() == LogSeverity.DECORATION) {
      cause = entry;
    }
  }

  private void addTrace(LogTrace trace) {
    LogSeverity severity = trace.format.severity(trace);
    String message = PANIC_PREFIX.matcher(trace.message()).replaceFirst("$1");
    if (trace.format == TraceFormat.NATIVE || message.startsWith("{")) {
      message = LogEntry.of(message).message();
    }
    traces.add(trace);
    addDetail(severity, message);
  }

  private boolean endsWithError() {
    return !errors.isEmpty() && errors.getLast().equals(lastLine);
  }

  /** A logger prints an exception below its own line, which has the level and less detail. */
  private void addDetail(LogSeverity own, String message) {
    LogSeverity severity = own;
    if (endsWithError() && own.isAtLeast(LogSeverity.ERROR)) {
      severity = severity == LogSeverity.FATAL ? LogSeverity.SEVERE : severity; // It was caught.
      severity = severity.isAtLeast(lastLine.severity()) ? severity : lastLine.severity();
      errors.removeLast();
    }
    lastLine = new LogEntry(LogSeverity.DECORATION, "");
    add(new LogEntry(severity, message));
  }

  private void add(LogEntry entry) {
    signal = "";
    if (entry.severity().isAtLeast(LogSeverity.ERROR)) {
      errors.add(entry);
    }
    if (cause.severity().isAtLeast(LogSeverity.SEVERE)
        && CONSEQUENCE.matcher(entry.message()).find()) {
      isShuttingDown = true;
    } else if (announces(SHUTDOWN, entry)) {
      isShuttingDown = cause.severity().isAtLeast(LogSeverity.ERROR);
    } else if (!announces(CLEANUP, entry) && supersedes(entry)) {
      blame(entry);
    } else {
      linesSinceCause++;
    }
  }

  /** The words before an announcement may be its cause, as in "lost quorum: exiting". */
  private boolean announces(Pattern announcement, LogEntry entry) {
    Matcher words = announcement.matcher(entry.message());
    boolean hasCause =
        cause.severity().isAtLeast(LogSeverity.ERROR) || FAILURE.matcher(cause.message()).find();
    return cause.severity().isAtLeast(LogSeverity.UNLABELLED)
        && cause.severity().isAtLeast(entry.severity())
        && words.find()
        && (words.start() == 0
            || words.group().equals("--help")
            || (hasCause && !FAILURE.matcher(entry.message()).region(0, words.start()).find()));
  }

  private boolean supersedes(LogEntry entry) {
    LogSeverity severity = entry.severity();
    if (cause.severity() == LogSeverity.CRASH || severity == LogSeverity.CRASH) {
      return severity == LogSeverity.CRASH;
    } else if (severity == LogSeverity.FATAL) {
      return true;
    } else if (cause.severity() == LogSeverity.FATAL) {
      return !isShuttingDown
          && linesSinceCause > 0
          && (isFailure(entry) || linesSinceCause >= FATAL_SURVIVAL_LINES);
    } else if (isShuttingDown) {
      return isFailure(entry);
    }
    return !cause.severity().isAtLeast(LogSeverity.ERROR)
        || linesSinceCause >= SURVIVAL_LINES
        || (severity.isAtLeast(LogSeverity.UNLABELLED)
            && !LogEntry.isOfConnection(entry.message()));
  }

  private static boolean isFailure(LogEntry entry) {
    return (entry.severity().isAtLeast(LogSeverity.ERROR)
            || (entry.severity() == LogSeverity.UNLABELLED
                && FAILURE.matcher(entry.message()).find()))
        && !LogEntry.isOfConnection(entry.message());
  }

  private void blame(LogEntry entry) {
    cause = entry;
    linesSinceCause = 0;
    isShuttingDown = false;
  }
}
