package ariadne.cli;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the literals of Python's {@code ast.literal_eval} into the form of {@link PythonValue}.
 */
final class PythonParser {
  private static final int MAX_DEPTH = 200; // As in Python.
  private static final Pattern BARE_WORD =
      Pattern.compile(
          "(?!(?:True|False|None)(?!\\S))(?:[\\p{L}_/]|--\\p{L})[^\\s'\"\\\\,#(){}\\[\\]]*(?!\\S)");
  private static final Pattern CONSTANT =
      Pattern.compile("True|False|None|\\.{3}|set\\s*\\(\\s*\\)");
  private static final Pattern SIGN = Pattern.compile("[+-]");
  private static final Pattern IMAGINARY = Pattern.compile("[jJ]");

  private final PythonScanner in;

  /** Whether spaces outside brackets separate literals. */
  private final boolean splits;

  private int depth;

  private PythonParser(String text, boolean splits) {
    this.in = new PythonScanner(text);
    this.splits = splits;
  }

  /** The literals of a line in the shell. Throws {@link BadInput} for anything else. */
  static List<String> split(String line) {
    PythonParser parser = new PythonParser(line, true);
    PythonScanner in = parser.in;
    List<String> literals = new ArrayList<>();
    in.skipSpace();
    while (!in.atEnd()) {
      Matcher word = in.take(BARE_WORD);
      literals.add(word == null ? parser.value().text() : quote(word.group()));
      in.require(in.skipSpace() || in.atEnd(), "expected a space");
    }
    return literals;
  }

  /** A whole argument as one literal. Throws {@link BadInput} for anything else. */
  static String argument(String text) {
    if (BARE_WORD.matcher(text).matches()) {
      return quote(text);
    }
    PythonParser parser = new PythonParser(text, false);
    return parser.valueOrTuple(parser.in::atEnd).text();
  }

  private static String quote(String word) {
    return PythonValue.string(word.codePoints().toArray(), false).text();
  }

  private boolean allowsSpace() {
    return depth > 0 || !splits;
  }

  private void skipSpace() {
    if (allowsSpace()) {
      in.skipSpace();
    }
  }

  private PythonValue value() {
    skipSpace();
    PythonValue value;
    NumberTerm term = in.attempt(this::signedTerm);
    if (term != null) {
      value = number(term);
    } else if (in.take("(")) {
      value =
          nested(
              () -> in.take(")") ? PythonValue.tuple(List.of()) : valueOrTuple(() -> in.take(")")));
    } else if (in.take("[")) {
      value = nested(this::list);
    } else if (in.take("{")) {
      value = nested(this::dictionaryOrSet);
    } else {
      value = scalar();
    }
    skipSpace();
    return value;
  }

  private <T> T nested(Supplier<T> content) {
    in.require(++depth <= MAX_DEPTH, "it is nested too deeply");
    skipSpace();
    T value = content.get();
    depth--;
    return value;
  }

  /** Consumes the separator after an item, and returns whether another item follows. */
  private boolean hasMore(BooleanSupplier closes) {
    boolean comma = in.take(",");
    skipSpace();
    boolean more = !closes.getAsBoolean();
    in.require(
        comma || !more, depth > 0 ? "expected a comma or a closing bracket" : "unexpected text");
    return more;
  }

  private PythonValue valueOrTuple(BooleanSupplier closes) {
    List<PythonValue> items = new ArrayList<>(List.of(value()));
    if (closes.getAsBoolean()) {
      return items.getFirst();
    }
    while (hasMore(closes)) {
      items.add(value());
    }
    return PythonValue.tuple(items);
  }

  private PythonValue list() {
    List<PythonValue> items = new ArrayList<>();
    for (boolean more = !in.take("]"); more; more = hasMore(() -> in.take("]"))) {
      items.add(value());
    }
    return PythonValue.list(items);
  }

  private PythonValue dictionaryOrSet() {
    List<PythonValue> keys = new ArrayList<>();
    List<PythonValue> values = new ArrayList<>();
    for (boolean more = !in.take("}"); more; more = hasMore(() -> in.take("}"))) {
      keys.add(value());
      in.require(keys.getLast().identity() != null, "a list, set or dictionary is unhashable");
      if (in.take(":")) {
        values.add(value());
      }
      in.require(values.isEmpty() || values.size() == keys.size(), "a key has no value");
    }
    return PythonValue.hashed(keys, values);
  }

  private PythonValue scalar() {
    Matcher constant = in.take(CONSTANT);
    if (constant == null) {
      PythonValue string = in.string(allowsSpace());
      in.require(
          string != null,
          "expected a value; a string needs quotes"
              + (splits ? "" : ", which your shell removes unless the whole argument is quoted"));
      return string;
    }
    return switch (constant.group()) {
      case "True" -> new PythonValue("True", "1");
      case "False" -> new PythonValue("False", "0");
      case "None", "..." -> PythonValue.atom(constant.group());
      default -> new PythonValue("set()", null);
    };
  }

  /** A real or an imaginary number. */
  private record NumberTerm(int sign, Number magnitude, boolean isImaginary) {
    double value() {
      return sign * magnitude.doubleValue();
    }
  }

  private PythonValue number(NumberTerm first) {
    if (first.isImaginary()) {
      return PythonValue.complex(0, first.value());
    }
    skipSpace();
    int sign = sign();
    if (sign != 0) {
      NumberTerm second = termAfter(sign);
      in.require(second != null && second.isImaginary(), "expressions are not evaluated");
      return PythonValue.complex(first.value(), second.value());
    }
    return first.magnitude() instanceof BigInteger integer
        ? PythonValue.atom((first.sign() < 0 ? integer.negate() : integer).toString())
        : PythonValue.real(first.value());
  }

  /** A term with at most one sign, such as {@code (-(1))}; null for anything else. */
  private NumberTerm signedTerm() {
    return in.take("(") ? parenthesized(this::signedTerm) : termAfter(sign() < 0 ? -1 : 1);
  }

  private NumberTerm termAfter(int sign) {
    if (in.take("(")) {
      return parenthesized(() -> termAfter(sign));
    }
    Number magnitude = in.number();
    return magnitude == null ? null : new NumberTerm(sign, magnitude, isImaginary(magnitude));
  }

  private NumberTerm parenthesized(Supplier<NumberTerm> content) {
    NumberTerm term = nested(content);
    in.skipSpace();
    return in.take(")") ? term : null;
  }

  private boolean isImaginary(Number number) {
    return number instanceof Double && in.take(IMAGINARY) != null;
  }

  /** Consumes a sign and returns 1 or -1; 0 if there is none. */
  private int sign() {
    Matcher sign = in.take(SIGN);
    skipSpace();
    return sign == null ? 0 : sign.group().equals("-") ? -1 : 1;
  }
}
