package ariadne.chaos.analysis;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The requests that a shard refused because another shard owns their key. They say nothing about
 * availability. A history shows such shards if only one node ever accepted the updates of each key,
 * and that was not the same node for all keys.
 */
final class MisroutedRequests {
  private MisroutedRequests() {}

  /**
   * The history without them.
   *
   * @param promptNanos a slower refusal stays
   * @param longNanos so does one that comes this long after the last answer to its kind, because a
   *     key whose updates were all refused has no known owner
   */
  static List<Op> removeFrom(List<Op> ops, long promptNanos, long longNanos) {
    Map<Object, String> owners = owners(ops);
    if (Set.copyOf(owners.values()).size() < 2) {
      return ops;
    }
    BitSet misrouted = new BitSet();
    Map<Object, Integer> open = new HashMap<>();
    Map<String, Long> answeredNanos = new HashMap<>();
    for (int i = 0; i < ops.size(); i++) {
      Op op = ops.get(i);
      if (op.type() == OpType.INVOKE) {
        open.put(op.process(), i);
      } else if (op.byClient() && ExerciseMeter.isAnswer(op)) {
        answeredNanos.put(op.f(), op.timeNanos());
      } else if (op.byClient() && op.node() != null && !op.node().equals(owners.get(op.key()))) {
        int request = open.get(op.process());
        if (op.timeNanos() - ops.get(request).timeNanos() <= promptNanos
            && op.timeNanos() - answeredNanos.getOrDefault(op.f(), 0L) < longNanos) {
          misrouted.set(request);
          misrouted.set(i);
        }
      }
    }
    return IntStream.range(0, ops.size())
        .filter(i -> !misrouted.get(i))
        .mapToObj(ops::get)
        .toList();
  }

  /** The node that accepted the updates of each key; empty if any key has no single such node. */
  private static Map<Object, String> owners(List<Op> ops) {
    Map<Object, String> owners = new HashMap<>();
    for (Op op : ops) {
      if (op.byClient() && op.type() == OpType.OK && ExerciseMeter.isWrite(op)) {
        if (op.key() == null
            || op.node() == null
            || !owners.computeIfAbsent(op.key(), key -> op.node()).equals(op.node())) {
          return Map.of();
        }
      }
    }
    return owners;
  }
}
