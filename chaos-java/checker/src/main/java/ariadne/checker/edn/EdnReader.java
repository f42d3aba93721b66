package ariadne.checker.edn;

import java.io.IOException;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads EDN forms from a stream, one at a time, so that a large file needs little memory.
 *
 * <p>After {@link #enter} it also reads JSON. The two differ in little: here a colon is a blank, as
 * a comma is in both, the names in an object become keywords, and there are no symbols but null.
 */
@SuppressWarnings("ReferenceEquality") // END is one object
public final class EdnReader {
  /** What {@link #next} returns at the end of the stream. */
  public static final Object END = new Object();

  /** Nested keys of maps are hashed once for each level, so deep nesting would take too long. */
  private static final int MAX_DEPTH = 64;

  /** The time to parse an integer grows with the square of its digits. */
  private static final int MAX_DIGITS = 10_000;

  /** Room for a sign, leading zeros, a point, an exponent and a suffix. */
  private static final int MAX_OTHER_CHARS = 100;

  private static final int EOF = -1;

  private final Reader in;
  private final char[] buffer;
  private final StringBuilder token = new StringBuilder();
  private int position;
  private int end;
  private int line = 1;
  private int formLine = 1;

  /** The bracket that closes the list of {@link #enter}, or {@link #EOF} without one. */
  private int closingBracket = EOF;

  private int listLine;
  private boolean listClosed;

  private boolean jsonAllowed;

  /** Whether the last map outside of all others began with a string, so that it is JSON. */
  private boolean json;

  private Function<String, Object> fractions = Double::valueOf;

  public EdnReader(Reader in) {
    this(in, 1 << 16);
  }

  /** A reader that converts the digits of each fraction by a function. */
  public EdnReader(Reader in, Function<String, Object> fractions) {
    this(in);
    this.fractions = fractions;
  }

  EdnReader(Reader in, int bufferChars) {
    this.in = in;
    this.buffer = new char[bufferChars];
  }

  /** The line on which the last form of {@link #next} began, from 1. */
  public int line() {
    return formLine;
  }

  /**
   * Enters the vector or list that comes next. After that, {@link #next} returns its elements one
   * by one. Returns false if something else comes next.
   */
  public boolean enter() throws IOException {
    jsonAllowed = true;
    int c = skipBlank();
    if (c != '[' && c != '(') {
      return false;
    }
    take();
    closingBracket = c == '[' ? ']' : ')';
    listLine = line;
    return true;
  }

  /**
   * Returns the next form, or {@link #END}.
   *
   * @throws EdnException if the text is not EDN
   */
  public Object next() throws IOException {
    while (true) {
      int c = skipBlank();
      formLine = line;
      if (c == EOF) {
        if (closingBracket != EOF && !listClosed) {
          throw new EdnException(
              line, true, "the text ends inside the list opened on line " + listLine);
        }
        return END;
      }
      if (c == closingBracket && !listClosed) {
        take();
        listClosed = true;
        continue;
      }
      if (listClosed) {
        throw error("there is text after the end of the list opened on line " + listLine);
      }
      Object form = read(0);
      if (form != SKIPPED) {
        return form;
      }
    }
  }

  private static final Object SKIPPED = new Object();

  /** Reads a form, or returns SKIPPED for a discarded one. Blanks must have been skipped. */
  private Object read(int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw error("forms are nested more than " + MAX_DEPTH + " deep");
    }
    int c = take();
    return switch (c) {
      case '{' -> map(depth);
      case '[' -> sequence(']', depth);
      case '(' -> sequence(')', depth);
      case '"' -> json ? textOrKeyword(string()) : string();
      case '\\' -> character();
      case '#' -> dispatch(depth);
      case '}', ']', ')' -> throw error("an unexpected '" + (char) c + "'");
      default -> atom(word((char) c));
    };
  }

  private Object dispatch(int depth) throws IOException {
    int c = peek();
    switch (c) {
      case '{' -> {
        take();
        return set(depth);
      }
      case '_' -> {
        take();
        required(depth + 1);
        return SKIPPED;
      }
      case '"' -> {
        take();
        return string();
      }
      case '#' -> {
        take();
        String name = word((char) take());
        return switch (name) {
          case "Inf" -> Double.POSITIVE_INFINITY;
          case "-Inf" -> Double.NEGATIVE_INFINITY;
          case "NaN" -> Double.NaN;
          default -> throw error("##" + name + " is not a number");
        };
      }
      case EOF -> throw truncated(line, "tag");
      default -> {
        // A tag such as #inst, #jepsen.history.Op or #:namespace. It is ignored.
        word((char) take());
        return required(depth + 1);
      }
    }
  }

  /** Reads the form that must follow a tag or a discard. */
  private Object required(int depth) throws IOException {
    int from = line;
    while (true) {
      if (skipBlank() == EOF) {
        throw truncated(from, "tagged form");
      }
      Object form = read(depth);
      if (form != SKIPPED) {
        return form;
      }
    }
  }

  private List<Object> sequence(char close, int depth) throws IOException {
    List<Object> items = new ArrayList<>(4);
    int from = line;
    while (true) {
      int c = skipBlank();
      if (c == close) {
        take();
        return Collections.unmodifiableList(items);
      }
      if (c == EOF) {
        throw truncated(from, close == '}' ? "map" : "list");
      }
      Object form = read(depth + 1);
      if (form != SKIPPED) {
        items.add(form);
      }
    }
  }

  private Map<Object, Object> map(int depth) throws IOException {
    int from = line;
    if (depth == 0 && jsonAllowed) {
      json = skipBlank() == '"';
    }
    List<Object> items = sequence('}', depth);
    if (items.size() % 2 != 0) {
      throw new EdnException(from, false, "a map with a key that has no value");
    }
    Map<Object, Object> map = new LinkedHashMap<>(items.size());
    for (int i = 0; i < items.size(); i += 2) {
      map.put(json ? name(items.get(i)) : items.get(i), items.get(i + 1));
    }
    return Collections.unmodifiableMap(map);
  }

  /** Some programs write the keywords of EDN as they are, such as {@code {":type": ":invoke"}}. */
  private static Object textOrKeyword(String text) {
    return text.length() > 1
            && text.charAt(0) == ':'
            && Character.isLetter(text.charAt(1))
            && text.indexOf(' ') < 0
        ? new Keyword(text.substring(1))
        : text;
  }

  private Keyword name(Object key) {
    if (key instanceof Keyword name) {
      return name;
    }
    if (key instanceof String name) {
      return new Keyword(name);
    }
    throw error("a name that is not a string: " + Edn.print(key));
  }

  private Set<Object> set(int depth) throws IOException {
    return Collections.unmodifiableSet(new LinkedHashSet<>(sequence('}', depth)));
  }

  private String string() throws IOException {
    int from = line;
    StringBuilder text = new StringBuilder();
    while (true) {
      int c = take();
      if (c == EOF) {
        throw truncated(from, "string");
      }
      if (c == '"') {
        return text.toString();
      }
      if (c != '\\') {
        text.append((char) c);
        continue;
      }
      int escaped = take();
      switch (escaped) {
        case 'n' -> text.append('\n');
        case 't' -> text.append('\t');
        case 'r' -> text.append('\r');
        case 'b' -> text.append('\b');
        case 'f' -> text.append('\f');
        case 'u' ->
            text.append(
                unicode("" + (char) take() + (char) take() + (char) take() + (char) take()));
        case EOF -> throw truncated(from, "string");
        default -> text.append((char) escaped);
      }
    }
  }

  private char unicode(String digits) {
    try {
      return (char) Integer.parseInt(digits, 16);
    } catch (NumberFormatException e) {
      throw error("\\u" + digits + " is not a character");
    }
  }

  private Character character() throws IOException {
    int first = take();
    if (first == EOF) {
      throw truncated(line, "character");
    }
    String name = word((char) first);
    if (name.length() == 1) {
      return name.charAt(0);
    }
    return switch (name) {
      case "newline" -> '\n';
      case "return" -> '\r';
      case "space" -> ' ';
      case "tab" -> '\t';
      case "backspace" -> '\b';
      case "formfeed" -> '\f';
      default -> {
        if (name.length() == 5 && name.charAt(0) == 'u') {
          yield unicode(name.substring(1));
        }
        throw error("\\" + name + " is not a character");
      }
    };
  }

  private String word(char first) throws IOException {
    token.setLength(0);
    token.append(first);
    while (!isDelimiter(peek())) {
      token.append((char) take());
    }
    return token.toString();
  }

  private Object atom(String word) {
    char first = word.charAt(0);
    if (first == ':') {
      if (word.length() == 1) {
        throw error("a keyword without a name");
      }
      return new Keyword(word.substring(1));
    }
    boolean signed = (first == '-' || first == '+') && word.length() > 1;
    char digit = signed ? word.charAt(1) : first;
    if (digit >= '0' && digit <= '9') {
      return number(word);
    }
    return switch (word) {
      case "nil" -> null;
      case "true" -> Boolean.TRUE;
      case "false" -> Boolean.FALSE;
      default -> symbol(word);
    };
  }

  private Symbol symbol(String word) {
    if (json) {
      if (word.equals("null")) {
        return null;
      }
      throw error(word + " is not a JSON value");
    }
    return new Symbol(word);
  }

  /** Parses a number. A word that only begins like one, such as 1/2 or 0x1f, is a symbol. */
  private Object number(String word) {
    int count = countDigits(word);
    if (count > MAX_DIGITS || word.length() > MAX_DIGITS + MAX_OTHER_CHARS) {
      throw error(
          "a number of "
              + Math.max(count, word.length())
              + " characters, the limit is "
              + MAX_DIGITS);
    }
    if (word.chars().anyMatch(c -> c > '~')) {
      return symbol(word); // Java would also parse digits of other scripts.
    }
    char last = word.charAt(word.length() - 1);
    String digits = last == 'N' || last == 'M' ? word.substring(0, word.length() - 1) : word;
    try {
      if (last == 'M') {
        return new BigDecimal(digits);
      }
      for (int i = 0; i < digits.length(); i++) {
        char c = digits.charAt(i);
        if (c == '.' || c == 'e' || c == 'E') {
          return json ? jsonNumber(digits) : fractions.apply(digits);
        }
      }
      if (digits.length() < 19) {
        return Long.valueOf(digits);
      }
      return whole(new BigInteger(digits));
    } catch (NumberFormatException e) {
      return symbol(word);
    }
  }

  private static Object whole(BigInteger number) {
    return number.bitLength() < 64 ? (Object) number.longValueExact() : number;
  }

  /** JSON has one kind of numbers: 3.0 and 3 are the same. */
  private Object jsonNumber(String digits) {
    BigDecimal number = new BigDecimal(digits).stripTrailingZeros();
    return number.scale() <= 0 && number.scale() > -MAX_OTHER_CHARS
        ? whole(number.toBigIntegerExact())
        : fractions.apply(digits);
  }

  /** Counts the digits before the exponent, without leading zeros. */
  private static int countDigits(String word) {
    int count = 0;
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c == 'e' || c == 'E') {
        break;
      }
      if (c >= '0' && c <= '9' && (c != '0' || count > 0)) {
        count++;
      }
    }
    return count;
  }

  private int skipBlank() throws IOException {
    while (true) {
      int c = peek();
      if (c == ';') {
        while (c != '\n' && c != EOF) {
          take();
          c = peek();
        }
      } else if (c != EOF && isBlank(c)) {
        take();
      } else {
        return c;
      }
    }
  }

  private boolean isBlank(int c) {
    return c <= ' ' || c == ',' || c == ':' && json;
  }

  private boolean isDelimiter(int c) {
    return c == EOF
        || isBlank(c)
        || c == '"'
        || c == ';'
        || c == '{'
        || c == '}'
        || c == '['
        || c == ']'
        || c == '('
        || c == ')';
  }

  private int peek() throws IOException {
    if (position == end) {
      end = Math.max(0, in.read(buffer, 0, buffer.length));
      position = 0;
      if (end == 0) {
        return EOF;
      }
    }
    return buffer[position];
  }

  private int take() throws IOException {
    int c = peek();
    if (c != EOF) {
      position++;
      if (c == '\n') {
        line++;
      }
    }
    return c;
  }

  private EdnException error(String message) {
    return new EdnException(line, false, message);
  }

  private static EdnException truncated(int from, String what) {
    return new EdnException(from, true, "the text ends inside a " + what);
  }
}
