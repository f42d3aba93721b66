package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.replay.MinimalFaults;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.RegressionFormat;
import ariadne.chaos.replay.RegressionShrinker;
import ariadne.command.Launcher;
import ariadne.command.Main;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats a failed test with ever fewer faults. */
@Command(
    name = "shrink",
    description = "Minimize the faults of a failed test or a regression file.")
public final class ShrinkCommand implements LabCommand {
  static final String TESTS = "shrink-tests";
  private static final int FILE_MINUTES = 3;
  private static final int TIMED_MINUTES = 15;

  @Parameters(
      paramLabel = "DIR|FILE",
      arity = "0..1",
      defaultValue = "store/latest",
      description =
          "The results directory of a failed test, or a regression file, which is rewritten"
              + " (default: ${DEFAULT-VALUE}).")
  private Path source;

  @Option(
      names = "--budget",
      paramLabel = "MINUTES",
      description = "Time limit (default: 3, or 15 for a stored test whose faults are not steps).")
  private Integer minutes;

  @Option(
      names = "--tries",
      paramLabel = "N",
      description =
          "Number of passing runs after which a schedule counts as harmless (default: 1 for steps,"
              + " which loop, and otherwise 2).")
  private Integer tries;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Where to write the regression file (default: replay.txt, in that directory).")
  private Path save;

  @Option(
      names = "--finding",
      paramLabel = "N",
      defaultValue = "1",
      description = "Which finding of the test to reproduce (default: ${DEFAULT-VALUE}).")
  private int finding;

  @Option(
      names = "--output",
      paramLabel = "DIR",
      description =
          "Directory for the script that reproduces the failure (default: shrunk, in the test's"
              + " directory).")
  private Path output;

  /** The file that was saved last; null before the first. */
  private RegressionFile best;

  @Override
  public Integer call() throws Exception {
    require(minutes == null || minutes >= 1, "--budget " + minutes + ": at least 1");
    require(tries == null || tries >= 1, "--tries " + tries + ": at least 1");
    require(save == null || !Files.isDirectory(save), "--save " + save + " is a directory");
    if (Files.exists(source)) {
      source = source.toRealPath(); // Other tests may change where latest leads.
    }
    if (Files.isRegularFile(source)) {
      require(finding == 1 && output == null, "--finding and --output belong to a stored test");
      save = save == null ? source : save;
      return shrink(RegressionSource.read(source), Path.of("store", TESTS), FILE_MINUTES);
    }
    StoredTest test = StoredTest.read(source);
    int failures =
        Math.max(
            test.result().failures().size(), test.result().validity() == Validity.INVALID ? 1 : 0);
    require(failures > 0, "the test in " + shown(source) + " did not fail");
    require(finding >= 1 && finding <= failures, "--finding " + finding + ": 1 to " + failures);
    output = output == null ? source.resolve(MinimalFaults.folder(finding - 1)) : output;
    save = save != null ? save : (finding == 1 ? source : output).resolve(RegressionFile.NAME);
    RegressionFile file =
        finding == 1
            ? RegressionSource.read(source)
            : new RegressionSource(test, finding - 1).file();
    return shrink(
        file, source.resolve(TESTS), file.schedule().hasSteps() ? FILE_MINUTES : TIMED_MINUTES);
  }

  private int shrink(RegressionFile file, Path store, int usualMinutes)
      throws IOException, InterruptedException {
    int budget = minutes == null ? usualMinutes : minutes;
    System.out.printf(
        "shrinking %s of %s, for about %d min%n", ReplayProcess.size(file), shown(source), budget);
    System.out.println("Each smaller file is saved at once, so Ctrl-C loses nothing.");
    MinimalFaults found =
        new RegressionShrinker(file, new ReplayProcess(store), this::save, System::nanoTime)
            .shrink(
                Duration.ofMinutes(budget),
                tries != null ? tries : RegressionShrinker.usualTries(file));
    if (!found.with().isMeasured()) {
      System.out.println("\n" + found.sentence() + " A longer --budget may help.");
      return Main.UNKNOWN;
    }
    System.out.println("\n" + best.faults() + found.sentence());
    if (output != null) {
      Reproducer.write(best, found.sentence(), output).forEach(System.out::println);
      System.out.println("again        " + shown(output).resolve("run"));
    }
    best.warnings(save).forEach(it -> System.out.println("warning      " + it));
    String name = ShellQuotes.quote(shown(save).toString());
    System.out.println(
        Launcher.named("next         ./ariadne replay ")
            + name
            + (best.rate().isEnough() ? "" : " --save " + name));
    return Main.DONE;
  }

  private void save(RegressionFile file) throws IOException {
    RegressionFormat.write(file, save);
    best = file;
    if (output != null) {
      var _ = Reproducer.write(file, "Its failure rate was not measured.", output);
    }
  }

  /** The path without links, from here if it is below. */
  static Path shown(Path path) throws IOException {
    Path real = path.toRealPath();
    Path here = Path.of("").toRealPath();
    return real.startsWith(here) && !real.equals(here) ? here.relativize(real) : real;
  }
}
