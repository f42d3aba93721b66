package ariadne.chaos.analysis;

import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells from a history whether the nodes have behaved as unrelated servers. */
public final class SeparateNodes {
  /** With fewer reads of the nodes' own values, it may be chance. */
  private static final int MIN_OWN_VALUES = 20;

  /** A leader or a shard may move, but not this often without passing on a value. */
  private static final int MIN_READER_CHANGES = 10;

  /** A value or an element, which workloads write once for each key. */
  private record KeyedValue(Object key, Object value) {}

  private SeparateNodes() {}

  /**
   * Whether the nodes served the same keys side by side, and each returned only the values that
   * were written through it. Shards and leaders also return only their own values, but one node
   * serves a key at a time.
   */
  public static boolean isSuggestedBy(List<Op> ops) {
    List<Op> done = ops.stream().filter(op -> op.byClient() && op.node() != null).toList();
    Map<KeyedValue, String> writers = new HashMap<>();
    done.forEach(op -> values(op, false).forEach(value -> writers.put(value, op.node())));
    Map<Object, String> lastReaders = new HashMap<>();
    long own = 0;
    long changes = 0;
    for (Op op : done) {
      for (KeyedValue value : op.type() == OpType.OK ? values(op, true) : List.<KeyedValue>of()) {
        if (!op.node().equals(writers.get(value))) {
          return false;
        }
        String previous = lastReaders.put(value.key(), op.node());
        changes += previous == null || previous.equals(op.node()) ? 0 : 1;
        own++;
      }
    }
    return own >= MIN_OWN_VALUES && changes >= MIN_READER_CHANGES && eachUsuallyAnswers(done);
  }

  /** A deposed leader may answer beside its successor, but a follower rarely does. */
  private static boolean eachUsuallyAnswers(List<Op> ops) {
    Map<String, Integer> surplus = new HashMap<>();
    ops.stream()
        .filter(op -> op.type() != OpType.INVOKE && op.outcome() != ReplyOutcome.NOT_SENT)
        .forEach(op ->
            surplus.merge(op.node(), op.outcome() == ReplyOutcome.DONE ? 1 : -1, Integer::sum));
    return surplus.values().stream().allMatch(it -> it > 0);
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
