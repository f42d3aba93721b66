package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.ReplaySeries;
import ariadne.chaos.replay.ReplaySeries.SeriesLimits;
import ariadne.chaos.replay.ReplayStarter;
import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.NoteMerger;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.UnfinishedRun;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Replays the causes of a hunt against today's program, one test at a time. */
public final class HuntRecheck {
  /** The directory of the latest recheck, in that of the hunt. */
  public static final String FOLDER = "recheck";

  private final Path hunt;
  private final Path folder;
  private final RegressionFiles files;
  private final Function<Path, ReplayStarter> starters;
  private final TestOutput output;
  private final HuntJournal journal;
  private final Set<String> changedOptions = new LinkedHashSet<>();
  private final NoteMerger notes = new NoteMerger("replay");

  /** Supplies the regression files of causes. Its methods may throw {@link BadInput}. */
  public interface RegressionFiles {
    /** The test with which the hunt saw a cause. */
    RegressionFile of(HuntCause cause) throws IOException;

    RegressionFile withTodaysOptions(RegressionFile stored);
  }

  /**
   * Opens the hunt in a directory.
   *
   * @param starters returns a starter for a store
   * @throws BadInput if there is none
   */
  public HuntRecheck(
      Path hunt, RegressionFiles files, Function<Path, ReplayStarter> starters, TestOutput output)
      throws IOException {
    BadInput.require(
        Files.exists(hunt.resolve(HuntJournal.NAME)),
        "there is no hunt in " + hunt + "; add --recheck to the command that ran the hunt");
    this.hunt = hunt;
    this.folder = hunt.resolve(FOLDER);
    this.files = files;
    this.starters = starters;
    this.output = output;
    this.journal = HuntJournal.open(hunt);
  }

  /**
   * Replays all causes, and writes and prints the report.
   *
   * @param tries the number of replays that each cause must pass; empty for the default
   */
  public RunResult run(Optional<Integer> tries) throws IOException, InterruptedException {
    FileTrees.delete(folder);
    Files.createDirectories(folder);
    return new UnfinishedRun(
            reason -> UnfinishedRun.write("recheck", folder, reason, notes.notes()))
        .guard(() -> recheckAll(tries));
  }

  private RunResult recheckAll(Optional<Integer> tries) throws IOException, InterruptedException {
    List<RecheckedCause> results = new ArrayList<>();
    for (HuntCause cause : journal.record().failingCauses()) {
      int needed = tries.orElse(journal.record().failureRate(cause).passesNeeded());
      results.add(recheck(cause, results.size() + 1, needed));
    }
    RunResult result =
        new RecheckSummary(journal.record(), results, List.copyOf(changedOptions), notes.notes())
            .write(folder, output);
    for (RecheckedCause each : results) {
      if (each.status() == FindingStatus.STILL_FAILS) {
        HuntFailure first = each.cause().first();
        journal.add(
            HuntLine.of(HuntLine.REPRODUCED)
                .with("directory", first.directory())
                .with("finding", (long) first.finding()));
      }
    }
    return result;
  }

  private RecheckedCause recheck(HuntCause cause, int number, int tries)
      throws InterruptedException {
    output.print("cause " + number, cause.first().symptom());
    Optional<ReplaySeries> series = Optional.empty();
    String problem = "";
    try {
      RegressionFile stored = files.of(cause);
      RegressionFile file = files.withTodaysOptions(stored);
      changedOptions.add(
          (only("Only in the hunt:", stored, file) + only("Only now:", file, stored)).strip());
      ReplayStarter starter = new HuntStarter(starters.apply(folder.resolve("cause-" + number)));
      series = Optional.of(new ReplaySeries(file, starter, SeriesLimits.check(tries)));
      series.orElseThrow().run(file.goal(), () -> true);
    } catch (BadInput | LabException | IOException e) {
      problem = String.valueOf(e.getMessage());
    }
    List<RunResult> replays = series.map(ReplaySeries::results).orElse(List.of());
    replays.forEach(it -> notes.add(it.notes()));
    Path last =
        replays.isEmpty() ? hunt.resolve(cause.first().directory()) : replays.getLast().directory();
    return RecheckedCause.of(cause, series, problem, relative(last));
  }

  private String relative(Path test) {
    try {
      return folder.toRealPath().relativize(test.toRealPath()).toString();
    } catch (IOException e) {
      return "."; // The round's files are gone.
    }
  }

  /** A forgotten option can look like a fix, so the report names each difference. */
  private static String only(String heading, RegressionFile file, RegressionFile other) {
    String words = ShellQuotes.words(file.options().minus(other.options()).words());
    return words.isEmpty() ? "" : heading + words + ". ";
  }

  /** A loss that the contract allows makes a test invalid, but a hunt does not count it. */
  private record HuntStarter(ReplayStarter starter) implements ReplayStarter {
    @Override
    public RunResult run(RegressionFile file, StopGoal goal)
        throws IOException, InterruptedException {
      RunResult result = starter.run(file, goal);
      if (result.failures().isEmpty()
          || result.failures().stream().anyMatch(it -> it.standing() != Standing.ALLOWED)) {
        return result;
      }
      EdnMap results = EdnMap.read(result.directory().resolve(RunResult.TEST_FILE));
      VerdictKind kind =
          results.texts("obstacles").isEmpty() ? VerdictKind.VALID : VerdictKind.UNKNOWN;
      return new RunResult(
          result.command(),
          result.directory(),
          new ReportVerdict(kind, "", "").withNotes(result.notes()),
          result.summary(),
          "beside an allowed loss, too little was tested",
          List.of(),
          result.coverage(),
          Map.of());
    }

    @Override
    public void report(String outcome) {
      starter.report(outcome);
    }

    @Override
    public String contract(RegressionFile file) throws IOException {
      return starter.contract(file);
    }
  }
}
