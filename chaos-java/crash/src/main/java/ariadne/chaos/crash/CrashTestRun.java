package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.logs.LogReason;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.UnfinishedRun;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.verdict.Standing;
import ariadne.command.BadInput;
import ariadne.disk.SyncForwarder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A whole crash test: starts the workers, shows their progress, and reports what they found. */
public final class CrashTestRun {

  private static final long POLL_MILLIS = 100;
  private static final int SECONDS_BETWEEN_LINES = 10;

  /** With less time left, a new worker would do little more than start. */
  private static final int MIN_WORKER_SECONDS = 30;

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
  private final CrashScope scope;
  private final WorkerStarter starter;
  private final boolean usesImage;
  private final WorkerScaling scaling = new WorkerScaling();
  private CrashResults resumed = CrashResults.NONE;
  private long endMillis;
  private Path shared;
  private long announced;
  private boolean hasLostWorker;

  public CrashTestRun(
      CrashPlan plan,
      CrashScope scope,
      WorkerStarter starter,
      boolean usesImage,
      TestOutput output) {
    this.scope = scope;
    this.starter = starter;
    this.usesImage = usesImage;
    this.plan = plan;
    this.output = output;
  }

  /**
   * Runs the test. The first Ctrl-C ends it early, with a verdict.
   *
   * @param fixedWorkers if empty, their number follows the CPU load
   * @param resume the folder of the run to continue, which stays unchanged
   */
  public RunResult run(Path store, Optional<Integer> fixedWorkers, Optional<Path> resume)
      throws IOException, InterruptedException {
    Optional<CrashProgress> earlier = resume.map(this::resumable);
    CrashTestFolder folder = new CrashTestFolder(store, scope, /* isMerged= */ false);
    return new UnfinishedRun(reason -> folder.abort(reason, resume.isPresent(), output))
        .guard(() -> runIn(folder, fixedWorkers, resume, earlier));
  }

  private RunResult runIn(
      CrashTestFolder folder,
      Optional<Integer> fixedWorkers,
      Optional<Path> resume,
      Optional<CrashProgress> earlier)
      throws IOException, InterruptedException {
    shared = folder.shared;
    if (earlier.isPresent()) {
      resumed = earlier.get().copyFindings(resume.get(), shared).withoutMoments();
      List<CrashEvidence> settled =
          resumed.evidence().stream()
              .filter(it -> it.confirmation() == Confirmation.CONFIRMED)
              .toList();
      new WorkerReport(resumed, settled, "", "").write(shared.resolve(CrashWorker.RESUMED));
    }
    int count = fixedWorkers.orElseGet(() -> scaling.initial(scope.nodes()));
    output.print(
        "crash-test",
        plan.name()
            + (plan.clusterNodes().isEmpty() ? "" : ", " + plan.clusterNodes().size() + " nodes")
            + ", "
            + (count == 1 ? "1 worker" : count + " workers")
            + (plan.runsOn() ? ", " : ", at most ")
            + (plan.maxStates().isPresent() ? plan.maxStates().getAsInt() + " states or " : "")
            + plan.seconds()
            + (plan.runsOn() ? " s, or longer to sample each group" : " s"));
    SyncForwarder.unavailableReason()
        .ifPresent(it ->
            output.warn(
                "the lab cannot see sync, syncfs or sync_file_range here ("
                    + it
                    + "), so it can prove no bug that needs a power loss"));
    InterruptHandler.onFirst(this::askToStop);
    InterruptHandler.onTermination(this::askToStop);
    endMillis = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(plan.seconds());
    List<WorkerReport> reports;
    try {
      addWorkers(count);
      await(fixedWorkers.isEmpty());
      reports = reports(); // Before a worker that is terminated reports the exit of its nodes.
    } finally {
      workers.forEach(Process::destroy);
      workers.forEach(worker -> worker.onExit().join());
      output.clear();
      if (usesImage) {
        reclaimWorkerFiles();
      }
    }
    double seconds = seconds() + earlier.map(CrashProgress::millis).orElse(0L) / 1e3;
    return folder.finish(outcome(reports), plan.minCoveragePercent(), seconds, output);
  }

  /**
   * Gives the files of an image's users to the current user, who could not delete them otherwise. A
   * worker cannot be relied on for this, since it may have been killed.
   */
  private void reclaimWorkerFiles() {
    for (int i = 0; i < workers.size(); i++) {
      String files = shared.resolve(CrashWorker.name(i)).toString();
      List<String> chown = List.of("chown", "-hR", "0:0", "--", files);
      SystemTool.attempt(NetworkNamespaces.command(chown, /* withUsers= */ true));
    }
  }

