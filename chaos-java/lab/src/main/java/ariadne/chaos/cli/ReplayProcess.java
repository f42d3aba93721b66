package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.replay.RegressionFile;
import ariadne.chaos.replay.ReplayStarter;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.workload.Workloads;
import ariadne.faults.steps.FaultSchedule;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Runs the tests of regression files in child processes, and prints a line for each. */
final class ReplayProcess implements ReplayStarter {
  /** The keys of a target that a fix may change, or that no replay uses. */
  private static final Pattern OF_BUILD =
      Pattern.compile(
          "(image|arguments|client|driver|env|ports?|start-seconds|require|(hunt|tls)-.*)([.].*)?");

  private final Path store;
  private final PrintStream out;
  private final TestStarter starter;
  private int count;
  private long lastSeconds;

  /** Runs a test in a directory, as {@link TestProcess#run(TestSpec)} does. */
  interface TestStarter {
    TestProcess.TestResult run(TestSpec test, Path directory)
        throws IOException, InterruptedException;
  }

  ReplayProcess(Path store) {
    this(store, System.out, TestProcess::runIn);
  }

  ReplayProcess(Path store, PrintStream out, TestStarter starter) {
    this.store = store.toAbsolutePath();
    this.out = out;
    this.starter = starter;
  }

  @Override
  public RunResult run(RegressionFile file, StopGoal goal)
      throws IOException, InterruptedException {
    TestSpec test = spec(file).with(it -> it.stopGoal = goal).with(it -> it.isReplay = true);
    // The seed picks one of several workloads, and the faults that are drawn.
    boolean needsSeed = Workloads.areSeveral(test.workload()) || file.drawsFaults();
    for (int i = 0; i < count && !needsSeed; i++) {
      test = test.next();
    }
    out.printf("%4d  %s ...", ++count, size(file));
    out.flush();
    try {
      TestProcess.TestResult ended = starter.run(test, file.directory());
      lastSeconds = ended.seconds();
      return RunResult.read(ShrinkCommand.shown(ended.directory()));
    } catch (RuntimeException e) {
      out.println(); // The error gets its own line.
      throw e;
    }
  }

  @Override
  public void report(String outcome) {
    out.printf(" %d s: %s%n", lastSeconds, outcome);
  }

  @Override
  public String contract(RegressionFile file) throws IOException {
    TestSpec test = spec(file);
    Map<String, String> keys = new TreeMap<>(test.target().folder().properties());
    keys.keySet().removeIf(OF_BUILD.asMatchPredicate());
    return RegressionFile.checksum(keys + " " + test.contract().keys());
  }

  /** The file stays in the store, because the command of each stored test names it. */
  private Path schedule(RegressionFile file) throws IOException {
    String text = file.scheduleText();
    Path draft = Files.createTempFile(Files.createDirectories(store), "schedule", ".txt");
    return Files.move(
        Files.writeString(draft, text),
        store.resolve("schedule-%08x.txt".formatted(text.hashCode())),
        StandardCopyOption.ATOMIC_MOVE);
  }

  static String size(RegressionFile file) {
    FaultSchedule faults = file.schedule();
    return file.drawsFaults()
        ? "drawn faults"
        : ReportFormatter.counted(faults.size(), faults.hasSteps() ? "step" : "fault");
  }

  /** A target's own {@code require} is meant for a whole test, so only the file's applies. */
  private TestSpec spec(RegressionFile file) throws IOException {
    require(
        Files.isDirectory(file.directory()),
        "the directory " + file.directory() + " of the regression file does not exist");
    require(
        file.options().value("--schedule").isEmpty(),
        "--schedule can't be used: copy the lines of that schedule into the regression file");
    require(
        file.options().value("--store").isEmpty(),
        "--store can't be in a regression file: give it to the command");
    require(
        file.faults().isEmpty() || file.options().value("--nemesis").isEmpty(),
        "--nemesis can't be used: this regression file has a schedule of faults");
    TestOptions options = TestOptions.parse(file.options().words());
    if (!file.faults().isEmpty()) {
      options.schedule = schedule(file);
      options.seconds(file.seconds());
    } else if (!file.drawsFaults()) {
      options.nemesis("none").seconds(file.seconds());
    }
    return options.requirements("none").store(store).resolve();
  }
}
