package ariadne.chaos.cli;

import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.terminal.RunCaveats;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Repeats a test with new seeds until one fails or the time is over. For builds. */
final class RepeatedTest {
  /** What a shell reports for a process that SIGINT ended. */
  private static final int INTERRUPTED = 130;

  private final TestSpec plan;
  private final ReportingStarter test;
  private final TestOutput output = TestOutput.plain(System.out);
  private volatile boolean interrupted;

  /** Blocks and fails as {@link TestProcess#runReporting} does. */
  interface ReportingStarter {
    TestProcess.TestResult run(TestSpec test, Consumer<RunResult> listener)
        throws IOException, InterruptedException;
  }

  RepeatedTest(TestSpec plan, ReportingStarter test) {
    this.plan = plan;
    this.test = test;
  }

  /** Ends the current test early, and starts no other. */
  void interrupt() {
    interrupted = true;
    TestProcess.interruptAll();
  }

  /**
   * Runs the tests, at least one.
   *
   * @param minutes after which no further test starts
   * @return the exit code of the last test; never 0 after an interrupt
   */
  int run(int minutes, JunitReport report) throws IOException, InterruptedException {
    report.begin(plan.testName(), output);
    CompletableFuture<Void> written = new CompletableFuture<>();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () ->
                    written
                        .completeOnTimeout(null, TestProcess.STOP_SECONDS, TimeUnit.SECONDS)
                        .join()));
    long startNanos = System.nanoTime();
    long seed = plan.seed();
    try {
      JunitReport.JunitCase result;
      do {
        report.writeUnfinished();
        result = runTest(seed++, report);
      } while (result.exitCode() == Main.DONE
          && !isCancelled()
          && System.nanoTime() - startNanos < TimeUnit.MINUTES.toNanos(minutes));
      if (!result.place().isEmpty()) {
        output.printWhole("report", result.place());
      }
      if (result.exitCode() == Main.DONE && isCancelled()) {
        report.add(report.error("a signal ended the run"));
        return INTERRUPTED;
      }
      return result.exitCode();
    } finally {
      try {
        if (JvmExit.hasBegun()) {
          report.write();
        }
      } finally {
        written.complete(null);
      }
    }
  }

  private boolean isCancelled() {
    return interrupted || JvmExit.hasBegun();
  }

  private JunitReport.JunitCase runTest(long seed, JunitReport report)
      throws IOException, InterruptedException {
    AtomicReference<RunResult> stored = new AtomicReference<>();
    long startNanos = System.nanoTime();
    int exitCode;
    String sentence;
    RuntimeException failure = null;
    try {
      TestProcess.TestResult result = test.run(plan.withSeed(seed), stored::set);
      exitCode = result.exitCode();
      sentence = result.sentence();
    } catch (LabException | BadInput e) {
      failure = isCancelled() ? null : e;
      exitCode = failure == null ? INTERRUPTED : Main.FAILED;
      sentence = failure == null ? "Unknown. A signal ended the run." : e.getMessage();
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    Optional<RunResult> files = Optional.ofNullable(stored.get());
    JunitReport.JunitCase result =
        new JunitReport.JunitCase(
            "seed " + seed,
            exitCode,
            sentence,
            seconds,
            files.map(it -> it.directory().resolve("index.html").toString()).orElse(""),
            files.map(RunResult::caveats).orElse(RunCaveats.NONE));
    report.add(result);
    if (failure == null) {
      output.out().printf("seed %d, %d s: %s%n", seed, seconds, sentence);
    }
    if (!(failure instanceof BadInput)) { // TestProcess has printed all output of a refused test.
      output.print(result.caveats());
    }
    if (failure != null) {
      throw failure;
    }
    return result;
  }
}
