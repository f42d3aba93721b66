package ariadne.faults.steps;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.LateFault;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A step with nodes in its roles. Its faults replace those of the previous step.
 *
 * @param minority the isolated nodes; empty while all nodes are connected
 * @param isOneWay whether the minority can still send or receive. A correct database need not
 *     recover then
 * @param faults in the order in which they start
 * @param loads by node; the clients of the others send their usual operations
 */
public record FailoverStep(
    List<String> minority, boolean isOneWay, List<Fault> faults, Map<String, LoadMix> loads) {
  static final FailoverStep REST = new FailoverStep(List.of(), false, List.of(), Map.of());

  /** Whether the lab itself keeps the connected nodes from getting writes. */
  public boolean pausesWrites() {
    return loadsConnectedNode(LoadMix.READS) && !loadsConnectedNode(LoadMix.WRITES);
  }

  private boolean loadsConnectedNode(LoadMix load) {
    return loads.entrySet().stream()
        .anyMatch(it -> it.getValue() == load && !minority.contains(it.getKey()));
  }

  /** The kinds of its faults. One that waits for a huge message may never find one. */
  Stream<FaultKind> certainKinds() {
    return faults.stream()
        .filter(it -> !(it instanceof LateFault late && late.minBytes() == LateFault.HUGE))
        .map(Fault::kind);
  }

  /** The nodes that are isolated or stopped. */
  Set<String> victims() {
    Set<String> victims = new HashSet<>(minority);
    faults.stream()
        .filter(it -> stopsProcesses(it) || it.kind() == FaultKind.PAUSE)
        .forEach(it -> victims.addAll(it.nodes()));
    return victims;
  }

  /** Whether nodes must start again after this step. */
  boolean needsRestarts() {
    return faults.stream().anyMatch(it -> stopsProcesses(it) || it.kind() == FaultKind.POWER);
  }

  private static boolean stopsProcesses(Fault fault) {
    return fault.killsAtOnce() || fault.kind() == FaultKind.RESTART;
  }

  /** Whether the step isolates nodes, and leaves the others and their clients alone. */
  boolean onlyIsolates() {
    return !minority.isEmpty()
        && !pausesWrites()
        && faults.stream().allMatch(it -> minority.containsAll(it.nodes()));
  }

  /** The fault that isolates the minority; empty during a rest. */
  public Optional<Fault> isolation() {
    return faults.stream().filter(it -> FailoverFaults.ISOLATING.contains(it.kind())).findFirst();
  }
}
