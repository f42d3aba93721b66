package ariadne.chaos.nemesis;

import ariadne.chaos.lab.FaultWitness;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.LifecycleFault;
import ariadne.faults.kinds.PartitionFault;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Asks the nodes and links themselves whether a fault did what it says. */
public final class FaultProbe {
  private FaultProbe() {}

  /**
   * The nodes and links that work although the fault should have stopped them. Call it while the
   * fault lasts. Blocks for up to some seconds.
   */
  public static List<FaultLeak> leaks(
      FaultWitness lab, List<String> nodes, Fault fault, LongSupplier clock) {
    return switch (fault.kind()) {
      case KILL, PAUSE -> answering(lab, fault.nodes(), clock);
      case POWER -> answering(lab, fault.killsAtOnce() ? fault.nodes() : List.of(), clock);
      case PARTITION -> carrying(lab, ((PartitionFault) fault).grudge().cuts(), clock);
      case LAG -> carrying(lab, ((LifecycleFault) fault).links(nodes), clock);
      // The lab counts the traffic or the calls that these affect.
      case DELAY, LOSS, LATE, DISK, CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> List.of();
      // The mechanisms of these report their own failure.
      case CLOCK, MEMBERSHIP, CORRUPTION, PROGRAM -> List.of();
      case RESTART, MAINTAIN, LEAD, UPGRADE, LEAVE, TRANSFER -> List.of();
    };
  }

  private static List<FaultLeak> answering(
      FaultWitness lab, List<String> nodes, LongSupplier clock) {
    return nodes.stream()
        .filter(lab::answers)
        .map(node -> new FaultLeak(node, Optional.empty(), clock.getAsLong()))
        .toList();
  }

  private static List<FaultLeak> carrying(
      FaultWitness lab, Collection<DirectedLink> cuts, LongSupplier clock) {
    return lab.carrying(cuts).stream()
        .map(link -> new FaultLeak(link.from(), Optional.of(link.to()), clock.getAsLong()))
        .toList();
  }
}
