package ariadne.repair;

import ariadne.paxos.Block;
import ariadne.settings.NodeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides how long a repair searches for lost blocks before a snapshot may replace them, which
 * costs all earlier history.
 *
 * <p>While no peer answers, the search continues: this node could not form a quorum anyway. Once
 * one has answered, the cluster may be waiting for this node, so the others get a limited time.
 */
final class HistorySearch {
  static final long GRACE_NANOS = 10_000_000_000L;

  /** Heap for a block or transaction besides its payload, roughly. */
  private static final int BLOCK_OVERHEAD_BYTES = 256;

  private static final int TRANSACTION_OVERHEAD_BYTES = 24;

  private final NodeConfig config;
  private final int peers;

  /** By the number of each peer that was asked for the current blocks: whether it answered. */
  private final Map<Integer, Boolean> asked = new HashMap<>();

  private OptionalLong firstAnswerNanos = OptionalLong.empty();
  private long fetchedBytes;

  HistorySearch(NodeConfig config, int peers) {
    this.config = config;
    this.peers = peers;
  }

  /** The repair holds this block in memory until it rewrites the log. */
  void onFetched(Block block) {
    fetchedBytes +=
        BLOCK_OVERHEAD_BYTES
            + block.sizeBytes()
            + (long) TRANSACTION_OVERHEAD_BYTES * block.transactions().size();
  }

  /** Other blocks are wanted now, so all peers must be asked again. */
  void restart() {
    asked.clear();
  }

  void onLacking(int peer, long nowNanos) {
    asked.put(peer, true);
    firstAnswerNanos = OptionalLong.of(firstAnswerNanos.orElse(nowNanos));
  }

  void onNoAnswer(int peer) {
    asked.putIfAbsent(peer, false);
  }

  /** Why the search is over; empty while it continues. */
  Optional<String> endReason(long nowNanos) {
    if (config.retention().compaction() == NodeConfig.CompactionMode.DROP) {
      return Optional.of("log=drop keeps no history");
    } else if (peers == 0) {
      return Optional.of("there is no other member to ask");
    } else if (fetchedBytes > config.quotaBytes()) {
      return Optional.of("the damaged blocks need more memory than quota.bytes");
    } else if (asked.size() < peers || !asked.containsValue(true)) {
      return Optional.empty();
    } else if (!asked.containsValue(false)) {
      return Optional.of("no other node has the damaged blocks");
    }
    return nowNanos - firstAnswerNanos.orElseThrow() < GRACE_NANOS
        ? Optional.empty()
        : Optional.of("no node that responds has the damaged blocks");
  }
}
