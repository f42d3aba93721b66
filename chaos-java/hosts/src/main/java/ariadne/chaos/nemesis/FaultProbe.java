package ariadne.chaos.nemesis;

import ariadne.chaos.lab.FaultWitness;
import ariadne.chaos.lab.Lab;
import ariadne.faults.DirectedLink;
import ariadne.faults.Fault;
import ariadne.faults.LifecycleFault;
import ariadne.faults.PartitionFault;
import java.util.Collection;
import java.util.List;

/** Asks the nodes and links themselves whether a fault did what it says. */
public final class FaultProbe {
  private FaultProbe() {}

  /**
   * What works though the fault should have stopped it. Call it while the fault lasts; it takes up
   * to some seconds.
   *
   * @return a sentence; empty if the fault is real
   */
  public static String stillWorks(Lab lab, Fault fault) {
    if (!(lab instanceof FaultWitness witness)) {
      return "the lab \"" + lab.name() + "\" can't verify that a fault took effect";
    }
    return switch (fault.kind()) {
      case KILL -> answering(witness, fault.nodes(), " still answers after its kill");
      case POWER ->
          !fault.killsAtOnce()
              ? ""
              : answering(witness, fault.nodes(), " still answers after its power failed");
      case PAUSE -> answering(witness, fault.nodes(), " still answers in its pause");
      case PARTITION -> carrying(witness, ((PartitionFault) fault).grudge().cuts());
      case LAG -> carrying(witness, ((LifecycleFault) fault).links(lab.nodes()));
      // The lab counts the traffic or the calls that these affect.
      case DELAY, LOSS, DISK, CLIENT_RESET, CLIENT_HALF, CLIENT_SLOW -> "";
      // The mechanisms of these report their own failure.
      case CLOCK, MEMBERSHIP, CORRUPTION, PROGRAM, RESTART, MAINTAIN, LEAD, UPGRADE -> "";
    };
  }

  private static String answering(FaultWitness lab, List<String> nodes, String sentence) {
    return nodes.stream().filter(lab::answers).findFirst().map(node -> node + sentence).orElse("");
  }

  private static String carrying(FaultWitness lab, Collection<DirectedLink> cuts) {
    return lab.carrying(cuts).stream()
        .findFirst()
        .map(link -> link.from() + " still reaches " + link.to() + ", though that link is cut")
        .orElse("");
  }
}
