package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The text that the database stores for a value. One in {@value #LARGE_ONE_IN} texts is large: the
 * value, then an EDN comment with many copies of it. So the history stays small, and a read still
 * checks every byte.
 */
public final class StoredValues {
  static final int LARGE_BYTES = 100 * 1024;
  static final int LARGE_ONE_IN = 100;
  private static final int SHOWN_CHARS = 200;

  /** The values of sets and of crash tests. An answer may quote any of them as the previous one. */
  public static final Pattern COMPOUND = Pattern.compile("\\[\\d+(?: \\d+)*+]|\\bw\\d+-[\\w-]*");

  private StoredValues() {}

  /** Whether a workload may have written this text, apart from the padding of a large one. */
  public static boolean isValue(String text) {
    return (!text.isEmpty() && text.chars().allMatch(it -> it >= '0' && it <= '9'))
        || COMPOUND.matcher(text).matches()
        || AppendedElements.areAll(text);
  }

  /** The text for a value. It is always the same, so that a compare-and-set can expect it. */
  static String text(Object value) {
    String text = Edn.print(value);
    if (Math.floorMod(text.hashCode(), LARGE_ONE_IN) != 0) {
      return text;
    }
    return (text + " ;" + text.repeat(LARGE_BYTES / text.length() + 1))
        .substring(0, Math.max(LARGE_BYTES, text.length()));
  }

  /** The text without the comment that makes it large: for databases that take small values. */
  public static String small(String text) {
    int comment = text.indexOf(" ;");
    return comment < 0 ? text : text.substring(0, comment);
  }

  /** Undoes {@link #small}. */
  public static String large(String text) {
    try {
      Object value = Edn.parse(text);
      // Another way to write a value is no value that a client wrote.
      return Edn.print(value).equals(text.strip()) ? text(value) : text;
    } catch (EdnException e) {
      return text;
    }
  }

  /**
   * A text as one element of an EDN list. A corrupt one is quoted, so that the list stays readable.
   */
  static String element(String text) {
    boolean isReadable = !text.contains(";") && !text.isBlank() && !text.equals(answered(text));
    return isReadable ? text : Edn.print(text);
  }

  /**
   * Adds the list in a successful reply. Returns the reply, or a failure if it has another value.
   */
  static Reply addElements(Database client, Reply reply, List<Object> elements) {
    if (reply.status() != ReplyStatus.OK || reply.value() == null || reply.value().isBlank()) {
      return reply;
    } else if (answered(reply.value()) instanceof List<?> list) {
      elements.addAll(list);
      return reply;
    }
    return client.drop(value(reply.value()) + " is not a list");
  }

  /** Turns a corrupt list into one with a single unknown element, which the checker reports. */
  static Object asList(Object read) {
    return read == null || read instanceof Collection<?> ? read : List.of(read.toString());
  }

  /** What a database answered, in EDN; null if nothing. Corrupt text is returned as it is. */
  static Object answered(String text) {
    try {
      return text == null ? null : Edn.parse(text);
    } catch (EdnException e) {
      return text;
    }
  }

  /**
   * The value of a stored text. If no workload can have written the text, returns the text itself,
   * or its beginning. With an exception the operation would be indeterminate, and the corrupt value
   * would not appear in the history.
   */
  static Object value(String text) {
    try {
      Object value = Edn.parse(text);
      if (value != null && text(value).equals(text)) {
        return value;
      }
    } catch (EdnException e) {
      // Returned as it is.
    }
    return text.length() <= SHOWN_CHARS
        ? text
        : text.substring(0, SHOWN_CHARS)
            + "... ("
            + text.length()
            + " characters that no client wrote)";
  }
}
