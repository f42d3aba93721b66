package ariadne.checker.checks;

import ariadne.checker.edn.Keyword;
import ariadne.checker.edn.Symbol;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.verdict.CallFormatter;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds two keys or values that differ only by their type, such as {@code 1} and {@code "1"}. They
 * are not equal, though whoever wrote them may have meant so.
 */
public final class LookAlikes {
  /** More take too long, and a program that mixes types does so soon. */
  private static final int MAX_VALUES = 1_000_000;

  /** A key may look like a value. */
  private final Map<String, Object> keys = new HashMap<>();

  private final Map<String, Object> values = new HashMap<>();
  private int left = MAX_VALUES;

  /** What was looked at last. */
  private Object found;

  private final boolean comparesWholeNumbers;
  private boolean hasWholeNumbers;

  /** Whether a value of another type begins as a whole number does. */
  private boolean hasOtherNumbers;

  private LookAlikes(boolean comparesWholeNumbers) {
    this.comparesWholeNumbers = comparesWholeNumbers;
  }

  /** Returns a sentence about the first two, if there are any. */
  public static Optional<String> find(History history) {
    if (hasOnlyTexts(history)) {
      return Optional.empty();
    }
    // Most values are whole numbers, and they need no table unless something else looks like one.
    LookAlikes search = new LookAlikes(false);
    Optional<String> pair = search.firstPair(history);
    return search.hasWholeNumbers && search.hasOtherNumbers
        ? new LookAlikes(true).firstPair(history)
        : pair;
  }

  /** Whether all keys and values are texts or nil, as those of many logs are. */
  private static boolean hasOnlyTexts(History history) {
    for (Op op : history.ops()) {
      if (op.byClient() && !(isTextOrNil(op.key()) && isTextOrNil(op.value()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isTextOrNil(Object value) {
    return value == null || value instanceof String;
  }

  private Optional<String> firstPair(History history) {
    for (Op op : history.ops()) {
      if (op.byClient()) {
        Object ofKey = other(op.key(), keys);
        Object other = ofKey == null ? other(op.value(), values) : ofKey;
        if (other != null) {
          return Optional.of(
              "%s and %s differ by their type, so they are two things here."
                  .formatted(CallFormatter.value(other), CallFormatter.value(found)));
        }
      }
      if (left <= 0) {
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns something that looks like {@code value}, or like a part of it; null if nothing does.
   */
  @SuppressWarnings("ReferenceEquality") // Either table may equal the other.
  private Object other(Object value, Map<String, Object> byText) {
    if (byText == values
        && value instanceof Double number
        && number == (double) number.longValue()) {
      return other(number.longValue(), byText); // The checker rounds values, but no keys.
    }
    if (value instanceof Collection<?> parts) {
      for (Object part : parts) {
        Object other = left <= 0 ? null : other(part, byText);
        if (other != null) {
          return other;
        }
      }
      return null;
    }
    left--;
    if (value instanceof Long && !comparesWholeNumbers) {
      hasWholeNumbers = true;
      return null;
    }
    String text = text(value);
    hasOtherNumbers |=
        text != null && !text.isEmpty() && "-0123456789".indexOf(text.charAt(0)) >= 0;
    Object known = text == null ? null : byText.putIfAbsent(text, value);
    found = value;
    return known == null || known.equals(value) ? null : known;
  }

  private static String text(Object value) {
    return switch (value) {
      case String text -> text;
      case Keyword keyword -> keyword.name();
      case Symbol symbol -> symbol.name();
      case Long number -> number.toString();
      case Double number when !number.isNaN() && !number.isInfinite() ->
          BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
      case null, default -> null;
    };
  }
}
