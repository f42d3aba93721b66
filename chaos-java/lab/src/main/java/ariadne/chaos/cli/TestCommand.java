package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.DefaultDatabase;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.ExternalLab;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.local.LocalLabChoice;
import ariadne.chaos.maelstrom.MaelstromProgram;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.runner.WholeTest;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.BadInput;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import ariadne.command.TextFile;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultPace;
import ariadne.faults.FaultSchedule;
import ariadne.faults.LabKind;
import ariadne.faults.NemesisChoice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Tests a cluster with faults and prints the verdict. */
@Command(
    name = "test",
    description = "Start a cluster, inject faults, check the history and print the verdict.")
public final class TestCommand implements Subcommand {
  /** A plan writes them itself, or they tell how often it is run. */
  private static final Set<String> OTHER_OPTIONS =
      Set.of(
          ("--target --workload --time-limit --nemesis --schedule --spare-majority --seed"
                  + " --store --rounds --budget --junit-xml")
              .split(" "));

  /** A hunt chooses this for each cluster. */
  private static final Set<String> OTHER_OPTIONS_OF_HUNT =
      Stream.concat(OTHER_OPTIONS.stream(), Stream.of("--start-seconds"))
          .collect(Collectors.toSet());

  @Spec private CommandSpec spec;

  @Mixin private TargetOptions target = new TargetOptions();

