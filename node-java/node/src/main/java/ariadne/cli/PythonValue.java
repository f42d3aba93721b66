package ariadne.cli;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Python value in its stored form: that of {@code repr}, with dictionaries and sets sorted.
 * Stored keys depend on this form, so it must never change.
 *
 * @param identity equal for values that are one key in a Python dictionary, such as 1, 1.0 and
 *     True; null if the value is unhashable
 */
record PythonValue(String text, String identity) {
  /** Invisible characters. The list is fixed, because Unicode's categories change with the JDK. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "[\\x00-\\x1f\\x7f-\\xa0\\xad\\u061c\\u1680\\u180e\\u2000-\\u200f\\u2028-\\u202f"
              + "\\u205f-\\u206f\\u3000\\x{d800}-\\uf8ff\\ufeff\\ufff0-\\ufffb\\ufffe\\uffff"
              + "\\x{e0000}-\\x{e007f}\\x{f0000}-\\x{10ffff}]");

  static PythonValue atom(String text) {
    return new PythonValue(text, text);
  }

  static PythonValue real(double value) {
    String text = digits(value);
    return new PythonValue(
        text.matches("-?\\d+") ? text + ".0" : text,
        Double.isInfinite(value) ? text : new BigDecimal(value).toPlainString());
  }

  /** Zeros lose their signs, which would not survive reading the text back. */
  static PythonValue complex(double real, double imaginary) {
    String last = digits(imaginary + 0.0) + "j";
    String text = real == 0 ? last : "(" + digits(real) + (imaginary < 0 ? "" : "+") + last + ")";
    return new PythonValue(text, imaginary == 0 ? real(real).identity : text);
  }

  private static String digits(double value) {
    if (Math.copySign(1, value) < 0) {
      return "-" + digits(-value);
    } else if (Double.isInfinite(value)) {
      return "1e999"; // Python prints inf, which is no literal.
    }
    BigDecimal oneDigit = new BigDecimal(value, new MathContext(1)); // Java prints at least two.
    BigDecimal shortest =
        (oneDigit.doubleValue() == value ? oneDigit : BigDecimal.valueOf(value))
            .stripTrailingZeros();
    int exponent = shortest.precision() - shortest.scale() - 1;
    return exponent >= -4 && exponent < 16
        ? shortest.toPlainString()
        : shortest.scaleByPowerOfTen(-exponent).toPlainString()
            + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  static PythonValue string(int[] characters, boolean bytes) {
    boolean doubleQuotes =
        IntStream.of(characters).anyMatch(each -> each == '\'')
            && IntStream.of(characters).noneMatch(each -> each == '"');
    char quote = doubleQuotes ? '"' : '\'';
    StringBuilder text = new StringBuilder(bytes ? "b" : "").append(quote);
    Matcher invisible = INVISIBLE.matcher("");
    for (int each : characters) {
      int control = "\t\n\r".indexOf(each);
      if (each == quote || each == '\\') {
        text.append('\\').append((char) each);
      } else if (control >= 0) {
        text.append('\\').append("tnr".charAt(control));
      } else if ((bytes && each > '~') || invisible.reset(Character.toString(each)).matches()) {
        text.append(
            String.format(each <= 0xff ? "\\x%02x" : each <= 0xffff ? "\\u%04x" : "\\U%08x", each));
      } else {
        text.appendCodePoint(each);
      }
    }
    return atom(text.append(quote).toString());
  }

  static PythonValue list(List<PythonValue> items) {
    return new PythonValue(join("[", items.stream().map(PythonValue::text), "]"), null);
  }

  static PythonValue tuple(List<PythonValue> items) {
    boolean hashable = items.stream().allMatch(item -> item.identity != null);
    return new PythonValue(
        join("(", items.stream().map(PythonValue::text), items.size() == 1 ? ",)" : ")"),
        hashable ? join("(", items.stream().map(PythonValue::identity), ")") : null);
  }

  /**
   * A dictionary, or a set if there are no values. Of equal keys, the first gets the last value.
   */
  static PythonValue hashed(List<PythonValue> keys, List<PythonValue> values) {
    Map<String, String> spellings = new HashMap<>();
    Map<String, String> entries = new TreeMap<>(Comparator.comparing(Literal::bytes));
    for (int i = 0; i < keys.size(); i++) {
      spellings.putIfAbsent(keys.get(i).identity, keys.get(i).text);
      String key = spellings.get(keys.get(i).identity);
      entries.put(key, values.isEmpty() ? key : key + ": " + values.get(i).text);
    }
    return new PythonValue(join("{", entries.values().stream(), "}"), null);
  }

  private static String join(String open, Stream<String> items, String close) {
    return items.collect(Collectors.joining(", ", open, close));
  }
}
