package ariadne.chaos.analysis;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares a history that ends before the final reads, so that the checker reports only anomalies
 * that no later operation can revoke.
 *
 * <p>Only queues need that. After an unanswered dequeue a broker may hide elements for a while, so
 * an empty queue is wrong only if the elements never come out. A queue that delivers at least once
 * may hide elements at any time.
 */
public final class HistoryPrefix {
  private HistoryPrefix() {}

  /** The same history, in which the operations that are still open are indeterminate. */
  public static List<Op> completed(List<Op> prefix) {
    List<Op> ops = new ArrayList<>(prefix);
    Map<Object, Op> latest = new HashMap<>();
    ops.forEach(op -> latest.put(op.process(), op));
    for (Op op : latest.values()) {
      if (op.type() == OpType.INVOKE) {
        ops.add(
            op.info("still open", ops.getLast().timeNanos()).withIndex(ops.getLast().index() + 1));
      }
    }
    return ops;
  }

  /** The same history, in which the answers that a later operation could justify have failed. */
  static List<Op> settled(List<Op> ops, SequentialModel model) {
    if (model != SequentialModel.QUEUE && model != SequentialModel.QUEUE_TWICE) {
      return ops;
    }
    Map<Object, Integer> firstUnanswered = firstUnansweredDequeues(ops);
    List<Op> settled = new ArrayList<>(ops);
    for (int place = 0; place < ops.size(); place++) {
      Op op = ops.get(place);
      boolean isEmpty = op.f().equals("dequeue") && op.type() == OpType.OK && op.value() == null;
      if (isEmpty
          && (model == SequentialModel.QUEUE_TWICE
              || firstUnanswered.getOrDefault(op.key(), ops.size()) < place)) {
        settled.set(place, op.fail("elements may be hidden", op.timeNanos()).withIndex(op.index()));
      }
    }
    return settled;
  }

  /** For each queue, the place of the first invocation of a dequeue that got no answer. */
  private static Map<Object, Integer> firstUnansweredDequeues(List<Op> ops) {
    Map<Object, Integer> first = new HashMap<>();
    Map<Object, OpType> next = new HashMap<>();
    for (int place = ops.size() - 1; place >= 0; place--) {
      Op op = ops.get(place);
      OpType outcome = next.put(op.process(), op.type());
      if (op.f().equals("dequeue")
          && op.type() == OpType.INVOKE
          && outcome != OpType.OK
          && outcome != OpType.FAIL) {
        first.put(op.key(), place);
      }
    }
    return first;
  }
}
