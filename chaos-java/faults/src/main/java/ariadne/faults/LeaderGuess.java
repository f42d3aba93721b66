package ariadne.faults;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Presumes which node leads: the one that the target reports, or else the one that sends most data,
 * because a leader replicates every write. Not thread-safe.
 */
final class LeaderGuess {
  private final Map<String, Long> sentBytes = new TreeMap<>();
  private Optional<String> named = Optional.empty();

  /** The target reports this node, or it is the candidate of an election. */
  void name(String node) {
    named = Optional.of(node);
  }

  void onData(String sender, int bytes) {
    sentBytes.merge(sender, (long) bytes, Long::sum);
  }

  /** A step begins. An isolated leader is presumed to lose its office. */
  void beginStep(List<String> isolated) {
    named = named.filter(node -> !isolated.contains(node));
    sentBytes.clear();
  }

  /** The cluster is left alone, and may elect another node than the one that was named. */
  void forgetName() {
    named = Optional.empty();
  }

  /** Empty if nothing points to any node. */
  Optional<String> leader() {
    return named.or(
        () ->
            sentBytes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey));
  }
}
