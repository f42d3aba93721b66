package ariadne.chaos.http;

import static ariadne.chaos.http.RequestValues.PLACEHOLDER;

import ariadne.chaos.json.JsonValues;
import ariadne.command.BadInput;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kind of HTTP request.
 *
 * @param contentType the type that fits the body; empty without one
 */
record RequestTemplate(
    String source, String method, PreparedText path, PreparedText body, String contentType)
    implements RequestKind {
  private static final String FORM_TYPE = "application/x-www-form-urlencoded";
  private static final Pattern FORM = Pattern.compile("[\\w.-]+=[^\\s]*");
  private static final Pattern BRACED = Pattern.compile("\\{(lab:)?[\\w-]+}");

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
      throw new BadInput(
          "\""
              + text
              + "\" is not METHOD /PATH [BODY], as in PUT /{key} {value}; a command needs"
              + " --client command");
    }
    try {
      var _ = URI.create("http://localhost" + PLACEHOLDER.matcher(words[1]).replaceAll("x"));
    } catch (IllegalArgumentException e) {
      throw new BadInput(
          "\""
              + text
              + "\": its path has a character that must be percent-encoded"
              + unknownPlaceholder(words[1]).map(advice -> "; " + advice).orElse(""));
    }
    String body = words.length == 3 ? words[2] : "";
    return new RequestTemplate(
        String.join(" ", words),
        words[0],
        new PreparedText(words[1].split("#", 2)[0]),
        new PreparedText(body),
        typeOf(body));
  }

  /** Advice about a word in braces that looks like a placeholder, but is none. */
  static Optional<String> unknownPlaceholder(String text) {
    Matcher found = BRACED.matcher(PLACEHOLDER.matcher(text).replaceAll(""));
    return found.find()
        ? Optional.of(
            found.group() + " is no placeholder; a request's id is {lab:client} and {lab:seq}")
        : Optional.empty();
  }

  private static String typeOf(String body) {
    String sample = PLACEHOLDER.matcher(body).replaceAll("1");
    if (sample.isEmpty()) {
      return "";
    }
    return "{[\"".indexOf(sample.charAt(0)) >= 0 && JsonValues.isJson(sample)
        ? "application/json"
        : FORM.matcher(body).matches() ? FORM_TYPE : "text/plain";
  }

  String path(RequestValues values) {
    return path.fill(values, RequestTemplate::encoded);
  }

  String body(RequestValues values) {
    return body.fill(values, contentType.equals(FORM_TYPE) ? RequestTemplate::encoded : it -> it);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
