package ariadne.chaos.logs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds in a log why a program ended, or why it does not serve. It knows what runtimes print when
 * they give up, the words of levels, and the lines of neighbour programs that go on.
 */
public final class LogReason {
  private static final int MAX_CHARS = 300;

  /** How much a line tells, the least first. */
  private enum Weight {
    LAST_LINE,
    COMPLAINT,
    ERROR,
    FATAL,
    END
  }

  private record LoggedReason(Weight weight, String text) {}

  /**
   * Lines below an error that say where it happened, and not what. Most are indented; but an
   * indented line that begins with a date is an entry of its own.
   */
  public static final Pattern FRAME =
      Pattern.compile(
          "\\s(?!\\s*\\d{4}[-/]\\d\\d).*|goroutine \\d+ .*|[\\w./*()-]+\\(.*\\)|created by .*"
              + "|exit status \\d+|note: .*|stack backtrace:"
              + "|Node\\.js v.*|\\[signal .*|Aborted.*|\\.\\.\\. \\d+ more");

  /** The number of the process, as Redis, PostgreSQL and syslog put it before the text. */
  private static final Pattern SPEAKER =
      Pattern.compile("(\\d{1,7}):[XCSM] .*|.{0,60}?\\[(\\d{1,7})\\][: ].*");

  private static final Pattern THREAD_END = Pattern.compile("Exception in thread \"[^\"]*\" (.+)");

  private static final Pattern GO_END = Pattern.compile("(?:panic|fatal error|Fatal error): (.+)");
  private static final Pattern RUST_END =
      Pattern.compile("thread '.*' (?:\\(\\d+\\) )?panicked at (?:'(.*)', )?\\S+:\\d+:\\d+:?");
  private static final Pattern NATIVE_END =
      Pattern.compile(
          "(.*(?:Assertion .* failed|Segmentation fault|SIGSEGV|core dumped|init terminating in"
              + "|Kernel pid terminated|Out of memory|Killed).*)");
  private static final Pattern WHAT = Pattern.compile("\\s*what\\(\\):\\s+(.+)");

  /** An exception with its name, as Java, Python and JavaScript print it. */
  private static final Pattern EXCEPTION =
      Pattern.compile(
          "(?:Uncaught )?((?:[\\w$]+\\.)*+[A-Z][\\w$]*(?:Exception|Error|Exit)(?::.*)?)");

  private static final String CAUSE = "Caused by: ";
  private static final String TRACEBACK = "Traceback (most recent call last):";

  private static final Pattern FATAL =
      Pattern.compile(
          "(?:.*?(?:\\b(?:FATAL|PANIC|CRITICAL|SEVERE|EMERG|ALERT|CRIT)\\b|\\[(?:emerg|alert|crit"
              + "|critical|fatal|panic)\\]|\\blevel=(?:fatal|panic|critical))|F\\d{4} )"
              + "[]:\\s|-]*(.+)");
  private static final Pattern JSON_FATAL =
      Pattern.compile(
          "\\{.*\"(?:level|severity|s)\":\\s*\"(?i:fatal|panic|dpanic|critical|F)\".*\\}");
  private static final Pattern JSON_ERROR =
      Pattern.compile("\\{.*\"(?:level|severity|s)\":\\s*\"(?i:error|E)\".*\\}");

