package ariadne.chaos.cli;

import ariadne.chaos.evidence.Validity;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.SeededFaults;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.report.RunNote;
import ariadne.chaos.results.NoteMerger;
import ariadne.chaos.results.RunNotes;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.VerdictPrinter;
import ariadne.chaos.terminal.TestOutput;
import ariadne.command.BadInput;
import ariadne.command.Main;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Repeats a test with new seeds until one fails or the time is over. For builds. */
final class RepeatedTest {
  /** What a shell reports for a process that SIGINT ended. */
  private static final int INTERRUPTED = 130;

  private final TestSpec plan;
  private final ReportingStarter test;
  private final TestOutput output;
  private final VerdictPrinter printer;
  private final NoteMerger notes = new NoteMerger("test");

  /** The result of the last test; empty if it stored none. */
  private Optional<RunResult> last = Optional.empty();

  private volatile boolean interrupted;

  /** Blocks and fails as {@link TestProcess#runReporting} does. */
  interface ReportingStarter {
    TestProcess.TestResult run(TestSpec test, Consumer<RunResult> listener)
        throws IOException, InterruptedException;
  }

  RepeatedTest(TestSpec plan, ReportingStarter test, VerdictPrinter printer) {
    this.printer = printer;
    this.output = printer.output();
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
    JvmExit.addHook(
        new Thread(() ->
            written.completeOnTimeout(null, TestProcess.STOP_SECONDS, TimeUnit.SECONDS).join()));
    long startNanos = System.nanoTime();
    long seed = plan.seed();
    try {
      JunitReport.JunitCase result;
      do {
        report.writeUnfinished();
        result = runTest(seed, report);
        seed = SeededFaults.withEffectiveSeed(plan.withSeed(seed + 1)).seed();
      } while (result.exitCode() == Main.DONE
          && !isCancelled()
          && System.nanoTime() - startNanos < TimeUnit.MINUTES.toNanos(minutes));
      printResult(report);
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

  /** Prints the verdict of the last test. A pass speaks for all tests; warnings always do. */
  private void printResult(JunitReport report) throws IOException {
    if (last.isEmpty()) {
      printWarnings();
      return;
    }
    RunResult result = last.orElseThrow();
    Predicate<RunNote> isMerged =
        it ->
            result.validity() == Validity.VALID
                ? RunNotes.qualifies(it)
                : it.kind() == NoteKind.WARNING;
    RunResult merged =
        result.withNotes(
            Stream.concat(
                    result.notes().stream().filter(isMerged.negate()),
                    notes.notes().stream().filter(isMerged))
                .toList());
    report.show(merged);
    if (VerdictFile.isWanted()) {
      VerdictFile.write(merged);
    }
    printer.print(merged);
  }

  private void printWarnings() {
    RunNotes.texts(notes.notes(), NoteKind.WARNING).forEach(output::warn);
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
      if (failure == null && stored.get() != null && stored.get().validity() == Validity.INVALID) {
        exitCode = Main.NOT_DONE;
        sentence = stored.get().summary();
      }
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    last = Optional.ofNullable(stored.get());
    last.ifPresent(it -> notes.add(it.notes()));
    String name = "seed " + seed;
    JunitReport.JunitCase result =
        last.isPresent()
            ? new JunitReport.JunitCase(name, exitCode, sentence, seconds, last.orElseThrow())
            : new JunitReport.JunitCase(name, exitCode, sentence, seconds, "", List.of(), "");
    report.add(result);
    if (failure == null) {
      output
          .out()
          .printf(
              "seed %d, %d s: %s%n",
              seed,
              seconds,
              last.isPresent() && exitCode != Main.DONE
                  ? last.orElseThrow().verdict().headline() + "."
                  : sentence);
      return result;
    }
    // TestProcess has printed all output of a refused test, but not that of earlier seeds.
    if (!(failure instanceof BadInput) || seed != plan.seed()) {
      printWarnings();
    }
    last.ifPresent(report::show);
    throw failure;
  }
}
