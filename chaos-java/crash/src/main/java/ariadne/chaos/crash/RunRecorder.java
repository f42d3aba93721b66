package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.evidence.CrashEvidence.FailedCall;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.RunStage;
import ariadne.disk.CallFault;
import ariadne.disk.DiskImage;
import ariadne.disk.DiskRecording;
import ariadne.disk.FileRoles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Runs the program step by step on a disk that records its calls. */
final class RunRecorder {

  /**
   * An fsync during a failover takes longer than the usual interval of heartbeats, 100 ms, so that
   * heartbeats fall between the steps of the election. A candidate syncs its own vote first, and
   * gets the head start. So it acts on the votes of the others before they have synced anything
   * newer. On a fast disk, that happens only by chance.
   */
  private static final long FAILOVER_FSYNC_MILLIS = 200;

  /** Long enough for a second write to arrive during the fsync of the first. */
  private static final long OVERLAP_FSYNC_MILLIS = 60;

  private static final Set<RunStep> LEADERS_MAY_CHANGE =
      EnumSet.of(RunStep.START, RunStep.KILL_NODE, RunStep.START_NODE);

  private final CrashSubject subject;
  private final DiskSource source;
  private final Path scratch;
  private final List<String> nodes;
  private int runs;
  private FailureListener listener = (run, fault, symptom) -> {};

  /** Gets a run's first failure of each kind, except a node's exit on its own I/O error. */
  interface FailureListener {
    void failed(RecordedRun run, Optional<FailedCall> fault, CrashSymptom symptom)
        throws IOException;
  }

  /**
   * Where a run begins.
   *
   * @param stage of its first start
   * @param isFirst the program has to be set up
   * @param roles of its files
   */
  record RunOrigin(
      DiskImage image, WriteLedger ledger, RunStage stage, boolean isFirst, FileRoles roles) {}

  /** Provides the disks of the runs. */
  interface DiskSource {
    /** Creates a disk, with the arguments of {@link DiskRecording}. */
    DiskRecording open(
        DiskImage base, FileRoles roles, Optional<CallFault> fault, Optional<Path> output)
        throws IOException;

    /** Why the last disk may have missed a sync. */
    Optional<String> unseenSyncs();
  }

  RunRecorder(CrashSubject subject, DiskSource source, Path scratch, List<String> nodes) {
    this.subject = subject;
    this.source = source;
    this.scratch = scratch;
    this.nodes = nodes;
  }

  void onFailure(FailureListener newListener) {
    listener = newListener;
  }

  int runs() {
    return runs;
  }

  /** Begins a run. Only one may be open at a time. */
  OpenRun begin(RunPurpose purpose, RunOrigin origin, Optional<CallFault> fault)
      throws IOException {
    runs++;
    return new OpenRun(purpose, origin, fault);
  }

  /** A run that is being recorded. */
  final class OpenRun implements AutoCloseable {
    private final RunPurpose purpose;
    private final RunOrigin origin;
    private final Optional<CallFault> fault;
    private final Scrutiny scrutiny;
    private final DiskRecording disk;
    private final List<RunMark> marks = new ArrayList<>();
    private WriteLedger ledger;
    private final Optional<Path> output;
    private OverlappingWrites overlapping;
    private RunStage stage;
    private List<String> leaders = List.of();
    private CrashSubject.WriteOutcome lastWrite;
    private Optional<CrashSymptom> failure = Optional.empty();
    private final Set<List<Object>> reported = new HashSet<>();

    private OpenRun(RunPurpose purpose, RunOrigin origin, Optional<CallFault> fault)
        throws IOException {
      // A program may hang after a failed call, so such a run gets the short timeouts.
      this.scrutiny = fault.isPresent() ? Scrutiny.SCREEN : Scrutiny.CONFIRM;
      this.fault = fault;
      this.purpose = purpose;
      this.origin = origin;
      ledger = origin.ledger();
      output =
          Optional.of(scratch.resolve("printed" + runs))
              .filter(it -> subject instanceof CommandSubject);
      if (output.isPresent()) {
        ledger = ledger.with(Optional.of(PrintedOutput.copy(ledger.output(), output.get())));
      }
      disk = source.open(origin.image(), origin.roles(), fault, output);
      stage = origin.stage();
      marks.add(new RunMark(RunStep.NONE, 0, stage, ledger, leaders, System.nanoTime()));
    }

    /** Takes a step, and returns whether it succeeded. */
    boolean take(RunStep step) throws IOException, InterruptedException {
      if (step == RunStep.STOP && stage != RunStage.FIRST_START) {
        stage = RunStage.STOPPING;
      } else if (step.isWrite() && stage != RunStage.FIRST_START) {
        stage = RunStage.WRITING;
      } else if (step == RunStep.KILL_NODE || step == RunStep.START_NODE) {
        stage = step == RunStep.KILL_NODE ? RunStage.FAILOVER : RunStage.CATCH_UP;
      }
      boolean succeeded;
      failure = Optional.empty();
      try {
        succeeded = perform(step);
      } catch (SubjectFailure e) {
        failure = Optional.of(e.symptom());
        succeeded = false;
      }
      if (succeeded && purpose != RunPurpose.FAILED_CALL && LEADERS_MAY_CHANGE.contains(step)) {
        leaders = subject.leaders();
      }
      // Before the disk is asked, so that a failed call that caused an exit is known.
      Map<String, CrashSymptom> exits = subject.exits();
      marks.add(new RunMark(step, disk.position(), stage, ledger, leaders, System.nanoTime()));
      reportFailures(exits, step == RunStep.START && subject.mayFailToStart());
      if (step.isWrite() && succeeded) {
        stage = RunStage.WRITING;
      } else if (stage != RunStage.FIRST_START && (step == RunStep.STOP || step == RunStep.KILL)) {
        stage = step == RunStep.STOP ? RunStage.RESTART : RunStage.RECOVERY;
      }
      return succeeded;
    }

