package ariadne.chaos.evidence;

import ariadne.faults.FaultKind;
import java.util.List;

/**
 * A fault that had an effect.
 *
 * @param nodes those that it hit; for a partition, both ends of each cut link
 * @param description its details, for people
 * @param aftermath what happened to those nodes, for people, as in {@code it was killed}
 * @param diskErrors the nodes to which it returned an I/O error or a full disk
 */
public record InjectedFault(
    FaultKind kind,
    List<String> nodes,
    long startNanos,
    long endNanos,
    String description,
    String aftermath,
    List<DiskErrors> diskErrors) {

  /** The calls of one node that the fault made fail. */
  public record DiskErrors(String node, long count, long lastNanos) {}

  public boolean hits(String node) {
    return nodes.contains(node);
  }
}
