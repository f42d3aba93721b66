package ariadne.chaos.http;

import ariadne.chaos.workload.AppendedElements;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where the answer to a read has the value. */
sealed interface ValuePlace {
  /** The value; empty if the answer has none there. */
  Optional<String> in(HttpAnswer answer);

  /** For people. */
  String shown();

  /**
   * Finds a value that was written in the answer to a read.
   *
   * @param pointer the only place to look; null for any
   */
  static Optional<ValuePlace> of(String value, HttpAnswer answer, String pointer) {
    String key = answer.request().key();
    List<ValuePlace> places = new ArrayList<>();
    if (pointer == null) {
      places.add(new WholeBody());
    }
    List<String> pointers =
        pointer != null
            ? List.of(pointer)
            : HttpAnswer.leaves(answer.body()).keySet().stream()
                .map(it -> it.replace(key, "{key}"))
                .toList();
    pointers.forEach(it -> places.add(new JsonField(it, false)));
    pointers.forEach(it -> places.add(new JsonField(it, true)));
    String text = answer.body().strip().replace(key, "{key}");
    int start = text.indexOf(value);
    if (pointer == null && start >= 0) {
      places.add(
          new BetweenTexts(text.substring(0, start), text.substring(start + value.length())));
    }
    return places.stream().filter(place -> place.in(answer).equals(Optional.of(value))).findFirst();
  }

  /** Any text is a value, so that corrupt data is reported. */
  record WholeBody() implements ValuePlace {
    @Override
    public Optional<String> in(HttpAnswer answer) {
      return Optional.of(answer.body().strip());
    }

    @Override
    public String shown() {
      return "the whole body";
    }
  }

  /** A pointer may contain {@code {key}}. */
  record JsonField(String pointer, boolean isBase64) implements ValuePlace {
    @Override
    public Optional<String> in(HttpAnswer answer) {
      String field = pointer.replace("{key}", answer.request().key());
      Map<String, Object> leaves = HttpAnswer.leaves(answer.body());
      // Appends may turn a value into an array, or extend an array of one value.
      String array = field.replaceFirst("/0$", "");
      List<String> elements = new ArrayList<>();
      while (leaves.containsKey(array + "/" + elements.size())) {
        elements.add(text(leaves.get(array + "/" + elements.size())).orElse("null"));
      }
      return Optional.of(String.join(" ", elements))
          .filter(AppendedElements::areAll)
          .or(() -> text(leaves.get(field)));
    }

    private Optional<String> text(Object leaf) {
      return Optional.ofNullable(leaf)
          .filter(value -> value instanceof String || value instanceof Number)
          .map(Object::toString)
          .map(text -> isBase64 ? decodedOrMarked(text) : text);
    }

    /** A field that is not base64 is a corrupt value. A whole body may be an error message. */
    String decodedOrMarked(String text) {
      String decoded = decoded(text);
      return decoded != null || pointer.isEmpty() ? decoded : "not base64: " + text;
    }

    /** Returns null if the text is not base64. */
    static String decoded(String text) {
      try {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        return null;
      }
    }

    @Override
    public String shown() {
      return (pointer.isEmpty() ? "the body's text" : "the JSON at " + pointer)
          + (isBase64 ? ", in base64" : "");
    }
  }

  /** The texts may contain {@code {key}}, and other numbers than in the sample. */
  record BetweenTexts(String before, String after) implements ValuePlace {
    @Override
    public Optional<String> in(HttpAnswer answer) {
      String key = answer.request().key();
      Matcher found =
          Pattern.compile(regex(before, key) + "(.*?)" + regex(after, key), Pattern.DOTALL)
              .matcher(answer.body().strip());
      return found.matches() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private static String regex(String text, String key) {
      return Arrays.stream(text.split("\\d+", -1))
          .map(part -> Pattern.quote(part.replace("{key}", key)))
          .collect(Collectors.joining("\\d++"));
    }

    @Override
    public String shown() {
      return "the VALUE in " + before + "VALUE" + after;
    }
  }
}
