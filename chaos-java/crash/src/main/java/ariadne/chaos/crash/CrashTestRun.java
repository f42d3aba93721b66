package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.report.RunReport;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.StoreDirectory;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A whole crash test: starts the workers, shows their progress, and reports what they found. */
public final class CrashTestRun {

  private static final long POLL_MILLIS = 100;
  private static final int SECONDS_BETWEEN_LINES = 10;

  /** Starts the process of a worker. */
  public interface WorkerStarter {
    /**
     * @param directory and the other arguments are those of {@link CrashWorker}
     */
    ProcessBuilder command(Path directory, int number, long endMillis);
  }

  private final CrashPlan plan;
  private final TestOutput output;
  private final List<Process> workers = new ArrayList<>();
  private final long beganNanos = System.nanoTime();
  private Path shared;
  private long announced;
  private boolean hasLostWorker;

  public CrashTestRun(CrashPlan plan, TestOutput output) {
    this.plan = plan;
    this.output = output;
  }

  /**
   * Runs the test. The first Ctrl-C ends it early, with a verdict.
   *
   * @param command that starts the same program, for the replay commands
   */
  public RunResult run(Path store, int count, WorkerStarter starter, String command)
      throws IOException, InterruptedException {
    StoreDirectory stored =
        StoreDirectory.create(
            store, "crash-test-" + plan.name(), LocalDateTime.now(ZoneId.systemDefault()));
    shared = Files.createDirectory(stored.path().resolve("workers")).toAbsolutePath();
    output.print(
        "crash-test",
        plan.name()
            + (plan.clusterNodes().isEmpty() ? "" : ", " + plan.clusterNodes().size() + " nodes")
            + ", "
            + (count == 1 ? "1 worker" : count + " workers")
            + ", at most "
            + plan.seconds()
            + " s");
    InterruptHandler.onFirst(this::askToStop);
    InterruptHandler.onTermination(this::askToStop);
    long endMillis = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(plan.seconds());
    try {
      for (int i = 0; i < count; i++) {
        workers.add(
            starter
                .command(shared, i, endMillis)
                .redirectErrorStream(true)
                .redirectOutput(log(i).toFile())
                .start());
      }
      await();
    } finally {
      workers.forEach(Process::destroy);
      workers.forEach(worker -> worker.onExit().join());
      output.clear();
    }
    CrashOutcome outcome = outcome();
    for (int i = 0; i < outcome.findings().size(); i++) {
      Files.move(
          shared.resolve(outcome.findings().get(i).example().folder()),
          stored.path().resolve(CrashSummary.folder(i)));
    }
    SystemTool.attempt(List.of("chmod", "-R", "u+rwX", shared.toString()));
    FileTrees.delete(shared);
    CrashSummary summary = new CrashSummary(plan, outcome, stored.path(), command, seconds());
    summary.writeResults();
    RunReport report = summary.report();
    report.write(stored.path());
    stored.publish();
    output.print(report, stored.path());
    output.print(report.verdict());
    return RunResult.read(stored.path());
  }

  private Path log(int worker) {
    return shared.resolve(CrashWorker.name(worker) + ".log");
  }

  private double seconds() {
    return (System.nanoTime() - beganNanos) / 1e9;
  }

  private void askToStop() {
    try {
      Files.writeString(shared.resolve(CrashWorker.STOP), "");
    } catch (IOException e) {
      workers.forEach(Process::destroy);
    }
  }

  private CrashOutcome outcome() throws IOException {
    List<WorkerReport> reports = new ArrayList<>();
    for (int i = 0; i < workers.size(); i++) {
      reports.add(WorkerReport.read(CrashWorker.reportFile(shared, i)));
      BadInput.require(reports.getLast().refusal().isEmpty(), reports.getLast().refusal());
    }
    return CrashOutcome.of(reports, plan.contract());
  }

  private void await() throws IOException, InterruptedException {
    int shownSecond = 0;
    boolean isRunning = true;
    while (isRunning) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      isRunning = workers.stream().anyMatch(Process::isAlive);
      for (int i = 0; i < workers.size(); i++) {
        if (!hasLostWorker && !workers.get(i).isAlive() && workers.get(i).exitValue() != 0) {
          endWithout(i);
        }
      }
      if ((int) seconds() > shownSecond) {
        shownSecond = (int) seconds();
        show(outcome(), shownSecond);
      }
    }
  }

  /** Without a worker's share the test cannot pass, but a bug that is proved stays proved. */
  private void endWithout(int worker) throws IOException {
    String reason = LogReason.of(new NodeLog(log(worker)).since(0), pid -> false);
    String failure = "a worker failed: " + reason.replaceFirst("^ariadne: ", "") + "; see ";
    if (outcome().count(Standing.PROVED) == 0) {
      throw new LabException(failure + log(worker));
    }
    Path kept = Files.copy(log(worker), shared.resolveSibling(log(worker).getFileName()));
    output.print("ended early", failure + kept);
    hasLostWorker = true;
    askToStop();
  }

  private void show(CrashOutcome outcome, int second) {
    long proved = outcome.count(Standing.PROVED);
    if (proved > announced) {
      output.event(System.nanoTime() - beganNanos, "proved finding " + proved);
      announced = proved;
    }
    CrashCoverage coverage = outcome.coverage();
    if (output.isLive() || second % SECONDS_BETWEEN_LINES == 0) {
      String time = String.format(Locale.ROOT, "%3d/%d s  ", second, plan.seconds());
      output.status(
          coverage.get(CoverageCount.CALLS) == 0
              ? time + "recording"
              : String.format(
                  Locale.ROOT,
                  "%s%,d states  groups %d/%d  failed calls %d/%d",
                  time,
                  coverage.get(CoverageCount.STATES),
                  coverage.get(CoverageCount.GROUPS_JUDGED),
                  coverage.groups(),
                  coverage.get(CoverageCount.FAULTS_TRIED),
                  coverage.get(CoverageCount.FAULTS)));
    }
  }
}
