package ariadne.chaos.maelstrom;

import ariadne.chaos.json.JsonValues;
import ariadne.chaos.workload.BadAnswer;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the answer to a request must have, as in Maelstrom. An answer that lacks it says nothing, so
 * nothing can be judged. Maelstrom refuses other fields and types, too; the lab only tells them.
 */
enum AnswerForm {
  ECHO("echo", "anything", each -> true, "\"hello\""),
  ID("id", "anything", each -> true, "\"n1-7\""),
  /** Go prints an empty list as null. */
  MESSAGES("messages", "a list", AnswerForm::isList, "[1,2]"),
  MEMBERS("value", "a list", AnswerForm::isList, "[1,2]"),
  COUNT("value", "a whole number", AnswerForm::isNumber, "5"),
  /** The clients write nothing else. */
  VALUE("value", "a number, or null", each -> each == null || isNumber(each), "5"),
  OFFSET("offset", "a whole number", AnswerForm::isNumber, "5"),
  POLLED(
      "msgs",
      "lists of pairs, an offset and a message",
      each -> isMapOf(each, AnswerForm::isPolled),
      "{\"1\":[[0,5],[1,7]]}"),
  OFFSETS(
      "offsets", "a number for each key", each -> isMapOf(each, AnswerForm::isNumber), "{\"1\":5}"),
  STEPS("txn", "the steps of txn", AnswerForm::isList, "[[\"r\",3,null],[\"w\",3,7]]"),
  /** It only says that something is done. */
  DONE("", "", each -> true, "");

  private static final Set<String> COMMON = Set.of("type", "msg_id", "in_reply_to");

  private final String field;
  private final String kind;
  private final Predicate<Object> isRight;
  private final String example;

  /**
   * @param field of the answer; empty for none
   * @param kind of its values, as a part of a sentence
   * @param example of a value, in JSON
   */
  AnswerForm(String field, String kind, Predicate<Object> isRight, String example) {
    this.field = field;
    this.kind = kind;
    this.isRight = isRight;
    this.example = example;
  }

  /** The result in an answer of this form. */
  Object valueIn(Map<String, Object> answer) {
    Object value = answer.get(field.isEmpty() ? "value" : field);
    return value == null && (this == MESSAGES || this == MEMBERS) ? List.of() : value;
  }

  static boolean isNumber(Object value) {
    return value instanceof Long || value instanceof BigInteger;
  }

  private static boolean isList(Object value) {
    return value == null || value instanceof List<?>;
  }

  private static boolean isMapOf(Object value, Predicate<Object> isRight) {
    return value instanceof Map<?, ?> map && map.values().stream().allMatch(isRight);
  }

  private static boolean isPolled(Object value) {
    return value == null
        || value instanceof List<?> all
            && all.stream()
                .allMatch(each ->
                    each instanceof List<?> pair && pair.size() == 2 && isNumber(pair.getFirst()));
  }

  /**
   * Checks the answer to a request.
   *
   * @param problems gets a sentence if it can be read, but Maelstrom would not take it
   * @throws BadAnswer if it can't be read, with the form that it should have
   */
  void check(
      String node,
      Map<String, Object> request,
      Map<String, Object> answer,
      Consumer<String> problems) {
    if ("error".equals(answer.get("type"))) {
      if (answer.get("code") == null) {
        throw wrong(
            node, request, answer, "error lacks code; right is {\"type\":\"error\",\"code\":11}");
      }
      return;
    }
    String type = request.get("type") + "_ok";
    String right = "; right is {\"type\":\"%s\",\"%s\":%s}".formatted(type, field, example);
    if (!field.isEmpty() && !answer.containsKey(field)) {
      throw wrong(node, request, answer, type + " lacks " + field + right);
    } else if (!isRight.test(answer.get(field))) {
      throw wrong(
          node, request, answer, "%s of %s must be %s%s".formatted(field, type, kind, right));
    }
    Set<String> unknown = new TreeSet<>(answer.keySet());
    unknown.removeAll(COMMON);
    unknown.remove(field);
    String refusal =
        "Maelstrom refuses answers to " + request.get("type") + " %s: " + node + " sent %s";
    if (!type.equals(answer.get("type"))) {
      problems.accept(
          refusal.formatted("of another type than " + type, JsonValues.print(answer.get("type"))));
    } else if (!unknown.isEmpty()) {
      problems.accept(
          refusal.formatted("with other fields than it knows", String.join(", ", unknown)));
    }
  }

  /** The answer can't be read, for a reason. */
  static BadAnswer wrong(
      String node, Map<String, Object> request, Map<String, Object> answer, String reason) {
    return new BadAnswer(
        "%s answered %s to %s; %s"
            .formatted(node, JsonValues.print(answer), JsonValues.print(request), reason));
  }
}
