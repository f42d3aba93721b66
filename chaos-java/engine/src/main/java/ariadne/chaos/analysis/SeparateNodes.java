package ariadne.chaos.analysis;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells from a history whether the nodes have behaved as unrelated servers. */
public final class SeparateNodes {
  /** With fewer reads of the nodes' own values, it may be chance. */
  private static final int MIN_OWN_VALUES = 20;

  /** A value or an element, which workloads write once for each key. */
  private record KeyedValue(Object key, Object value) {}

  private SeparateNodes() {}

  /** Whether several nodes returned values, and each only those that were written through it. */
  public static boolean isSuggestedBy(List<Op> ops) {
    List<Op> done = ops.stream().filter(op -> op.byClient() && op.node() != null).toList();
    Map<KeyedValue, String> writers = new HashMap<>();
    done.forEach(op -> values(op, false).forEach(value -> writers.put(value, op.node())));
    Set<String> readers = new HashSet<>();
    long own = 0;
    for (Op op : done) {
      for (KeyedValue value : op.type() == OpType.OK ? values(op, true) : List.<KeyedValue>of()) {
        if (!op.node().equals(writers.get(value))) {
          return false;
        }
        readers.add(op.node());
        own++;
      }
    }
    return readers.size() > 1 && own >= MIN_OWN_VALUES;
  }

  /** What an operation read, or what it wrote. */
  private static List<KeyedValue> values(Op op, boolean read) {
    if (op.isTransaction()) {
      return ((List<?>) op.value())
          .stream()
              .map(step -> (List<?>) step)
              .filter(step -> step.getFirst().equals(Keyword.of("r")) == read)
              .flatMap(step -> elements(step.get(1), step.get(2)).stream())
              .toList();
    }
    return switch (op.f()) {
      case "read", "dequeue" -> read ? elements(op.key(), op.value()) : List.of();
      case "write", "add", "enqueue" -> read ? List.of() : elements(op.key(), op.value());
      case "cas" ->
          !read && op.value() instanceof List<?> pair
              ? elements(op.key(), pair.getLast())
              : List.of();
      default -> List.of();
    };
  }

  private static List<KeyedValue> elements(Object key, Object value) {
    Collection<?> all =
        value instanceof Collection<?> many ? many : value == null ? List.of() : List.of(value);
    return all.stream().map(element -> new KeyedValue(key, element)).toList();
  }
}
