package ariadne.chaos.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The words of a shell script. It accepts any text, and expands and executes nothing.
 *
 * @param commands the words of each simple command
 * @param texts the comments and here-documents
 */
public record ShellText(List<List<DecodedText>> commands, List<DecodedText> texts) {
  private static final char UNQUOTED = 0;
  private static final String BLANKS = " \t\r\n";
  private static final String ENDS_OF_WORD = " \t\n;&|()<>`";
  private static final Pattern END_OF_LINE = Pattern.compile("(?<!\\\\)\n");
  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?[ \\t]*['\"\\\\]?(\\w+)");

  public static ShellText of(String source) {
    ShellText script = new ShellText(new ArrayList<>(), new ArrayList<>());
    script.commands.add(new ArrayList<>());
    Matcher here = HERE_DOCUMENT.matcher(source).useTransparentBounds(true);
    String delimiter = null;
    for (int at = 0; at < source.length(); ) {
      char next = source.charAt(at);
      if (next == '#') {
        at = script.addText(source, at, Pattern.compile("\n"));
      } else if (next == '\n' && delimiter != null) {
        at = script.addText(source, at, Pattern.compile("\n\t*" + delimiter + "\\b"));
        delimiter = null;
      } else if (source.startsWith("\\\n", at)) {
        at += 2;
      } else if (ENDS_OF_WORD.indexOf(next) < 0) {
        at = addWord(script.commands.getLast(), source, at, ENDS_OF_WORD);
      } else {
        delimiter = here.region(at, source.length()).lookingAt() ? here.group(1) : delimiter;
        if (" \t<>".indexOf(next) < 0) {
          script.commands.add(new ArrayList<>());
        }
        at++;
      }
    }
    return script;
  }

  /**
   * The inverse of {@link ariadne.command.ShellQuotes#words}. Only blanks separate its words.
   *
   * @throws IllegalArgumentException if a quote is not closed
   */
  public static List<String> split(String text) {
    if (openQuote(text) != UNQUOTED) {
      throw new IllegalArgumentException("a quote is not closed");
    }
    List<DecodedText> words = new ArrayList<>();
    for (int at = 0; at < text.length(); ) {
      at = BLANKS.indexOf(text.charAt(at)) < 0 ? addWord(words, text, at, BLANKS) : at + 1;
    }
    return words.stream().map(DecodedText::text).collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * A line with the lines that continue it.
   *
   * @param end the position of its last line break, or else the length of the text
   */
  public record ShellLine(List<String> words, Optional<String> comment, int end) {}

  /**
   * Reads the line that begins at a position. A backslash at its end continues it, and so does an
   * open quote.
   *
   * @param isPlain whether quotes and comments are ordinary text. The line is then a single word
   * @throws IllegalArgumentException if a quote is not closed
   */
  public static ShellLine line(String text, int start, boolean isPlain) {
    if (isPlain) {
      Matcher end = END_OF_LINE.matcher(text);
      int at = end.find(start) ? end.start() : text.length();
      String line = text.substring(start, at).replaceAll("\\s*\\\\\n\\s*", " ").strip();
      return new ShellLine(List.of(line), Optional.empty(), at);
    }
    List<DecodedText> words = new ArrayList<>();
    int at = start;
    while (at < text.length() && "\n#".indexOf(text.charAt(at)) < 0) {
      int blanks = text.startsWith("\\\n", at) ? 2 : BLANKS.indexOf(text.charAt(at)) < 0 ? 0 : 1;
      at = blanks > 0 ? at + blanks : addWord(words, text, at, BLANKS);
    }
    if (openQuote(text.substring(start, at)) != UNQUOTED) {
      throw new IllegalArgumentException("a quote is not closed");
    }
    int end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
    return new ShellLine(
        words.stream().map(DecodedText::text).toList(),
        Optional.of(text.substring(at, end)).filter(it -> !it.isEmpty()),
        end);
  }

  private int addText(String source, int start, Pattern terminator) {
    Matcher found = terminator.matcher(source);
    int end = found.find(start) ? found.start() : source.length();
    texts.add(DecodedText.of(source, Math.min(start + 1, end), end));
    return end;
  }

  private static int addWord(List<DecodedText> words, String source, int start, String ends) {
    DecodedText word = new DecodedText();
    char quote = UNQUOTED;
    int at = start;
    for (;
        at < source.length() && (quote != UNQUOTED || ends.indexOf(source.charAt(at)) < 0);
        at++) {
      if (quote == UNQUOTED && source.startsWith("\\\n", at)) {
        at++;
      } else if (isEscape(source, at, quote)) {
        word.add(source.charAt(at + 1), at, at + 2);
        at++;
      } else if (quoteAfter(source.charAt(at), quote) == quote) {
        word.add(source.charAt(at), at, at + 1);
      } else {
        quote = quoteAfter(source.charAt(at), quote);
      }
    }
    words.add(word);
    return at;
  }

  private static boolean isEscape(String source, int at, char quote) {
    return source.charAt(at) == '\\'
        && at + 1 < source.length()
        && (quote == UNQUOTED || (quote == '"' && "$`\"\\".indexOf(source.charAt(at + 1)) >= 0));
  }

  private static char quoteAfter(char next, char quote) {
    if (quote == UNQUOTED) {
      return next == '\'' || next == '"' ? next : UNQUOTED;
    }
    return next == quote ? UNQUOTED : quote;
  }

  /** The quote that is open at the end of a text; 0 if there is none. */
  public static char openQuote(String text) {
    char quote = UNQUOTED;
    for (int at = 0; at < text.length(); at++) {
      if (isEscape(text, at, quote)) {
        at++;
      } else {
        quote = quoteAfter(text.charAt(at), quote);
      }
    }
    return quote;
  }

  /** The text that a shell reads as this value within that quote. */
  public static String escaped(String value, char quote) {
    return switch (quote) {
      case '\'' -> value.replace("'", "'\\''");
      case '"' -> value.replaceAll("[\\\\$`\"]", "\\\\$0");
      default -> value.replaceAll("^[#~]|[\\\\$`\"' \t;&|()<>]", "\\\\$0").replace("\n", "'\n'");
    };
  }

  /** The inverse of {@link #escaped}, for a text that it can have produced. */
  public static String unescaped(String text, char quote) {
    return quote == '\'' ? text.replace("'\\''", "'") : text.replaceAll("\\\\(.)", "$1");
  }
}
