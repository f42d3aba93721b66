package ariadne.chaos.plan;

import static ariadne.command.BadInput.require;

import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.workload.Workloads;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.LifecycleFault;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.schedule.AimedDraw;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.steps.ClassicPace;
import ariadne.faults.steps.FailoverFaults;
import ariadne.faults.steps.FaultSchedule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The limits of a test, and the combinations of options that the lab rejects as bad input. */
public final class SpecRules {
  /** Why an external target can't have faults. */
  public static final String ONLY_CONNECTS =
      ": without --start, the lab only connects to a database that is already running";

  /** Why the failover pace can't run with the faults of a test. */
  public static final String NEEDS_ISOLATION =
      "--pace failover needs --nemesis with partition, pause, kill or power";

  /** The end of the message that refuses a command or an option for a target with roles. */
  public static final String NO_ROLES = " does not support a target with roles";

  public static final int MAX_ROUNDS = 20_000;

  private SpecRules() {}

  /** Checks the test. The result spares a majority if its workload needs that. */
  public static TestSpec checked(TestSpec asked) {
    TestSpec test =
        Workloads.areSeveral(asked.workload()) ? asked : asked.withWorkload(asked.workload());
    requireTimeLimit(test.timeLimitSeconds());
    requireStartSeconds(test.startSeconds());
    require(
        !test.hasRoles() || !test.pace().isReactive(), "--pace " + test.pace().label() + NO_ROLES);
    if (test.playsScenarios()) {
      require(
          test.nodes() >= ClassicPace.MIN_NODES,
          "--pace classic isolates a minority, so it needs --nodes 3 or more");
    } else if (test.pacesFailovers()) {
      requireFailover(test);
    }
    requirePrograms(test);
    requireLifecycle(test);
    test.demands().check(test);
    if (test.sparesMajority()) {
      test.choices().forEach(NemesisChoice::sparingMajority);
    }
    Set<FaultKind> kinds = test.faultKinds();
    boolean isMaelstrom = test.target() instanceof MaelstromTarget;
    if (test.nodes() == 2 && !test.isOwnDatabase() && !isMaelstrom) {
      require(!test.sparesMajority(), "--nodes 2: no fault can spare a majority of two nodes");
      require(
          !kinds.contains(FaultKind.CORRUPTION),
          "--nodes 2: corruption damages only a minority of the disks, so it needs 3 nodes");
    } else {
      requireNodes(test.nodes(), kinds, isMaelstrom);
    }
    int rounds = test.rounds();
    require(rounds >= 1 && rounds <= MAX_ROUNDS, "--rounds " + rounds + ": 1 to " + MAX_ROUNDS);
    require(
        rounds == 1 || !(kinds.contains(FaultKind.CORRUPTION) || isMaelstrom),
        "--rounds can't be combined with corruption or --maelstrom, which leave state behind for"
            + " the next round");
    require(
        !kinds.containsAll(EnumSet.of(FaultKind.CORRUPTION, FaultKind.MEMBERSHIP)),
        "--nemesis: corruption and membership together would leave no quorum of intact disks");
    require(
        !kinds.containsAll(EnumSet.of(FaultKind.CORRUPTION, FaultKind.LEAVE)),
        "--nemesis: corruption and leave together would leave no quorum of intact disks");
    double rate = test.rate();
    require(
        (rate > 0 || (rate == 0 && isMaelstrom)) && rate <= 100_000,
        "--rate " + rate + (isMaelstrom ? ": 0 to 100000" : ": above 0, at most 100000"));
    int clients = test.concurrency();
    require(clients >= 1 && clients <= 1000, "--concurrency " + clients + ": 1 to 1000");
    require(
        !test.isOwnDatabase() || test.workloads().stream().anyMatch(SpecRules::isNative),
        "--workload "
            + test.workload()
            + ": Ariadne's native client supports only register and set; --target ariadne"
            + " supports more, through etcd's API");
    return test;
  }

  private static boolean isNative(String workload) {
    return Workloads.named(workload, 1).adaptTo(it -> OwnTarget.OPERATIONS.contains(it.function()));
  }

  private static void requireFailover(TestSpec test) {
    require(
        test.nodes() >= 3, "--pace failover isolates a minority, so it needs --nodes 3 or more");
    for (NemesisChoice choice : test.choices()) {
      require(
          FailoverFaults.times(choice) || FailoverFaults.runsBeside(choice.kind()),
          "--pace failover can't be combined with "
              + choice.kind().label()
              + (choice.kind() == FaultKind.DISK ? ", except disk:slow" : "")
              + "; use another pace");
      require(
          choice.shapes().stream().noneMatch(it -> it.name().equals(PowerLoss.YOUNG.label())),
          "--pace failover can't be combined with power:young; use another pace");
    }
    require(
        FailoverFaults.ISOLATING.stream().anyMatch(test.faultKinds()::contains), NEEDS_ISOLATION);
  }