  /** Repeated groups must be possessive, or the matcher recurses for each repetition. */
  private static final Pattern JSON_TEXT =
      Pattern.compile("\"(?:msg|message|error|err)\":\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"");

  /** Of Redis, which has one mark for warnings and for its last words. */
  private static final Pattern REDIS = Pattern.compile("\\d+:[CSM] .{10,40}? # (.+)");

  private static final Pattern ERROR =
      Pattern.compile(
          "(?:.*?(?:\\bERROR\\b|\\[error\\]|\\blevel=error|\\berror:|\\bError:)|E\\d{4} )"
              + "[]:\\s|-]*(.+)");

  /** What sound programs log at such a level, or what others did to them. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?i).*(?:the database system is (?:starting|shutting|in recovery|not yet)|terminating"
              + " connection|overcommit|transparent huge|bye bye|^[-+][a-z]|redis is"
              + " starting|server initialized|configuration loaded|^warning: |redis"
              + " version|connection refused|connection reset|broken"
              + " ?pipe|connectexception|connection with (?:master|replica)|no route to"
              + " host|sockettimeout|sync with master|socket for sync|aborted replication|sentinel"
              + " id is|diskless).*");

  private final List<String> lines;
  private final List<LoggedReason> reasons = new ArrayList<>();

  private LogReason(List<String> lines) {
    this.lines = lines;
  }

  /**
   * The line that says it, without time and level; else the last one.
   *
   * @param log since the last start
   * @param isNeighbour whether the process of this number is a program that goes on beside the one
   *     that failed
   * @return empty if nothing was logged
   */
  public static String of(Collection<String> log, LongPredicate isNeighbour) {
    return find(log, isNeighbour).map(LoggedReason::text).orElse("");
  }

  /** The same, but empty unless the program said that it failed. */
  public static String ofFailure(Collection<String> log, LongPredicate isNeighbour) {
    return find(log, isNeighbour)
        .filter(reason -> reason.weight != Weight.LAST_LINE)
        .map(LoggedReason::text)
        .orElse("");
  }

  /** Whether the program said that it can't go on. */
  public static boolean tellsOfAnEnd(Collection<String> log) {
    return find(log, pid -> false)
        .filter(reason -> reason.weight.compareTo(Weight.FATAL) >= 0)
        .isPresent();
  }

  private static Optional<LoggedReason> find(Collection<String> log, LongPredicate isNeighbour) {
    List<String> plain =
        log.stream()
            .map(line -> line.replaceAll("\\x1b\\[[\\d;]*m", "").stripTrailing())
            .filter(line -> !line.isEmpty())
            .toList();
    List<String> own = plain.stream().filter(line -> !speaks(line, isNeighbour)).toList();
    LogReason search = new LogReason(own.isEmpty() ? plain : own);
    search.look();
    Set<Weight> found = new HashSet<>();
    search.reasons.forEach(reason -> found.add(reason.weight));
    // The first one of its weight: what failed later often failed for that.
    return found.stream()
        .max(Weight::compareTo)
        .flatMap(
            most -> search.reasons.stream().filter(reason -> reason.weight == most).findFirst());
  }

  private static boolean speaks(String line, LongPredicate isNeighbour) {
    Matcher speaker = SPEAKER.matcher(line);
    return speaker.matches()
        && isNeighbour.test(
            Long.parseLong(speaker.group(1) == null ? speaker.group(2) : speaker.group(1)));
  }

  private void look() {
    for (int i = 0; i < lines.size(); i++) {
      lookAt(i);
    }
    lines.reversed().stream()
        .filter(line -> !FRAME.matcher(line).matches())
        .findFirst()
        .or(() -> lines.isEmpty() ? Optional.empty() : Optional.of(lines.getLast()))
        .ifPresent(line -> add(Weight.LAST_LINE, line));
  }

  private void lookAt(int i) {
    String line = lines.get(i);
    Matcher thread = THREAD_END.matcher(line);
    Matcher go = GO_END.matcher(line);
    Matcher rust = RUST_END.matcher(line);
    Matcher what = WHAT.matcher(line);
    if (thread.matches()) {
      add(Weight.END, rootCause(i, thread.group(1)));
    } else if (go.matches()) {
      add(Weight.END, go.group(1));
    } else if (rust.matches()) {
      add(Weight.END, rust.group(1) != null ? rust.group(1) : next(i));
    } else if (what.matches()) {
      add(Weight.END, what.group(1));
    } else if (NATIVE_END.matcher(line).matches()) {
      add(Weight.FATAL, line);
    } else if (line.endsWith(TRACEBACK)) {
      add(Weight.END, pythonException(i));
    } else if (EXCEPTION.matcher(line).matches() && isFrame(next(i))) {
      add(weightOfException(i), rootCause(i, line));
    } else {
      lookAtLevel(i, line);
    }
  }

  private void lookAtLevel(int i, String line) {
    if (JSON_FATAL.matcher(line).matches()) {
      add(Weight.FATAL, jsonText(line));
      return;
    } else if (JSON_ERROR.matcher(line).matches()) {
      add(Weight.COMPLAINT, jsonText(line));
      return;
    }
    Matcher fatal = FATAL.matcher(line);
    Matcher redis = REDIS.matcher(line);
    Matcher error = ERROR.matcher(line);
    if (fatal.matches()) {
      add(Weight.FATAL, rootCause(i, fatal.group(1)));
    } else if (redis.matches()) {
      add(Weight.ERROR, redis.group(1));
    } else if (error.matches() && !FRAME.matcher(line).matches()) {
      add(Weight.COMPLAINT, rootCause(i, error.group(1)));
    }
  }

  /** What others did to a program, or it says at each start, weighs no more than its last line. */
  private void add(Weight weight, String text) {
    String stripped = text.strip();
    if (!stripped.isEmpty() && (weight == Weight.LAST_LINE || !HARMLESS.matcher(text).matches())) {
      reasons.add(
          new LoggedReason(
              weight,
              stripped.length() <= MAX_CHARS
                  ? stripped
                  : stripped.substring(0, MAX_CHARS) + "..."));
    }
  }

  /** One that a program logged and survived may be an everyday matter. */
  private Weight weightOfException(int i) {
    String before = i == 0 ? "" : lines.get(i - 1);
    return FATAL.matcher(before).matches()
        ? Weight.END
        : ERROR.matcher(before).matches() ? Weight.ERROR : Weight.COMPLAINT;
  }

  private String next(int i) {
    return i + 1 < lines.size() ? lines.get(i + 1) : "";
  }

  private static boolean isFrame(String line) {
    return line.matches("\\s+at .*");
  }

  /** The last cause below an exception of Java has the reason of all others. */
  private String rootCause(int from, String exception) {
    String cause = exception;
    for (int i = from + 1; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.startsWith(CAUSE)) {
        cause = line.substring(CAUSE.length());
      } else if (!FRAME.matcher(line).matches()) {
        break;
      }
    }
    return cause;
  }

  /** The exception stands below its frames. Empty if the program handled it, and then another. */
  private String pythonException(int from) {
    for (int i = from + 1; i < lines.size(); i++) {
      if (!lines.get(i).startsWith(" ")) {
        return next(i).startsWith("During handling of the above exception") ? "" : lines.get(i);
      }
    }
    return "";
  }

  private static String jsonText(String line) {
    List<String> texts = new ArrayList<>();
    Matcher text = JSON_TEXT.matcher(line);
    while (text.find()) {
      texts.add(text.group(1).replace("\\\"", "\"").replaceAll("\\\\[nt]", " "));
    }
    return texts.isEmpty() ? line : String.join(": ", texts);
  }
}
