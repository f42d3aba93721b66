package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.crash.RunRecorder.OpenRun;
import ariadne.chaos.crash.RunRecorder.RunOrigin;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.CrashText;
import ariadne.command.BadInput;
import ariadne.disk.ClusterStates;
import ariadne.disk.DiskImage;
import ariadne.disk.FileRoles;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records the runs without faults from which all states and experiments are derived. */
final class MainRuns {
  private static final int FIRST_WRITES = 40;
  private static final int LATER_WRITES = 12;

  /** One node misses enough writes for the others to compact their logs and send it a snapshot. */
  private static final int LONG_OUTAGE_WRITES = 40;

  /** The long run ends after so many rollovers, or at one of the limits below. */
  private static final int ROLLOVERS = 3;

  private static final long MOST_BYTES = 64 << 20;
  private static final int MOST_WRITES = 2000;
  private static final double SHARE_OF_TIME = 0.15;
  private static final int WRITES_BETWEEN_LOOKS = 20;

  /** A program that fails so many writes in a row has stopped for good. */
  private static final int MOST_FAILED_WRITES = 10;

  private final CrashPlan plan;
  private final RunRecorder recorder;
  private final CrashCoverage coverage;
  private final BooleanSupplier isOver;

  private final CrashSubject subject;
  private final Consumer<String> onActivity;
  private String firstFailure = "";
  private int rejectedWrites;
  private boolean overlapsWrites = true;

  /**
   * @param onActivity hears what the recording waits for next
   */
  MainRuns(
      CrashPlan plan,
      CrashSubject subject,
      RunRecorder recorder,
      CrashCoverage coverage,
      BooleanSupplier isOver,
      Consumer<String> onActivity) {
    this.plan = plan;
    this.subject = subject;
    this.onActivity = onActivity;
    this.recorder = recorder;
    this.coverage = coverage;
    this.isOver = isOver;
  }

  /** The program's answer to the first request that failed; may be empty. */
  String firstFailure() {
    return firstFailure;
  }

  /** Runs {@code --run} on the files of {@code --setup}, which count as durable. */
  RecordedRun ofCommands(CommandSubject commands, DiskImage base, StateExaminer examiner)
      throws IOException, InterruptedException {
    onActivity.accept("--run and --check");
    // If the base fails the check, no crash in the first run can be a finding.
    RunStage stage =
        examiner.passes(base, WriteLedger.EMPTY) ? RunStage.WRITING : RunStage.FIRST_START;
    RunOrigin origin = new RunOrigin(base, WriteLedger.EMPTY, stage, false, FileRoles.BY_FORM);
    RecordedRun rehearsal = runCommand(commands, origin, 1);
    int end = rehearsal.marks().size() - 1;
    examiner.passes(visible(rehearsal, end), rehearsal.marks().get(end).ledger());
    commands.requireSuccess("--check", "");
    return runCommand(commands, origin, plan.writes().orElse(1)).comparedWith(rehearsal);
  }

  private RecordedRun runCommand(CommandSubject commands, RunOrigin origin, int times)
      throws IOException, InterruptedException {
    try (OpenRun run = recorder.begin(RunPurpose.MAIN, origin, Optional.empty())) {
      run.take(RunStep.START);
      run.take(RunStep.WRITE);
      commands.requireSuccess("--run", run.ledger().output().orElseThrow().lastLine());
      write(run, times - 1, 0);
      return run.run();
    }
  }

  /**
   * The main run of a database, and its long run if there is one.
   *
   * @param rehearsed the paths that its calibration created
   */
  List<RecordedRun> ofDatabase(List<String> rehearsed) throws IOException, InterruptedException {
    RecordedRun main = main();
    overlapsWrites = false;
    List<RecordedRun> runs = Stream.concat(Stream.of(main), longRun(main).stream()).toList();
    FileRoles roles =
        FileRoles.BY_FORM.learn(
            DiskImage.EMPTY,
            rehearsed,
            runs.stream().flatMap(it -> it.trace().createdPaths().stream()).toList());
    return runs.stream().map(it -> it.with(roles)).toList();
  }

  private static RunOrigin empty() {
    return new RunOrigin(
        DiskImage.EMPTY, WriteLedger.EMPTY, RunStage.FIRST_START, true, FileRoles.BY_FORM);
  }

