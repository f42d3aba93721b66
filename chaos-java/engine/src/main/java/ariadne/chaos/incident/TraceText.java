package ariadne.chaos.incident;

import ariadne.chaos.incident.TraceScanner.TraceStyle;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The essentials of a stack trace.
 *
 * @param source the innermost frame outside the runtime's library, as FILE:LINE; may be empty
 */
record TraceText(String message, String source) {
  private static final String CAUSE = "Caused by: ";
  private static final Pattern FRAME =
      Pattern.compile("\\s++at (?:[^\\s(]++\\(|.*(?:[a-z>\\]]:\\d+:\\d+|<anonymous>))");
  private static final Pattern PYTHON_FRAME = Pattern.compile("File \"([^\"]+)\", line (\\d+)");

  /** C++ programs may name the function between the file and the line. */
  private static final Pattern PLACE =
      Pattern.compile("(?<![^\\s(])([^\\s(]+?)(?::~?\\w++\\(\\))?:(\\d+)(?::\\d+)?(?:[)\\s]|:?$)");

  private static final Pattern RUST_PLACE = Pattern.compile(" (\\S+):(\\d+):\\d+:?$");
  private static final Pattern RUNTIME =
      Pattern.compile(
          "at (?:java|javax|jdk|sun|kotlin|scala|clojure)\\.|[ (]node:"
              + "|/lib/python[\\d.]+/(?!\\w+-packages)|\"<frozen "
              + "|(?:/src/|^\\t)(?:runtime|internal|net|log|sync)/|/go.uber.org/zap");

  private static final Pattern CONNECTION =
      Pattern.compile(
          "(?i)connection ?(?:refused|reset|aborted)|broken ?pipe|ECONN|EPIPE|timed out"
              + "|connectexception|sockettimeout|no route to host|RemoteDisconnected");

  /** Whether it is about a broken connection, as is normal under faults. */
  boolean isOfConnection() {
    return CONNECTION.matcher(message).find();
  }

  /** Whether an indented line that begins with "at" names a place in a program. */
  static boolean isFrame(String line) {
    return FRAME.matcher(line).lookingAt();
  }

  /**
   * @param messageLine the line of the trace that has its message
   */
  static TraceText of(TraceStyle style, String messageLine, List<String> lines) {
    return switch (style) {
      case PYTHON -> new TraceText(messageLine, source(lines.reversed(), PYTHON_FRAME));
      case RUST -> new TraceText(messageLine, source(lines.subList(0, 1), RUST_PLACE));
      case GO -> new TraceText(messageLine, source(afterLast(lines, "panic("), PLACE));
      case AT_FRAMES -> {
        String root = source(afterLast(lines, CAUSE), PLACE);
        yield new TraceText(
            lines.reversed().stream()
                .filter(it -> it.startsWith(CAUSE))
                .findFirst()
                .map(it -> it.substring(CAUSE.length()))
                .orElse(messageLine)
                .replaceFirst("^Exception in thread \"[^\"]*\" ", ""),
            root.isEmpty() ? source(frames(lines), PLACE) : root);
      }
    };
  }

  /** The frames below the last line with this beginning, or else all frames. */
  private static List<String> afterLast(List<String> lines, String beginning) {
    return frames(
        lines.reversed().stream().takeWhile(it -> !it.startsWith(beginning)).toList().reversed());
  }

  private static List<String> frames(List<String> lines) {
    return lines.stream()
        .filter(it -> it.startsWith("\t") || it.stripLeading().startsWith("at "))
        .toList();
  }

  private static String source(List<String> frames, Pattern place) {
    return Stream.concat(frames.stream().filter(it -> !RUNTIME.matcher(it).find()), frames.stream())
        .map(place::matcher)
        .filter(Matcher::find)
        .findFirst()
        .map(it -> it.group(1).substring(it.group(1).lastIndexOf('/') + 1) + ":" + it.group(2))
        .orElse("");
  }

  /** Equal for traces of one kind from one place, whatever values their messages contain. */
  String identity() {
    boolean hasType = message.matches("[\\w.$]+(:.*)?");
    return source.isEmpty()
        ? message.replaceAll("\\d+", "")
        : source + (hasType ? message.replaceFirst(":.*", "") : "");
  }
}
