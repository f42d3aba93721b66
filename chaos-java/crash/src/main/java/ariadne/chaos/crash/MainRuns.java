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
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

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

  MainRuns(CrashPlan plan, RunRecorder recorder, CrashCoverage coverage, BooleanSupplier isOver) {
    this.plan = plan;
    this.recorder = recorder;
    this.coverage = coverage;
    this.isOver = isOver;
  }

  /** What {@code --setup} leaves. It is not tested, and counts as durable. */
  DiskImage setUpCommands() throws IOException, InterruptedException {
    try (OpenRun setup = recorder.begin(RunPurpose.FIRST_START, empty(), Optional.empty())) {
      requireStart(setup);
      return visible(setup.run(), setup.steps());
    }
  }

  /**
   * Runs {@code --run}.
   *
   * @param passesCheck whether the base does. If not, no crash in the first run can be a finding
   */
  RecordedRun ofCommands(DiskImage base, boolean passesCheck)
      throws IOException, InterruptedException {
    RunStage stage = passesCheck ? RunStage.WRITING : RunStage.FIRST_START;
    RunOrigin origin = new RunOrigin(base, WriteLedger.EMPTY, stage, false);
    try (OpenRun run = recorder.begin(RunPurpose.MAIN, origin, Optional.empty())) {
      run.take(RunStep.START);
      write(run, plan.writes().orElse(1), 0);
      return run.run();
    }
  }

  private static RunOrigin empty() {
    return new RunOrigin(DiskImage.EMPTY, WriteLedger.EMPTY, RunStage.FIRST_START, true);
  }

  private static void requireStart(OpenRun run) throws IOException, InterruptedException {
    if (!run.take(RunStep.START)) {
      throw new BadInput(
          "on the recording disk, without any fault, "
              + CrashText.symptom(run.failure().orElseThrow()));
    }
  }

  /** First start, writes, clean stop; restart, writes, kill; recovery, writes, clean stop. */
  RecordedRun main() throws IOException, InterruptedException {
    try (OpenRun run = recorder.begin(RunPurpose.MAIN, empty(), Optional.empty())) {
      requireStart(run);
      int writes = plan.writes().orElse(FIRST_WRITES);
      write(run, writes, pauseMillis(writes));
      failOver(run);
      run.take(RunStep.STOP);
      if (restart(run)) {
        write(run, LATER_WRITES, 0);
        crashAndRecover(run);
      }
      return run.run();
    }
  }

  /** Each node of a cluster is down in turn, so one was the leader, and each has to catch up. */
  private void failOver(OpenRun run) throws IOException, InterruptedException {
    for (int i = 0; i < plan.clusterNodes().size() && !isOver.getAsBoolean(); i++) {
      if (attempt(run, RunStep.KILL_NODE)) {
        write(run, i == 0 ? LONG_OUTAGE_WRITES : LATER_WRITES, 0);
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
  Optional<RecordedRun> longRun(RecordedRun main) throws IOException, InterruptedException {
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
      run.take(RunStep.STOP);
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
      write(run, LATER_WRITES, 0);
      run.take(RunStep.STOP);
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
    for (int i = 0; i < count; i++) {
      if (isOver.getAsBoolean() || failed == MOST_FAILED_WRITES) {
        return false;
      }
      failed = attempt(run, RunStep.WRITE) ? 0 : failed + 1;
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
    }
    return true;
  }

  /** Takes a step whose failure leaves a gap in the recording. */
  private boolean attempt(OpenRun run, RunStep step) throws IOException, InterruptedException {
    boolean succeeded = run.take(step);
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
    boolean isFirst =
        mark == 0 && stage == RunStage.FIRST_START && run.trace().base() == DiskImage.EMPTY;
    return new RunOrigin(visible(run, mark), run.marks().get(mark).ledger(), stage, isFirst);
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
