package ariadne.chaos.cluster;

import ariadne.chaos.page.CounterexampleOperations;
import ariadne.chaos.report.CounterexampleDrawing.DrawnOperation;
import ariadne.chaos.report.MessageDrawing;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.History;
import ariadne.checker.model.Call;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The messages that a lab has carried itself. Most labs leave them to the kernel. */
@FunctionalInterface
public interface CarriedMessages {
  /**
   * Those that explain a counterexample.
   *
   * @param operations of the counterexample
   * @param values what they wrote or got, as texts
   */
  MessageDrawing around(List<DrawnOperation> operations, Set<String> values);

  /** Those that explain a verdict; none if it is not invalid. */
  default MessageDrawing explaining(Verdict verdict, History history, SequentialModel model) {
    if (!(verdict instanceof Verdict.Invalid invalid)) {
      return MessageDrawing.NONE;
    }
    Set<String> values = new HashSet<>();
    for (Call call : invalid.counterexample().operations()) {
      if (!call.invocation().f().endsWith("poll")) { // These have offsets.
        addTo(values, call.invocation().value());
        if (call.completion() != null && !(call.completion().value() instanceof Collection<?>)) {
          addTo(values, call.completion().value());
        }
      }
    }
    return around(
        new CounterexampleOperations(invalid.counterexample(), history, model).operations(),
        values);
  }

  /** A transaction has steps {@code [function key value]}, a cas {@code [from to]}. */
  private static void addTo(Set<String> values, Object value) {
    switch (value) {
      case null -> {}
      case List<?> step when step.size() == 3 && step.getFirst() instanceof Keyword f -> {
        if (!f.name().equals("r")) {
          addTo(values, step.getLast());
        }
      }
      case Collection<?> all -> all.forEach(each -> addTo(values, each));
      default -> values.add(value.toString());
    }
  }
}
