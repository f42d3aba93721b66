package ariadne.chaos.http;

import ariadne.chaos.json.JsonValues;
import ariadne.command.BadInput;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kind of request: method, path and body, in which {@code {key}}, {@code {old}} and {@code
 * {value}} stand for what the workload chose. {@code {version}} is that of the old value. The
 * suffix {@code :base64} encodes any of them.
 */
record RequestTemplate(String method, String path, String body) {
  private static final Pattern FORM = Pattern.compile("[\\w.-]+=[^\\s]*");
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(key|old|value|version)(:base64)?}");

  /** What fills a template. Those that a request does not have are empty. */
  record RequestValues(String key, String old, String value, String version) {
    RequestValues(String key, String old, String value) {
      this(key, old, value, "");
    }

    private String of(MatchResult placeholder) {
      String text =
          switch (placeholder.group(1)) {
            case "key" -> key;
            case "old" -> old;
            case "value" -> value;
            default -> version.isEmpty() ? "0" : version;
          };
      return placeholder.group(2) == null
          ? text
          : Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * Reads {@code METHOD /PATH [BODY]}.
   *
   * @throws BadInput if it is something else
   */
  static RequestTemplate parse(String text) {
    String[] words = text.strip().split("\\s+", 3);
    if (words.length < 2
        || !words[0].matches("[A-Z]+")
        || words[0].equals("CONNECT")
        || !words[1].startsWith("/")) {
      throw new BadInput("\"" + text + "\" is not METHOD /PATH [BODY], as in PUT /{key} {value}");
    }
    try {
      var unused = URI.create("http://localhost" + PLACEHOLDER.matcher(words[1]).replaceAll("x"));
    } catch (IllegalArgumentException e) {
      throw new BadInput("\"" + text + "\": its path has a character that must be percent-encoded");
    }
    return new RequestTemplate(words[0], words[1], words.length == 3 ? words[2] : "");
  }

  /** The type that fits the body; empty without one. */
  Optional<String> contentType() {
    String sample = PLACEHOLDER.matcher(body).replaceAll("1");
    if (sample.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "{[\"".indexOf(sample.charAt(0)) >= 0 && JsonValues.isJson(sample)
            ? "application/json"
            : isForm() ? "application/x-www-form-urlencoded" : "text/plain");
  }

  boolean hasVersion() {
    return (path + body).contains("{version");
  }

  private boolean isForm() {
    return FORM.matcher(body).matches();
  }

  String path(RequestValues values) {
    return filled(path, values, RequestTemplate::encoded);
  }

  String body(RequestValues values) {
    return filled(body, values, isForm() ? RequestTemplate::encoded : text -> text);
  }

  /** For people. */
  String text(RequestValues values) {
    return filled(method + " " + path + " " + body, values, text -> text).strip();
  }

  private static String filled(String text, RequestValues values, UnaryOperator<String> encoding) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(encoding.apply(values.of(found))));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
