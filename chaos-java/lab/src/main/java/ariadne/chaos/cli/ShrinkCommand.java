package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.results.StoredSettings;
import ariadne.chaos.shrink.ShrinkGoal;
import ariadne.command.Main;
import ariadne.command.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats a failed test with ever fewer faults. */
@Command(name = "shrink", description = "Minimize the fault schedule of a failed test.")
public final class ShrinkCommand implements Subcommand {
  private static final int CONFIRMATIONS = 4;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      defaultValue = "store/latest",
      description = "The results directory of a failed test (default: ${DEFAULT-VALUE}).")
  private Path directory;

  @Option(
      names = "--budget",
      paramLabel = "MINUTES",
      defaultValue = "15",
      description = "Time limit of the search (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(
      names = "--tries",
      paramLabel = "N",
      defaultValue = "2",
      description =
          "Number of passing runs after which a schedule counts as harmless (default:"
              + " ${DEFAULT-VALUE}).")
  private int tries;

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

  @Override
  public Integer call() throws Exception {
    require(minutes >= 1, "--budget " + minutes + ": at least 1");
    require(tries >= 1, "--tries " + tries + ": at least 1");
    if (Files.exists(directory)) {
      directory = directory.toRealPath(); // Other tests may change where latest leads.
    }
    StoredTest test = StoredTest.read(directory);
    int failures =
        Math.max(
            test.result().failures().size(), test.result().validity() == Validity.INVALID ? 1 : 0);
    require(failures > 0, "the test in " + shown(directory) + " did not fail");
    require(finding >= 1 && finding <= failures, "--finding " + finding + ": 1 to " + failures);
    output = output == null ? directory.resolve(ShrinkGoal.folder(finding - 1)) : output;
    int faults = test.schedule().faults().size();
    System.out.println(
        "shrinking " + faults + (faults == 1 ? " fault" : " faults") + " of " + shown(directory));

    ShrunkTest search =
        new ShrunkTest(test, output, TestProcess::run, new DottedLines(), finding - 1);
    ShrunkTest.Effort effort = new ShrunkTest.Effort(minutes, tries, CONFIRMATIONS, 1);
    Thread onSignal = new Thread(() -> printBest(search), "best result");
    Runtime.getRuntime().addShutdownHook(onSignal);
    search.forecast(effort).forEach(System.out::println);
    try {
      boolean isReproduced = search.shrinkOrRepeat(effort, StoredSettings.read(directory));
      printScript();
      return isReproduced ? Main.DONE : Main.UNKNOWN;
    } finally {
      JvmExit.blockIfBegun();
      Runtime.getRuntime().removeShutdownHook(onSignal);
    }
  }

  private void printBest(ShrunkTest search) {
    try {
      search.writeBest();
      printScript();
    } catch (IOException e) {
      System.err.println("ariadne: the best result can't be written: " + e.getMessage());
    }
  }

  private void printScript() throws IOException {
    System.out.println("again        " + shown(output).resolve("run"));
  }

  /** The path without links, from here if it is below. */
  static Path shown(Path path) throws IOException {
    Path real = path.toRealPath();
    Path here = Path.of("").toRealPath();
    return real.startsWith(here) && !real.equals(here) ? here.relativize(real) : real;
  }

  /** A line for each test, with a dot every few seconds until it has ended. */
  private static final class DottedLines implements ShrunkTest.TestListener {
    private static final int DOT_SECONDS = 5;

    private volatile ScheduledExecutorService dots;

    @Override
    public void begins(int number, int seconds, String faults) {
      System.out.printf("%4d  %3d s  %s ", number, seconds, faults);
      System.out.flush();
      dots = Executors.newSingleThreadScheduledExecutor();
      var unused =
          dots.scheduleAtFixedRate(
              () -> System.out.print("."), DOT_SECONDS, DOT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void ends(int number, String faults, boolean failed) {
      dots.close();
      System.out.println(failed ? " fails" : " passes");
    }

    @Override
    public void found(String line) {
      if (dots != null) {
        dots.close();
      }
      System.out.println(line);
    }
  }
}
