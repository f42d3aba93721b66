package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.hunt.HuntCause;
import ariadne.chaos.hunt.HuntFailure;
import ariadne.chaos.hunt.HuntRecheck;
import ariadne.chaos.hunt.HuntRecord;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.StoredRounds;
import ariadne.chaos.results.StoredSettings;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.workload.Workloads;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import ariadne.faults.steps.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives the regression files of a hunt's causes.
 *
 * @param hunt its directory
 * @param today returns the options of today's command, given the stored ones
 */
record CauseFiles(Path hunt, Function<List<String>, TestOptions> today)
    implements HuntRecheck.RegressionFiles {
  /** With the load, these options of a round stay when its database comes from today's command. */
  private static final Pattern OF_ROUND =
      Pattern.compile(
          "--(nemesis|rounds|require|require-faults|spare-majority|some-moves|start-seconds"
              + "|fault-interval)");

  /** Writes the file of each cause, and warns of those that it can't derive. */
  void write(HuntRecord record, TestOutput output) throws IOException {
    FileTrees.delete(hunt.resolve(HuntRecord.CAUSES));
    for (HuntCause cause : record.failingCauses()) {
      try {
        RegressionFormat.write(of(cause), hunt.resolve(record.regressionFile(cause)));
      } catch (RuntimeException | IOException e) {
        output.report(NoteKind.WARNING.note("a cause has no regression file: " + e.getMessage()));
      }
    }
  }

  /** The minimized faults, or else those of the simplest failure on a new cluster. */
  @Override
  public RegressionFile of(HuntCause cause) throws IOException {
    if (cause.reproducer().isPresent()) {
      MinimalFaults minimal = cause.reproducer().orElseThrow();
      Path saved = hunt.resolve(cause.shrunk().program()).resolveSibling(RegressionFile.NAME);
      if (Files.exists(saved)) {
        return RegressionSource.read(saved);
      }
      StoredTest test = round(cause.first()); // Up to 0.9.0, only the journal had the schedule.
      return new RegressionSource(test, cause.first().finding())
          .file(test.parse(minimal.schedule()))
          .with(Measurement.of(minimal.with()));
    }
    HuntFailure failure = simplest(cause);
    StoredTest test = round(failure);
    RegressionSource source = new RegressionSource(test, failure.finding());
    List<EdnMap> rounds = StoredRounds.read(test.result().directory());
    // In a replay other nodes lead, so faults at the stored times would miss the failovers.
    boolean needsPace = test.settings().isFailoverTest() && !test.schedule().hasSteps();
    return rounds.size() > 1 || needsPace
        ? withDrawnFaults(source.file(new FaultSchedule(List.of())), test, rounds)
        : source.file();
  }

  private StoredTest round(HuntFailure failure) throws IOException {
    return StoredTest.read(hunt.resolve(failure.directory()));
  }

  private HuntFailure simplest(HuntCause cause) throws IOException {
    List<HuntFailure> kept =
        cause.failures().stream()
            .filter(it -> Files.exists(hunt.resolve(it.directory())))
            .sorted(Comparator.comparingInt(it -> it.kinds().size()))
            .toList();
    for (HuntFailure failure : kept) {
      if (StoredRounds.read(hunt.resolve(failure.directory())).size() <= 1) {
        return failure;
      }
    }
    return kept.isEmpty() ? cause.first() : kept.getFirst();
  }

  /**
   * Repeats all rounds of a cluster from their seeds, since a bug may need the data of earlier
   * ones. One more follows, because a replay may reach the same amount of data a little later.
   * Timing decides how many faults fit, so half of each kind suffices.
   */
  private static RegressionFile withDrawnFaults(
      RegressionFile file, StoredTest test, List<EdnMap> rounds) throws IOException {
    StoredSettings settings = test.settings();
    List<String> nemeses = settings.nemeses();
    ReplayOptions options =
        file.options()
            .with("--nemesis", nemeses.isEmpty() ? "none" : String.join(",", nemeses))
            .with("--require-faults", "none")
            .with("--some-moves", true)
            .with("--time-limit", test.seconds());
    options = settings.sparesMajority() ? options.with("--spare-majority", true) : options;
    Map<String, Long> faults = new TreeMap<>();
    for (EdnMap counts : rounds.stream().map(it -> it.nested("faults")).toList()) {
      counts.keys().forEach(kind -> faults.merge(kind, counts.number(kind), Long::sum));
    }
    String halves =
        faults.entrySet().stream()
            .filter(it -> nemeses.stream().anyMatch(named -> named.startsWith(it.getKey())))
            .map(it -> "fault." + it.getKey() + ">=" + Math.ceilDiv(it.getValue(), 2))
            .collect(Collectors.joining(","));
    options = halves.isEmpty() ? options : options.with("--require", halves);
    if (rounds.size() > 1) {
      List<String> loads = rounds.stream().map(it -> it.text("workload")).toList();
      String each = Workloads.EACH + String.join(",", loads) + "," + loads.getLast();
      options =
          options
              .with("--workload", Set.copyOf(loads).size() > 1 ? each : loads.getFirst())
              .with("--seed", rounds.getFirst().number("seed"))
              .with("--rounds", rounds.size() + 1);
    }
    return file.withOptions(options);
  }

  /**
   * The same test of today's database, as a fix may be a new flag or version, and the hunt may come
   * from another machine.
   *
   * @throws BadInput if today's options lack the availability that the hunt demanded
   */
  @Override
  public RegressionFile withTodaysOptions(RegressionFile stored) {
    TestSpec spec =
        today
            .apply(stored.options().words())
            .replaceNemeses(List.of("none"))
            .resolve()
            .atHuntLevel();
    require(
        stored.options().value("--served").isEmpty()
            || spec.contract().minAvailablePercent().isPresent(),
        "the hunt ran with --served; give that option again");
    ReplayOptions options =
        stored
            .options()
            .only(it -> ReplayOptions.OF_LOAD.contains(it) || OF_ROUND.matcher(it).matches())
            .replacedBy(ReplayOptions.of(spec.targetOptions()));
    String folder = spec.program().folder();
    options = folder.isEmpty() ? options : options.with("--target", folder);
    int startSeconds =
        options
            .value("--start-seconds")
            .map(Integer::parseInt)
            .orElse(TestSpec.DEFAULT_START_SECONDS);
    if (spec.startSeconds() > startSeconds) {
      options = options.with("--start-seconds", spec.startSeconds());
    }
    return stored.withOptionsHere(options);
  }
}
