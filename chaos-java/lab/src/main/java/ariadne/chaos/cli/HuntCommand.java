package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.hunt.Hunt;
import ariadne.chaos.hunt.HuntLab;
import ariadne.chaos.hunt.HuntLab.ClusterRole;
import ariadne.chaos.hunt.HuntLab.HuntedCluster;
import ariadne.chaos.hunt.HuntMerge;
import ariadne.chaos.hunt.HuntNumbers;
import ariadne.chaos.hunt.HuntRecheck;
import ariadne.chaos.hunt.HuntRecord;
import ariadne.chaos.hunt.HuntSummary;
import ariadne.chaos.plan.FailoverDefaults;
import ariadne.chaos.plan.SpecRules;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.plan.TestDemands;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.chaos.replay.ReplayStarter;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.UnfinishedRun;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.workload.Workloads;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.ShellQuotes;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.schedule.FaultPace;
import ariadne.faults.steps.FailoverFaults;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Leaves the lab alone with a database. */
@Command(
    name = "hunt",
    description = "Inject faults for hours, minimize each failure, and report the distinct causes.")
public final class HuntCommand implements LabCommand {
  private static final int ROUND_SECONDS = 30;

  /** The highest value of {@code --rate}. */
  private static final int FULL_RATE = 100_000;

  /** At full speed, longer rounds would have histories that take long to check. */
  private static final int FULL_SPEED_SECONDS = 10;

  /** What any database must stand, if the lab can do it here. */
  private static final List<FaultKind> KINDS =
      Stream.of(FaultKind.values()).filter(FaultKind::isHuntedByDefault).toList();

  private static final String FAILOVER_ENV = "--failover-env";

  @Spec private CommandSpec spec;

  @Option(
      names = "--hours",
      paramLabel = "H",
      defaultValue = "1",
      description =
          "Duration of the hunt, such as 8 or 0.5 (default: ${DEFAULT-VALUE}). Ctrl-C stops it"
              + " early.")
  private double hours;

  @Option(
      names = "--clusters",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Number of clusters to run in parallel (default: as many as this machine can handle).")
  private int clusters;

  @Option(
      names = FAILOVER_ENV,
      paramLabel = "NAME=VALUE",
      description =
          "Like --env, but only for two in three clusters of the failover pace. Use it to shorten"
              + " election timeouts. Repeatable.")
  private List<String> failoverEnv = new ArrayList<>();

  @Option(
      names = "--part",
      paramLabel = "I/N",
      defaultValue = "1/1",
      description =
          "Run part I of a hunt that is split across N machines. Each part tests different"
              + " clusters.")
  private String part;

  @Option(
      names = "--merge",
      paramLabel = "FOLDER",
      arity = "1..*",
      description = "Merge the hunts in these directories into one report, without running tests.")
  private List<Path> merged;

  @Option(
      names = "--recheck",
      description =
          "Check a fix: replay the causes that this hunt has found. Exits with 1 if a replay fails,"
              + " and with 2 if a cause could not be tried.")
  private boolean recheck;

  @Option(
      names = "--tries",
      paramLabel = "N",
      description =
          "With --recheck, the number of replays that each cause must pass (default: 3 to 60,"
              + " as many as show its fix with a risk of 5 %%).")
  private Integer tries;

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "Also write the result as JUnit XML, with a test case for each cause.")
  private Path junitXml;

