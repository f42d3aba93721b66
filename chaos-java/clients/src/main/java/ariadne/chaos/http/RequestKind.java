package ariadne.chaos.http;

/** One kind of request, with the placeholders of {@link RequestValues}. */
sealed interface RequestKind permits RequestTemplate, CommandTemplate {
  /** The request as the user wrote it. */
  String source();

  default boolean hasVersion() {
    return source().contains("{version");
  }

  /** For people. */
  default String text(RequestValues values) {
    return values.fill(source(), RequestValues.PLACEHOLDER, text -> text);
  }
}
