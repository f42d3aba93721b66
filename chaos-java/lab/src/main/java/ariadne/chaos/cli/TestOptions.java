package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.plan.FailoverDefaults;
import ariadne.chaos.plan.SeededFaults;
import ariadne.chaos.plan.SpecRules;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.Target.ImageTarget;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.plan.TestDemands;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.plan.TestTempo;
import ariadne.chaos.plan.TestTempo.ScalableSetting;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.ssh.Inventory;
import ariadne.chaos.targets.FaultOptions;
import ariadne.chaos.targets.MaelstromOptions;
import ariadne.chaos.targets.MillisRange;
import ariadne.chaos.targets.TargetOptions;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.BadInput;
import ariadne.command.TextFile;
import ariadne.faults.kinds.FaultAims;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.FaultSchedule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Builds a {@link TestSpec} from a user's arguments and from setters. Arguments take precedence
 * over setters, and both over the target's properties.
 */
public final class TestOptions {
  /** {@link TestSpec} has components for these, or they belong to the command. */
  private static final Set<String> NOT_OF_TARGET =
      Set.of(
          ("--target --workload --nodes --time-limit --rate --concurrency --nemesis --schedule"
                  + " --spare-majority --seed --store --start-seconds --rounds --pace --budget"
                  + " --junit-xml --fetch-only --verbose --fail-fast --stop-at --is-replay"
                  + " --fault-interval --scalable --markdown --require --require-faults"
                  + " --some-moves")
              .split(" "));

  @Spec private CommandSpec spec;

  @Mixin TargetOptions target = new TargetOptions();
  @Mixin FaultOptions faultOptions = target.faults();

  @Mixin MaelstromOptions maelstrom = new MaelstromOptions();