  @Mixin private MarkdownOption markdown = new MarkdownOption();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "Seed of the first cluster (default: a new seed; with --part, the same seed on all"
              + " machines).")
  private Long seed;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description =
          "Directory for the results (default: ${DEFAULT-VALUE}). A later hunt of the same database"
              + " resumes there.")
  private Path store;

  @Option(names = "--fetch-only", hidden = true)
  private boolean fetchOnly;

  @Unmatched private List<String> others = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    return new JunitReport(fetchOnly ? null : junitXml, "hunt")
        .withMarkdown(fetchOnly ? null : markdown.file)
        .run(this::execute);
  }

  private int execute(JunitReport report) throws Exception {
    require(tries == null || recheck, "--tries belongs to --recheck");
    require(tries == null || tries >= 1, "--tries " + tries + ": at least 1");
    if (merged != null) {
      require(
          others.isEmpty() && failoverEnv.isEmpty() && !recheck,
          "--merge accepts no other option than --store, --junit-xml and --markdown");
      Path folder = store.resolve("hunts");
      return reported(report, "hunts", output -> new HuntMerge(merged).write(folder, output));
    }
    require(hours > 0 && hours <= 10_000, "--hours " + hours + ": above 0, at most 10000");
    require(clusters >= 0 && clusters <= 1000, "--clusters " + clusters + ": at most 1000");
    MachinePart share = MachinePart.parse(part);
    TestSpec asked = options(TargetFolder.NONE).nemesis("none").resolve();
    require(
        !(asked.target() instanceof ExternalTarget),
        "a hunt injects faults" + SpecRules.ONLY_CONNECTS);
    if (fetchOnly) {
      return LabLauncher.fetch(asked);
    }
    String database = asked.isOwnDatabase() ? "ariadne" : asked.program().name();
    Path folder = store.resolve("hunt-" + database);
    CauseFiles files = new CauseFiles(folder, it -> replayOptions(asked.target().folder(), it));
    if (recheck) {
      return reported(
          report,
          "recheck-" + database,
          output ->
              new HuntRecheck(folder, files, ReplayProcess::new, output)
                  .run(Optional.ofNullable(tries)));
    }
    return reported(
        report,
        "hunt-" + database,
        output -> hunt(widened(asked), database, files, share, output, report));
  }

  /** A hunt, a merge or a recheck. It blocks until its report is written. */
  private interface HuntWork {
    RunResult run(TestOutput output) throws Exception;
  }

  /** Returns the exit code of the work, and adds its result to the report. */
  private int reported(JunitReport report, String suite, HuntWork work) throws Exception {
    try (TestOutput output = TestOutput.ofSystem()) {
      report.begin(suite, output);
      RunResult result = work.run(output);
      report.add(result);
      return result.validity().exitCode();
    }
  }

  private RunResult hunt(
      TestSpec plan,
      String database,
      CauseFiles files,
      MachinePart share,
      TestOutput output,
      JunitReport report)
      throws Exception {
    require(
        !plan.hosts().isRemote() || clusters <= 1,
        "--clusters " + clusters + ": the machines of --lab ssh run one cluster at a time");
    Path folder = files.hunt();
    Optional<TestSpec> failover = failover(plan, List.of());
    require(
        failoverEnv.isEmpty() || failover.isPresent() && !plan.isOwnDatabase(),
        FAILOVER_ENV
            + " needs --start, --target or --image, three equal nodes, and faults for failovers");
    long first =
        seed != null
            ? seed
            : part.equals("1/1") ? ThreadLocalRandom.current().nextLong(2_000_000_000L) : 0;
    Hunt hunt =
        new Hunt(
            new Hunt.HuntPlan(
                database,
                folder,
                plan.nemeses(),
                plan.demands().faults(),
                plan.workload(),
                workloads(plan),
                plan.timeLimitSeconds(),
                plan.hosts().isRemote() ? 1 : clusters,
                first,
                share.number(),
                share.count(),
                variety(plan, failover)),
            new TestLab(plan, failover, failover(plan, failoverEnv(plan.target().folder()))),
            new HuntOutput(output));
    Runnable stop =
        () -> {
          output.report(NoteKind.WARNING.note("ended early", "a signal stopped the hunt"));
          hunt.stop();
        };
    InterruptHandler.onFirst(() -> {
      output.print("", "Ctrl-C: stopping all clusters; press it again to quit");
      stop.run();
    });
    InterruptHandler.onTermination(stop);
    HuntRecord record =
        new UnfinishedRun(reason ->
            report.abort(HuntSummary.writeUnfinished(hunt.record(), folder, reason, output)))
            .guard(() -> hunt.run(Math.round(hours * 3600)));
    output.clear();
    files.write(record, output);
    return HuntSummary.write(record, folder, recheckCommand(), output);
  }

  /** Empty if it has a secret that no reference replaces, as an image's argument before --. */
  private String recheckCommand() {
    List<String> words = new ArrayList<>(spec.commandLine().getParseResult().originalArgs());
    words.remove(spec.name());
    String options = ShellQuotes.words(Secrets.hideArguments(words));
    boolean hasLogin = options.matches("(?s).*://[^/@:\\s]*:(?!\\$)[^@\\s]+@.*");
    return options.equals(Secrets.maskResult(options)) && !hasLogin
        ? Launcher.named("./ariadne hunt --recheck") + options
        : "";
  }

  /**
   * The options of each round: the user's, and the target's for hunts unless the user gives them.
   */
  private TestOptions options(TargetFolder folder) {
    return options(folder, List.of());
  }

  /** The same with further variables, which override the target's but not the user's. */
  private TestOptions options(TargetFolder folder, List<String> variables) {
    List<String> words = new ArrayList<>(others);
    List<String> given = spec.commandLine().getParseResult().originalArgs();
    int end = given.indexOf("--"); // Behind it are the arguments of an image.
    int optionCount = words.size() - (end < 0 ? 0 : given.size() - end - 1);
    for (String word : words.subList(0, optionCount)) {
      require(
          !word.matches("--(budget|schedule|rounds|pace|fail-fast|stop-at|require)(=.*)?"),
          word + " is only for ./ariadne test; a hunt controls this itself");
    }
    if (end >= 0) {
      words.add(optionCount, "--");
    }
    TestOptions own = TestOptions.parse(words);
    words.addAll(0, variables.stream().map(it -> "--env=" + it).toList());
    for (String option : huntOptions(folder)) {
      if (option.startsWith(FAILOVER_ENV + "=")) {
        continue;
      }
      require(
          option.matches("(--[a-z-]+=.+)?"),
          "target.properties: hunt-options " + option + ": expected --NAME=VALUE");
      if (option.startsWith("--env=")
          || !option.isEmpty() && !own.isGiven(option.replaceFirst("=.*", ""))) {
        words.addFirst(option);
      }
    }
    return TestOptions.parse(words)
        .pace(FaultPace.STANDARD)
        .seconds(ROUND_SECONDS)
        .requirements("none")
        .store(store);
  }

  private static List<String> huntOptions(TargetFolder folder) {
    return List.of(folder.property("hunt-options", "").split("\\s+", -1));
  }

  /** The target's variables for failover clusters, followed by the user's. */
  private List<String> failoverEnv(TargetFolder folder) {
    List<String> variables = new ArrayList<>();
    huntOptions(folder).stream()
        .filter(it -> it.startsWith(FAILOVER_ENV + "="))
        .forEach(it -> variables.add(it.substring(FAILOVER_ENV.length() + 1)));
    variables.addAll(failoverEnv);
    variables.forEach(
        it -> require(it.indexOf('=') > 0, FAILOVER_ENV + " " + it + ": expected NAME=VALUE"));
    return variables;
  }

  /** The options of a replay, with those failover variables that the stored round had. */
  TestOptions replayOptions(TargetFolder folder, List<String> stored) {
    return options(folder, failoverEnv(folder).stream().filter(stored::contains).toList());
  }

  /** The test with any workload and all supported faults, unless the user has chosen them. */
  private TestSpec widened(TestSpec asked) throws IOException {
    TargetFolder folder = asked.target().folder();
    TestOptions options = options(folder);
    if (!(asked.target() instanceof MaelstromTarget)) {
      options.workload(folder.property("workload", Workloads.ANY));
    }
    if (options.isGiven("--nemesis")) {
      return options.resolve();
    }
    Map<FaultKind, String> faults = new LinkedHashMap<>();
    KINDS.stream()
        .filter(kind -> applies(kind, asked))
        .forEach(kind -> faults.put(kind, kind.label()));
    try {
      folder
          .list("hunt-faults")
          .forEach(it -> faults.put(FaultKind.of(it.replaceFirst(":.*", "")), it));
    } catch (IllegalArgumentException e) {
      throw new BadInput("target.properties: hunt-faults: " + e.getMessage());
    }
    faults.keySet().removeIf(LabLauncher.supportedFaults(asked).negate());
    faults.keySet().removeIf(kind -> asked.nodes() == 1 && kind.traits().needsOthers());
    List<String> all = folder.withShapes(List.copyOf(faults.values()), asked.hosts().isRemote());
    // Corruption and membership can't share a test, and a hunt never gives them to one cluster.
    String checked =
        all.stream()
            .filter(it -> !it.startsWith(FaultKind.CORRUPTION.label()))
            .collect(Collectors.joining(","));
    TestSpec plan = options.defaultNemesis(checked).resolve().with(it -> it.nemeses = all);
    try {
      var _ = plan.choices();
    } catch (IllegalArgumentException e) {
      throw new BadInput("target.properties: hunt-faults: " + e.getMessage());
    }
    return plan;
  }

  /** The test of the failover pace; empty if there is no minority, or no fault to isolate it. */
  private Optional<TestSpec> failover(TestSpec plan, List<String> variables) {
    if (plan.hasRoles()) {
      return Optional.empty();
    }
    List<String> faults =
        FailoverDefaults.faults(plan.contract(), plan.nemeses()).stream()
            .filter(fault -> !fault.contains(PowerLoss.YOUNG.label()))
            .toList();
    Set<FaultKind> kinds = plan.with(it -> it.nemeses = faults).faultKinds();
    if (plan.nodes() < FailoverDefaults.NODES
        || Collections.disjoint(kinds, FailoverFaults.ISOLATING)) {
      return Optional.empty();
    }
    return Optional.of(
        options(plan.target().folder(), variables)
            .workload(plan.workload())
            .replacePace(FaultPace.FAILOVER)
            .replaceNemeses(faults)
            .resolve());
  }

  private Hunt.HuntVariety variety(TestSpec plan, Optional<TestSpec> failover) {
    boolean isMaelstrom = plan.target() instanceof MaelstromTarget;
    return new Hunt.HuntVariety(
        failover.map(TestSpec::nemeses).orElse(List.of()),
        !isMaelstrom,
        !isMaelstrom
            && !plan.program().hasCostlyRequests()
            && !options(plan.target().folder()).isGiven("--rate"));
  }

  private static boolean applies(FaultKind kind, TestSpec test) {
    return switch (kind) {
      case CLOCK ->
          test.target().folder().roles().all().stream()
              .noneMatch(role -> test.contract().of(role).clockMayBreakIt());
      case MAINTAIN ->
          !test.workload().equals("watch") && !test.target().folder().maintenance().isEmpty();
      case LEAD -> test.isOwnDatabase() || !test.program().primaries().isEmpty();
      default -> true;
    };
  }

  /** Strongest first. */
  private static List<String> workloads(TestSpec plan) {
    return plan.workload().equals(Workloads.ANY)
        ? Workloads.ofHunt(plan.target().folder().list("hunt-workloads"))
        : Workloads.several(plan.workload());
  }

  /** Prints what happens. */
  static final class HuntOutput implements Hunt.HuntListener {
    private final TestOutput output;
    private final long startNanos = System.nanoTime();

    private long printedRounds = -1;

    HuntOutput(TestOutput output) {
      this.output = output;
    }

    @Override
    public void event(String text) {
      output.print(minutes(), text);
    }

    private String minutes() {
      return String.format("%.1f min", (System.nanoTime() - startNanos) / 60e9);
    }

    @Override
    public void status(int running, HuntNumbers numbers, int causes) {
      String text =
          String.format(
              "clusters: %d, rounds: %,d, faults: %,d (%,d during a write), causes: %d",
              running, numbers.rounds(), numbers.faultCount(), numbers.met(), causes);
      if (output.isLive()) {
        output.status(text);
      } else if (numbers.rounds() != printedRounds) {
        printedRounds = numbers.rounds();
        output.print(minutes(), text);
      }
    }
  }

  /** Runs each test in a process of its own. */
  private record TestLab(
      TestSpec plan, Optional<TestSpec> failover, Optional<TestSpec> failoverWithEnv)
      implements HuntLab {
    private static final Duration SHRINKING_TIME = Duration.ofMinutes(15);

    @Override
    public Path run(HuntedCluster cluster) throws IOException, InterruptedException {
      Optional<TestSpec> paced =
          cluster.role() == ClusterRole.FAILOVER_ENV ? failoverWithEnv : failover;
      TestSpec base = cluster.isFailover() ? paced.orElseThrow() : plan;
      TestSpec test =
          base.hunted(cluster.pace())
              .with(it -> {
                if (cluster.isFullSpeed()) {
                  it.rate = FULL_RATE;
                  it.timeLimitSeconds = Math.min(it.timeLimitSeconds, FULL_SPEED_SECONDS);
                }
                it.workload = cluster.workload();
                it.nemeses = cluster.faults();
                it.demands = TestDemands.NONE;
                it.seed = cluster.seed();
                it.store = cluster.store();
                it.rounds = plan.target() instanceof MaelstromTarget ? 1 : cluster.rounds();
                it.startSeconds =
                    Math.min(TestSpec.MAX_START_SECONDS, it.startSeconds * cluster.startFactor());
              });
      return TestProcess.run(test.atHuntLevel()).directory();
    }

    @Override
    public MinimalFaults shrink(Path directory, int finding, Path output, ShrinkingTurns turns)
        throws IOException, InterruptedException {
      RegressionFile file = new RegressionSource(StoredTest.read(directory), finding).file();
      Path saved = Files.createDirectories(output).resolve(RegressionFile.NAME);
      try (PrintStream log =
          new PrintStream(output.resolve("shrink.log").toFile(), StandardCharsets.UTF_8)) {
        AtomicLong testedNanos = new AtomicLong(); // The wait for a turn uses no budget.
        ReplayProcess.TestStarter inTurn =
            (test, place) -> {
              turns.begin();
              long startNanos = System.nanoTime();
              try {
                return TestProcess.runIn(test, place);
              } finally {
                testedNanos.addAndGet(System.nanoTime() - startNanos);
                turns.end();
              }
            };
        ReplayStarter starter =
            new ReplayProcess(directory.resolve(ShrinkCommand.TESTS), log, inTurn);
        MinimalFaults found =
            new RegressionShrinker(
                    file, starter, it -> RegressionFormat.write(it, saved), testedNanos::get)
                .shrink(SHRINKING_TIME, RegressionShrinker.usualTries(file));
        RegressionFile best = Files.exists(saved) ? RegressionSource.read(saved) : file;
        Reproducer.write(best, found.sentence(), output).forEach(log::println);
        return found;
      }
    }
  }
}
