package ariadne.chaos.service;

import ariadne.chaos.evidence.RecordedRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The nodes that are expected to answer a request: those that have answered that key, or several
 * such requests in a row. The expectation ends when a node fails and another one answers instead.
 * This follows leaders and shards without assuming either.
 */
final class ServingNodes {
  /** What one node has done since another one last took over from it. */
  private static final class NodeRecord {
    final Set<String> readKeys = new HashSet<>();
    final Set<String> updatedKeys = new HashSet<>();

    /** By kind: its answers in a row. */
    final Map<String, Integer> streaks = new HashMap<>();

    Set<String> keys(RecordedRequest request) {
      return RequestLog.isWrite(request) ? updatedKeys : readKeys;
    }
  }

  private final Map<String, NodeRecord> nodes = new HashMap<>();

  /** By kind: the nodes that have ever answered it. */
  private final Map<String, Set<String>> answerers = new HashMap<>();

  /** By kind: the nodes that have failed since its last answer, although they were expected. */
  private final Map<String, Set<String>> failing = new HashMap<>();

  /** Takes the requests in the order of their ends. */
  void add(String kind, RecordedRequest request) {
    String node = request.asked();
    if (request.isAnswered()) {
      boolean takesOver = !isExpected(kind, request);
      for (String other : failing.getOrDefault(kind, Set.of())) {
        if (takesOver && !other.equals(node)) {
          nodes.remove(other);
        } else if (!other.equals(node)) {
          // A leader that fails one read beside its replicas still serves the updates.
          recordOf(other).keys(request).clear();
          recordOf(other).streaks.remove(kind);
        }
      }
      failing.remove(kind);
      answerers.computeIfAbsent(kind, it -> new HashSet<>()).add(node);
      recordOf(node).keys(request).add(request.key());
      recordOf(node).streaks.merge(kind, 1, Integer::sum);
    } else if (isExpected(kind, request)) {
      failing.computeIfAbsent(kind, it -> new HashSet<>()).add(node);
    } else {
      recordOf(node).streaks.remove(kind);
    }
  }

  private NodeRecord recordOf(String node) {
    return nodes.computeIfAbsent(node, it -> new NodeRecord());
  }

  /** Whether any request of this kind has been answered. */
  boolean areKnown(String kind) {
    return answerers.containsKey(kind);
  }

  boolean isExpected(String kind, RecordedRequest request) {
    NodeRecord node = recordOf(request.asked());
    return node.streaks.getOrDefault(kind, 0) >= Thresholds.MIN_STREAK
        || (node.keys(request).contains(request.key())
            && answerers.getOrDefault(kind, Set.of()).contains(request.asked()));
  }
}
