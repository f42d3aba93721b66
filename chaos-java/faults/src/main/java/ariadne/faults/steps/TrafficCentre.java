package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Guesses the leader from recent messages. It replicates every write to every peer, so even its
 * quietest link is busy. Two followers may exchange more data, but only with each other. Not
 * thread-safe.
 */
final class TrafficCentre {
  private final Map<DirectedLink, Integer> messages = new HashMap<>();
  private final Map<String, Long> sentBytes = new HashMap<>();

  void add(DirectedLink link, int bytes) {
    messages.merge(link, 1, Integer::sum);
    sentBytes.merge(link.from(), (long) bytes, Long::sum);
  }

  void clear() {
    messages.clear();
    sentBytes.clear();
  }

  /** Of equal candidates, the first is chosen. */
  Optional<String> centre(List<String> candidates, List<String> connected) {
    return candidates.stream()
        .max(
            Comparator.comparingInt((String node) -> quietest(node, connected))
                .thenComparingLong(node -> sentBytes.getOrDefault(node, 0L)));
  }

  private int quietest(String node, List<String> connected) {
    return connected.stream()
        .filter(peer -> !peer.equals(node))
        .map(peer -> new DirectedLink(node, peer))
        .mapToInt(
            link -> messages.getOrDefault(link, 0) + messages.getOrDefault(link.reversed(), 0))
        .min()
        .orElse(0);
  }
}
