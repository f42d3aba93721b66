package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.verdict.FindingText;
import ariadne.command.BadInput;
import ariadne.command.FileTrees;
import ariadne.disk.DiskImage;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One process of a crash test, in its own namespaces. It records the program for itself, and
 * explores its share of the moments and calls.
 */
public final class CrashWorker {
  /** The command creates this file in the workers' directory to end them early. */
  static final String STOP = "stop";

  private static final long REPORT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final CrashPlan plan;
  private final Path directory;
  private final String name;
  private final long endMillis;
  private final CrashCoverage coverage = new CrashCoverage();
  private final Set<String> files = new HashSet<>();
  private final RunTimelines timelines = new RunTimelines();

  /**
   * @param directory that all workers share
   * @param endMillis since 1970, when it starts nothing new
   */
  public CrashWorker(CrashPlan plan, Path directory, int number, long endMillis) {
    this.plan = plan;
    this.directory = directory;
    this.name = name(number);
    this.endMillis = endMillis;
  }

  static String name(int number) {
    return "worker" + number;
  }

  static Path reportFile(Path directory, int number) {
    return directory.resolve(name(number) + ".edn");
  }

  /** Explores until everything is tried or the time is over. */
  public void run() throws IOException, InterruptedException {
    try (Workspace workspace = new Workspace(directory.resolve(name), plan.clusterNodes());
        CrashSubject subject = plan.open(workspace);
        RunRecorder recorder = new RunRecorder(subject, workspace, plan.clusterNodes())) {
      explore(workspace, subject, recorder);
    } catch (BadInput e) {
      report(WorkerReport.refusing(e.getMessage()));
    }
  }

  private void explore(Workspace workspace, CrashSubject subject, RunRecorder recorder)
      throws IOException, InterruptedException {
    CrashWorkload workload = subject.calibrate();
    StateExaminer examiner =
        new StateExaminer(subject, workload, coverage, timelines, directory, name);
    examiner.shareWith(this::settledByAll);
    recorder.onFailure(examiner::noteInRecording);
    CrashExplorer explorer =
        new CrashExplorer(
            plan, recorder, examiner, coverage, directory.resolve("claims"), this::isOver);
    List<RecordedRun> runs = record(recorder, examiner);
    if (runs.stream().anyMatch(run -> run.trace().hasDirectWrites())) {
      subject.kill();
      workspace.allowDirectWrites();
    }
    runs.forEach(this::count);
    if (coverage.get(CoverageCount.CALLS) > 0) {
      runs.forEach(explorer::add);
    }
    long reported = System.nanoTime() - REPORT_NANOS;
    do {
      if (System.nanoTime() - reported >= REPORT_NANOS) {
        report(progress(workload, examiner, List.of()));
        reported = System.nanoTime();
      }
    } while (!isOver() && explorer.step());
    report(progress(workload, examiner, timelines.all()));
  }

  private WorkerReport progress(
      CrashWorkload workload, StateExaminer examiner, List<WorkerReport.NamedTimeline> finished) {
    return new WorkerReport(
        Optional.of(workload),
        coverage.entries(),
        List.copyOf(files),
        examiner.evidence(),
        examiner.settled(),
        finished,
        "");
  }

  private List<RecordedRun> record(RunRecorder recorder, StateExaminer examiner)
      throws IOException, InterruptedException {
    MainRuns runs = new MainRuns(plan, recorder, coverage, this::isOver);
    if (plan.program() instanceof CrashPlan.FileCommands) {
      DiskImage base = runs.setUpCommands();
      return List.of(runs.ofCommands(base, examiner.passes(base, WriteLedger.EMPTY)));
    }
    RecordedRun main = runs.main();
    return Stream.concat(Stream.of(main), runs.longRun(main).stream()).toList();
  }

  private void count(RecordedRun run) {
    timelines.add(run);
    WriteLedger last = run.marks().getLast().ledger();
    coverage.add(
        CoverageCount.WRITES,
        last.sent() - last.uncertain().size() - run.marks().getFirst().ledger().sent());
    List<TracedCall> calls = run.callsBefore(run.marks().getLast().moment(), Integer.MAX_VALUE);
    coverage.add(CoverageCount.CALLS, calls.size());
    calls.stream().filter(call -> call.kind().isWrite()).map(TracedCall::role).forEach(files::add);
    coverage.add(CoverageCount.BYTES, MainRuns.bytesWritten(run));
    coverage.add(CoverageCount.ROLLOVERS, run.rollovers());
  }

  private List<CrashEvidence> settledByAll() {
    List<CrashEvidence> settled = new ArrayList<>();
    try (DirectoryStream<Path> reports = Files.newDirectoryStream(directory, "*.edn")) {
      for (Path report : reports) {
        settled.addAll(WorkerReport.read(report).settled());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return settled;
  }

  private boolean isOver() {
    return System.currentTimeMillis() >= endMillis || Files.exists(directory.resolve(STOP));
  }

  private void report(WorkerReport report) throws IOException {
    report.write(directory.resolve(name + ".edn"));
  }

  /**
   * Lets the program recover from a copy of a kept state, and prints its output.
   *
   * @param folder of a finding
   * @return what went wrong, if anything did
   */
  public static Optional<CrashSymptom> replay(CrashPlan plan, Path folder, PrintStream out)
      throws IOException, InterruptedException {
    KeptState kept = KeptState.read(folder);
    Path scratch = Files.createTempDirectory("ariadne-replay");
    try (Workspace workspace = new Workspace(scratch, plan.clusterNodes());
        CrashSubject subject = plan.open(workspace)) {
      workspace.allowDirectWrites();
      subject.assume(kept.workload());
      try {
        subject.recover(
            StateSource.copyOf(folder.resolve(KeptState.STATE), kept.owners()),
            kept.ledger(),
            Scrutiny.CONFIRM);
        return Optional.empty();
      } catch (SubjectFailure e) {
        new NodeLog(subject.log())
            .tail(4096)
            .forEach(line -> out.println("| " + FindingText.plain(line)));
        return Optional.of(e.symptom());
      }
    } finally {
      FileTrees.delete(scratch);
    }
  }
}