  private void requireStart(OpenRun run) throws IOException, InterruptedException {
    if (!attempt(run, RunStep.START)) {
      throw new BadInput(
          "on the recording disk, without any fault, "
              + CrashText.symptom(run.failure().orElseThrow()));
    }
  }

  /** First start, writes, clean stop; restart, writes, kill; recovery, writes, clean stop. */
  private RecordedRun main() throws IOException, InterruptedException {
    try (OpenRun run = recorder.begin(RunPurpose.MAIN, empty(), Optional.empty())) {
      requireStart(run);
      int writes = plan.writes().orElse(FIRST_WRITES);
      writeAndMaintain(run, writes, pauseMillis(writes));
      if (rejectedWrites >= Math.clamp(writes / 4, 2, MOST_FAILED_WRITES / 2)
          && subject.exits().isEmpty()) {
        throw WorkloadRequests.refusal(
            rejectedWrites
                + " of "
                + run.ledger().sent()
                + " writes are rejected: \""
                + firstFailure
                + "\"");
      }
      failOver(run);
      attempt(run, RunStep.STOP);
      if (restart(run)) {
        writeAndMaintain(run, limited(LATER_WRITES), 0);
        crashAndRecover(run);
      }
      return run.run();
    }
  }

  private int limited(int writes) {
    return Math.min(writes, plan.writes().orElse(writes));
  }

  /** Maintenance comes late, so that it has garbage to collect, but some writes follow it. */
  private void writeAndMaintain(OpenRun run, int count, long pauseMillis)
      throws IOException, InterruptedException {
    boolean maintains =
        plan.program() instanceof CrashPlan.DatabaseProgram database
            && !database.maintenance().isEmpty();
    int after = maintains ? (count + 2) / 4 : 0;
    if (write(run, count - after, pauseMillis) && maintains) {
      coverage.add(CoverageCount.MAINTENANCE_RUNS, attempt(run, RunStep.MAINTAIN) ? 1 : 0);
      write(run, after, pauseMillis);
    }
  }

  /** Each node of a cluster is down in turn, so one was the leader, and each has to catch up. */
  private void failOver(OpenRun run) throws IOException, InterruptedException {
    for (int i = 0; i < plan.clusterNodes().size() && !isOver.getAsBoolean(); i++) {
      if (attempt(run, RunStep.KILL_NODE)) {
        write(run, limited(i == 0 ? LONG_OUTAGE_WRITES : LATER_WRITES), 0);
      }
      if (!attempt(run, RunStep.START_NODE)) {
        return;
      }
    }
  }

  /** A database that may lose its last second is tested only by a run that lasts longer. */
  private long pauseMillis(int writes) {
    double seconds = plan.mayLose(plan.clusterNodes()).seconds();
    return seconds <= 0 || Double.isInfinite(seconds)
        ? 0
        : (long) (1000 * Math.min(2 * seconds + 1, SHARE_OF_TIME * plan.seconds()) / writes);
  }

  /** Goes on from the first clean stop of the main run, until files roll over. */
  private Optional<RecordedRun> longRun(RecordedRun main) throws IOException, InterruptedException {
    List<Integer> restarts = starts(main);
    if (plan.writes().isPresent() || isOver.getAsBoolean() || restarts.size() < 2) {
      return Optional.empty();
    }
    long end = System.nanoTime() + (long) (SHARE_OF_TIME * plan.seconds() * 1e9);
    try (OpenRun run =
        recorder.begin(RunPurpose.LONG, origin(main, restarts.get(1)), Optional.empty())) {
      if (!restart(run)) {
        return Optional.empty();
      }
      while (run.steps() < MOST_WRITES && System.nanoTime() - end < 0 && !isEnough(run.run())) {
        if (!write(run, WRITES_BETWEEN_LOOKS, 0)) {
          break;
        }
      }
      attempt(run, RunStep.STOP);
      return Optional.of(run.run());
    }
  }

  private static boolean isEnough(RecordedRun run) {
    return run.rollovers() >= ROLLOVERS || bytesWritten(run) > MOST_BYTES;
  }

  static long bytesWritten(RecordedRun run) {
    return run.trace().calls().stream()
        .filter(call -> call.kind().isWrite())
        .mapToLong(TracedCall::length)
        .sum();
  }

