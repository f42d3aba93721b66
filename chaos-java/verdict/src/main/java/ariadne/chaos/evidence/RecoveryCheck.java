package ariadne.chaos.evidence;

import java.util.List;

/**
 * The end of a wait for the nodes: they had all recovered, or their time was up.
 *
 * @param healedNanos when the last fault had ended
 * @param restarted the nodes that the lab had restarted for this wait, to see whether that helps
 */
public record RecoveryCheck(long healedNanos, List<String> restarted, List<NodeCheck> nodes) {
  public long nanos() {
    return nodes.stream().mapToLong(NodeCheck::nanos).reduce(healedNanos, Math::max);
  }
}
