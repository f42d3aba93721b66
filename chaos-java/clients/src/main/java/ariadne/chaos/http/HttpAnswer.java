package ariadne.chaos.http;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.secrets.Secrets;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A complete answer, and the values of the request that it answers. Any thread may use it. */
final class HttpAnswer {
  private static final int SHOWN_CHARS = 200;

  /** The length of the start of an error page that an {@link AnswerShape} compares. */
  private static final int PAGE_CHARS = 4_000;

  /** The row of a long JSON error is named by this much of each string and of each array. */
  private static final int STRING_CHARS = 1_000;

  private static final int ARRAY_ELEMENTS = 20;

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Cc}]+");

  private final int status;
  private final String body;
  private final RequestValues request;
  private final Map<String, String> headers;
  private final boolean isOfCommand;

  // Each is null until it is needed.
  private String abridged;
  private String shown;

  HttpAnswer(int status, String body, RequestValues request, Map<String, String> headers) {
    this(status, body, request, headers, false);
  }

  /**
   * @param isOfCommand whether the body is a command's output, with a {@link CommandStatus}
   */
  HttpAnswer(
      int status,
      String body,
      RequestValues request,
      Map<String, String> headers,
      boolean isOfCommand) {
    this.status = status;
    this.body = body;
    this.request = request;
    this.headers = headers;
    this.isOfCommand = isOfCommand;
  }

  int status() {
    return status;
  }

  String body() {
    return body;
  }

  RequestValues request() {
    return request;
  }

  Map<String, String> headers() {
    return headers;
  }

  boolean isOfCommand() {
    return isOfCommand;
  }

  /** Whether a command failed and said why. Tools fail silently for all kinds of reasons. */
  boolean isExplainedFailure() {
    int http = CommandStatus.httpError(status);
    return CommandStatus.isFailure(status)
        && (!body.isBlank() || HttpStatus.answersRead(http) || HttpStatus.isConflict(http));
  }

  /**
   * Whether a command printed nothing, not even an empty line, and got no HTTP error. A tool also
   * does that if its connection closes or its own timeout passes.
   */
  boolean isSilent() {
    return isOfCommand && body.isEmpty() && CommandStatus.httpError(status) == 0;
  }

  boolean isSuccess() {
    return HttpStatus.isSuccess(status);
  }

  /** Whether the body begins like JSON, but cannot be parsed. */
  boolean hasBrokenJson() {
    return body.matches("(?s)[\\s\\[{]*+\".*") && !JsonValues.isJson(body);
  }

  /** The header with this name, or the scalar at this JSON pointer. */
  Optional<String> field(String place) {
    return Optional.ofNullable(
            place.startsWith("/")
                ? leaves(body).get(place.replace("{key}", request.key()))
                : headers.get(place))
        .map(Object::toString);
  }

  /** What a shape compares: the body, but only the start of an error page that is no JSON. */
  String compared() {
    return isSuccess() || body.length() <= PAGE_CHARS || JsonValues.isJson(body)
        ? body
        : body.substring(0, PAGE_CHARS);
  }

  /**
   * What names a row: the body, but only the start of a long error, or of each string and array in
   * its JSON.
   */
  String abridged() {
    if (abridged == null) {
      abridged =
          isSuccess() || body.length() <= PAGE_CHARS
              ? body
              : JsonValues.abridged(body, STRING_CHARS, ARRAY_ELEMENTS)
                  .orElseGet(() -> body.substring(0, PAGE_CHARS));
    }
    return abridged;
  }

  /** The texts of the body, without the names of JSON fields and without the key. */
  String texts() {
    return leaves(abridged()).values().stream()
        .filter(String.class::isInstance)
        .map(text -> text.toString().replace(request.key(), ""))
        .collect(Collectors.joining(" "));
  }

  String shownStatus() {
    return isOfCommand ? CommandStatus.shown(status) : "HTTP " + status;
  }

  /** On one line, for people. */
  String shown() {
    if (shown == null) {
      shown = shown(Secrets::mask);
    }
    return shown;
  }

  /** The same with its secrets, for a decision that depends on its words. */
  String unmasked() {
    return Secrets.areKnown() ? shown(UnaryOperator.identity()) : shown();
  }

  private String shown(UnaryOperator<String> mask) {
    String start = mask.apply(body.substring(0, Math.min(body.length(), 20 * SHOWN_CHARS)));
    String line = SPACES.matcher(shownStatus() + " " + start).replaceAll(" ").strip();
    return line.length() <= SHOWN_CHARS ? line : line.substring(0, SHOWN_CHARS) + "...";
  }

  /** The scalars of a body by their JSON pointers. A body that is no JSON is one text. */
  static Map<String, Object> leaves(String body) {
    Map<String, Object> leaves = new LinkedHashMap<>();
    try {
      addLeaves("", JsonValues.isJson(body) ? JsonValues.read(body) : body.strip(), leaves);
    } catch (IOException e) { // It exceeds a limit of the parser.
      leaves.put("", body.strip());
    }
    return leaves;
  }

  /** A name as a step of a JSON pointer. */
  static String step(String name) {
    return "/" + name.replace("~", "~0").replace("/", "~1");
  }

  private static void addLeaves(String pointer, Object json, Map<String, Object> leaves) {
    if (json instanceof Map<?, ?> fields && !fields.isEmpty()) {
      fields.forEach((name, value) -> addLeaves(pointer + step(name.toString()), value, leaves));
    } else if (json instanceof List<?> items && !items.isEmpty()) {
      for (int i = 0; i < items.size(); i++) {
        addLeaves(pointer + "/" + i, items.get(i), leaves);
      }
    } else {
      leaves.put(pointer, json);
    }
  }
}
