package ariadne.chaos.crash;

import ariadne.chaos.crash.RecordedRun.CrashMoment;
import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.crash.RunRecorder.OpenRun;
import ariadne.chaos.crash.StateExaminer.ControlState;
import ariadne.chaos.crash.StateExaminer.CrashCase;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.CrashFinding.CrashCategory;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.disk.CallKind;
import ariadne.disk.ClusterStates;
import ariadne.disk.CrashKind;
import ariadne.disk.TracedCall;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Lets one call fail, and goes on writing. Then it judges what a kill or a power loss would have
 * left: right after the failed request, after the later writes, and after a clean stop.
 */
final class FaultExperiment {
  private static final int WRITES_AFTER_FAULT = 4;
  private static final int WRITES_AFTER_RESTART = 2;

  private final PlannedFault planned;
  private final RunRecorder recorder;
  private final StateExaminer examiner;
  private final CrashPlan plan;

  /** The marks at which the run is judged. */
  private final SortedSet<Integer> judgedMarks = new TreeSet<>();

  /** Whether the step in which the call failed succeeded all the same. */
  private boolean unnoticed;

  private int stalledMark;
  private int restartedMark;

  FaultExperiment(
      PlannedFault planned, RunRecorder recorder, StateExaminer examiner, CrashPlan plan) {
    this.planned = planned;
    this.recorder = recorder;
    this.examiner = examiner;
    this.plan = plan;
  }

  /** Returns whether the program made the call. */
  boolean run(BooleanSupplier isOver) throws IOException, InterruptedException {
    RecordedRun run;
    try (OpenRun open =
        recorder.begin(RunPurpose.FAILED_CALL, planned.origin(), Optional.of(planned.fault()))) {
      boolean isUp = true;
      for (RunStep step : planned.steps()) {
        boolean succeeded = open.take(step);
        unnoticed = succeeded && (unnoticed || step != RunStep.AWAIT_WRITE);
        isUp = step != RunStep.STOP && (succeeded || step != RunStep.START);
        if (step != RunStep.WRITE_TWO && (open.hasFailedCall() || !isUp || isOver.getAsBoolean())) {
          break;
        }
      }
      if (!open.hasFailedCall()) {
        return false;
      }
      open.heal();
      judgedMarks.add(open.steps());
      if (isUp) {
        goOn(open);
      }
      run = open.run();
    }
    judge(run);
    return true;
  }

  private void goOn(OpenRun open) throws IOException, InterruptedException {
    if (plan.program() instanceof CrashPlan.FileCommands && plan.writes().isEmpty()) {
      return; // The user has not said that --run can be repeated.
    }
    for (int i = 0; i < WRITES_AFTER_FAULT && stalledMark == 0; i++) {
      if (!open.take(RunStep.WRITE) && open.lastWriteWasUnanswered()) {
        stalledMark = open.steps();
      }
    }
    if (plan.contract().needsRestart().never()) {
      // The stall will count as a bug, so one slow answer is not enough. One for each error is.
      stalledMark =
          !examiner.hasStalled(open.run().failedCall(), planned.fault().diskFull())
                  && open.staysUnavailable()
              ? open.steps()
              : 0;
    }
    judgedMarks.add(open.steps());
    open.take(stalledMark == 0 ? RunStep.STOP : RunStep.KILL);
    judgedMarks.add(open.steps());
    if (planned.fault().kind() == CallKind.FSYNC
        && !examiner.hasSeen(CrashCategory.FSYNC_THEN_RESTART)
        && open.take(RunStep.START)) {
      for (int i = 0; i < WRITES_AFTER_RESTART; i++) {
        open.take(RunStep.WRITE);
      }
      restartedMark = open.steps();
      judgedMarks.add(restartedMark);
    }
  }

  private void judge(RecordedRun run) throws IOException, InterruptedException {
    ClusterStates states = run.states(false);
    LossAllowance mayLose = plan.mayLose(run.nodes());
    CrashKind whole = run.trace().hasMappedWrites() ? CrashKind.ALL_WRITTEN : CrashKind.KILL;
    List<CrashKind> kinds = List.of(whole, CrashKind.UNSYNCED_LOST);
    for (int mark : judgedMarks) {
      states.advanceTo(run.marks().get(mark).moment());
      if (mark == stalledMark) {
        long seconds =
            plan.contract().needsRestart().never()
                ? plan.startSeconds()
                : TimeUnit.NANOSECONDS.toSeconds(
                    run.marks().get(mark).nanos() - run.marks().get(mark - 1).nanos());
        examiner.note(
            crashCase(run, mark, whole, states),
            new CrashSymptom(SymptomKind.STALLS, "", (int) seconds));
      }
      for (CrashKind kind : kinds) {
        if (MomentSweep.isTested(run, run.endOf(mark), kind, mayLose)
            && !examiner.examine(
                crashCase(run, mark, kind, states), () -> control(run, mark, kind))) {
          // A later kill may still show a bug that needs no power loss.
          kinds = kinds.subList(0, kinds.indexOf(kind));
          break;
        }
      }
    }
  }

  private CrashCase crashCase(RecordedRun run, int mark, CrashKind kind, ClusterStates states)
      throws IOException {
    TracedCall call = run.failedCall();
    RunMark at = run.marks().get(mark);
    RunStage stage = run.marks().get(judgedMarks.first()).stage();
    if (stage == RunStage.FIRST_START && at.ledger().lastAcknowledged() > 0) {
      stage = RunStage.WRITING; // It went on, and has promised something since.
    }
    boolean restarted = mark == restartedMark && kind != CrashKind.KILL;
    return new CrashCase(
        run,
        at.moment(),
        stage,
        kind,
        run.nodes(),
        Optional.of(
            new CrashEvidence.FailedCall(call, planned.fault().diskFull(), restarted, unnoticed)),
        List.of(call.role()),
        states.states(kind, run.nodes()).stream().findFirst().orElseGet(states::visible),
        states.visible(),
        MomentSweep.ledger(run, run.endOf(mark), kind, plan.mayLose(run.nodes())));
  }

  /** The same steps and the same crash, without the fault. */
  private ControlState control(RecordedRun failed, int mark, CrashKind kind)
      throws IOException, InterruptedException {
    RecordedRun run;
    try (OpenRun open =
        recorder.begin(RunPurpose.FAILED_CALL, planned.origin(), Optional.empty())) {
      for (RunMark step : failed.marks().subList(1, mark + 1)) {
        open.take(step.step());
      }
      run = open.run();
    }
    CrashMoment end = run.endOf(mark);
    ClusterStates states = run.states(false);
    states.advanceTo(end.moment());
    return new ControlState(
        states.states(kind, run.nodes()).stream().findFirst().orElseGet(states::visible),
        MomentSweep.ledger(run, end, kind, plan.mayLose(run.nodes())));
  }
}
