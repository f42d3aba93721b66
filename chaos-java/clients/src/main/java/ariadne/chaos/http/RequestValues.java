package ariadne.chaos.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The values of a request's placeholders. Those that a request does not have are empty.
 *
 * @param version that of the old value
 * @param client the id of the client, for {@code {lab:client}}
 * @param sequence the number of this request among those of the client, for {@code {lab:seq}}
 */
record RequestValues(
    String key, String old, String value, String version, long client, long sequence) {
  /** The suffix {@code :base64} encodes any of them. */
  static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(key|old|value|version|lab:client|lab:seq)(:base64)?}");

  RequestValues(String key, String old, String value, String version) {
    this(key, old, value, version, 0, 0);
  }

  RequestValues(String key, String old, String value) {
    this(key, old, value, "");
  }

  RequestValues numbered(long newClient, long newSequence) {
    return new RequestValues(key, old, value, version, newClient, newSequence);
  }

  /** The value of a match of {@link #PLACEHOLDER}. */
  String of(MatchResult placeholder) {
    String text =
        switch (placeholder.group(1)) {
          case "key" -> key;
          case "old" -> old;
          case "value" -> value;
          case "lab:client" -> Long.toString(client);
          case "lab:seq" -> Long.toString(sequence);
          default -> version.isEmpty() ? "0" : version;
        };
    return placeholder.group(2) == null
        ? text
        : Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether a text has the key or a value. */
  boolean isQuotedBy(String text) {
    return text.contains(key)
        || (!old.isEmpty() && text.contains(old))
        || (!value.isEmpty() && text.contains(value));
  }

  String fill(String text, UnaryOperator<String> encoding) {
    return new PreparedText(text).fill(this, encoding);
  }
}
