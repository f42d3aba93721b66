package ariadne.chaos.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the lines of an inventory into words, and reads their values, as Ansible does. */
final class InventoryWords {
  /** A text as Python writes it. */
  private static final Pattern PYTHON_TEXT =
      Pattern.compile("'((?:[^'\\\\]|\\\\[^xuUN])*+)'|\"((?:[^\"\\\\]|\\\\[^xuUN])*+)\"");

  private static final Pattern PYTHON_NUMBER = Pattern.compile("[+-]?(0+|[1-9]\\d*(?:_\\d+)*+)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3]?[0-7]{1,2}|.)");
  private static final Pattern COMMENT = Pattern.compile("\\s*(?:#.*)?");

  private static final Pattern PART =
      Pattern.compile("'([^']*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\"|\\\\(.)");
  private static final Pattern WORD =
      Pattern.compile("\\G\\s*+((?:" + PART.pattern() + "|[^\\s'\"\\\\#])++)");

  private InventoryWords() {}

  /**
   * Splits a line at spaces outside of quotes. A # outside of quotes ends it, also inside a word.
   *
   * @throws IllegalArgumentException for a quote that is never closed
   */
  static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(line);
    int end = 0;
    while (word.find()) {
      words.add(PART.matcher(word.group(1)).replaceAll(InventoryWords::unquoted));
      end = word.end();
    }
    String rest = line.substring(end).strip();
    if (!COMMENT.matcher(rest).matches()) {
      throw new IllegalArgumentException(
          rest.equals("\\")
              ? "nothing follows the last \\"
              : "the quote " + rest.charAt(0) + " is never closed");
    }
    return words;
  }

  private static String unquoted(MatchResult part) {
    // Between double quotes, a backslash escapes only a quote or another backslash.
    String text =
        part.group(2) != null
            ? part.group(2).replaceAll("\\\\([\"\\\\])", "$1")
            : Objects.requireNonNullElse(part.group(1), part.group(3));
    return Matcher.quoteReplacement(text);
  }

  /** The text of a value. Ansible reads texts and numbers as Python does, all else as it stands. */
  static String value(String written) {
    String text = written.strip();
    Matcher number = PYTHON_NUMBER.matcher(text);
    if (number.lookingAt() && COMMENT.matcher(text.substring(number.end())).matches()) {
      return number.group().replaceAll("[+_]", "").replaceFirst("^-?0+$", "0");
    }
    StringBuilder value = new StringBuilder();
    Matcher part = PYTHON_TEXT.matcher(text);
    int end = 0;
    while (part.find() && text.substring(end, part.start()).isBlank()) {
      value.append(part.group(1) == null ? part.group(2) : part.group(1));
      end = part.end();
    }
    return end > 0 && COMMENT.matcher(text.substring(end)).matches()
        ? ESCAPE.matcher(value).replaceAll(InventoryWords::unescaped)
        : written;
  }

  private static String unescaped(MatchResult escape) {
    boolean isKnown = escape.group(1).matches("[ntrbf\\\\'\"]|[0-7]+");
    return Matcher.quoteReplacement(isKnown ? escape.group().translateEscapes() : escape.group());
  }
}
