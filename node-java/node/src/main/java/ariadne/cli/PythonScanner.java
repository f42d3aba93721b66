package ariadne.cli;

import ariadne.command.BadInput;
import java.math.BigInteger;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the tokens of Python literals. Errors are thrown as {@link BadInput}. */
final class PythonScanner {
  private static final int MAX_NUMBER_CHARS = 4300; // As in Python; conversion is quadratic.
  private static final Pattern SPACE = Pattern.compile("\\s+|\\\\\n|#[^\n]*");
  private static final Pattern QUOTE = Pattern.compile("(?i)(u|rb?|br?|)('{3}|\"{3}|'|\")");
  private static final Pattern CODE = Pattern.compile("([0-7]{1,3})|x\\p{XDigit}{2}");
  private static final Pattern UNICODE =
      Pattern.compile(
          "N\\{(?! )([^}]+)(?<! )}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?i)0([box])([\\da-f_]+)|(?=\\.?\\d)[\\d_]*(?:\\.[\\d_]*)?(?:e[+-]?[\\d_]+)?(?=(j)?)");
  private static final Pattern STRAY_UNDERSCORE = Pattern.compile("(?<!\\d)_|_(?!\\d)");

  private final String text;
  private int at;

  PythonScanner(String text) {
    this.text = text.replaceAll("\r\n?", "\n");
  }

  boolean atEnd() {
    return at == text.length();
  }

  boolean take(String token) {
    boolean found = text.startsWith(token, at);
    at += found ? token.length() : 0;
    return found;
  }

  /** Consumes a match at the current position; null if there is none. */
  Matcher take(Pattern token) {
    Matcher match = token.matcher(text).region(at, text.length());
    if (!match.lookingAt()) {
      return null;
    }
    at = match.end();
    return match;
  }

  /** Runs a rule, and consumes nothing if it returns null. */
  <T> T attempt(Supplier<T> rule) {
    int start = at;
    T result = rule.get();
    if (result == null) {
      at = start;
    }
    return result;
  }

  /** Skips spaces and comments, and returns whether there were any. */
  boolean skipSpace() {
    boolean skipped = false;
    while (take(SPACE) != null) {
      skipped = true;
    }
    return skipped;
  }

  void require(boolean condition, String problem) {
    if (!condition) {
      throw error(problem);
    }
  }

  BadInput error(String problem) {
    return new BadInput(
        "not a Python literal: "
            + ResultPrinter.printable(text)
            + " (character "
            + (at + 1)
            + ": "
            + problem
            + ")");
  }

  /**
   * An unsigned {@link BigInteger} or {@link Double}, up to any {@code j}; null if there is none.
   */
  Number number() {
    Matcher match = take(NUMBER);
    if (match == null) {
      return null;
    }
    String token = match.group().toLowerCase(Locale.ROOT);
    require(token.length() <= MAX_NUMBER_CHARS, "the number is too long");
    String plain = token.replace("_", "");
    if (match.group(1) != null) {
      require(!token.contains("__") && !token.endsWith("_"), "misplaced underscore");
      require(plain.matches("0(b[01]+|o[0-7]+|x.+)"), "invalid digit");
      return new BigInteger(
          plain.substring(2), plain.startsWith("0x") ? 16 : plain.startsWith("0o") ? 8 : 2);
    }
    require(!STRAY_UNDERSCORE.matcher(token).find(), "misplaced underscore");
    if (match.group(3) != null || !plain.matches("\\d+")) {
      return Double.valueOf(plain);
    }
    require(plain.matches("0+|[1-9].*"), "an integer can't start with 0");
    return new BigInteger(plain);
  }

  /**
   * Reads adjacent strings as one; null if there is none.
   *
   * @param acrossSpaces whether spaces may separate the parts
   */
  PythonValue string(boolean acrossSpaces) {
    Matcher quote = take(QUOTE);
    if (quote == null) {
      return null;
    }
    boolean bytes = hasPrefix(quote, "b");
    IntStream.Builder characters = IntStream.builder();
    for (; quote != null; quote = take(QUOTE)) {
      require(hasPrefix(quote, "b") == bytes, "bytes and strings can't be joined");
      String end = quote.group(2);
      while (!take(end)) {
        int next = character(bytes);
        require(next != '\n' || end.length() > 1, "a string is not closed");
        if (next != '\\') {
          characters.add(next);
        } else if (hasPrefix(quote, "r")) {
          characters.add(next).add(character(bytes));
        } else if (!take("\n")) {
          characters.add(escape(bytes));
        }
      }
      if (acrossSpaces) {
        skipSpace();
      }
    }
    return PythonValue.string(characters.build().toArray(), bytes);
  }

  private static boolean hasPrefix(Matcher quote, String letter) {
    return quote.group(1).toLowerCase(Locale.ROOT).contains(letter);
  }

  private int character(boolean bytes) {
    require(!atEnd(), "a string is not closed");
    int next = text.codePointAt(at);
    require(!bytes || next < 0x80, "bytes can hold only ASCII characters");
    at += Character.charCount(next);
    return next;
  }

  /** Reads what follows a backslash. An unknown escape keeps the backslash, as in Python. */
  private int escape(boolean bytes) {
    require(!atEnd(), "a string is not closed");
    int simple = "\\'\"abfnrtv".indexOf(text.charAt(at));
    if (simple >= 0) {
      at++;
      return "\\'\"\007\b\f\n\r\t\013".charAt(simple);
    }
    Matcher code = take(CODE);
    if (code != null && code.group(1) != null) {
      int octal = Integer.parseInt(code.group(), 8);
      return bytes ? octal & 0xff : octal;
    }
    code = code == null && !bytes ? take(UNICODE) : code;
    if (code == null) {
      require((bytes ? "x" : "xuUN").indexOf(text.charAt(at)) < 0, "invalid escape");
      return '\\';
    }
    try {
      return code.group(1) == null
          ? Integer.parseInt(code.group().substring(1), 16)
          : Character.codePointOf(code.group(1));
    } catch (IllegalArgumentException e) {
      throw error("unknown character name");
    }
  }
}
