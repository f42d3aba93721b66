package ariadne.server;

import ariadne.settings.NodeConfig;
import ariadne.transport.Connection;
import java.util.HashMap;
import java.util.Map;

/**
 * The blocks and snapshots that other nodes fetch from this one. Compaction keeps the log above
 * them. Otherwise a node that is far behind would find the log compacted again after each snapshot
 * that it installs, and under load it would never catch up.
 *
 * <p>A joining node looks like any client. It counts once it fetches a snapshot, until it
 * disconnects, and never takes the place of a member.
 */
final class ActiveFetches {
  /** A log longer than this is compacted all the same. */
  static final long MAX_LOG_BYTES = 4L << 30;

  /** More fetches at one time are ignored. Members and others each have this limit. */
  static final int MAX_FETCHES = NodeConfig.MAX_NODES;

  private record Fetch(boolean member, long height, long nanos) {}

  private final Map<Connection, Fetch> fetches = new HashMap<>();
  private final long expiryNanos;

  ActiveFetches(NodeConfig.Retention retention) {
    expiryNanos = retention.fetchExpiryNanos();
  }

  /** A connection requests blocks from this height on, or the snapshot right below it. */
  void recordFetch(Connection connection, boolean member, long height, long nowNanos) {
    removeExpired(nowNanos);
    long active = fetches.values().stream().filter(fetch -> fetch.member == member).count();
    if (active < MAX_FETCHES || fetches.containsKey(connection)) {
      fetches.put(connection, new Fetch(member, height, nowNanos));
    }
  }

  boolean contains(Connection connection) {
    return fetches.containsKey(connection);
  }

  private void removeExpired(long nowNanos) {
    fetches.values().removeIf(fetch -> nowNanos - fetch.nanos > expiryNanos);
    removeDisconnected();
  }

  private void removeDisconnected() {
    fetches.entrySet().removeIf(each -> !each.getValue().member && !each.getKey().isOpen());
  }

  /** Lowest height that the log must keep; {@code Long.MAX_VALUE} when there is none. */
  long lowestHeight(long logBytes, long nowNanos) {
    removeExpired(nowNanos);
    return logBytes > MAX_LOG_BYTES
        ? Long.MAX_VALUE
        : fetches.values().stream().mapToLong(Fetch::height).min().orElse(Long.MAX_VALUE);
  }

  boolean isFetchingSnapshot(long height) {
    removeDisconnected();
    return fetches.values().stream().anyMatch(fetch -> fetch.height == height + 1);
  }
}