  /** For the help. */
  record WorkloadNames() implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Workloads.NAMES.iterator();
    }
  }

  /** For the help. */
  record FaultNames() implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return FaultKind.labels().iterator();
    }
  }

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      defaultValue = "register",
      completionCandidates = WorkloadNames.class,
      description =
          "The workload (default: ${DEFAULT-VALUE}). As far as the database allows, any of"
              + " ${COMPLETION-CANDIDATES}. Ariadne's own needs --target ariadne for more than"
              + " register and set. Given a list such as set,lock, or the word any, the seed picks"
              + " one; with each:set,lock the rounds take them in order. For parameters such as"
              + " register:reads=85+keys=20, see docs/workloads.md.")
  private String workload;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "" + TestSpec.DEFAULT_NODES,
      description =
          "Number of nodes, 3 to 9 (default: ${DEFAULT-VALUE}, or the number in the inventory). 1"
              + " is allowed with faults that need no second node, such as power; 2 with a"
              + " database of your own.")
  private int nodes;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      defaultValue = "" + TestSpec.DEFAULT_SECONDS,
      description =
          "Duration of the workload. Without this option it is ${DEFAULT-VALUE}, and up to three"
              + " times that until the scenarios have happened and --require is met; ten times if"
              + " failovers are slow. A slow database gets longer, unless --seed or --schedule is"
              + " given.")
  private int seconds;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Run the test N times on the same cluster, with new keys and consecutive seeds. Stops at"
              + " the first verdict that is not valid (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--nemesis",
      paramLabel = "KINDS",
      split = "\\s*,\\s*",
      splitSynopsisLabel = ",",
      defaultValue = "partition,kill,pause,clock",
      completionCandidates = FaultNames.class,
      description =
          "The faults to inject: any of ${COMPLETION-CANDIDATES}, or none. KIND:SHAPE+SHAPE selects"
              + " variants of a fault, and KIND:ROLE aims it at a role; program:NAME+NAME selects"
              + " programs in the faults directory"
              + " of --target. Default: partition, kill, pause, clock, power, late, restart, leave"
              + " and transfer, with slow"
              + " links and fsyncs, as far as the target and the machine allow; at the standard"
              + " pace, ${DEFAULT-VALUE}, without clock for --start and --target.")
  private List<String> nemeses;

  @Option(
      names = "--spare-majority",
      description = "Keep a majority of the nodes free of faults at all times.")
  private boolean spareMajority;

  @Option(
      names = "--schedule",
      paramLabel = "FILE",
      description =
          "Inject the faults of a schedule file instead of random ones. Every test saves its faults"
              + " as schedule.txt with its results. A file in the --target directory needs no"
              + " path.")
  Path schedule;

  @Option(
      names = "--rate",
      paramLabel = "PER_SECOND",
      defaultValue = "" + TestSpec.DEFAULT_RATE,
      description =
          "Total operations per second of all clients (default: 240, or 90 for client programs;"
              + " ${DEFAULT-VALUE} at the standard pace; lower for a slow database).")
  double rate;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = "" + TestSpec.DEFAULT_CONCURRENCY,
      description =
          "Number of concurrent clients (default: 150, or 30 for client programs;"
              + " ${DEFAULT-VALUE} at the standard pace; fewer for a slow database whose requests"
              + " queue).")
  int concurrency;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "Seed for all random choices of the test (default: a new seed, which is printed).")
  private Long seed;

  @Option(
      names = "--lab",
      paramLabel = "KIND",
      defaultValue = "auto",
      description =
          "Where the nodes run: namespaces, proxy, auto, or ssh with --inventory (default:"
              + " ${DEFAULT-VALUE}).")
  private String lab;

  @Option(
      names = "--inventory",
      paramLabel = "FILE",
      description =
          "With --lab ssh: an Ansible inventory (INI) whose group [nodes] lists the machines. The"
              + " lab copies a database of --target or --start there. Without those, it tests the"
              + " deployed nodes of Ariadne in a scratch directory.")
  private Path inventory;

  @Option(
      names = "--expect-restarts",
      description =
          "With --lab ssh: allow and count restarts from outside the lab, such as those of"
              + " ansible-playbook upgrade.yml.")
  private boolean expectRestarts;

  @Option(
      names = "--deployed",
      description =
          "With --lab ssh: test the deployed node even if it was not built from this checkout.")
  private boolean deployed;

  @Option(
      names = "--mutant",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Test Ariadne's database with an injected bug. The command mutants --list prints the"
              + " names.")
  private String mutant;

  @Mixin private StoreOption store = new StoreOption();

  @Option(
      names = "--start-seconds",
      paramLabel = "SECONDS",
      defaultValue = "" + TestSpec.DEFAULT_START_SECONDS,
      description =
          "Time limit for a node to start listening, also after a fault (default:"
              + " ${DEFAULT-VALUE}).")
  private int startSeconds;

  @Option(
      names = "--served",
      paramLabel = "PERCENT",
      description =
          "Minimum availability; the test fails below it. It is the share of the time with a quorum"
              + " (--quorum, or else a majority, up and connected) in which reads, writes and"
              + " every other"
              + " kind of operation succeed. A node has 5 s to recover from each fault.")
  String served;

  @Option(
      names = "--availability",
      paramLabel = "SHARE",
      description = "Fraction of requests that must succeed, such as 0.99; total means all.")
  String availability;

  @Option(
      names = "--crash",
      paramLabel = "REGEX",
      description = "A line in a node's log that proves a crash, such as Traceback.")
  private String crash;

  @Option(
      names = "--primary",
      paramLabel = "fixed",
      description =
          "Declare that no other node takes over from the primary, so that a pass needs no"
              + " failover.")
  private String primary;

  @Option(
      names = "--append-order",
      paramLabel = "yes|no",
      arity = "0..1",
      fallbackValue = "yes",
      description =
          "Whether reads must return the appends to a value in their order. With no, the database"
              + " declares that its appends are unordered (default: yes).")
  private String appendOrder;

  @Option(
      names = "--pace",
      paramLabel = "PACE",
      description =
          "Timing of faults: classic (the classic scenarios of consensus, then failovers);"
              + " standard (random faults); spaced (power cuts are also several seconds apart);"
              + " dense (the next fault starts as soon as the cluster is available again); serial"
              + " (one at a time, through all kinds); aimed (a sequence on one node); or failover"
              + " (for replicated databases: isolates one minority after another, as soon as the"
              + " others recover or during their election, and has its own defaults for nodes,"
              + " faults and load). Default: classic for three or more nodes with partitions,"
              + " and otherwise standard (docs/faults.md).")
  private String pace;

  @Option(
      names = "--fail-fast",
      description =
          "End the test at the first proved anomaly or crash, without recovery checks and"
              + " final reads.")
  private boolean failFast;

  /** For the tests that other commands start; see {@link StopGoal}. */
  @Option(names = "--stop-at", hidden = true)
  private List<String> stopAt = new ArrayList<>();

  @Option(names = "--is-replay", hidden = true)
  private boolean isReplay;

  @Option(names = "--some-moves", hidden = true)
  private boolean hasSomeMoves;

  @Option(
      names = "--fault-interval",
      paramLabel = "MIN-MAX",
      description =
          "Seconds between two random faults of one kind (default: 3-7; longer with a long"
              + " --fault-seconds, or for a slow database).")
  private String faultInterval;

  /** For the tests that other commands start: their arguments name settings that nobody chose. */
  @Option(names = "--scalable", hidden = true)
  private String scalable;

  @Mixin DemandOptions demands = new DemandOptions();
  @Mixin LevelOption level = new LevelOption();
  @Mixin private ContractOptions declarations = new ContractOptions();

  /** The options that a setter has given a value. */
  private final Set<String> chosen = new HashSet<>();

  /** Whether {@link #defaultNemesis} supplied the faults. */
  private boolean hasDefaultNemesis;

  TestOptions() {}

  /**
   * Parses arguments of {@code ./ariadne test} that a user wrote or a test stored.
   *
   * @throws BadInput if one is unknown or malformed
   */
  public static TestOptions parse(List<String> arguments) {
    TestOptions options = new TestOptions();
    try {
      new CommandLine(options)
          .setCommandName("test")
          .setExpandAtFiles(false)
          .parseArgs(Secrets.hideArguments(arguments).toArray(String[]::new));
    } catch (ParameterException e) {
      throw new BadInput(e.getMessage() + "; ./ariadne test --help lists the options");
    }
    return options;
  }

  /** Parses arguments as a shell reads them. */
  public static TestOptions parse(String text) {
    return parse(OptionWords.split(text));
  }

  public static long newSeed() {
    return ThreadLocalRandom.current().nextLong(1_000_000_000);
  }

  /** Names a folder, a bundled target or a class. An empty name changes nothing. */
  public TestOptions target(String name) {
    if (!name.isEmpty()) {
      target.setTarget(Path.of(name));
    }
    return this;
  }

  public TestOptions mutant(String value) {
    return set("--mutant", () -> mutant = value);
  }

  public TestOptions workload(String value) {
    return set("--workload", () -> workload = value);
  }

  public TestOptions nodes(int value) {
    return set("--nodes", () -> nodes = value);
  }

  public TestOptions seconds(int value) {
    return set("--time-limit", () -> seconds = value);
  }

  public TestOptions nemesis(String value) {
    return set("--nemesis", () -> nemeses = List.of(value.split(",")));
  }

  /** As {@link #nemesis}, for faults that the lab chose. A schedule replaces them. */
  public TestOptions defaultNemesis(String value) {
    if (isGiven("--nemesis") || schedule != null) {
      return this;
    }
    hasDefaultNemesis = true;
    return nemesis(value);
  }

  public TestOptions requirements(String value) {
    return set("--require", () -> demands.requirements = value);
  }

  public TestOptions pace(FaultPace value) {
    return set("--pace", () -> pace = value.label());
  }

  public TestOptions seed(Long value) {
    return set("--seed", () -> seed = value);
  }

  /** Unlike the setters, this overrides the user's argument. */
  TestOptions replaceNemeses(List<String> value) {
    nemeses = value;
    chosen.add("--nemesis");
    return this;
  }

  /** Overrides a pace that was set before. */
  TestOptions replacePace(FaultPace value) {
    pace = value.label();
    return this;
  }

  public TestOptions store(Path value) {
    return set("--store", () -> store.directory = value);
  }

  private TestOptions set(String option, Runnable assignment) {
    if (!isGiven(option)) {
      assignment.run();
      chosen.add(option);
    }
    return this;
  }

  boolean isGiven(String option) {
    return chosen.contains(option) || isArgument(option);
  }

  private boolean isArgument(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /**
   * Resolves the target and checks the test. Reads local files, and downloads nothing.
   *
   * @throws BadInput if the options describe no test
   */
  public TestSpec resolve() {
    require(schedule == null || !isGiven("--nemesis"), "--schedule FILE replaces --nemesis");
    TestSpec.TestHosts hosts = new TestSpec.TestHosts(lab, inventory, expectRestarts, deployed);
    level.parse(SequentialModel.LIST_APPEND); // A client may depend on it.
    UnaryOperator<Contract> overrides = this::overridden;
    Target tested =
        maelstrom.isGiven()
            ? target.resolve(maelstrom, overrides)
            : target.resolve(mutant, level.name(), hosts.isRemote(), overrides);
    boolean namesWorkload = isGiven("--workload");
    boolean namesFaults = namesFaults(tested.folder());
    boolean choosesFaults =
        !isGiven("--nemesis") && schedule == null && !namesFaults && !maelstrom.isGiven();
    if (FaultPace.FAILOVER.label().equals(pace)) {
      useFailoverCluster(tested, hosts.isRemote());
    }
    switch (tested) {
      case OwnTarget own -> {}
      case MaelstromTarget program -> nemesis("none");
      case ExternalTarget external -> useNoFaults();
      default -> useProperties(tested.folder(), hosts.isRemote());
    }
    LocalhostPorts ports = tested.program().io().ports();
    nodes = isGiven("--nodes") ? nodes : ports.nodesOr(nodes);
    ports.requireNodes(nodes);
    SpecRules.requireNodesOfRoles(tested, nodes);
    if (hosts.isRemote()) {
      useInventory(tested);
    } else {
      require(inventory == null, "--inventory " + inventory + " belongs to --lab ssh");
      require(!expectRestarts, "--expect-restarts belongs to --lab ssh");
      require(!deployed, "--deployed belongs to --lab ssh");
    }
    try {
      if (schedule != null && !isGiven("--time-limit")) { // Its test may have run on.
        String text = TextFile.read(tested.folder().file(schedule), "schedule");
        seconds = FaultSchedule.secondsFor(text, seconds);
      }
      FaultPace paced = choosePace(tested, hosts.isRemote(), choosesFaults);
      if (paced.isReactive()) {
        useFailoverLoad(tested, namesWorkload);
      } else if (tested.program().hasCostlyRequests()) {
        set("--rate", () -> rate = tested.program().defaultRate(TestSpec.DEFAULT_RATE));
      }
      namesFaults |= nemeses.equals(List.of("none")); // As the test's command will say it.
      TestSpec plan =
          SpecRules.checked(
              build(hosts, tested, paced, demands.resolve(tested.folder(), namesFaults)));
      return seed == null ? SeededFaults.withEffectiveSeed(plan) : plan;
    } catch (IllegalArgumentException e) {
      throw new BadInput(e.getMessage());
    }
  }

  /** Must be called before the defaults are filled in. */
  private boolean namesFaults(TargetFolder folder) {
    return isGiven("--nemesis")
        ? !hasDefaultNemesis
        : schedule != null || !folder.property("nemesis", "").isEmpty();
  }

  private Contract overridden(Contract declared) {
    Contract contract = declarations.over(declared, served);
    contract = ContractOptions.with(contract, ContractKey.APPEND_ORDER, appendOrder);
    contract = ContractOptions.with(contract, ContractKey.PRIMARY, primary);
    contract = ContractOptions.with(contract, ContractKey.CRASH, crash);
    return ContractOptions.with(contract, ContractKey.AVAILABILITY, availability);
  }

  private TestSpec build(
      TestSpec.TestHosts hosts, Target tested, FaultPace paced, TestDemands demanded) {
    long first = seed == null ? newSeed() : seed;
    boolean drawsNone = schedule != null || String.join(",", nemeses).strip().matches("|none");
    return new TestSpec(
        workload,
        nodes,
        seconds,
        rate,
        concurrency,
        drawsNone ? List.of() : nemeses,
        FaultAims.NONE,
        spareMajority,
        schedule == null ? "" : tested.folder().file(schedule).toString(),
        first,
        hosts,
        tested,
        OptionWords.of(spec, NOT_OF_TARGET),
        store.directory,
        level.name() == null ? declaredLevel(tested.folder(), paced) : levelOfAll(paced),
        startSeconds,
        rounds,
        paced,
        failFast ? StopGoal.ANY : new StopGoal(stopAt),
        isReplay,
        new TestTempo(
            scalable(tested), timing(tested), !isGiven("--time-limit"), false, hasSomeMoves),
        demanded);
  }

  private Optional<FaultTiming> timing(Target tested) {
    FaultTiming usual = tested.program().timing();
    return Optional.ofNullable(faultInterval)
        .map(text -> MillisRange.parse("--fault-interval", text))
        .map(it ->
            new FaultTiming(it.min(), it.max(), usual.activeMinMillis(), usual.activeMaxMillis()));
  }

  /** The settings that may follow a slow database. A seed or a schedule keeps its faults. */
  private Set<ScalableSetting> scalable(Target tested) {
    if (scalable != null) {
      return Stream.of(ScalableSetting.values())
          .filter(it -> scalable.contains(it.name()))
          .collect(Collectors.toSet());
    }
    boolean hasNewFaults = seed == null && schedule == null;
    Map<ScalableSetting, Boolean> isOpen =
        Map.of(
            ScalableSetting.CONCURRENCY,
            !isArgument("--concurrency"),
            ScalableSetting.RATE,
            !isArgument("--rate"),
            ScalableSetting.START_SECONDS,
            !isArgument("--start-seconds")
                && tested.folder().property("start-seconds", "").isEmpty(),
            ScalableSetting.TIME_LIMIT,
            hasNewFaults && !isGiven("--time-limit"),
            ScalableSetting.FAULT_SECONDS,
            hasNewFaults && !faultOptions.hasSeconds(tested.folder()),
            ScalableSetting.FAULT_INTERVAL,
            hasNewFaults && faultInterval == null);
    return isOpen.keySet().stream().filter(isOpen::get).collect(Collectors.toSet());
  }

  /**
   * The named pace, or else the classic one if the test can play a scenario. That pace has its own
   * default faults.
   */
  private FaultPace choosePace(Target tested, boolean isRemote, boolean choosesFaults) {
    FaultPace paced = pace == null ? FaultPace.CLASSIC : FaultPace.of(pace);
    if (paced != FaultPace.CLASSIC) {
      return paced;
    }
    List<String> faults =
        choosesFaults ? FailoverDefaults.classicFaults(tested, isRemote) : nemeses;
    boolean isPlayable =
        schedule == null
            && !tested.folder().roles().areNamed()
            && FailoverDefaults.suitsScenarios(
                tested,
                new FaultLimits(
                    nodes, spareMajority, NemesisChoice.parse(String.join(",", faults))));
    if (isPlayable) {
      nemeses = faults;
    }
    return isPlayable || pace != null ? FaultPace.CLASSIC : FaultPace.STANDARD;
  }

  private void useFailoverCluster(Target tested, boolean isRemote) {
    require(!(tested instanceof ExternalTarget), "--pace failover" + SpecRules.ONLY_CONNECTS);
    require(!tested.folder().roles().areNamed(), "--pace failover" + SpecRules.NO_ROLES);
    nodes = isGiven("--nodes") ? nodes : FailoverDefaults.NODES;
    if (isGiven("--nemesis") || schedule != null) {
      return;
    }
    String named = tested.folder().property("nemesis", "");
    List<String> faults;
    try {
      faults =
          named.isEmpty()
              ? FailoverDefaults.faults(tested, isRemote)
              : FailoverDefaults.faults(tested.contract(), List.of(named.split(",")));
    } catch (IllegalArgumentException e) {
      throw new BadInput(e.getMessage());
    }
    require(!faults.isEmpty(), SpecRules.NEEDS_ISOLATION);
    nemesis(String.join(",", faults));
  }

  private void useFailoverLoad(Target tested, boolean namesWorkload) {
    if (!namesWorkload && tested.folder().property("workload", "").isEmpty()) {
      workload = Workloads.forFailovers(workload);
    }
    set("--concurrency", () -> concurrency = FailoverDefaults.concurrency(tested, nodes));
    set("--rate", () -> rate = FailoverDefaults.rate(tested));
  }

  private void useProperties(TargetFolder folder, boolean isRemote) {
    workload(folder.property("workload", workload));
    nemesis(folder.property("nemesis", "partition,kill,pause"));
    nemeses = folder.withShapes(nemeses, isRemote);
    set("--start-seconds", () -> startSeconds = folder.startSeconds());
    if (!isGiven("--nodes")) {
      String count = folder.property("nodes", Integer.toString(nodes));
      require(count.matches("[1-9]"), "target.properties: nodes " + count + ": 1 to 9");
      nodes = Integer.parseInt(count);
    }
  }

  private void useNoFaults() {
    for (String option :
        List.of("--schedule", "--lab", "--port", "--ready", "--start-order", "--log-file")) {
      require(!isGiven(option), option + " has no effect" + SpecRules.ONLY_CONNECTS);
    }
    nodes(1).nemesis("none");
    require(nodes == 1, "--nodes " + nodes + SpecRules.ONLY_CONNECTS);
    require(nemeses.equals(List.of("none")), "--nemesis must be none" + SpecRules.ONLY_CONNECTS);
  }

  /** Puts one node on each machine, unless the database has only one. */
  private void useInventory(Target tested) {
    require(
        mutant.isEmpty(),
        ("--mutant %s: --lab ssh tests the deployed nodes; deploy the mutant with ansible-playbook"
                + " site.yml -e ariadne_mutant=%1$s")
            .formatted(mutant));
    require(!maelstrom.isGiven(), "--lab ssh can't be combined with --maelstrom");
    require(
        !(tested instanceof ImageTarget),
        "--lab ssh runs no container images; use --target or --start");
    require(inventory != null, "--lab ssh needs --inventory FILE, which names the machines");
    boolean isDeployed = tested instanceof OwnTarget;
    require(isDeployed || !expectRestarts, "--expect-restarts is for Ariadne's deployed nodes");
    require(isDeployed || !deployed, "--deployed is for Ariadne's deployed nodes");
    int machines = Inventory.read(inventory).nodes().size();
    nodes(nodes == 1 ? 1 : machines);
    require(
        isDeployed ? nodes == machines : nodes <= machines,
        "--nodes " + nodes + ": the inventory " + inventory + " names " + machines);
  }

  private IsolationLevel declaredLevel(TargetFolder folder, FaultPace paced) {
    IsolationLevel strictest = levelOfAll(paced);
    String name = folder.property("level", "");
    return name.isEmpty() ? strictest : IsolationLevel.named(name);
  }

  /** What transactions must keep. Among several workloads some may have transactions. */
  private IsolationLevel levelOfAll(FaultPace paced) {
    List<SequentialModel> models =
        Workloads.several(workload).stream()
            .map(name -> Workloads.named(name, concurrency).model())
            .toList();
    if (paced.isHunted()) {
      // The replay of a round has the hunt's level, whatever its workload was.
      return level.parse(SequentialModel.LIST_APPEND);
    }
    return level.parse(
        models.stream()
            .filter(SequentialModel::isTransactional)
            .findAny()
            .orElse(models.getFirst()));
  }
}
