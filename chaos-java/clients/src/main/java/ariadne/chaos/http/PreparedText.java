package ariadne.chaos.http;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;

/** A part of a request, with the places of its placeholders. */
record PreparedText(String text, List<MatchResult> placeholders) {
  PreparedText(String text) {
    this(text, RequestValues.PLACEHOLDER.matcher(text).results().toList());
  }

  String fill(RequestValues values, UnaryOperator<String> encoding) {
    StringBuilder filled = new StringBuilder();
    int from = 0;
    for (MatchResult placeholder : placeholders) {
      filled.append(text, from, placeholder.start()).append(encoding.apply(values.of(placeholder)));
      from = placeholder.end();
    }
    return filled.append(text, from, text.length()).toString();
  }
}
