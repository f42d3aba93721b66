package ariadne.checker.model;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.BadHistoryException;
import ariadne.checker.history.Op;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;

/**
 * One read or update in a transaction.
 *
 * @param value what was read, written or appended; null if the read found nothing
 */
public record Step(StepKind kind, Object key, Object value) {

  /** What a step does. */
  public enum StepKind {
    /** Reads a key. */
    READ("r"),
    /** Replaces the value of a key. */
    WRITE("w"),
    /** Appends an element to the list of a key. */
    APPEND("append");

    private final String label;

    StepKind(String label) {
      this.label = label;
    }

    /** The name in a history. */
    public String label() {
      return label;
    }

    /** Finds a kind by its name in a history; Knossos has longer ones. Null if there is none. */
    static StepKind named(Object name) {
      String text = name instanceof Keyword keyword ? keyword.name() : String.valueOf(name);
      return switch (text) {
        case "r", "read" -> READ;
        case "w", "write" -> WRITE;
        case "append" -> APPEND;
        default -> null;
      };
    }
  }

  /** Whether it changes nothing. */
  public boolean isRead() {
    return kind == StepKind.READ;
  }

  /** Returns the kind of a step; null if the form is none. */
  static StepKind kindOf(Object form) {
    return form instanceof List<?> parts && parts.size() >= 2 && parts.size() <= 3
        ? StepKind.named(parts.getFirst())
        : null;
  }

  /** Reads a step of a history, such as {@code [:r 3 nil]}; null if the form is none. */
  public static Step of(Object form) {
    StepKind kind = kindOf(form);
    if (kind == null) {
      return null;
    }
    List<?> parts = (List<?>) form;
    return new Step(kind, parts.get(1), parts.size() == 3 ? parts.get(2) : null);
  }

  /**
   * Returns the steps of a transaction, such as {@code [[:r 3 nil] [:append 5 7]]}.
   *
   * @param allowed the kinds of steps that the model has
   */
  static List<Step> listOf(Op op, Set<StepKind> allowed) {
    if (!(op.value() instanceof List<?> forms)) {
      throw bad(op, allowed);
    }
    for (Object form : forms) {
      Step step = of(form);
      boolean list = allowed.contains(StepKind.APPEND);
      if (step == null
          || !allowed.contains(step.kind)
          || step.key == null
          || !step.isRead() && step.value == null) {
        throw bad(op, allowed);
      }
      if (step.isRead() && step.value != null && step.value instanceof List<?> != list) {
        throw new BadHistoryException(
            "operation "
                + op.index()
                + (list
                    ? ": a read returned something that is not a list"
                    : ": a read returned a list"));
      }
    }
    return new StepList(forms);
  }

  /** A view of the forms of a history, so that the steps need no memory beside them. */
  private static final class StepList extends AbstractList<Step> implements RandomAccess {
    private final List<?> forms;

    StepList(List<?> forms) {
      this.forms = forms;
    }

    @Override
    public Step get(int index) {
      return Step.of(forms.get(index));
    }

    @Override
    public int size() {
      return forms.size();
    }
  }

  private static BadHistoryException bad(Op op, Set<StepKind> allowed) {
    return new BadHistoryException(
        "operation "
            + op.index()
            + ": a transaction must be a list of steps [kind key value], where kind is one of "
            + allowed.stream().map(kind -> ":" + kind.label).toList());
  }
}
