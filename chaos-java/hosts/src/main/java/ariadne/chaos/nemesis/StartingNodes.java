package ariadne.chaos.nemesis;

import ariadne.chaos.lab.Lab;
import ariadne.faults.Fault;
import ariadne.faults.KillFault;
import ariadne.faults.Majority;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Nodes that were killed and do not serve yet. On a busy machine that takes so long that the next
 * faults would meet nodes which never come back.
 */
final class StartingNodes {
  private final Lab lab;
  private final Set<String> starting = new TreeSet<>();

  StartingNodes(Lab lab) {
    this.lab = lab;
  }

  /** To be called when a fault has ended. */
  void add(Fault fault) {
    if (fault.kind().traits().restartsNodes()) {
      starting.addAll(fault.nodes());
    }
  }

  /**
   * Whether the majority would be away only because these nodes still start.
   *
   * @param fault that is due; it may take the majority away if there is one now
   */
  boolean makeTooEarly(Fault fault, List<Fault> active) {
    starting.removeIf(lab::listens);
    List<Fault> planned = new ArrayList<>(active);
    planned.add(fault);
    if (!Majority.isConnected(lab.nodes(), planned)) {
      planned.removeLast();
    }
    List<Fault> real = new ArrayList<>(planned);
    real.add(new KillFault("starting", List.copyOf(starting)));
    return Majority.isConnected(lab.nodes(), planned) && !Majority.isConnected(lab.nodes(), real);
  }
}