  private CrashProgress resumable(Path folder) {
    CrashProgress progress = CrashProgress.read(folder);
    BadInput.require(
        progress.scope().parts().size() == 1,
        folder + " has merged results; resume each part from its own folder, and merge again");
    scope.requireSameTest(progress.scope(), folder);
    BadInput.require(
        progress.scope().parts().equals(scope.parts()),
        folder + " has other parts; resume each part from its own folder, with its --part");
    return progress;
  }

  private void addWorkers(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      workers.add(
          starter
              .command(shared, workers.size(), endMillis)
              .redirectErrorStream(true)
              .redirectOutput(log(workers.size()).toFile())
              .start());
    }
  }

  private Path log(int worker) {
    return shared.resolve(CrashWorker.name(worker) + ".log");
  }

  private double seconds() {
    return (System.nanoTime() - beganNanos) / 1e9;
  }

  private void askToStop() {
    try {
      Files.writeString(shared.resolve(CrashBudget.STOP), "");
    } catch (IOException e) {
      workers.forEach(Process::destroy);
    }
  }

  private List<WorkerReport> reports() throws IOException {
    List<WorkerReport> reports = new ArrayList<>();
    for (int i = 0; i < workers.size(); i++) {
      reports.add(WorkerReport.read(CrashWorker.reportFile(shared, i)));
      BadInput.require(reports.getLast().refusal().isEmpty(), reports.getLast().refusal());
    }
    return reports;
  }

  private CrashOutcome outcome(List<WorkerReport> reports) {
    return CrashOutcome.of(
        Stream.concat(reports.stream().map(WorkerReport::results), Stream.of(resumed)).toList(),
        plan.contract());
  }

  private void await(boolean scales) throws IOException, InterruptedException {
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
        List<WorkerReport> reports = reports();
        CrashOutcome outcome = outcome(reports);
        show(outcome, reports.getFirst().activity(), shownSecond);
        if (Files.exists(shared.resolve(CrashBudget.STOP))) {
          // A step of the recording may take long, and nothing would be judged after it.
          isRunning &=
              SharedRecording.existsIn(shared)
                  || !reports.getFirst().results().evidence().isEmpty();
        } else if (scales && plan.seconds() - shownSecond > MIN_WORKER_SECONDS) {
          boolean isSteady =
              workers.stream().allMatch(Process::isAlive)
                  && reports.stream().allMatch(it -> it.activity().isEmpty());
          addWorkers(scaling.toAdd(workers.size(), isSteady));
        }
      }
    }
  }

  /** Without a worker's share the test cannot pass, but a bug that is proved stays proved. */
  private void endWithout(int worker) throws IOException {
    String reason = LogReason.of(new NodeLog(log(worker)).since(0), pid -> false);
    String failure = "a worker failed: " + reason.replaceFirst("^ariadne: ", "") + "; see ";
    if (outcome(reports()).count(Standing.PROVED) == 0) {
      throw new LabException(failure + log(worker));
    }
    Path kept = Files.copy(log(worker), shared.resolveSibling(log(worker).getFileName()));
    output.report(NoteKind.WARNING.note("ended early", failure + kept));
    hasLostWorker = true;
    askToStop();
  }

  private void show(CrashOutcome outcome, String activity, int second) {
    long proved = outcome.count(Standing.PROVED);
    if (proved > announced) {
      output.event(System.nanoTime() - beganNanos, "proved finding " + proved);
      announced = proved;
    }
    CrashCoverage coverage = outcome.coverage();
    if (output.isLive() || second % SECONDS_BETWEEN_LINES == 0) {
      String time = String.format(Locale.ROOT, "%3d/%d s  ", second, plan.seconds());
      output.status(
          !activity.isEmpty()
              ? time + "recording: waiting for " + activity
              : String.format(
                  Locale.ROOT,
                  "%s%,d states  groups %d/%d  failed calls %d/%d  workers %d",
                  time,
                  coverage.get(CoverageCount.STATES),
                  coverage.get(CoverageCount.GROUPS_JUDGED),
                  coverage.groups(),
                  coverage.get(CoverageCount.FAULTS_TRIED),
                  coverage.get(CoverageCount.FAULTS),
                  workers.size()));
    }
  }
}
