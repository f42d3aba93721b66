package ariadne.chaos.analysis;

import ariadne.chaos.service.RequestLog;
import ariadne.chaos.verdict.LossAllowance.LossWindow;
import ariadne.chaos.workload.AnswerRules;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies {@code may-lose} to a history. The operations in a loss window become indeterminate,
 * reads too, since they may have seen a write that was lost afterwards. While the power is off, so
 * does each operation that may have seen one of those updates on another node.
 */
final class LosableOperations {
  private final List<LossWindow> windows;
  private final SequentialModel model;

  /** By key: the values and elements of the updates that may be lost. */
  private final Map<Object, Set<Object>> losable = new HashMap<>();

  private LosableOperations(List<LossWindow> windows, SequentialModel model) {
    this.windows = windows;
    this.model = model;
  }

  static List<Op> asIndeterminate(List<Op> ops, List<LossWindow> windows, SequentialModel model) {
    LosableOperations all = new LosableOperations(windows, model);
    List<AnsweredCall> calls = AnsweredCall.of(ops, AnswerRules.NONE);
    for (AnsweredCall call : calls) {
      if (call.completion().type() != OpType.FAIL) {
        all.noteUpdate(call.invocation(), call.completion());
      }
    }
    List<Op> relaxed = new ArrayList<>(ops);
    for (AnsweredCall call : calls) {
      Op op = call.completion();
      if (all.isLosable(call.invocation(), op)) {
        Op unclear = call.invocation().info("may be lost", op.timeNanos());
        relaxed.set(call.place(), unclear.withIndex(op.index()).withNode(op.responder()));
      }
    }
    return relaxed;
  }

  /** An indeterminate update may have been applied before the cut, however early it was sent. */
  private void noteUpdate(Op invocation, Op completion) {
    long endNanos = completion.type() == OpType.INFO ? Long.MAX_VALUE : completion.timeNanos();
    if (RequestLog.isWrite(invocation)
        && windows.stream().anyMatch(it -> it.overlaps(invocation.timeNanos(), endNanos))) {
      Set<Object> values = losable.computeIfAbsent(invocation.key(), key -> new HashSet<>());
      values.add(model.hasRegistersOrSets() ? LostWrites.written(invocation) : null);
      if (invocation.isTransaction()) {
        steps(invocation, false).forEach(values::add);
      }
    }
  }

  private boolean isLosable(Op invocation, Op op) {
    boolean wasExecuted =
        op.type() == OpType.OK || (op.type() == OpType.FAIL && op.error() == null);
    long sentNanos = invocation.timeNanos();
    return wasExecuted
        && windows.stream()
            .anyMatch(it ->
                it.overlaps(sentNanos, op.timeNanos())
                    || (it.toNanos() < sentNanos
                        && sentNanos <= it.restoredNanos()
                        && mayShowLosable(op)));
  }

  /** Only registers, sets and transactions show which update an operation has seen. */
  private boolean mayShowLosable(Op op) {
    Set<Object> values = losable.getOrDefault(op.key(), Set.of());
    if (values.isEmpty()) {
      return false;
    } else if (op.isTransaction()) {
      return steps(op, true).anyMatch(values::contains);
    } else if (!model.hasRegistersOrSets()) {
      return true;
    }
    return switch (op.f()) {
      case "read" -> elements(op.value()).anyMatch(values::contains);
      case "cas" ->
          op.type() == OpType.OK
              ? values.contains(((List<?>) op.value()).getFirst())
              : op.seen() == null || values.contains(op.seen().value());
      default -> false;
    };
  }

  /** The pairs of a key and an element that a transaction read, or that it wrote. */
  private static Stream<Object> steps(Op transaction, boolean isRead) {
    return ((List<?>) transaction.value())
        .stream()
            .map(step -> (List<?>) step)
            .filter(step -> step.getFirst().equals(Keyword.of("r")) == isRead)
            .flatMap(
                step -> elements(step.get(2)).map(element -> Arrays.asList(step.get(1), element)));
  }

  private static Stream<?> elements(Object value) {
    return value instanceof Collection<?> all ? all.stream() : Stream.of(value);
  }
}
