package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.Measurement;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.chaos.replay.ReplayOptions;
import ariadne.chaos.replay.ReplaySeries;
import ariadne.chaos.replay.ReplaySeries.SeriesLimits;
import ariadne.chaos.replay.ReplaySummary;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.results.JsonResult;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoreDirectory;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.BadInput;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** Repeats a failure, measures how often it occurs, and checks its fix. */
@Command(
    name = "replay",
    customSynopsis = "ariadne replay [FILE|DIR] [OPTIONS] [OPTIONS-OF-TEST]",
    description = {
      "Replay a regression file, or the failure of a stored test (default: store/latest).",
      "Before a fix, it measures how often the failure occurs. After the fix, it runs until the"
          + " risk that an unfixed program passes is at most 5 %%. Options of test, such as --env"
          + " or --target, replace those of the file. See docs/replay.md."
    })
public final class ReplayCommand implements LabCommand {
  /** For a shorter loop. It allows about three trials that pass. */
  private static final Duration SEARCH_TIME = Duration.ofSeconds(75);

  @Unmatched private List<String> words = new ArrayList<>();

  @Option(
      names = "--times",
      paramLabel = "N",
      description = "Run exactly N replays that count, whether or not they fail.")
  private Integer times;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description =
          "Measure the failure, and write its regression file if it has been seen to fail. The"
              + " loop of a stored test is shortened first.")
  private Path save;

  @Mixin private StoreOption store = new StoreOption();

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "Also write the result as JUnit XML.")
  private Path junitXml;

  @Mixin private MarkdownOption markdown = new MarkdownOption();
  @Mixin private VerboseOption verbose = new VerboseOption();

  @Override
  public Integer call() throws Exception {
    return new JunitReport(junitXml, "replay").withMarkdown(markdown.file).run(this::replay);
  }

  private int replay(JunitReport report) throws IOException, InterruptedException {
    require(times == null || times >= 1, "--times " + times + ": at least 1");
    require(save == null || !Files.isDirectory(save), "--save " + save + " is a directory");
    boolean hasPath = !words.isEmpty() && !words.getFirst().startsWith("-");
    Path named = hasPath ? Path.of(words.getFirst()) : store.directory.resolve("latest");
    List<String> given = words.subList(hasPath ? 1 : 0, words.size());
    require(
        given.isEmpty() || given.getFirst().startsWith("--"),
        "replay takes one file or directory, and then options");
    RegressionFile stored = RegressionSource.read(named);
    Path source = ShrinkCommand.shown(named); // The replays change where latest leads.
    RegressionFile file = stored.with(ReplayOptions.of(given));
    TestProcess.endWithCaller();

    long startNanos = System.nanoTime();
    ReplaySeries series = run(file, source);
    boolean isSaved = save != null && series.measured().rate().isMeasured();
    String again =
        Launcher.named("./ariadne replay ")
            + ShellQuotes.quote((isSaved ? save : source).toString())
            + (isSaved ? "" : ShellQuotes.words(given))
            + ShellQuotes.words(TestSpec.storeArguments(store.directory));
    RunResult result =
        new ReplaySummary(series)
            .result(save(series.measured()), again)
            .needingVariablesOf(String.join(" ", file.options().words()));
    // A rate under other options says nothing about the stored test.
    RegressionFile kept = given.isEmpty() ? series.measured() : stored;
    if (Files.isDirectory(source) && !kept.equals(stored) && kept.rate().isMeasured()) {
      keep(kept, source);
    }
    keep(series.measured(), result.directory());
    JsonResult.write(result);
    new StoreDirectory(result.directory().toAbsolutePath()).link();
    if (VerdictFile.isWanted()) {
      VerdictFile.write(result);
    }

    int exitCode = result.validity().exitCode();
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    String name = source.toString();
    report.add(new JunitReport.JunitCase(name, exitCode, result.summary(), seconds, result));
    report.show(result);
    new VerdictPrinter(TestOutput.plain(System.out), verbose.isOn).print(result);
    return save != null && !isSaved && exitCode == Main.DONE ? Main.UNKNOWN : exitCode;
  }

  /** Before it saves the failure of a stored test, it looks for a shorter loop. */
  private ReplaySeries run(RegressionFile file, Path source)
      throws IOException, InterruptedException {
    ReplayProcess starter = new ReplayProcess(store.directory);
    boolean measures = save != null || !file.rate().isEnough();
    SeriesLimits limits =
        times != null
            ? SeriesLimits.exactly(times)
            : measures ? SeriesLimits.MEASUREMENT : SeriesLimits.check(0);
    ReplaySeries series = new ReplaySeries(file, starter, limits);
    System.out.println("replaying " + source + ": " + plan(series, measures));
    if (save != null && times == null && Files.isDirectory(source) && file.schedule().hasSteps()) {
      RegressionFile shorter =
          new RegressionShrinker(file, starter, _ -> {}, System::nanoTime).shorten(SEARCH_TIME);
      if (!shorter.equals(file)) {
        series = new ReplaySeries(shorter, starter, limits).run(StopGoal.ANY, () -> true);
        if (series.passes() < series.conclusive()) {
          return series;
        }
        // The shorter loop has failed only once. That rules out a proof of any fix.
        series = new ReplaySeries(file.with(Measurement.NONE), starter, limits);
      }
    }
    return series.run(StopGoal.ANY, () -> true);
  }

  private String plan(ReplaySeries series, boolean measures) {
    String each = " of " + series.file().seconds() + " s";
    if (times != null) {
      return ReportFormatter.counted(times, "test") + each;
    }
    return measures
        ? "tests" + each + " measure how often it fails"
        : "a fix must pass " + series.passesNeeded() + " tests" + each;
  }

  /** Nobody asked for this copy, so its failure must not cost the verdict. */
  private static void keep(RegressionFile file, Path test) {
    try {
      RegressionFormat.write(file, test.resolve(RegressionFile.NAME));
    } catch (BadInput | IOException e) {
      System.err.println("ariadne: warning: " + e.getMessage());
    }
  }

  /** Returns the warnings. */
  private List<String> save(RegressionFile file) throws IOException {
    if (save == null) {
      return List.of();
    } else if (!file.rate().isMeasured()) {
      return List.of(
          save
              + " was not saved, because no replay showed the bug. Try --times 20, or replay"
              + " another failed test");
    }
    RegressionFormat.write(file, save);
    return file.warnings(save);
  }
}
