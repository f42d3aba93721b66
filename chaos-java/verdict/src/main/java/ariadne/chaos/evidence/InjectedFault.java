package ariadne.chaos.evidence;

import ariadne.faults.FaultKind;
import java.util.List;
import java.util.Optional;

/**
 * A fault that had an effect.
 *
 * @param nodes those that it hit; for a partition, both ends of each cut link
 * @param description its details, for people
 * @param aftermath what happened to those nodes, for people, as in {@code it was killed}
 * @param diskErrors the nodes to which it returned an I/O error or a full disk
 * @param effectNanos by when the lab had injected all of it; empty in the files of earlier releases
 */
public record InjectedFault(
    FaultKind kind,
    List<String> nodes,
    long startNanos,
    long endNanos,
    String description,
    String aftermath,
    List<DiskErrors> diskErrors,
    Optional<Long> effectNanos) {
  public InjectedFault(
      FaultKind kind,
      List<String> nodes,
      long startNanos,
      long endNanos,
      String description,
      String aftermath,
      List<DiskErrors> diskErrors) {
    this(kind, nodes, startNanos, endNanos, description, aftermath, diskErrors, Optional.empty());
  }

  /** From when it was in effect. A kill begins with its signal, long before its clean-up ends. */
  public long activeNanos() {
    return kind.traits().restartsNodes() ? startNanos : effectNanos.orElse(startNanos);
  }

  /** The calls of one node that the fault made fail. */
  public record DiskErrors(String node, long count, long lastNanos) {}

  public boolean hits(String node) {
    return nodes.contains(node);
  }
}
