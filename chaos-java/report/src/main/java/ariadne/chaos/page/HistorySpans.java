package ariadne.chaos.page;

import ariadne.chaos.report.OperationSpan;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.verdict.CallFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts the history of a test, from the lab or from Jepsen, to the operations of the charts. */
public final class HistorySpans {
  private HistorySpans() {}

  /** A value that is formatted only if the page shows it: a test may have millions. */
  private record PageValue(Object value) {
    @Override
    public String toString() {
      return CallFormatter.value(value);
    }
  }

  /** Returns the completed operations of the clients, in the order of their completions. */
  public static List<OperationSpan> of(History history) {
    List<OperationSpan> operations = new ArrayList<>();
    Map<Object, Op> open = new HashMap<>();
    Map<Object, String> keys = new HashMap<>();
    for (Op op : history.ops()) {
      if (!op.byClient()) {
        continue;
      }
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
        continue;
      }
      Op invocation = open.remove(op.process());
      operations.add(
          new OperationSpan(
              (Long) op.process(),
              op.f(),
              CounterexampleOperations.outcome(op.type()),
              invocation.timeNanos(),
              op.timeNanos(),
              op.key() == null ? "" : keys.computeIfAbsent(op.key(), Edn::print),
              op.value() != null ? new PageValue(op.value()) : op.type() == OpType.OK ? "nil" : "",
              op.responder(),
              op.position(),
              op.error() == null ? "" : op.error().toString()));
    }
    return operations;
  }
}
