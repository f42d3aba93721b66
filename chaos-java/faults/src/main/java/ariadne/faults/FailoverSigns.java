package ariadne.faults;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Tells a failover from the acknowledged writes. If one node acknowledged all recent writes, the
 * sign is that another takes over. Otherwise it is a gap that the usual rate and latency of writes
 * do not explain. Not thread-safe.
 */
final class FailoverSigns {
  /** A faster recovery had no election. */
  static final long MIN_FAILOVER_MILLIS = 150;

  private static final int MAX_WRITES = 64;

  /** So many writes in a row show that only one node acknowledges writes. */
  private static final int SOLE_WRITES = 24;

  /** Random arrivals leave a gap of so many median gaps once in 4,000 writes. */
  private static final int UNUSUAL_GAPS = 12;

  private record ObservedWrite(long gapMillis, long latencyMillis) {}

  private final Deque<ObservedWrite> recent = new ArrayDeque<>();
  private long lastMillis;
  private String lastNode = "";
  private int inARow;

  void add(String node, long invokedMillis, long nowMillis) {
    recent.addLast(new ObservedWrite(nowMillis - lastMillis, nowMillis - invokedMillis));
    if (recent.size() > MAX_WRITES) {
      recent.removeFirst();
    }
    inARow = node.equals(lastNode) ? inARow + 1 : 1;
    lastNode = node;
    lastMillis = nowMillis;
  }

  /** The node that acknowledged all recent writes, if there is one. */
  Optional<String> soleWriter() {
    return Optional.of(lastNode).filter(node -> !node.isEmpty() && inARow >= SOLE_WRITES);
  }

  /** The shortest wait for a write that counts as an outage. */
  long outageMillis() {
    // Most recent writes may have waited for the last election, so only the fast ones are usual.

    return Math.max(
        MIN_FAILOVER_MILLIS,
        UNUSUAL_GAPS * quantile(ObservedWrite::gapMillis, 0.5)
            + 2 * quantile(ObservedWrite::latencyMillis, 0.1));
  }

  private long quantile(ToLongFunction<ObservedWrite> figure, double share) {
    return recent.stream()
        .mapToLong(figure)
        .sorted()
        .skip((long) (Math.max(0, recent.size() - 1) * share))
        .findFirst()
        .orElse(0);
  }
}
