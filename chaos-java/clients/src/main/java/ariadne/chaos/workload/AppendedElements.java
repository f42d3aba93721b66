package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The elements that a workload appends to a value. All have eight digits, so a read can tell them
 * apart with any separator, or with none.
 */
public final class AppendedElements {
  public static final long FIRST = 10_000_000;

  private static final Pattern ELEMENT = Pattern.compile("\\d{8}");
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Punct}]*+");
  private static final int SHOWN_CHARS = 200;

  private AppendedElements() {}

  /**
   * The elements of a value, which is null for an absent key. If the value has anything else, its
   * text is a further element, so that the checker reports it.
   */
  public static List<Object> in(String value) {
    String text = value == null ? "" : value;
    List<Object> elements = new ArrayList<>();
    ELEMENT.matcher(text).results().forEach(it -> elements.add(Long.valueOf(it.group())));
    if (!SEPARATORS.matcher(ELEMENT.matcher(text).replaceAll("")).matches()) {
      elements.add(text.substring(0, Math.min(text.length(), SHOWN_CHARS)));
    }
    return elements;
  }

  /** Whether a text has elements, and nothing else. */
  public static boolean areAll(String text) {
    List<Object> elements = in(text);
    return !elements.isEmpty() && elements.getLast() instanceof Long;
  }

  /** The result of a read for the history: a set, or a list if an element occurs twice. */
  static Collection<Object> recorded(String value) {
    List<Object> elements = in(value);
    Set<Object> distinct = new LinkedHashSet<>(elements);
    return distinct.size() == elements.size() ? distinct : elements;
  }
}