  @Mixin private MaelstromOptions maelstrom = new MaelstromOptions();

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
          "The workload: register or set; with --target, as far as the database allows, any of"
              + " ${COMPLETION-CANDIDATES}. register:reads=85+keys=20 makes 85 %% of the operations"
              + " reads, on 20 keys at a time. queue:twice allows duplicate deliveries. Given a"
              + " list such as set,lock, or the word any, the seed picks one (default:"
              + " ${DEFAULT-VALUE}).")
  private String workload;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "Number of nodes, 3 to 9 (default: ${DEFAULT-VALUE}, or the number in the inventory). 1"
              + " is allowed with faults that need no second node, such as power.")
  private int nodes;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "Duration of the workload (default: ${DEFAULT-VALUE}).")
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
              + " variants of a fault; program:NAME+NAME selects programs in the faults directory"
              + " of --target (default: ${DEFAULT-VALUE}; without clock for --start and --target).")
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
  private Path schedule;

  @Option(
      names = "--rate",
      paramLabel = "PER_SECOND",
      defaultValue = "300",
      description = "Total operations per second of all clients (default: ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = "20",
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  private int concurrency;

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

  @Mixin private MachineOptions machines = new MachineOptions();

  @Option(
      names = "--fetch-only",
      description =
          "Download the database and its driver, then exit. For a later test without a network.")
  private boolean fetchOnly;

  @Option(
      names = "--mutant",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Test Ariadne's database with an injected bug. The command mutants --list prints the"
              + " names.")
  private String mutant;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Directory for the results (default: ${DEFAULT-VALUE}).")
  private Path store;

  @Option(
      names = "--start-seconds",
      paramLabel = "SECONDS",
      defaultValue = "" + TestSpec.DEFAULT_START_SECONDS,
      description =
          "Time limit for a node to start listening. If a node misses it after a fault, the test"
              + " continues without that node (default: ${DEFAULT-VALUE}).")
  private int startSeconds;

  @Option(
      names = "--served",
      paramLabel = "PERCENT",
      description =
          "Minimum availability; the test fails below it. It is the share of the time with a quorum"
              + " (a majority of nodes up and connected) in which reads, writes and every other"
              + " kind of operation succeed. A node has 5 s to recover from each fault.")
  private String served;

  @Option(
      names = "--budget",
      paramLabel = "MINUTES",
      description = "Repeat the test with new seeds until one fails or the time is up.")
  private Integer budget;

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "Also write the result as JUnit XML.")
  private Path junitXml;

  @Option(
      names = "--pace",
      paramLabel = "PACE",
      description =
          "Timing of faults: standard; spaced (power cuts are also several seconds apart); dense"
              + " (the next fault starts as soon as the cluster is available again); or serial (one"
              + " at a time, through all kinds). A seed below 1000000000 implies spaced; a seed of"
              + " 10000000000 or more implies dense.")
  private String pace;

  @Mixin private LevelOption level = new LevelOption();
  @Mixin private ContractOptions declarations = new ContractOptions();

  /** The database under test; null for Ariadne's own. */
  private TestedProgram program;

  private Path directory;

  private Set<FaultKind> faultKinds = Set.of();

  /** What a hunt causes if nothing else was asked for; empty for a test. */
  private List<FaultKind> huntedKinds = List.of();

  /** Whether a fault of the schedule waits for a certain write. */
  private boolean failsInAWrite;

  @Override
  public Integer call() throws Exception {
    long least = FaultPace.FIRST_STANDARD_SEED;
    chooseSeed(() -> ThreadLocalRandom.current().nextLong(least, 2 * least));
    checkOptions();
    TestProcess.endWithCaller();
    if (fetchOnly) {
      return fetch();
    }
    if (budget != null || junitXml != null) {
      return new RepeatedTest(plan()).run(budget == null ? 0 : budget, junitXml);
    }
    if (isRemote()) {
      target.fetch();
      return runTest(
          machines.factory(target, program, store),
          program == null ? DefaultDatabase.find()::connect : this::anyCluster);
    }
    if (maelstrom.isGiven()) {
      MaelstromProgram node = maelstrom.program(target.image().arguments());
      return runTest(node.lab(workload, seed), node::connect);
    }
    if (target.isRunningAlready()) {
      target.fetch();
      return runTest(ExternalLab.factory(), this::anyCluster);
    }
    LocalLabChoice choice = LocalLabChoice.of(lab.equals("auto") && needsDelays() ? "proxy" : lab);
    DefaultDatabase database = program == null ? DefaultDatabase.find() : null;
    target.image().requireLab(choice);
    if (program != null && !NetworkNamespaces.isInside()) {
      target.fetch();
    }
    NodeProgram nodeProgram = program == null ? database.program(mutant) : target.node(program);
    if (choice.needsReexec()) {
      return NetworkNamespaces.reexec(
          LabMain.class.getName(), arguments(), target.image().isGiven());
    }
    if (NetworkNamespaces.isInside()) {
      NetworkNamespaces.endWithParent();
    }
    return runTest(
        choice.factory(nodeProgram, DataDisks.of(faultKinds, failsInAWrite)),
        program == null ? database::connect : this::anyCluster);
  }

  boolean fetchesOnly() {
    return fetchOnly;
  }

  int fetch() throws IOException, InterruptedException {
    target.fetch();
    return Main.DONE;
  }

  boolean isRemote() {
    return lab.equals("ssh");
  }

  private ClusterUnderTest anyCluster(Lab running, TestSpec plan, Consumer<String> events) {
    return new AnyCluster(running, program, plan.concurrency(), events);
  }

  private int runTest(LabFactory labFactory, ClusterUnderTest.Connector connector)
      throws Exception {
    try (TestOutput output = TestOutput.ofSystem()) {
      WholeTest test = new WholeTest(plan(), rounds, output);
      Validity validity = test.run(labFactory, connector);
      directory = test.directory();
      TestProcess.tell(directory);
      return exitCode(validity);
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) { // "No space left on device" does not say on which.
      throw new IOException(
          "the test in " + store.toAbsolutePath() + " can't go on: " + e.getMessage(), e);
    }
  }

  static int exitCode(Validity validity) {
    return switch (validity) {
      case VALID -> Main.DONE;
      case INVALID -> Main.NOT_DONE;
      case UNKNOWN -> Main.UNKNOWN;
    };
  }

  /** The files of the test; null if it had none, or ran in another process. */
  Path directory() {
    return directory;
  }

  /** Also sets the number of nodes: one on each machine, unless the database has only one. */
  private void checkMachines() {
    if (!isRemote()) {
      machines.refuseAll();
      return;
    }
    require(
        mutant.isEmpty(),
        "--mutant "
            + mutant
            + ": --lab ssh tests the deployed nodes; deploy the mutant with ansible-playbook"
            + " site.yml -e ariadne_mutant="
            + mutant);
    require(!maelstrom.isGiven(), "--lab ssh can't be combined with --maelstrom");
    require(
        !target.image().isGiven(), "--lab ssh runs no container images; use --target or --start");
    nodes =
        machines.nodes(
            isGiven("--nodes") || nodes == 1 ? OptionalInt.of(nodes) : OptionalInt.empty(),
            program == null);
  }

  /** What transactions must keep. Among several workloads some may have transactions. */
  private IsolationLevel levelOfAll() {
    List<SequentialModel> models =
        Workloads.several(workload).stream()
            .map(name -> Workloads.named(name, concurrency).model())
            .toList();
    return level.parse(
        models.stream()
            .filter(SequentialModel::isTransactional)
            .findAny()
            .orElse(models.getFirst()));
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** The test that the options describe. Needs a seed. */
  TestSpec plan() {
    boolean none = NemesisChoice.parse(String.join(",", nemeses)).isEmpty();
    return new TestSpec(
        workload,
        nodes,
        seconds,
        rate,
        concurrency,
        none || schedule != null ? List.of() : nemeses,
        spareMajority,
        schedule == null ? "" : schedule.toString(),
        seed,
        lab,
        OptionWords.of(spec, huntedKinds.isEmpty() ? OTHER_OPTIONS : OTHER_OPTIONS_OF_HUNT),
        machines.expectsRestarts(),
        mutant,
        program == null ? TestedProgram.DEFAULT : program,
        store,
        levelOfAll(),
        startSeconds,
        contract(),
        pace());
  }

  private Contract contract() {
    if (program == null) {
      return declarations.over(Contract.NEVER_STOPS.with(ContractKey.MAY_LOSE, "0"), served);
    }
    return declarations.over(
        maelstrom.isGiven() ? Contract.NEVER_STOPS : target.contract(), served);
  }

  private FaultPace pace() {
    return pace == null ? FaultPace.impliedBy(seed) : FaultPace.of(pace);
  }

  /**
   * The test of each round of a hunt, which meets more than a test if nothing else was asked for.
   *
   * @param roundSeconds how long a round lasts
   * @param kinds of faults, if the lab has them
   */
  TestSpec huntPlan(int roundSeconds, List<FaultKind> kinds) {
    for (String option : List.of("--budget", "--schedule", "--junit-xml", "--rounds", "--pace")) {
      require(
          !isGiven(option), option + " is only for ./ariadne test; a hunt controls this itself");
    }

    huntedKinds = kinds;
    chooseSeed(() -> 1);
    checkOptions();
    seconds = isGiven("--time-limit") ? seconds : roundSeconds;
    return plan();
  }

  /** Chooses what was not asked for, once it is known what is tested. */
  private void widen() {
    if (!maelstrom.isGiven()
        && !isGiven("--workload")
        && (program == null || target.property("workload", null) == null)) {
      workload = Workloads.ANY;
    }
    if (isGiven("--nemesis")) {
      return;
    }
    Set<FaultKind> supported = supportedFaults();
    nemeses =
        target.withShapes(
            huntedKinds.stream()
                .filter(supported::contains)
                .filter(kind -> nodes > 1 || !kind.traits().needsOthers())
                .filter(kind -> kind != FaultKind.CLOCK || !contract().clockMayBreakIt())
                .map(FaultKind::label)
                .toList());
  }

  private Set<FaultKind> supportedFaults() {
    if (isRemote()) {
      try {
        return MachineOptions.supportedFaults(
            machines.factory(target, program, store), nodes, store);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    LabKind here =
        maelstrom.isGiven()
            ? LabKind.MAELSTROM
            : LabKind.valueOf(LocalLabChoice.of(lab).lab().toUpperCase(Locale.ROOT));
    return huntedKinds.stream()
        .filter(kind -> kind.traits().labs().contains(here))
        .collect(Collectors.toSet());
  }

  /** Chooses a seed unless one was given. */
  void chooseSeed(LongSupplier seeds) {
    if (seed == null) {
      seed = seeds.getAsLong();
    }
  }

  /** Of the labs on one machine, only {@code proxy} supports delays. */
  private boolean needsDelays() {
    return faultKinds.contains(FaultKind.DELAY);
  }

  /** What the lab can't do with somebody's own database is refused by name. */
  private void checkProgram() {
    if (maelstrom.isGiven()) {
      require(!target.isGiven(), "--maelstrom PROGRAM can't be combined with --start or --target");
      program = target.maelstromProgram(maelstrom);
      nemeses = isGiven("--nemesis") ? nemeses : List.of("none");
      return;
    }
    level.parse(SequentialModel.LIST_APPEND); // A client may depend on it.
    target.setRemote(isRemote());
    program = target.program(level.name());
    if (!target.image().isGiven()) {
      target.image().checkWords(0, "test");
    }
    if (program == null) {
      return;
    }
    if (target.isRunningAlready()) {
      checkRunningDatabase();
      return;
    }
    if (!isGiven("--start-seconds")) {
      String text = target.property("start-seconds", Integer.toString(startSeconds));
      require(text.matches("\\d{1,4}"), "target.properties: start-seconds " + text + ": 1 to 3600");
      startSeconds = Integer.parseInt(text);
    }
    if (!isGiven("--nemesis")) {
      nemeses = List.of(target.property("nemesis", "partition,kill,pause").split(","));
    }
    nemeses = target.withShapes(nemeses);
    if (served == null) {
      served = target.property("served", null);
    }
    if (!isGiven("--workload")) {
      workload = target.property("workload", workload);
    }
    if (!isGiven("--nodes")) {
      String count = target.property("nodes", Integer.toString(nodes));
      require(count.matches("[13-9]"), "target.properties: nodes " + count + ": 1, or 3 to 9");
      nodes = Integer.parseInt(count);
    }
    boolean asksWhoLeads =
        schedule == null
            ? String.join(",", nemeses).replaceAll("program:[^,]*", "").contains("primaries")
            : readSchedule().asksWhoLeads();
    require(
        !program.primaries().isEmpty() || !asksWhoLeads,
        "these faults target the leader, so they need --target DIR with a program named primaries"
            + " that prints the names of the leaders");
    require(mutant.isEmpty(), "--mutant " + mutant + " is a bug of Ariadne's own database");
  }

  private void checkRunningDatabase() {
    String reason =
        ": without --start, the lab only connects to a database that is already running";
    require(huntedKinds.isEmpty(), "a hunt injects faults" + reason);
    for (String option : List.of("--schedule", "--lab", "--mutant", "--port", "--ready")) {
      require(!isGiven(option), option + " has no effect" + reason);
    }
    require(!isGiven("--nodes") || nodes == 1, "--nodes " + nodes + reason);
    require(
        !isGiven("--nemesis") || nemeses.equals(List.of("none")),
        "--nemesis must be none" + reason);
    nodes = 1;
    nemeses = List.of("none");
  }

  private Set<FaultKind> faultKinds() {
    if (schedule == null) {
      List<NemesisChoice> choices = NemesisChoice.parse(String.join(",", nemeses));
      choices.forEach(target::requirePrograms);
      return choices.stream().map(NemesisChoice::kind).collect(Collectors.toSet());
    }
    require(!isGiven("--nemesis"), "--schedule FILE replaces --nemesis");
    FaultSchedule faults = readSchedule();
    failsInAWrite = faults.waitsForAWrite();
    faults.faults().forEach(fault -> target.requireProgram(fault.program()));
    return faults.kinds();
  }

  private FaultSchedule readSchedule() {
    schedule = target.file(schedule);
    String text = TextFile.read(schedule, "schedule");
    try {
      return FaultSchedule.parse(text, seconds * 1000L);
    } catch (IllegalArgumentException e) {
      throw new BadInput(schedule + ": " + e.getMessage());
    }
  }

  /** Reads the folder and the schedule that the options name, if any. */
  void checkOptions() {
    checkProgram();
    checkMachines();
    if (fetchOnly) {
      return; // A hunt would ask the machines for their faults.
    } else if (!huntedKinds.isEmpty()) {
      widen();
    }
    try {
      faultKinds = faultKinds();
      levelOfAll();
      Optional.ofNullable(pace).ifPresent(FaultPace::of);
      spareMajority |=
          !Workloads.areSeveral(workload)
              && Workloads.named(workload, concurrency).needsMostClocks()
              && schedule == null
              && faultKinds.contains(FaultKind.CLOCK);
      if (spareMajority) {
        NemesisChoice.parse(String.join(",", nemeses)).forEach(NemesisChoice::sparingMajority);
      }
    } catch (IllegalArgumentException e) {
      throw new BadInput(e.getMessage());
    }

    requireNodes();
    require(rounds >= 1 && rounds <= 20_000, "--rounds " + rounds + ": 1 to 20000");
    require(
        rounds == 1
            || !faultKinds.contains(FaultKind.CORRUPTION) && !maelstrom.isGiven() && budget == null,
        "--rounds can't be combined with corruption or --maelstrom, which leave state behind for"
            + " the next round, or with --budget, which starts a new cluster for each test");
    require(
        !faultKinds.containsAll(EnumSet.of(FaultKind.CORRUPTION, FaultKind.MEMBERSHIP)),
        "--nemesis: corruption and membership together would leave no quorum of intact disks");
    requireTimeLimit(seconds);
    require(
        startSeconds >= 1 && startSeconds <= TestSpec.MAX_START_SECONDS,
        "--start-seconds " + startSeconds + ": 1 to 3600");
    contract();
    require(budget == null || budget >= 1, "--budget " + budget + ": at least 1");
    require(rate > 0 && rate <= 100_000, "--rate " + rate + ": above 0, at most 100000");
    require(
        concurrency >= 1 && concurrency <= 1000, "--concurrency " + concurrency + ": 1 to 1000");
  }

  private void requireNodes() {
    boolean isAlone = faultKinds.stream().noneMatch(kind -> kind.traits().needsOthers());
    if (maelstrom.isGiven()) {
      require(nodes >= 1 && nodes <= 100, "--nodes " + nodes + ": 1 to 100");
      require(nodes >= 2 || isAlone, "--nodes " + nodes + ": network faults need at least 2 nodes");
      return;
    }
    require(
        nodes >= 3 && nodes <= 9 || nodes == 1 && isAlone,
        "--nodes "
            + nodes
            + ": 3 to 9; fewer than 3 tolerate no fault. 1 is allowed with kill, pause, clock,"
            + " power and disk");
  }

  public static void requireTimeLimit(int seconds) {
    require(seconds >= 1 && seconds <= 86_400, "--time-limit " + seconds + ": 1 to 86400");
  }

  /** The arguments for the process in the namespaces: the same, with the seed. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>(spec.commandLine().getParseResult().originalArgs());
    if (!isGiven("--seed")) {
      int end = arguments.indexOf("--"); // Behind it are the arguments of an image.
      arguments.addAll(end < 0 ? arguments.size() : end, List.of("--seed", seed.toString()));
    }
    return arguments;
  }
}