  private void crashAndRecover(OpenRun run) throws IOException, InterruptedException {
    run.take(RunStep.KILL);
    if (restart(run)) {
      write(run, limited(LATER_WRITES), 0);
      attempt(run, RunStep.STOP);
    }
  }

  /** If the program has lost data, the run ends before: all later states would lack it too. */
  private boolean restart(OpenRun run) throws IOException, InterruptedException {
    int before = run.steps();
    if (!isOver.getAsBoolean() && attempt(run, RunStep.START) && attempt(run, RunStep.READ)) {
      return true;
    }
    run.forget(run.steps() - before);
    return false;
  }

  /** Returns whether it has sent all. */
  private boolean write(OpenRun run, int count, long pauseMillis)
      throws IOException, InterruptedException {
    int failed = 0;
    for (int last = run.ledger().sent() + count; run.ledger().sent() < last; ) {
      if (isOver.getAsBoolean() || failed == MOST_FAILED_WRITES) {
        return false;
      }
      int next = run.ledger().sent() + 1;
      if (next < last && failed == 0 && canOverlap(next)) {
        // A database may reject one of the two, as SQLite does while it is locked.
        run.take(RunStep.WRITE_TWO);
        run.take(RunStep.AWAIT_WRITE);
        coverage.add(CoverageCount.OVERLAPPING_WRITES, 2);
      } else if (subject.writer().filter(it -> it.workload().isDelete(next)).isPresent()) {
        // Some clients report the delete of an absent key as a failure.
        coverage.add(CoverageCount.DELETES, run.take(RunStep.WRITE) ? 1 : 0);
      } else {
        failed = attempt(run, RunStep.WRITE) ? 0 : failed + 1;
        rejectedWrites += failed > 0 && !run.lastWriteWasUnanswered() ? 1 : 0;
      }
      TimeUnit.MILLISECONDS.sleep(pauseMillis * (run.ledger().sent() - next + 1));
    }
    return true;
  }

  private boolean canOverlap(int write) throws InterruptedException {
    Optional<WorkloadRequests> writer =
        subject.writer().filter(it -> it.workload().overlapsNext(write));
    if (overlapsWrites
        && writer.isPresent()
        && coverage.get(CoverageCount.OVERLAPPING_WRITES) == 0) {
      overlapsWrites = writer.get().servesTwoClients();
    }
    return overlapsWrites && writer.isPresent();
  }

  /** Takes a step whose failure leaves a gap in the recording. */
  private boolean attempt(OpenRun run, RunStep step) throws IOException, InterruptedException {
    onActivity.accept(
        switch (step) {
          case START -> "a start";
          case STOP -> "a clean stop";
          case READ -> "reads";
          case MAINTAIN -> "maintenance";
          case KILL_NODE -> "a failover";
          case START_NODE -> "a node that catches up";
          default -> "writes";
        });
    boolean succeeded = run.take(step);
    if (!succeeded && firstFailure.isEmpty() && (step.isWrite() || step == RunStep.MAINTAIN)) {
      firstFailure = subject.writer().map(it -> it.node().lastFailure()).orElse("");
    }
    coverage.add(CoverageCount.STEPS_FAILED, succeeded ? 0 : 1);
    return succeeded;
  }

  /** The marks right before each start of the program. */
  static List<Integer> starts(RecordedRun run) {
    return IntStream.range(0, run.marks().size() - 1)
        .filter(i -> run.marks().get(i + 1).step() == RunStep.START)
        .boxed()
        .toList();
  }

  /** An origin for runs that repeat what followed this mark. */
  static RunOrigin origin(RecordedRun run, int mark) {
    RunStage stage = run.marks().get(mark + 1).stage();
    boolean isFirst = mark == 0 && stage == RunStage.FIRST_START && run.trace().base().isEmpty();
    return new RunOrigin(
        visible(run, mark), run.marks().get(mark).ledger(), stage, isFirst, run.trace().roles());
  }

  /** The files at the end of a step. */
  static DiskImage visible(RecordedRun run, int mark) {
    try {
      ClusterStates states = run.states(false);
      states.advanceTo(run.marks().get(mark).moment());
      return states.visible();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
