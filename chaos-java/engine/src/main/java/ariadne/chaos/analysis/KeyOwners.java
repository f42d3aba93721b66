package ariadne.chaos.analysis;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The shards of a store whose nodes refuse each other's keys. A history shows them if only one node
 * ever accepted the updates of each key, and that was not the same node for all keys.
 *
 * @param byKey empty if the history shows no such shards
 */
record KeyOwners(Map<Object, String> byKey) {
  private static final KeyOwners NONE = new KeyOwners(Map.of());

  static KeyOwners of(List<Op> ops) {
    Map<Object, String> byKey = new HashMap<>();
    for (Op op : ops) {
      if (op.byClient() && op.type() == OpType.OK && ExerciseMeter.isWrite(op)) {
        if (op.key() == null
            || op.node() == null
            || !byKey.computeIfAbsent(op.key(), key -> op.node()).equals(op.node())) {
          return NONE;
        }
      }
    }
    return Set.copyOf(byKey.values()).size() > 1 ? new KeyOwners(byKey) : NONE;
  }

  boolean areShards() {
    return !byKey.isEmpty();
  }

  /** Whether this request went to the node that owns its key. */
  boolean reachedOwner(Op request) {
    return areShards() && request.node() != null && request.node().equals(byKey.get(request.key()));
  }
}
