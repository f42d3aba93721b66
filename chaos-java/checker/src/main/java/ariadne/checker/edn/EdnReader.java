package ariadne.checker.edn;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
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

  /** So many digits always fit into a long. */
  private static final int LONG_DIGITS = 18;

  private static final int BUFFER_CHARS = 1 << 13;
  private static final int EOF = -1;

  private final Reader in;
  private final char[] buffer;
  private final StringBuilder token = new StringBuilder();
  private final RecentValues recent;

  /** The elements of the collections that are open, the innermost last. */
  private Object[] items = new Object[16];

  private int itemCount;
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

  private final Function<String, Object> fractions;

  public EdnReader(Reader in) {
    this(in, Double::valueOf);
  }

  /** A reader that converts the digits of each fraction by a function. */
  public EdnReader(Reader in, Function<String, Object> fractions) {
    this(in, fractions, BUFFER_CHARS);
  }

  /** The same for a text in memory. A short text gets a small buffer. */
  public EdnReader(String text, Function<String, Object> fractions) {
    this(new StringReader(text), fractions, Math.min(text.length() + 1, BUFFER_CHARS));
  }

  private EdnReader(Reader in, Function<String, Object> fractions, int bufferChars) {
    this.in = in;
    this.fractions = fractions;
    this.buffer = new char[bufferChars];
    this.recent = new RecentValues(bufferChars / 4);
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
      case '[' -> list(']', depth);
      case '(' -> list(')', depth);
      case '"' -> json ? textOrKeyword(string()) : string();
      case '\\' -> character();
      case '#' -> dispatch(depth);
      case '}', ']', ')' -> throw error("an unexpected '" + (char) c + "'");
      default -> atom((char) c, depth);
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

  private List<Object> list(char close, int depth) throws IOException {
    int count = readItems(close, depth);
    return recent.list(items, itemCount, itemCount + count);
  }

  /**
   * Reads the elements of a collection and returns their number. Until the next form is read, they
   * are in {@link #items}, from {@link #itemCount} on.
   */
  private int readItems(char close, int depth) throws IOException {
    int first = itemCount;
    int from = line;
    while (true) {
      int c = skipBlank();
      if (c == close) {
        take();
        int count = itemCount - first;
        itemCount = first;
        return count;
      }
      if (c == EOF) {
        throw truncated(from, close == '}' ? "map" : "list");
      }
      Object form = read(depth + 1);
      if (form != SKIPPED) {
        if (itemCount == items.length) {
          items = Arrays.copyOf(items, 2 * itemCount);
        }
        items[itemCount++] = form;
      }
    }
  }

  private Map<Object, Object> map(int depth) throws IOException {
    int from = line;
    if (depth == 0 && jsonAllowed) {
      json = skipBlank() == '"';
    }
    int count = readItems('}', depth);
    if (count % 2 != 0) {
      throw new EdnException(from, false, "a map with a key that has no value");
    }
    Map<Object, Object> map = new LinkedHashMap<>(count);
    for (int i = itemCount; i < itemCount + count; i += 2) {
      map.put(json ? name(items[i]) : items[i], items[i + 1]);
    }
    return Collections.unmodifiableMap(map);
  }

  /** Some programs write the keywords of EDN as they are, such as {@code {":type": ":invoke"}}. */
  private Object textOrKeyword(String text) {
    return text.length() > 1
            && text.charAt(0) == ':'
            && Character.isLetter(text.charAt(1))
            && text.indexOf(' ') < 0
        ? recent.keyword(text.substring(1))
        : text;
  }

  private Keyword name(Object key) {
    if (key instanceof Keyword name) {
      return name;
    }
    if (key instanceof String name) {
      return recent.keyword(name);
    }
    throw error("a name that is not a string: " + Edn.print(key));
  }

  private Set<Object> set(int depth) throws IOException {
    int count = readItems('}', depth);
    List<Object> elements = Arrays.asList(Arrays.copyOfRange(items, itemCount, itemCount + count));
    return Collections.unmodifiableSet(new LinkedHashSet<>(elements));
  }

  private String string() throws IOException {
    int to = position;
    while (to < end && buffer[to] != '"' && buffer[to] != '\\' && buffer[to] != '\n') {
      to++;
    }
    if (to == end || buffer[to] != '"') {
      return stringByChars();
    }
    String text = recent.text(buffer, position, to);
    position = to + 1;
    return text;
  }

  /** Reads a string that has escapes, several lines, or an end beyond the buffer. */
  private String stringByChars() throws IOException {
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

  /** Reads a word whose first character was taken last. Most words need no copy. */
  private Object atom(char first, int depth) throws IOException {
    int from = position - 1;
    int to = position;
    boolean isNumber = isDigit(first);
    for (; to < end && !isDelimiter(buffer[to]); to++) {
      isNumber &= isDigit(buffer[to]);
    }
    if (to == end) {
      return parse(word(first));
    }
    position = to;
    if (isNumber && to - from <= LONG_DIGITS) {
      long number = 0;
      for (int i = from; i < to; i++) {
        number = 10 * number + (buffer[i] - '0');
      }
      // The index and the time of each entry would only crowd out the numbers that repeat.
      return depth > 1 ? recent.number(number) : Long.valueOf(number);
    }
    return first == ':' && to - from > 1
        ? recent.keyword(recent.text(buffer, from + 1, to))
        : parse(recent.text(buffer, from, to));
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private Object parse(String word) {
    char first = word.charAt(0);
    if (first == ':') {
      if (word.length() == 1) {
        throw error("a keyword without a name");
      }
      return recent.keyword(word.substring(1));
    }
    boolean signed = (first == '-' || first == '+') && word.length() > 1;
    char digit = signed ? word.charAt(1) : first;
    if (isDigit(digit)) {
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
      if (digits.length() <= LONG_DIGITS) {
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
      if (isDigit(c) && (c != '0' || count > 0)) {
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
    return switch (c) {
      case '"', ';', '{', '}', '[', ']', '(', ')' -> true;
      default -> isBlank(c); // Also EOF.
    };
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
