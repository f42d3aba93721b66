package ariadne.checker.edn;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Converts between EDN and Java objects:
 *
 * <ul>
 *   <li>{@code nil} is null.
 *   <li>Integers are {@link Long}, or {@link java.math.BigInteger} if they do not fit.
 *   <li>{@code 1M} is a {@link java.math.BigDecimal}, other fractions are {@link Double}.
 *   <li>Keywords are {@link Keyword}, symbols {@link Symbol}.
 *   <li>Lists and vectors are {@link java.util.List}. Maps and sets keep their order.
 * </ul>
 */
@SuppressWarnings("ReferenceEquality") // END is one object
public final class Edn {

  private Edn() {}

  /**
   * Parses a text with one form.
   *
   * @throws EdnException if the text is not EDN, is empty, or holds more than one form
   */
  public static Object parse(String text) {
    try {
      EdnReader reader = new EdnReader(text, Double::valueOf);
      Object form = reader.next();
      if (form == EdnReader.END) {
        throw new EdnException(1, true, "there is no form here");
      }
      if (reader.next() != EdnReader.END) {
        throw new EdnException(reader.line(), false, "there is more than one form here");
      }
      return form;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Prints a value on one line.
   *
   * @throws IllegalArgumentException if EDN has no form for an object
   */
  public static String print(Object value) {
    StringBuilder out = new StringBuilder();
    print(out, value);
    return out.toString();
  }

  /**
   * Prints a value on one line, to {@code out}.
   *
   * @throws IllegalArgumentException if EDN has no form for an object
   */
  public static void print(StringBuilder out, Object value) {
    EdnPrinter.print(out, value);
  }

  /** Prints a value for people. What does not fit in 100 columns is broken into several lines. */
  public static String pretty(Object value) {
    StringBuilder out = new StringBuilder();
    EdnPrinter.pretty(out, value, 0);
    return out.append('\n').toString();
  }
}
