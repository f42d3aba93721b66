package ariadne.chaos.plan;

import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workload;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.kinds.FaultAims;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.FailoverFaults;
import ariadne.faults.steps.FaultSchedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The immutable description of a test. It is enough to run the test again.
 *
 * @param workload a name of {@link ariadne.chaos.workload.Workloads#NAMES}
 * @param nodes number of nodes
 * @param timeLimitSeconds how long clients work
 * @param rate target of operations a second, all clients together
 * @param concurrency number of clients
 * @param nemeses kinds of faults, empty for none. Roles in them are moved to the aims
 * @param sparesMajority whether a majority of the nodes is never hit by a fault
 * @param schedule file of faults that replaces the nemeses, else empty
 * @param seed of all random choices of the lab
 * @param hosts where the nodes run
 * @param target the database under test
 * @param targetOptions the arguments from which another process resolves the same hosts, target and
 *     level. Secrets in them are references
 * @param store directory of all tests
 * @param level what transactions must keep
 * @param startSeconds how long a node may take until it listens
 * @param rounds how often the test runs on one cluster, unless it fails earlier
 * @param pace how drawn faults follow each other
 * @param isReplay whether the schedule repeats the faults of another test
 */
public record TestSpec(
    String workload,
    int nodes,
    int timeLimitSeconds,
    double rate,
    int concurrency,
    List<String> nemeses,
    FaultAims aims,
    boolean sparesMajority,
    String schedule,
    long seed,
    TestHosts hosts,
    Target target,
    List<String> targetOptions,
    Path store,
    IsolationLevel level,
    int startSeconds,
    int rounds,
    FaultPace pace,
    StopGoal stopGoal,
    boolean isReplay,
    TestTempo tempo,
    TestDemands demands) {
  /** The default of {@code store}. */
  public static final Path DEFAULT_STORE = Path.of("store");

  /** The default of {@code startSeconds}. */
  public static final int DEFAULT_START_SECONDS = 60;

  /** The limit of {@code startSeconds}. */
  public static final int MAX_START_SECONDS = 3600;

  public static final int DEFAULT_NODES = 5;
  public static final int DEFAULT_SECONDS = 60;
  public static final int DEFAULT_RATE = 300;
  public static final int DEFAULT_CONCURRENCY = 20;

  private static final int SNAPSHOT_BLOCKS = 100;

  public TestSpec {
    List<String> roles = target.contract().roles(List.of()).names();
    aims = aims.plus(nemeses, roles);
    nemeses = nemeses.stream().map(nemesis -> FaultAims.strip(nemesis, roles)).toList();
    targetOptions = List.copyOf(targetOptions);
  }

  /**
   * @param lab {@code auto}, {@code namespaces}, {@code proxy} or {@code ssh}
   * @param inventory of the lab {@code ssh}; else null
   * @param expectsRestarts whether others may restart nodes during the test, as an upgrade does
   * @param acceptsDeployed whether the deployed node may differ from the checkout
   */
  public record TestHosts(
      String lab, Path inventory, boolean expectsRestarts, boolean acceptsDeployed) {
    public boolean isRemote() {
      return lab.equals("ssh");
    }
  }

  public TestedProgram program() {
    return target.program();
  }

  public Contract contract() {
    return target.contract();
  }

  /**
   * The roles. If the nodes are equal, their one role lists none of them; the lab has the names.
   */
  private NodeRoles roles() {
    return contract().roles(List.of());
  }

  public boolean hasRoles() {
    return roles().areNamed();
  }

  /** The number of nodes that clients use. */
  public int clientNodes() {
    return hasRoles() ? roles().clientNodes().size() : nodes;
  }

  /** The number of clients. Each node has one, even if fewer may send a request at a time. */
  public int workers() {
    return Math.max(concurrency, clientNodes());
  }

  /**
   * Whether the test has a worker of this number that resends updates, if the store allows it. Such
   * a client leaves its node alone for long, so half of the clients must keep asking that node.
   */
  public boolean resends(int worker) {
    return clientNodes() == 1 || (worker < workers() && worker / clientNodes() % 2 == 1);
  }

  /** Whether the user named the faults, so that each kind must take effect. */
  public boolean namesFaults() {
    return demands.faults() == FaultDemand.EACH;
  }

  /** The faults as {@code --nemesis} takes them. */
  public List<String> aimedNemeses() {
    return nemeses.stream().map(aims::addTo).toList();
  }

  public boolean isOwnDatabase() {
    return target instanceof OwnTarget;
  }

  /** The name of an injected bug; empty if there is none. */
  public String mutant() {
    return target instanceof OwnTarget own ? own.mutant() : "";
  }

  /**
   * Blocks between two snapshots. The classic pace needs them. At the others the seed decides: half
   * of all tests take snapshots that often, and the others return 0 for the default of the node.
   */
  public int snapshotBlocks() {
    boolean isOften = pace == FaultPace.CLASSIC || new SplittableRandom(seed).nextBoolean();
    return isOwnDatabase() && isOften ? SNAPSHOT_BLOCKS : 0;
  }

  /** Whether it is a round of a hunt, which wastes no time between faults. */
  public boolean isHunted() {
    return pace.isHunted();
  }

  /** Whether the test has the load that steps are made for, also if a schedule has its faults. */
  public boolean isReactive() {
    return pace.isReactive();
  }

  /** Whether the test has nothing but failovers, or a schedule that stands for them. */
  public boolean isFailoverTest() {
    return pace == FaultPace.FAILOVER;
  }

  /** Whether its faults are a sequence on one node. */
  public boolean isAimed() {
    return pace == FaultPace.AIMED && schedule.isEmpty();
  }

  /** Whether its faults are drawn with timers of their own, so that they may overlap. */
  public boolean hasOverlappingFaults() {
    return pace != FaultPace.SERIAL && !pace.isReactive() && schedule.isEmpty();
  }

  /** Whether the power fails as often as the nodes recover. */
  public boolean cutsPowerOften() {
    return schedule.isEmpty() && pace.cutsOften(choices());
  }

  /** Whether a stuck node is restarted before its time is up. A single failover test waits. */
  public boolean restartsEarly() {
    return isHunted() && (pace != FaultPace.FAILOVER || rounds > 1);
  }

  /**
   * The same test at the level that hunts check: unless a level is named, that of the target's
   * connections.
   */
  public TestSpec atHuntLevel() {
    String isolation = target.folder().property("isolation", "");
    if (isolation.isEmpty()
        || !target.folder().property("level", "").isEmpty()
        || targetOptions.stream().anyMatch(word -> word.matches("--level(=.*)?"))) {
      return this;
    }
    String name = isolation.matches("snapshot|repeatable-read") ? "snapshot-isolation" : isolation;
    return with(it -> {
      it.level = IsolationLevel.named(name);
      it.targetOptions =
          Stream.concat(option("--level", name).stream(), targetOptions.stream()).toList();
    });
  }

  /** The limits that the faults must keep at every moment. */
  public FaultLimits limits() {
    return new FaultLimits(
        nodes, sparesMajority, choices(), hasRoles() ? roles().all() : List.of());
  }

  /** The duration of random faults, and the time between them. */
  public FaultTiming faultTiming() {
    return tempo.timing().orElse(program().timing());
  }

  /** Whether the reactions of the cluster time the faults. A replay has them in a file instead. */
  public boolean pacesFailovers() {
    if (!playsScenarios()) {
      return pace == FaultPace.FAILOVER && schedule.isEmpty() && !choices().isEmpty();
    }
    // A procedure that the user named must take effect, even if its scenario gets no time.
    List<NemesisChoice> timed =
        choices().stream()
            .filter(it -> namesFaults() || !FailoverFaults.PROCEDURES.contains(it.kind()))
            .toList();
    // One failover after another leaves no time in which a cluster owes availability.
    return FailoverFaults.suit(timed)
        && contract().minAvailablePercent().isEmpty()
        && !hasOwnInterval();
  }

  /** Whether the test begins with the classic scenarios. */
  public boolean playsScenarios() {
    return pace == FaultPace.CLASSIC && schedule.isEmpty() && !choices().isEmpty();
  }

  /** The pace of this test if its command names none. */
  public FaultPace defaultPace() {
    boolean isClassic = schedule.isEmpty() && FailoverDefaults.suitsScenarios(target, limits());
    return isClassic ? FaultPace.CLASSIC : FaultPace.STANDARD;
  }

  /** Whether the test may last longer than its time limit, until it has done what it must. */
  public boolean runsOn() {
    return tempo.isOpenEnded() && (timeLimitSeconds == DEFAULT_SECONDS || tempo.isScaled());
  }

  /** Whether the time between random faults was chosen, by the user or for a slow database. */
  private boolean hasOwnInterval() {
    FaultTiming timing = faultTiming();
    return tempo.timing().isPresent()
        && !timing.equals(FaultTiming.ofActive(timing.activeMinMillis(), timing.activeMaxMillis()));
  }

  /** The same without these kinds of drawn faults. */
  public TestSpec without(Collection<FaultKind> kinds) {
    List<String> rest = new ArrayList<>(nemeses);
    rest.removeIf(
        it -> NemesisChoice.parse(it).stream().map(NemesisChoice::kind).anyMatch(kinds::contains));
    return with(it -> it.nemeses = rest);
  }

  /** The same with the next of the seeds that start the nodes in the same way. */
  public TestSpec next() {
    TestSpec next = withSeed(seed + 1);
    while (next.snapshotBlocks() != snapshotBlocks()) {
      next = next.withSeed(next.seed + 1);
    }
    return next;
  }

  /** The option that makes another command use the same store. */
  public static List<String> storeArguments(Path store) {
    return store.equals(DEFAULT_STORE) ? List.of() : option("--store", store);
  }

  /** Name of the test in the store: {@code register}, or {@code register-stale-reads}. */
  public String testName() {
    return workload.replaceFirst(":.*", "").replace(',', '-')
        + (isOwnDatabase() ? "" : "-" + program().specificName())
        + (mutant().isEmpty() ? "" : "-" + mutant());
  }

  /** The command that repeats one round, for people. */
  public String command() {
    StopGoal goal = stopGoal.isSpecific() ? StopGoal.NONE : stopGoal;
    return Launcher.named("./ariadne test")
        + ShellQuotes.words(with(it -> it.rounds = 1).with(it -> it.stopGoal = goal).arguments());
  }

  /** The arguments of {@code ./ariadne test} that resolve to this test. */
  public List<String> arguments() {
    List<String> words = new ArrayList<>();
    addIf(!program().folder().isEmpty(), words, "--target", program().folder());
    words.addAll(settings(false));
    addIf(
        !runsOn() || timeLimitSeconds != DEFAULT_SECONDS, words, "--time-limit", timeLimitSeconds);
    String faults = nemeses.isEmpty() ? "none" : String.join(",", aimedNemeses());
    words.addAll(schedule.isEmpty() ? option("--nemesis", faults) : option("--schedule", schedule));
    words.addAll(demands.arguments(target.folder(), !nemeses.isEmpty() || !schedule.isEmpty()));
    addIf(sparesMajority, words, "--spare-majority", true);
    words.addAll(option("--seed", seed));
    addIf(rounds != 1, words, "--rounds", rounds);
    words.addAll(stopGoal.arguments());
    addIf(tempo.hasSomeMoves() && pacesFailovers(), words, "--some-moves", true);
    addIf(isReplay, words, "--is-replay", true);
    words.addAll(storeArguments(store));
    return words;
  }

  /** For {@code test.edn}: the options without folder, faults, time, seed, rounds and store. */
  public String options() {
    return ShellQuotes.words(settings(true));
  }

  /** Stored settings name the pace and its load, because they are combined with other faults. */
  private List<String> settings(boolean isStored) {
    Set<String> overridden = target.folder().properties().keySet();
    List<String> words = new ArrayList<>(option("--workload", workload));
    words.addAll(targetOptions);
    boolean isClassic = pace == FaultPace.CLASSIC;
    boolean namesLoad = pace == FaultPace.FAILOVER || tempo.isScaled() || isClassic && isStored;
    double usualRate =
        isClassic ? FailoverDefaults.rate(target) : program().defaultRate(DEFAULT_RATE);
    int usualClients =
        isClassic ? FailoverDefaults.concurrency(target, nodes) : DEFAULT_CONCURRENCY;
    boolean namesNodes =
        pace == FaultPace.FAILOVER || tempo.isScaled() || overridden.contains("nodes");
    addIf(nodes != DEFAULT_NODES || namesNodes || hosts.isRemote(), words, "--nodes", nodes);
    Object shownRate = rate == (long) rate ? "" + (long) rate : rate;
    addIf(rate != usualRate || namesLoad, words, "--rate", shownRate);
    addIf(concurrency != usualClients || namesLoad, words, "--concurrency", concurrency);
    boolean isUsual =
        startSeconds == DEFAULT_START_SECONDS && !overridden.contains("start-seconds");
    addIf(!isUsual, words, "--start-seconds", startSeconds);
    addIf(isStored || pace != defaultPace(), words, "--pace", pace.label());
    FaultTiming timing = faultTiming();
    FaultTiming usual = FaultTiming.ofActive(timing.activeMinMillis(), timing.activeMaxMillis());
    String active = timing.activeMinMillis() / 1000 + "-" + timing.activeMaxMillis() / 1000;
    boolean namesSeconds = !usual.equals(program().timing()) && tempo.timing().isPresent();
    addIf(namesSeconds, words, "--fault-seconds", active);
    String interval = timing.waitMinMillis() / 1000 + "-" + timing.waitMaxMillis() / 1000;
    addIf(hasOwnInterval(), words, "--fault-interval", interval);
    return words;
  }

  private static void addIf(boolean isNeeded, List<String> words, String name, Object value) {
    words.addAll(isNeeded ? option(name, value) : List.of());
  }

  /** The arguments that give an option this value. A flag has the value true. */
  public static List<String> option(String name, Object value) {
    if (value.equals(true)) {
      return List.of(name);
    }
    String text = value.toString();
    return text.startsWith("-") ? List.of(name + "=" + text) : List.of(name, text);
  }

  /** The same test as a round of a hunt. Its failovers have only some of the moves. */
  public TestSpec hunted(FaultPace other) {
    return with(it -> it.pace = other).with(it -> it.tempo = tempo.withSomeMoves());
  }

  public TestSpec withoutScenarios() {
    return with(it -> it.pace = FaultPace.STANDARD);
  }

  /** The same with one failover after another, instead of its schedule. */
  public TestSpec withFailovers(List<String> faults) {
    return with(it -> it.pace = FaultPace.FAILOVER)
        .with(it -> it.schedule = "")
        .with(it -> it.nemeses = faults);
  }

  public TestSpec withSeed(long other) {
    return with(it -> it.seed = other);
  }

  /** Creates the workload, with only the operations that the database has. */
  public Workload newWorkload(Predicate<TrialOperation> databaseHas) {
    Workload created = Workloads.named(workload, workers());
    created.adaptTo(databaseHas);
    if (contract().keepsAppendOrder()) {
      created.checkAppendOrder();
    }
    return created;
  }

  /** The same with another workload. Some need that most nodes have right clocks. */
  public TestSpec withWorkload(String other) {
    boolean spares =
        schedule.isEmpty()
            && Workloads.named(other, concurrency).needsMostClocks()
            && nemeses.stream().anyMatch(nemesis -> nemesis.startsWith(FaultKind.CLOCK.label()));
    return with(it -> it.workload = other).with(it -> it.sparesMajority |= spares);
  }

  /** The components that differ between the tests of a hunt, a shrink or a budget. */
  public final class TestVariation {
    public String workload = workload();
    public int timeLimitSeconds = timeLimitSeconds();
    public double rate = rate();
    public int concurrency = concurrency();
    public List<String> nemeses = nemeses();
    public boolean sparesMajority = sparesMajority();
    public String schedule = schedule();
    public long seed = seed();
    public Path store = store();
    public int startSeconds = startSeconds();
    public int rounds = rounds();
    public FaultPace pace = pace();
    public StopGoal stopGoal = stopGoal();
    public boolean isReplay = isReplay();
    public IsolationLevel level = level();
    public TestDemands demands = demands();
    TestTempo tempo = tempo();
    private List<String> targetOptions = targetOptions();
  }

  /** Returns a changed copy. */
  public TestSpec with(Consumer<TestVariation> change) {
    TestVariation it = new TestVariation();
    change.accept(it);
    return new TestSpec(
        it.workload,
        nodes,
        it.timeLimitSeconds,
        it.rate,
        it.concurrency,
        it.nemeses,
        aims,
        it.sparesMajority,
        it.schedule,
        it.seed,
        hosts,
        target,
        it.targetOptions,
        it.store,
        it.level,
        it.startSeconds,
        it.rounds,
        it.pace,
        it.stopGoal,
        it.isReplay,
        it.tempo,
        it.demands);
  }

  /**
   * Reads the file of faults.
   *
   * @throws BadInput if it is missing or malformed
   */
  public FaultSchedule readSchedule() {
    return readSchedule(timeLimitSeconds * 1000L);
  }

  /** The same for a test of this length. A file in a test's directory is that test's recording. */
  public FaultSchedule readSchedule(long durationMillis) {
    String text = TextFile.read(Path.of(schedule), "schedule");
    boolean isStored = Files.exists(Path.of(schedule).resolveSibling("test.edn"));
    try {
      return FaultSchedule.parse(
          isStored ? text + "\n" + FaultSchedule.RECORDING_LINE : text, durationMillis);
    } catch (IllegalArgumentException e) {
      throw new BadInput(schedule + ": " + e.getMessage());
    }
  }

  /**
   * Without {@code watch} under maintenance, which may discard the history that it reads, and
   * without those that need a majority of right clocks if the roles are too small for that.
   */
  public List<String> workloads() {
    boolean compacts = faultKinds().contains(FaultKind.MAINTAIN);
    return Workloads.several(workload).stream()
        .filter(name -> !(compacts && name.equals("watch")))
        .filter(name -> !hasRoles() || canSpareMajority() || !withWorkload(name).sparesMajority)
        .toList();
  }

  private boolean canSpareMajority() {
    return choices().stream().allMatch(choice -> aims.canSpareMajority(choice, roles()));
  }

  public List<NemesisChoice> choices() {
    List<NemesisChoice> choices;
    try {
      choices = NemesisChoice.parse(String.join(",", nemeses));
    } catch (IllegalArgumentException e) {
      String roles = hasRoles() ? "; the roles are " + String.join(", ", roles().names()) : "";
      throw new IllegalArgumentException(e.getMessage() + roles, e);
    }
    return choices.stream().map(choice -> aims.aim(choice, roles(), sparesMajority)).toList();
  }

  /** The kinds of faults that the test may inject. */
  public Set<FaultKind> faultKinds() {
    return schedule.isEmpty()
        ? choices().stream().map(NemesisChoice::kind).collect(Collectors.toSet())
        : readSchedule().kinds();
  }
}
