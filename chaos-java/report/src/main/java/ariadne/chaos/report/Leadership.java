package ariadne.chaos.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A time in which a node led under one ballot.
 *
 * @param startNanos its first sample as the leader
 * @param endNanos its last sample as the leader
 */
public record Leadership(String node, long startNanos, long endNanos, String ballot) {
  /** All leaderships in the samples, ordered by their end. */
  static List<Leadership> of(List<NodeState> samples) {
    List<Leadership> leaderships = new ArrayList<>();
    Map<String, NodeState> firstSamples = new LinkedHashMap<>();
    Map<String, Long> lastNanos = new HashMap<>();
    for (NodeState state : samples) {
      NodeState first = firstSamples.get(state.node());
      if (first != null && !first.leads().equals(state.leads())) {
        firstSamples.remove(state.node());
        leaderships.add(
            new Leadership(
                state.node(), first.timeNanos(), lastNanos.get(state.node()), first.leads()));
        first = null;
      }
      if (state.leading()) {
        if (first == null) {
          firstSamples.put(state.node(), state);
        }
        lastNanos.put(state.node(), state.timeNanos());
      }
    }
    firstSamples
        .values()
        .forEach(first ->
            leaderships.add(
                new Leadership(
                    first.node(), first.timeNanos(), lastNanos.get(first.node()), first.leads())));
    return leaderships;
  }
}
