package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.CrashPlan.WorkShare;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.crash.RunRecorder.OpenRun;
import ariadne.chaos.crash.RunRecorder.RunOrigin;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.CrashText;
import ariadne.chaos.verdict.Standing;
import ariadne.disk.CallFault;
import ariadne.disk.DiskImage;
import ariadne.disk.DiskRecording;
import ariadne.disk.FileRoles;
import ariadne.disk.MemoryDisks;
import ariadne.disk.MemoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recorder, explorer, examiner and judge on a {@link MemorySubject}. */
abstract class MemoryCrashFixture {
  static final String REPLACE = "create t, append t, fsync t, rename t f";
  static final String DURABLE = REPLACE + ", fsync .";

  @TempDir Path store;
  Contract contract = Contract.NONE;
  OptionalInt writes = OptionalInt.empty();
  int maxStates = 10_000;
  long endMillis = Long.MAX_VALUE;
  boolean runsOn;
  WorkShare share = new WorkShare(0, 1);
  Optional<String> unseenSyncs = Optional.empty();
  CrashResults resumed = CrashResults.NONE;
  Consumer<MemorySubject> behaviour = subject -> {};
  final List<MemoryWorker> workers = new ArrayList<>();

  final class MemoryWorker implements RunRecorder.DiskSource {
    final CrashCoverage coverage = new CrashCoverage();
    final MemoryDisks disks;
    final MemorySubject subject;
    final RunRecorder recorder;
    final StateExaminer examiner;
    final CrashExplorer explorer;
    final RecordedRun run;

    MemoryWorker(String script, Path shared) throws Exception {
      Path own = Files.createTempDirectory(shared, "worker");
      CrashBudget budget = new CrashBudget(plan(), shared, endMillis);
      disks = new MemoryDisks(own);
      subject = new MemorySubject(script, disks, Files.createFile(own.resolve("log")));
      behaviour.accept(subject);
      recorder = new RunRecorder(subject, this, own, List.of());
      examiner =
          new StateExaminer(
              subject,
              subject.calibrate(own),
              coverage,
              budget,
              new RunTimelines(),
              shared,
              own.getFileName().toString());
      examiner.shareWith(
          () -> workers.stream().flatMap(it -> it.examiner.settled().stream()).toList());
      recorder.onFailure(examiner::noteInRecording);
      explorer =
          new CrashExplorer(
              plan(),
              recorder,
              examiner,
              coverage,
              CrashCoverage.of(List.of(resumed)),
              shared.resolve("claims"),
              budget);
      run = record();
      coverage.add(CoverageCount.WRITES, writes.orElse(1));
      coverage.add(CoverageCount.CALLS, run.trace().calls().size());
      explorer.add(run);
    }

    private RecordedRun record() throws Exception {
      MemoryFiles base = new MemoryFiles(DiskImage.EMPTY);
      MemorySubject.run("create log, create f, append f", base, "0");
      RunOrigin origin =
          new RunOrigin(
              base.image(), WriteLedger.EMPTY, RunStage.WRITING, false, FileRoles.BY_FORM);
      try (OpenRun open = recorder.begin(RunPurpose.MAIN, origin, Optional.empty())) {
        open.take(RunStep.START);
        for (int i = 0; i < writes.orElse(1); i++) {
          assertThat(open.take(RunStep.WRITE)).isTrue();
        }
        return open.run();
      }
    }

    @Override
    public DiskRecording open(
        DiskImage base, FileRoles roles, Optional<CallFault> fault, Optional<Path> output)
        throws IOException {
      return disks.open(base, roles, fault, output);
    }

    @Override
    public Optional<String> unseenSyncs() {
      return unseenSyncs;
    }

    CrashResults results() {
      return new CrashResults(
          Optional.empty(), coverage.entries(), List.of(), examiner.evidence(), List.of(), "");
    }
  }

  CrashPlan plan() {
    return new CrashPlan(
        "memory",
        new CrashPlan.FileCommands("", "", "", Map.of()),
        contract,
        60,
        runsOn,
        OptionalInt.of(maxStates),
        writes,
        8,
        share,
        0);
  }

  void startWorkers(String script, int count) throws Exception {
    Path shared = Files.createTempDirectory(store, "test");
    workers.clear();
    for (int i = 0; i < count; i++) {
      workers.add(new MemoryWorker(script, shared));
    }
  }

  CrashOutcome explore(String script) throws Exception {
    return explore(script, 1);
  }

  /** The workers take turns. */
  CrashOutcome explore(String script, int count) throws Exception {
    startWorkers(script, count);
    for (List<MemoryWorker> busy = new ArrayList<>(workers); !busy.isEmpty(); ) {
      MemoryWorker next = busy.removeFirst();
      if (next.explorer.step()) {
        busy.add(next);
      }
    }
    return outcome();
  }

  CrashOutcome outcome() {
    return CrashOutcome.of(
        Stream.concat(workers.stream().map(MemoryWorker::results), Stream.of(resumed)).toList(),
        contract);
  }

  /** As {@code progress.edn} returns it. */
  CrashResults stored(CrashOutcome outcome) {
    CrashScope scope = CrashScope.of(plan(), "", List.of());
    return CrashProgress.parse(
            new CrashProgress(CrashProgress.FORMAT, scope, 1, outcome.toStore()).text())
        .results();
  }

  static List<String> texts(CrashOutcome outcome, Standing standing) {
    return outcome.findings().stream()
        .filter(it -> it.standing() == standing)
        .map(it -> CrashText.sentence(it) + " " + CrashText.support(it))
        .toList();
  }

  static String proved(CrashOutcome outcome) {
    return String.join("\n", texts(outcome, Standing.PROVED));
  }
}
