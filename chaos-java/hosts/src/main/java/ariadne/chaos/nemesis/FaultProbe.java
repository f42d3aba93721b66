package ariadne.chaos.nemesis;

import ariadne.chaos.lab.FaultWitness;
import ariadne.chaos.lab.Lab;
import ariadne.faults.DirectedLink;
import ariadne.faults.Fault;
import ariadne.faults.FaultKind;
import ariadne.faults.KillFault;
import ariadne.faults.LifecycleFault;
import ariadne.faults.PartitionFault;
import ariadne.faults.PauseFault;
import ariadne.faults.PowerFault;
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
    return switch (fault) {
      case KillFault kill -> answering(witness, kill.nodes(), " still answers after its kill");
      case PowerFault power ->
          power.file().isEmpty()
              ? answering(witness, power.nodes(), " still answers after its power failed")
              : "";
      case PauseFault pause -> answering(witness, pause.nodes(), " still answers in its pause");
      case PartitionFault partition -> carrying(witness, partition.grudge().cuts());
      case LifecycleFault lag when lag.kind() == FaultKind.LAG ->
          carrying(witness, lag.links(lab.nodes()));
      default -> "";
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
