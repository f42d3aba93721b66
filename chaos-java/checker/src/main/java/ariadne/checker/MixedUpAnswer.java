package ariadne.checker;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.CallFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds answers that can't belong to their questions: a write of 1 that was acknowledged with 2.
 * Whoever noted that mixed something up, and nobody knows what was written. An answer may be
 * missing, repeat the question, or be what the server said, in another form than the values.
 */
final class MixedUpAnswer {
  private static final Map<SequentialModel, Set<String>> UPDATES = new HashMap<>();

  static {
    UPDATES.put(SequentialModel.REGISTER, Set.of("write"));
    UPDATES.put(SequentialModel.CAS_REGISTER, Set.of("write", "cas"));
    UPDATES.put(SequentialModel.SET, Set.of("add"));
    UPDATES.put(SequentialModel.REGISTERS_AND_SETS, Set.of("write", "cas", "add"));
    UPDATES.put(SequentialModel.QUEUE, Set.of("enqueue"));
    UPDATES.put(SequentialModel.QUEUE_TWICE, Set.of("enqueue"));
    UPDATES.put(SequentialModel.BROADCAST, Set.of("broadcast", "add"));
    UPDATES.put(SequentialModel.LOG, Set.of("send"));
    UPDATES.put(SequentialModel.BANK, Set.of("transfer"));
  }

  private final History history;
  private final Set<String> updates;

  /** All that the updates asked for; null until it is needed. */
  private Set<Object> asked;

  private boolean elementsAreLists;

  private MixedUpAnswer(History history, Set<String> updates) {
    this.history = history;
    this.updates = updates;
  }

  /**
   * Compares answers with their questions.
   *
   * @throws BadHistoryException if one belongs to another; the message names the line
   */
  static void refuse(History history, SequentialModel model) {
    Set<String> updates = UPDATES.get(model);
    if (updates != null) {
      new MixedUpAnswer(history, updates).refuse();
    }
  }

  private void refuse() {
    Map<Object, Op> open = new HashMap<>();
    for (int place = 0; place < history.size(); place++) {
      Op op = history.ops().get(place);
      if (!op.byClient()) {
        continue;
      }
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
        elementsAreLists |= op.f().equals("enqueue") && op.value() instanceof Collection<?>;
      } else if (op.type() == OpType.OK && op.value() != null) {
        Op question = open.get(op.process());
        if (question != null && updates.contains(op.f()) && !fits(question.value(), op.value())) {
          throw bad(
              place,
              "this :%s of %s was answered %s: note what was asked for, or nil"
                  .formatted(
                      op.f(),
                      CallFormatter.value(question.value()),
                      CallFormatter.value(op.value())));
        }
        if (op.f().equals("dequeue") && op.value() instanceof Collection<?> && !elementsAreLists) {
          throw bad(
              place,
              "this :dequeue returned a list, but no element is one: call it :drain if it takes"
                  + " several");
        }
      }
    }
  }

  private BadHistoryException bad(int place, String what) {
    return history.located(
        place,
        new BadHistoryException("operation " + history.ops().get(place).index() + ": " + what));
  }

  private boolean fits(Object question, Object answer) {
    if (question == null || question.equals(answer)) {
      return true;
    }
    return switch (answer) {
      case Number number ->
          !(question instanceof Number other) || number.doubleValue() == other.doubleValue();
      case String text -> !(question instanceof String) || !isAsked(text);
      case List<?> list when question instanceof Collection<?> ->
          !list.isEmpty() && question.equals(list.getLast()); // After its key, or its place.
      case Collection<?> several -> several.contains(question);
      case Map<?, ?> fields when question instanceof Map<?, ?> others ->
          fields.entrySet().stream()
              .allMatch(field ->
                  !others.containsKey(field.getKey())
                      || fits(others.get(field.getKey()), field.getValue()));
      default -> true;
    };
  }

  /** Other texts are what the server said, such as STORED. */
  private boolean isAsked(String text) {
    if (asked == null) {
      asked = new HashSet<>();
      history.ops().stream()
          .filter(op -> op.type() == OpType.INVOKE && op.byClient())
          .forEach(op -> asked.add(op.value()));
    }
    return asked.contains(text);
  }
}
