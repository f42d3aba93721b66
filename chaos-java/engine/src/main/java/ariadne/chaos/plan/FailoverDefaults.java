package ariadne.chaos.plan;

import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.LossAllowance.CutScope;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.steps.ClassicPace;
import ariadne.faults.steps.FailoverFaults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The faults and load of the classic and the failover pace, and the cluster of the latter, unless a
 * user or target names them.
 */
public final class FailoverDefaults {
  /** With one of three nodes isolated, every vote and every acknowledgement is decisive. */
  public static final int NODES = 3;

  /** Many slow clients, so that some still ask a node on which all writes hang. */
  private static final int CLIENTS = 150;

  private static final int RATE = 240;

  /** Clients that are processes need much more memory, and restart after each timeout. */
  private static final int PROCESS_CLIENTS = 30;

  private static final int PROCESS_RATE = 90;

  private static final int BURST_FACTOR = 4;

  private FailoverDefaults() {}

  /** A multiple of the number of nodes, so that each node has equally many clients. */
  public static int concurrency(Target target, int nodes) {
    int clients = target.program().hasCostlyClients() ? PROCESS_CLIENTS : CLIENTS;
    return nodes < 1 ? clients : Math.ceilDiv(clients, nodes) * nodes;
  }

  public static int rate(Target target) {
    return target.program().defaultRate(target.program().hasCostlyClients() ? PROCESS_RATE : RATE);
  }

  /** The factor of the rate during a burst of writes. A rate that the user chose is kept. */
  public static int burstFactor(TestSpec test) {
    return test.rate() == RATE && !test.program().hasCostlyClients() ? BURST_FACTOR : 1;
  }

  /**
   * The default faults. Remote machines get no late messages, and slowdowns only on request. The
   * same holds for clock steps, except under Ariadne's own nodes.
   */
  public static List<String> faults(Target target, boolean isRemote) {
    List<String> all =
        FailoverFaults.KINDS.stream()
            .filter(
                kind -> !isRemote || kind != FaultKind.CLOCK || target instanceof Target.OwnTarget)
            .map(kind -> kind == FaultKind.CLOCK ? "clock:jump" : kind.label())
            .toList();
    Stream<String> local =
        Stream.concat(
            FailoverFaults.SLOWDOWNS.values().stream(), Stream.of(FaultKind.LATE.label()));
    return faults(target.contract(), isRemote ? all : Stream.concat(all.stream(), local).toList());
  }

  /** The default faults of the classic pace: also the procedures that this target can have. */
  public static List<String> classicFaults(Target target, boolean isRemote) {
    Contract contract = target.contract();
    Stream<String> procedures =
        FailoverFaults.PROCEDURES.stream()
            .filter(kind -> !isRemote && hasPrograms(target, kind))
            .filter(kind -> kind == FaultKind.RESTART || !contract.hasFixedPrimary())
            .filter(kind -> !excuses(contract, kind) && !excuses(contract, FaultKind.KILL))
            .map(FaultKind::label);
    return Stream.concat(faults(target, isRemote).stream(), procedures).toList();
  }

  /** Whether a target has the programs that a procedure needs, if it needs any. */
  static boolean hasPrograms(Target target, FaultKind kind) {
    List<String> needed =
        switch (kind) {
          case LEAVE -> List.of("leave", "join");
          case TRANSFER -> List.of("transfer");
          default -> List.of();
        };
    return target instanceof Target.OwnTarget
        || needed.stream().noneMatch(it -> target.folder().declaredProgram(it).isEmpty());
  }

  /**
   * Whether a test plays the classic scenarios unless it names another pace. They need equal nodes
   * and their own partitions. Young disks would be old by the first power cut.
   */
  public static boolean suitsScenarios(Target target, FaultLimits limits) {
    return !(target instanceof Target.MaelstromTarget)
        && !target.contract().roles(List.of()).areNamed()
        && ClassicPace.hasScenarios(limits)
        && limits.choices().stream()
            .flatMap(choice -> choice.shapes().stream())
            .noneMatch(shape -> shape.name().equals(PowerLoss.YOUNG.label()));
  }

  /** The given faults that the pace times, and whose effects the contract does not excuse. */
  public static List<String> faults(Contract contract, List<String> nemeses) {
    Map<FaultKind, String> timed = new LinkedHashMap<>();
    for (String nemesis : nemeses) {
      for (NemesisChoice choice : NemesisChoice.parse(nemesis)) {
        if (FailoverFaults.times(choice) || FailoverFaults.allowsSlowdown(choice)) {
          timed.put(choice.kind(), FailoverFaults.SLOWDOWNS.getOrDefault(choice.kind(), nemesis));
        }
      }
    }
    timed.keySet().removeIf(kind -> excuses(contract, kind));
    if (!timed.containsKey(FaultKind.POWER)) {
      timed.remove(FaultKind.DISK); // Slow fsyncs only prepare power cuts.
    }
    return List.copyOf(timed.values());
  }

  private static boolean excuses(Contract contract, FaultKind kind) {
    boolean mayLoseWrites =
        contract.mayLose().seconds() > 0 || contract.mayLose().scope() == CutScope.ALONE;
    return contract.mayExit().kinds().contains(kind)
        || contract.needsRestart().kinds().contains(kind)
        || kind == FaultKind.LATE && excuses(contract, FaultKind.PARTITION)
        || kind == FaultKind.CLOCK && contract.clockMayBreakIt()
        || kind == FaultKind.POWER && (mayLoseWrites || excuses(contract, FaultKind.KILL));
  }

  /** Whether the lab chose the faults, of which it may since have omitted some. */
  public static boolean hasOnlyDefaultFaults(TestSpec test) {
    List<String> defaults = classicFaults(test.target(), test.hosts().isRemote());
    return !test.namesFaults() && defaults.containsAll(test.nemeses());
  }

  /** Whether the test has the default faults, and so omits those that its lab does not support. */
  public static boolean hasDefaultFaults(TestSpec test) {
    boolean isRemote = test.hosts().isRemote();
    return test.pace().isReactive()
        && List.of(faults(test.target(), isRemote), classicFaults(test.target(), isRemote))
            .contains(test.nemeses());
  }
}
