package ariadne.chaos.workload;

import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Converts between the values of a history and the texts that a database stores. */
public final class StoredValues {
  private static final int SHOWN_CHARS = 200;

  /** The values of sets and of crash tests. An answer may quote any of them as the previous one. */
  public static final Pattern COMPOUND = Pattern.compile("\\[\\d+(?: \\d+)*+]|\\bw\\d+-[\\w-]*");

  private StoredValues() {}

  /** Whether a workload may have written this text. */
  public static boolean isValue(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    return (digits > 0 && digits == text.length())
        || COMPOUND.matcher(text).matches()
        || AppendedElements.areAll(text);
  }

  /**
   * The text without the white space that a tool prints around a value. Others stay as they are.
   */
  public static String trimmed(String text) {
    return text != null && isValue(text.strip()) ? text.strip() : text;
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
      if (value != null && Edn.print(value).equals(text)) {
        return value;
      }
    } catch (EdnException e) {
      // Returned as it is.
    }
    return corrupt(text);
  }

  /** A text that no workload has written, as the history has it. */
  static String corrupt(String text) {
    return text.length() <= SHOWN_CHARS
        ? text
        : text.substring(0, SHOWN_CHARS)
            + "... ("
            + text.length()
            + " characters that no client wrote)";
  }
}
