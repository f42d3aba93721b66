package ariadne.chaos.logs;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The level and the message of a line, in the common text, logfmt and JSON layouts. */
record LogEntry(LogSeverity severity, String message) {
  private static final String LEVELS =
      "TRACE|TRC|DEBUG|DEBU|DBG|FINE|FINER|FINEST|INFO|INF|NOTICE|NOTE|WARNING|WARN|WRN"
          + "|ERROR|ERRO|ERR|SEVERE|FATAL|FATA|FTL|CRITICAL|CRIT|EMERG|ALERT|PANIC|DPANIC";

  /** Each alternative captures a level: a word, or the mark of PostgreSQL, glog or Redis. */
  private static final Pattern LEVEL =
      Pattern.compile(
          ("(?:\\b(%1$s)\\b|[\\[\\t]((?i:%1$s)) *[]\\t]|^((?i:%1$s)):"
                  + "|\\b(LOG|DETAIL|HINT|STATEMENT|CONTEXT): |\\d ([DINWEC]) \\| "
                  + "|^([IWEF])\\d{4,8} [\\d:.]+ +\\w+ |^\\d+:[CSMX] .{10,40}? ([#*.-]) )"
                  + "[]:\\s|]*(?:- )?")
              .formatted(LEVELS));

  private static final int MAX_PREFIX_CHARS = 120;

  private static final Pattern LEVEL_FIELD =
      Pattern.compile(
          "(?:\"@?(?:level|levelname|severity|s)\":\\s*|\\b(?:level|lvl)=)"
              + "\"?([A-Za-z]+|[1-6]0)\\b");

  /** Repeated groups must be possessive, or the matcher recurses for each repetition. */
  private static final Pattern TEXT_FIELD =
      Pattern.compile(
          "(?:\"@?(?:msg|message|error|err)\":\\s*|\\b(?:msg|error|err)=)"
              + "(?:\"((?:[^\"\\\\]|\\\\.)*+)|(\\w\\S*))");

  private static final Pattern TIMESTAMP =
      Pattern.compile("^\\s*\\[?(?:\\d{4}[-/]\\d\\d[-/]\\d\\d[T ])?\\d\\d:\\d\\d:[\\d.,:+Z-]+]? +");
  private static final Pattern SENTENCE = Pattern.compile("[a-z]{2} [a-z]{2}");

  private static final Pattern DECORATION =
      Pattern.compile(
          "\\P{L}*|\\s.*|[*=-]{3}.*[*=-]{3}|exit status \\d+|Node\\.js v.*|\\(Use `node .*"
              + "|Found \\d+ data race.*|\\w+Sanitizer: reported .*|make(?:\\[\\d+])?: .*"
              + "|npm (?:ERR!|error).*|[\\w/.-]+\\.[\\w.*()]+|Caused by:|Stack backtrace:");

  /** Messages of runtimes and servers that end the program, whatever their level. */
  private static final Pattern CRASH =
      Pattern.compile(
          "^fatal runtime error: |^# +(?:SIG[A-Z]+ \\(|Internal Error)|Unrecoverable error, abort"
              + "|init terminating in|Kernel pid terminated|^FATAL ERROR: .*memory");

  private static final Pattern FATAL =
      Pattern.compile("^Fatal error|Assertion .* failed|SIGSEGV|Out of memory");
  private static final Pattern ERROR = Pattern.compile("(?:\\berror|Error|Exception):");

  private static final Pattern CONNECTION =
      Pattern.compile(
          "(?i)connection ?(?:refused|reset|aborted)|broken ?pipe|(?-i:ECONN|EPIPE)"
              + "|connectexception|sockettimeout|no route to host|RemoteDisconnected");

  static LogEntry of(String line) {
    Matcher field = LEVEL_FIELD.matcher(line);
    if (field.find() && TEXT_FIELD.matcher(line).find()) {
      return new LogEntry(severity(field.group(1)), fields(line));
    }
    String message = TIMESTAMP.matcher(line).replaceFirst("");
    Matcher level = LEVEL.matcher(line).region(0, Math.min(line.length(), MAX_PREFIX_CHARS));
    boolean hasLevel = level.find();
    if (DECORATION.matcher(message).matches()
        && !(hasLevel && message.stripLeading().startsWith(level.group()))) {
      return new LogEntry(LogSeverity.DECORATION, message);
    }
    LogSeverity severity =
        FATAL.matcher(message).find()
            ? LogSeverity.FATAL
            : ERROR.matcher(message).find() ? LogSeverity.ERROR : LogSeverity.UNLABELLED;
    if (hasLevel) {
      severity =
          severity(
              IntStream.rangeClosed(1, level.groupCount())
                  .mapToObj(level::group)
                  .filter(Objects::nonNull)
                  .findFirst()
                  .orElseThrow());
      if (level.end() < line.length()
          && !SENTENCE.matcher(line.substring(0, level.start())).find()) {
        message = line.substring(level.end());
      }
    }
    return new LogEntry(CRASH.matcher(line).find() ? LogSeverity.CRASH : severity, message);
  }

  /** The numbers are the levels of pino and Bunyan. */
  private static LogSeverity severity(String level) {
    return switch (level.toUpperCase(Locale.ROOT)) {
      case "TRACE",
          "TRC",
          "DEBUG",
          "DEBU",
          "DBG",
          "FINE",
          "FINER",
          "FINEST",
          "D",
          ".",
          "-",
          "10",
          "20" ->
          LogSeverity.DEBUG;
      case "ERROR", "ERRO", "ERR", "E", "#", "50" -> LogSeverity.ERROR;
      case "SEVERE" -> LogSeverity.SEVERE;
      case "FATAL", "FATA", "FTL", "F", "CRITICAL", "CRIT", "C", "EMERG", "ALERT", "DPANIC", "60" ->
          LogSeverity.FATAL;
      case "PANIC" -> LogSeverity.CRASH;
      default -> LogSeverity.ROUTINE;
    };
  }

  private static String fields(String line) {
    return TEXT_FIELD
        .matcher(line)
        .results()
        .map(it -> it.group(1) == null ? it.group(2) : it.group(1))
        .map(it -> it.replace("\\\"", "\"").replaceAll("\\\\[nt]", " "))
        .collect(Collectors.joining(": "));
  }

  static boolean isOfConnection(String message) {
    return CONNECTION.matcher(message).find();
  }
}
