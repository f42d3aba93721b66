package ariadne.faults;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Whether enough nodes are left to serve while faults last. */
public final class Majority {
  private Majority() {}

  /** Whether a majority of the nodes run and can all reach each other, in both directions. */
  public static boolean isConnected(Collection<String> nodes, Collection<Fault> faults) {
    return hasQuorum(nodes.size() / 2 + 1, nodes, faults, false);
  }

  /**
   * Whether so many nodes run and can all reach each other, in both directions.
   *
   * @param withoutLoss whether a link that loses packets counts as cut
   */
  public static boolean hasQuorum(
      int size, Collection<String> nodes, Collection<Fault> faults, boolean withoutLoss) {
    Set<String> running = new TreeSet<>(nodes);
    Grudge grudge = new Grudge(new TreeSet<>());
    for (Fault fault : faults) {
      if (fault.kind().traits().stopsNodes()) {
        running.removeAll(fault.nodes());
      } else if (fault instanceof PartitionFault partition) {
        grudge = grudge.plus(partition.grudge());
      } else if (withoutLoss && fault instanceof LossFault loss) {
        grudge = grudge.plus(loss.links());
      }
    }
    return hasGroup(size, List.copyOf(running), grudge);
  }

  /** Whether so many of these nodes can all reach each other. */
  private static boolean hasGroup(int size, List<String> nodes, Grudge grudge) {
    if (size <= 1 || nodes.size() < size || grudge.cuts().isEmpty()) {
      return nodes.size() >= size;
    }
    for (int i = 0; i + size <= nodes.size(); i++) {
      Set<String> reached = grudge.visibleFrom(nodes.get(i), nodes.subList(i + 1, nodes.size()));
      if (hasGroup(size - 1, List.copyOf(reached), grudge)) {
        return true;
      }
    }
    return false;
  }
}
