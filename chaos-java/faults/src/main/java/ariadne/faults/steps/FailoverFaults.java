package ariadne.faults.steps;

import ariadne.faults.kinds.DelayFault;
import ariadne.faults.kinds.DiskTrouble;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.FaultTargets;
import ariadne.faults.kinds.NemesisChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** The kinds of faults that the steps of the classic and the failover pace inject. */
public final class FailoverFaults {
  public static final List<FaultKind> KINDS =
      List.of(
          FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE, FaultKind.CLOCK, FaultKind.POWER);

  /** The procedures that only the classic scenarios time. */
  public static final List<FaultKind> PROCEDURES =
      List.of(FaultKind.RESTART, FaultKind.LEAVE, FaultKind.TRANSFER);

  /** The first of these kinds that a test has isolates the minority. */
  public static final List<FaultKind> ISOLATING =
      List.of(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.KILL, FaultKind.POWER);

  /** The faults that keep work in flight at a step, as {@code --nemesis} names them. */
  public static final Map<FaultKind, String> SLOWDOWNS =
      Collections.unmodifiableMap(
          new EnumMap<>(
              Map.of(FaultKind.DISK, "disk:slow", FaultKind.DELAY, "delay:" + DelayFault.SLIGHT)));

  private FailoverFaults() {}

  /** Whether the pace times these faults. Others run on their own timers, or are refused. */
  public static boolean times(NemesisChoice choice) {
    return KINDS.contains(choice.kind())
        || choice.kind() == FaultKind.LATE
        || NemesisChoice.parse(SLOWDOWNS.getOrDefault(choice.kind(), "")).contains(choice);
  }

  /** A fault that stops no node can run on its own timer beside the pace. */
  public static boolean runsBeside(FaultKind kind) {
    return switch (kind.scope()) {
      case PEER_LINKS, CLIENT_LINKS -> true;
      case CRASH, NODE -> false;
    };
  }

  /** Whether these faults include slow fsyncs, or a delay of all links. */
  public static boolean allowsSlowdown(NemesisChoice choice) {
    Set<String> names =
        Set.of(DiskTrouble.SLOW.label(), DelayFault.SLIGHT, FaultTargets.ALL.label());
    return SLOWDOWNS.containsKey(choice.kind())
        && choice.shapes().stream().anyMatch(it -> names.contains(it.name()));
  }

  /** Whether the failover pace injects all these faults as they are named, or runs beside them. */
  public static boolean suit(List<NemesisChoice> choices) {
    return choices.stream().anyMatch(it -> ISOLATING.contains(it.kind()))
        && choices.stream()
            .allMatch(it ->
                times(it)
                    ? allowsSlowdown(it) || StepLimits.namesNoShape(it)
                    : runsBeside(it.kind()));
  }

  /**
   * Plain isolations of one minority after another, through all nodes and back to the first. Two
   * consecutive quorums share as few nodes as possible, so a Raft cluster must elect one of those.
   */
  public static List<FailoverStep> rotation(FaultLimits limits, List<String> nodes) {
    WrittenStep isolation =
        new StepLimits(limits, nodes)
            .adapt(StepScript.stepsOf("step isolate minority for 1"), new Random(0))
            .getFirst();
    List<String> ring = new ArrayList<>(nodes);
    List<FailoverStep> steps = new ArrayList<>();
    while (steps.size() <= nodes.size()) {
      steps.add(isolation.resolve(StepRoles.of(ring), nodes));
      Collections.rotate(ring, -steps.getLast().minority().size());
    }
    return steps;
  }
}
