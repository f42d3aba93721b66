package ariadne.checker.model;

import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Step.StepKind;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guesses the model of a history. The names of operations alone don't tell it: {@code :read} may be
 * about a register, a set, a counter, or all accounts of a bank. So the values have a say, too.
 */
final class ModelGuess {
  private final Set<String> functions = new TreeSet<>();

  /** The kinds of steps, if the operations are transactions. */
  private final Set<StepKind> steps = EnumSet.noneOf(StepKind.class);

  private boolean listsInTransactions;

  /** What the first read returned that returned something. */
  private Object read;

  /** Whether a number, text or keyword was written. */
  private boolean writesScalars;

  /** Whether a lock is acquired with a value, and for so many seconds: that is a lease. */
  private boolean hasLeases;

  private boolean acquiresValues;

  private final Set<Object> writtenKeys = new HashSet<>();
  private final Set<Object> addedKeys = new HashSet<>();

  ModelGuess(History history) {
    for (Op op : history.ops()) {
      if (!op.byClient()) {
        continue;
      }
      functions.add(op.f());
      if (op.type() == OpType.INVOKE && (op.f().equals("write") || op.f().equals("add"))) {
        (op.f().equals("add") ? addedKeys : writtenKeys).add(op.key());
      }
      boolean isKnown = steps.contains(StepKind.APPEND) || steps.contains(StepKind.WRITE);
      if (!isKnown && op.isTransaction()) {
        addSteps((List<?>) op.value());
      } else if (read == null && op.type() == OpType.OK && op.f().equals("read")) {
        read = op.value();
      } else if (op.type() == OpType.INVOKE && op.f().equals("acquire")) {
        acquiresValues |= op.value() != null;
      } else if (op.type() == OpType.OK && op.f().equals("acquire")) {
        hasLeases |= acquiresValues && op.value() instanceof Number;
      } else if (!writesScalars && op.f().equals("write")) {
        writesScalars = op.value() != null && !(op.value() instanceof Collection<?>);
      }
    }
  }

  private void addSteps(List<?> forms) {
    for (Object form : forms) {
      StepKind kind = Step.kindOf(form);
      if (kind != null) {
        steps.add(kind);
        listsInTransactions |=
            kind == StepKind.READ && ((List<?>) form).getLast() instanceof Collection<?>;
      }
    }
  }

  SequentialModel model() {
    if (!steps.isEmpty()) {
      return steps.contains(StepKind.APPEND)
              || !steps.contains(StepKind.WRITE) && listsInTransactions
          ? SequentialModel.LIST_APPEND
          : SequentialModel.RW_REGISTER;
    }
    if (read instanceof Map<?, ?> balances
        && SequentialModel.BANK.functions().containsAll(functions)
        && balances.values().stream().allMatch(Number.class::isInstance)) {
      return SequentialModel.BANK;
    }
    if (read instanceof Collection<?> && functions.equals(Set.of("read"))) {
      return SequentialModel.BROADCAST; // Nobody has sent anything.
    }
    if (!addedKeys.isEmpty()
        && !writtenKeys.isEmpty()
        && Collections.disjoint(addedKeys, writtenKeys)
        && SequentialModel.REGISTERS_AND_SETS.functions().containsAll(functions)) {
      return SequentialModel.REGISTERS_AND_SETS;
    }
    if (read instanceof Number && functions.contains("add")) {
      return SequentialModel.COUNTER;
    }
    if (!hasLeases && !functions.isEmpty() && Set.of("acquire", "release").containsAll(functions)) {
      return SequentialModel.LOCK;
    }
    if (read instanceof Set<?> && writesScalars) {
      throw new BadHistoryException(
          "each :write has one value, but a :read returned a set of them: if the writes add to it,"
              + " call them :add");
    }
    return uniformModels()
        .filter(model -> model.functions().containsAll(functions))
        .findFirst()
        .or(() ->
            uniformModels()
                .filter(model -> !model.isTransactional())
                .filter(model -> functions.stream().allMatch(model::has))
                .findFirst())
        .orElseThrow(() ->
            new BadHistoryException(
                "no model has all the operations "
                    + functions
                    + "; "
                    + nearest()
                    + ", or write a model of your own: --model MyModel.java"));
  }

  /** Most files need one other name, or have operations that say nothing. */
  private String nearest() {
    SequentialModel nearest =
        uniformModels()
            .filter(model -> !model.isTransactional())
            .max(Comparator.comparingLong(this::known))
            .orElseThrow();
    return known(nearest) == 0
        ? "name them as one of the models does ("
            + Arrays.stream(SequentialModel.values())
                .map(SequentialModel::label)
                .collect(Collectors.joining(", "))
            + ")"
        : "the nearest is "
            + nearest.label()
            + " "
            + nearest.functions()
            + ": rename the others to these, leave them out";
  }

  /** How many of the operations a model has; the first of equals is the simplest. */
  private long known(SequentialModel model) {
    long count = functions.stream().filter(model::has).count();
    return count == 0 ? 0 : 100 * count - model.ordinal();
  }

  /** The models in which all keys are alike. */
  private static Stream<SequentialModel> uniformModels() {
    return Arrays.stream(SequentialModel.values())
        .filter(model -> model != SequentialModel.REGISTERS_AND_SETS);
  }
}