  private static void requirePrograms(TestSpec test) {
    TargetFolder folder = test.target().folder();
    test.choices().forEach(folder::requirePrograms);
    boolean asksWhoLeads =
        String.join(",", test.nemeses()).replaceAll("program:[^,]*", "").contains("primaries");
    if (!test.schedule().isEmpty()) {
      FaultSchedule schedule = test.readSchedule();
      schedule.faults().forEach(fault -> folder.requireProgram(fault.program()));
      List<String> nodes = LabSettings.nodeNames(test.nodes());
      schedule.faults().stream()
          .filter(fault -> fault.kind() == FaultKind.MAINTAIN)
          .map(fault -> (LifecycleFault) fault.resolve(nodes, List.of()))
          .forEach(fault -> folder.requireTask(fault.task()));
      asksWhoLeads = schedule.asksWhoLeads();
    }
    asksWhoLeads |= test.faultKinds().contains(FaultKind.LEAD);
    if (asksWhoLeads && !test.isOwnDatabase() && !(test.target() instanceof MaelstromTarget)) {
      require(
          !test.program().primaries().isEmpty(),
          "these faults target the leader, so they need --target DIR with a program named primaries"
              + " that prints the names of the leaders");
    }
  }

  private static void requireLifecycle(TestSpec test) {
    TargetFolder folder = test.target().folder();
    Set<FaultKind> kinds = test.faultKinds();
    require(
        !kinds.contains(FaultKind.UPGRADE) || test.target().upgraded().isPresent(),
        "the fault upgrade needs a second version: --upgrade NAME=VALUE or --upgrade-image IMAGE");
    require(
        !kinds.contains(FaultKind.MEMBERSHIP)
            || folder.path() == null
            || !folder.declaredProgram("join").isEmpty(),
        "the fault membership needs programs=leave,join in target.properties, and those programs");
    for (FaultKind kind : List.of(FaultKind.LEAVE, FaultKind.TRANSFER)) {
      require(
          !kinds.contains(kind) || FailoverDefaults.hasPrograms(test.target(), kind),
          "the fault %s needs %s; declare each by the key programs"
              .formatted(kind.label(), kind.traits().needs().replace("`", "")));
    }
    require(
        !test.workloads().isEmpty(),
        "the workload watch needs the whole history, which maintain may discard; use feed");
    for (NemesisChoice choice : test.choices()) {
      require(
          test.pace() != FaultPace.AIMED
              || AimedDraw.WEAKENING.contains(choice.kind())
              || AimedDraw.FOLLOWING.contains(choice.kind()),
          "--pace aimed has no step for "
              + choice.kind().label()
              + "; try --nemesis lag,kill,restart");
    }
  }

  private static void requireNodes(int nodes, Set<FaultKind> faultKinds, boolean isMaelstrom) {
    boolean isAlone = faultKinds.stream().noneMatch(kind -> kind.traits().needsOthers());
    if (isMaelstrom) {
      require(nodes >= 1 && nodes <= 100, "--nodes " + nodes + ": 1 to 100");
      require(nodes >= 2 || isAlone, "--nodes " + nodes + ": network faults need at least 2 nodes");
      return;
    }
    require(
        nodes >= 3 && nodes <= 9 || nodes == 1 && isAlone,
        "--nodes "
            + nodes
            + ": 3 to 9; fewer than 3 tolerate no fault. 1 is allowed with kill, pause, clock,"
            + " power and disk; 2 with a database of your own");
  }

  /** The roles of a target, if it has any, determine its number of nodes. */
  public static void requireNodesOfRoles(Target target, int nodes) {
    int declared = target.folder().roles().nodes().size();
    require(
        declared == 0 || declared == nodes,
        "--nodes " + nodes + ": roles in target.properties has " + declared + "; change it there");
  }

  public static void requireTimeLimit(int seconds) {
    require(seconds >= 1 && seconds <= 86_400, "--time-limit " + seconds + ": 1 to 86400");
  }

  public static void requireStartSeconds(int seconds) {
    require(
        seconds >= 1 && seconds <= TestSpec.MAX_START_SECONDS,
        "--start-seconds " + seconds + ": 1 to 3600");
  }
}
