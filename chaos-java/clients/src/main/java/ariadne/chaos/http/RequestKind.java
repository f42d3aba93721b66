package ariadne.chaos.http;

import java.util.Optional;
import java.util.regex.Pattern;

/** One kind of request, with the placeholders of {@link RequestValues}. */
sealed interface RequestKind permits RequestTemplate, CommandTemplate {
  /** The request as the user wrote it. */
  String source();

  /** Whether it has the placeholder of this name, such as {@code key}. */
  default boolean has(String name) {
    return source().contains("{" + name);
  }

  default boolean hasVersion() {
    return has("version");
  }

  /** Advice if the request has {@code ${name}}, and does not set a variable of that name itself. */
  default Optional<String> dollarAdvice(String name) {
    Pattern assignment = Pattern.compile("(?m)(^|[;({]|&&|export )\\s*" + name + "=");
    return Optional.of(withoutDollar(name))
        .filter(it -> source().contains("${" + name + "}") && !assignment.matcher(source()).find());
  }

  static String withoutDollar(String name) {
    return "for the placeholder, write {%1$s}, without the dollar sign".formatted(name);
  }

  /** For people. */
  default String text(RequestValues values) {
    return values.fill(source(), text -> text);
  }
}
