package ariadne.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words of a shell script, as far as the search for secrets needs them. It accepts any text.
 *
 * @param commands the words of each simple command
 * @param texts the comments and here-documents
 */
record ShellText(List<List<DecodedText>> commands, List<DecodedText> texts) {
  private static final char UNQUOTED = 0;
  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?[ \\t]*['\"\\\\]?(\\w+)");

  static ShellText of(String source) {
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
      } else if (!endsWord(next)) {
        at = script.addWord(source, at);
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

  private static boolean endsWord(char character) {
    return " \t\n;&|()<>`".indexOf(character) >= 0;
  }

  private int addText(String source, int start, Pattern terminator) {
    Matcher found = terminator.matcher(source);
    int end = found.find(start) ? found.start() : source.length();
    texts.add(DecodedText.of(source, Math.min(start + 1, end), end));
    return end;
  }

  private int addWord(String source, int start) {
    DecodedText word = new DecodedText();
    char quote = UNQUOTED;
    int at = start;
    for (; at < source.length() && (quote != UNQUOTED || !endsWord(source.charAt(at))); at++) {
      if (isEscape(source, at, quote)) {
        word.add(source.charAt(at + 1), at, at + 2);
        at++;
      } else if (quoteAfter(source.charAt(at), quote) == quote) {
        word.add(source.charAt(at), at, at + 1);
      } else {
        quote = quoteAfter(source.charAt(at), quote);
      }
    }
    commands.getLast().add(word);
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
  static char openQuote(String text) {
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
  static String escaped(String value, char quote) {
    return switch (quote) {
      case '\'' -> value.replace("'", "'\\''");
      case '"' -> value.replaceAll("[\\\\$`\"]", "\\\\$0");
      default -> value.replaceAll("^[#~]|[\\\\$`\"' \t;&|()<>]", "\\\\$0").replace("\n", "'\n'");
    };
  }

  /** The inverse of {@link #escaped}, for a text that it can have produced. */
  static String unescaped(String text, char quote) {
    return quote == '\'' ? text.replace("'\\''", "'") : text.replaceAll("\\\\(.)", "$1");
  }
}