    /** A timeout is left out. So is wrong data in an experiment, whose states are all judged. */
    private void reportFailures(Map<String, CrashSymptom> exits, boolean mayRefuse)
        throws IOException {
      Optional<CallFault> hit = fault.filter(it -> hasFailedCall());
      List<CrashSymptom> symptoms = new ArrayList<>();
      exits.forEach((node, exit) -> {
        // SIGBUS is how the kernel reports an I/O error in a mapped file.
        if (hit.isEmpty()
            || !node.equals(hit.get().directory())
            || exit.hasSignalOtherThan(FatalSignal.SIGBUS)) {
          symptoms.add(exit);
        }
      });
      failure
          .filter(it -> fault.isEmpty() && !it.isTimeout() && (exits.isEmpty() || it.isWrongData()))
          .ifPresent(symptoms::add);
      for (CrashSymptom symptom : symptoms) {
        if ((!mayRefuse || symptom.hasSignalOtherThan(FatalSignal.SIGABRT))
            && reported.add(List.of(symptom.kind(), symptom.signal()))) {
          RecordedRun run = run();
          listener.failed(
              run,
              hit.map(it -> new FailedCall(run.failedCall(), it.diskFull(), false, false)),
              symptom);
        }
      }
    }

    private boolean perform(RunStep step) throws SubjectFailure, IOException, InterruptedException {
      switch (step) {
        case START -> {
          boolean isFirst = origin.isFirst() && marks.size() == 1;
          subject.start(disk.directory(), isFirst, scrutiny);
          if (isFirst) {
            disk.syncSettings();
          }
        }
        case READ -> subject.verify(ledger, scrutiny);
        case WRITE -> {
          lastWrite = subject.write(ledger);
          ledger = ledger.plus(lastWrite == CrashSubject.WriteOutcome.ACKNOWLEDGED);
          if (output.isPresent()) {
            ledger = ledger.with(Optional.of(PrintedOutput.of(output.get())));
          }
          return lastWrite.seemsSuccessful();
        }
        case WRITE_TWO -> {
          return writeTwo();
        }
        case AWAIT_WRITE -> {
          return awaitWrite();
        }
        case MAINTAIN -> {
          return subject.writer().orElseThrow().node().maintain();
        }
        case STOP -> subject.stop();
        case KILL -> subject.kill();
        case KILL_NODE -> failOver();
        case START_NODE -> subject.startNode(scrutiny);
        case NONE -> {}
      }
      return true;
    }

    private boolean writeTwo() throws IOException, InterruptedException {
      disk.delayFsyncs(purpose == RunPurpose.MAIN ? OVERLAP_FSYNC_MILLIS : 0);
      try {
        overlapping = new OverlappingWrites(subject.writer().orElseThrow(), ledger.sent() + 1);
        ledger = ledger.sentUpTo(ledger.sent() + 2);
        return awaitWrite();
      } finally {
        disk.delayFsyncs(0);
      }
    }

    private boolean awaitWrite() throws InterruptedException {
      OptionalInt acknowledged = overlapping.awaitNext();
      acknowledged.ifPresent(write -> ledger = ledger.acknowledging(write));
      return acknowledged.isPresent();
    }

    WriteLedger ledger() {
      return ledger;
    }

    private void failOver() throws SubjectFailure, IOException, InterruptedException {
      disk.delayFsyncs(purpose == RunPurpose.MAIN ? FAILOVER_FSYNC_MILLIS : 0);
      try {
        subject.killNode(scrutiny);
      } finally {
        disk.delayFsyncs(0);
      }
    }

    /** Takes the last steps out of the run, as if it had ended before them. */
    void forget(int steps) {
      marks.subList(marks.size() - steps, marks.size()).clear();
    }

    /** Why the last step failed; empty for a write. */
    Optional<CrashSymptom> failure() {
      return failure;
    }

    boolean lastWriteWasUnanswered() {
      return lastWrite == CrashSubject.WriteOutcome.UNANSWERED;
    }

    /** Whether the last write failed, and the program {@link CrashSubject#staysUnavailable}. */
    boolean staysUnavailable() throws InterruptedException {
      return (lastWrite == null || !lastWrite.seemsSuccessful())
          && subject.staysUnavailable(lastWrite);
    }

    /** Whether the injected fault has made a call fail. */
    boolean hasFailedCall() {
      return disk.hasFailed();
    }

    void heal() throws IOException {
      disk.heal();
    }

    /** The number of steps so far, which is the index of the last mark. */
    int steps() {
      return marks.size() - 1;
    }

    /** The run until now. */
    RecordedRun run() {
      return new RecordedRun(
          purpose, disk.trace(), List.copyOf(marks), nodes, source.unseenSyncs().orElse(""));
    }

    @Override
    public void close() throws IOException {
      try {
        subject.release();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      disk.close();
    }
  }
}
