package ariadne.checker.checks;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Model;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the order that the servers claim: the position of each operation in the chain. This order
 * is the witness. If it explains all answers, the history is linearizable. If it does not, another
 * order may. Takes O(n log n) for all keys together.
 */
public final class Witness {

  /** How the check ended. */
  public sealed interface WitnessResult {
    /** The claimed order, a linearization of the whole history. */
    record Passed(List<Call> order) implements WitnessResult {}

    /** The claimed order is no linearization; {@code reason} is a clause. */
    record Refuted(String reason, LinearizationValidator.Flaw flaw) implements WitnessResult {}

    /** The servers claim no order of the whole history; {@code reason} is a clause. */
    record NotApplicable(String reason) implements WitnessResult {}
  }

  // Reads at the same height may come in any order, so they are sorted by invocation: if any order
  // of them fits the times, this one does.
  private static final Comparator<Call> BY_POSITION =
      Comparator.comparing(Call::position).thenComparingInt(Call::start);

  private Witness() {}

  /** Checks the operations of all keys together. */
  public static WitnessResult check(Model model, List<Call> calls) {
    int withoutPosition = 0;
    boolean anyPosition = false;
    for (Call call : calls) {
      if (call.position() != null) {
        anyPosition |= !call.isStartValue();
      } else if (call.certain()) {
        withoutPosition++;
      }
    }
    if (withoutPosition > 0 || !anyPosition) {
      return new WitnessResult.NotApplicable(
          !anyPosition
              ? "no operation says where in the chain it took effect"
              : withoutPosition + " operations do not say where in the chain they took effect");
    }
    Map<Object, Set<Object>> valuesRead = valuesRead(calls);
    List<Call> order = new ArrayList<>(calls);
    order.removeIf(call -> call.position() == null || hadNoEffect(call, valuesRead));
    order.sort(BY_POSITION);
    Optional<LinearizationValidator.Flaw> flaw =
        LinearizationValidator.findFlaw(model, calls, order);
    return flaw.isEmpty()
        ? new WitnessResult.Passed(order)
        : new WitnessResult.Refuted(reason(flaw.get()), flaw.get());
  }

  /**
   * Whether an indeterminate add or transaction may be in the chain without effect. Servers may
   * execute an add as a compare-and-set of the whole set, which can fail, and a transaction may
   * have a condition. The order may leave it out if no read has anything that it wrote.
   */
  private static boolean hadNoEffect(Call call, Map<Object, Set<Object>> valuesRead) {
    return !call.certain()
        && switch (call.action()) {
          case Action.Add add -> !wasRead(valuesRead, call.key(), add.element());
          case Action.TransactionSteps transaction ->
              transaction.steps().stream()
                  .noneMatch(step -> wasRead(valuesRead, step.key(), step.value()));
          default -> false;
        };
  }

  private static boolean wasRead(Map<Object, Set<Object>> valuesRead, Object key, Object value) {
    // Not Set.of, which can't be asked for nil.
    return valuesRead.getOrDefault(key, Collections.emptySet()).contains(value);
  }

  /** Returns for each set, list or register of a transaction what any read has. */
  private static Map<Object, Set<Object>> valuesRead(List<Call> calls) {
    Map<Object, Set<Object>> valuesRead = new HashMap<>();
    for (Call call : calls) {
      if (call.action() instanceof Action.ReadSet read) {
        valuesRead.computeIfAbsent(call.key(), key -> new HashSet<>()).addAll(read.elements());
      } else if (call.action() instanceof Action.TransactionSteps transaction) {
        transaction.steps().stream()
            .filter(Step::isRead)
            .forEach(step ->
                addRead(
                    valuesRead.computeIfAbsent(step.key(), key -> new HashSet<>()), step.value()));
      }
    }
    return valuesRead;
  }

  private static void addRead(Set<Object> valuesRead, Object value) {
    if (value instanceof List<?> list) {
      // Lists only grow. So whoever has read an element has also read those before it.
      for (int i = list.size() - 1; i >= 0 && valuesRead.add(list.get(i)); i--) {}
    } else {
      valuesRead.add(value);
    }
  }

  private static String reason(LinearizationValidator.Flaw flaw) {
    String detail =
        switch (flaw) {
          case LinearizationValidator.Flaw.WrongTimeOrder late ->
              located(late.call())
                  + " comes after "
                  + located(late.earlier())
                  + ", but had returned "
                  + CallFormatter.span(late.call(), late.earlier())
                  + "before that one began";
          case LinearizationValidator.Flaw.WrongAnswer wrong ->
              located(wrong.call())
                  + " is impossible: the claimed order leaves "
                  + CallFormatter.value(wrong.state())
                  + " there";
          case LinearizationValidator.Flaw.MissingOrRepeated wrong ->
              located(wrong.call()) + " is missing or repeated";
        };
    return "the order that the servers claim is not a linearization: " + detail;
  }

  private static String located(Call call) {
    String key = call.key() == null ? "" : " on key " + CallFormatter.value(call.key());
    return CallFormatter.call(call) + key + " at " + call.position();
  }
}
