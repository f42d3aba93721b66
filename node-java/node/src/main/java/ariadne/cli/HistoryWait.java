package ariadne.cli;

import ariadne.server.HistoryReplication;
import ariadne.wire.ClientResponse.StatusReport;
import ariadne.wire.StorageStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Has every node verify its history, and waits until each has copied what it lacks. */
final class HistoryWait {
  private static final long POLL_NANOS = 500_000_000L;
  private static final long MAX_POLL_NANOS = 3_000_000_000L;

  /** A scrub is never instant, so even a timeout of 0 allows it this long. */
  private static final long MIN_SCRUB_NANOS = 10_000_000_000L;

  private final ClusterSession session;

  /** When each node received the first request, by its own clock. */
  private final Map<String, Long> requestedMillis = new HashMap<>();

  private Map<String, StatusReport> states;

  HistoryWait(ClusterSession session) {
    this.session = session;
  }

  /** Blocks, and returns the last status. */
  ClusterStatus await(long timeoutNanos) {
    long began = System.nanoTime();
    states = session.nodeStates();
    while (true) {
      poll();
      boolean copied = new ClusterStatus(session, states, true).isHistoryCopied();
      boolean scrubbed = states.keySet().stream().allMatch(this::isScrubbed);
      long limit = copied ? Math.max(timeoutNanos, MIN_SCRUB_NANOS) : timeoutNanos;
      boolean needsOperator = new HistoryReplication(states).hasDamagedLog();
      if ((scrubbed && (copied || needsOperator)) || System.nanoTime() - began >= limit) {
        return new ClusterStatus(session, states, scrubbed);
      }
      // A scrub under load takes long, and each poll opens a connection to every node.
      long waited = System.nanoTime() - began;
      LockSupport.parkNanos(
          Math.min(limit - waited, Math.clamp(waited / 5, POLL_NANOS, MAX_POLL_NANOS)));
    }
  }

  /** The nodes that responded, but can't verify their blocks. */
  List<String> unverifiedNodes() {
    return new HistoryReplication(states).unverifiedNodes();
  }

  /** Repeats the request each time, because a node forgets it in a restart. */
  private void poll() {
    List<String> asked =
        states.keySet().stream().filter(node -> storage(node).isPresent()).toList();
    states =
        session.nodeStates((node, client) ->
            asked.contains(node)
                ? client.scrub(requestedMillis.getOrDefault(node, Long.MAX_VALUE))
                : client.status());
    for (String node : asked) {
      storage(node)
          .ifPresent(storage -> requestedMillis.merge(node, storage.requestedMillis(), Math::min));
    }
  }

  private boolean isScrubbed(String node) {
    return storage(node)
        .map(storage ->
            storage.scrubbedMillis() >= requestedMillis.getOrDefault(node, Long.MAX_VALUE))
        .orElse(true);
  }

  private Optional<StorageStatus> storage(String node) {
    return StorageStatus.of(states.get(node));
  }
}
