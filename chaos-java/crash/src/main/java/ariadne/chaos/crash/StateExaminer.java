package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.CrashSubject.Scrutiny;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.CrashFinding.CrashCategory;
import ariadne.chaos.verdict.CrashJudge;
import ariadne.chaos.verdict.CrashText;
import ariadne.disk.CrashKind;
import ariadne.disk.CrashModel;
import ariadne.disk.DiskImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets the program recover from states, and confirms and keeps one example of each cause. */
final class StateExaminer {
  private static final int LAST_CALLS = 30;
  private static final int MOST_RESTORED = 12;

  /** No file is restored later than this: each try may last until a timeout. */
  private static final long RESTORE_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** So often a cause is tried again that did not hold up. */
  private static final int MOST_CONFIRMATIONS = 3;

  /**
   * A state to examine.
   *
   * @param nodes of a cluster, those that the crash affected
   * @param files the roles of the files that the crash or fault affected
   * @param whole the files as processes saw them at that moment
   */
  record CrashCase(
      RecordedRun run,
      int moment,
      RunStage stage,
      CrashKind crash,
      List<String> nodes,
      Optional<CrashEvidence.FailedCall> fault,
      List<String> files,
      DiskImage image,
      DiskImage whole,
      WriteLedger ledger) {}

  /** A state that shows, if it passes, that a failure needs its crash or fault. */
  record ControlState(DiskImage image, WriteLedger ledger) {}

  /** Makes the control of a case. That may take a run, so it is done only for a failure. */
  interface CaseControl {
    ControlState make() throws IOException, InterruptedException;
  }

  /** Hears of each state that the program recovered from, with the digest of what it changed. */
  interface RecoveryListener {
    void recovered(CrashCase from, Map<String, String> changes);
  }

  /** An example, and what its screening showed, which is what later failures are compared with. */
  private record KnownFailure(CrashEvidence screened, CrashEvidence evidence) {}

  private record JudgedState(long fingerprint, WriteLedger ledger) {}

  private final CrashSubject subject;
  private final CrashWorkload workload;
  private final CrashCoverage coverage;
  private final RunTimelines timelines;
  private final Path directory;
  private final String worker;
  private final List<KnownFailure> failures = new ArrayList<>();
  private final List<CrashEvidence> unconfirmed = new ArrayList<>();
  private final Map<JudgedState, Boolean> judged = new HashMap<>();
  private final Map<Long, Predicate<WriteLedger>> recovered = new HashMap<>();
  private Supplier<List<CrashEvidence>> ofOthers = List::of;
  private long confirmationNanos;
  private RecoveryListener listener = (from, changes) -> {};

  /**
   * @param directory of the test
   * @param worker begins the names of the folders that it makes there
   */
  StateExaminer(
      CrashSubject subject,
      CrashWorkload workload,
      CrashCoverage coverage,
      RunTimelines timelines,
      Path directory,
      String worker) {
    this.subject = subject;
    this.workload = workload;
    this.coverage = coverage;
    this.timelines = timelines;
    this.directory = directory;
    this.worker = worker;
  }

  void onRecovery(RecoveryListener newListener) {
    listener = newListener;
  }

  /** What other workers have screened and then confirmed needs no second confirmation. */
  void shareWith(Supplier<List<CrashEvidence>> screenedByOthers) {
    ofOthers = screenedByOthers;
  }

  /** What this worker's settled failures looked like at their screening. */
  List<CrashEvidence> settled() {
    return failures.stream()
        .filter(it -> it.evidence.confirmation() == Confirmation.CONFIRMED)
        .map(KnownFailure::screened)
        .toList();
  }

  /** Returns whether the program recovers. A state that was judged before is not judged again. */
  boolean examine(CrashCase state, CaseControl control) throws IOException, InterruptedException {
    JudgedState key = new JudgedState(state.image().fingerprint(), state.ledger());
    Boolean passed = judged.get(key);
    if (passed == null && recovered.getOrDefault(key.fingerprint, it -> false).test(key.ledger)) {
      passed = true;
    } else if (passed == null) {
      coverage.add(CoverageCount.STATES, 1);
      try {
        CrashSubject.RecoveredState result =
            subject.recover(StateSource.of(state.image()), state.ledger(), Scrutiny.SCREEN);
        coverage.add(CoverageCount.STATES_REPAIRED, result.repaired() ? 1 : 0);
        recovered.put(key.fingerprint, result.satisfies());
        listener.recovered(state, result.changes());
        passed = true;
      } catch (SubjectFailure e) {
        passed = !holdsUp(state, e.symptom(), control);
      }
      // A state that only an unusual device leaves may yet turn up as an ordinary one.
      if (passed || state.crash().model().compareTo(CrashModel.EXT4) <= 0) {
        judged.put(key, passed);
      }
    }
    timelines.judged(state.run(), state.moment(), passed);
    return passed;
  }

  /** Whether the program recovers from a state. A failure is left to {@link #examine}. */
  boolean screens(RecordedRun run, int moment, DiskImage image, WriteLedger ledger)
      throws IOException, InterruptedException {
    JudgedState key = new JudgedState(image.fingerprint(), ledger);
    if (!judged.containsKey(key) && passes(image, ledger, Scrutiny.SCREEN)) {
      coverage.add(CoverageCount.STATES, 1);
      timelines.judged(run, moment, true);
      judged.put(key, true);
    }
    return judged.getOrDefault(key, false);
  }

  /** Whether the program recovers from a state, in a new process. */
  boolean passes(DiskImage image, WriteLedger ledger) throws IOException, InterruptedException {
    return passes(image, ledger, Scrutiny.CONFIRM);
  }

  private boolean passes(DiskImage image, WriteLedger ledger, Scrutiny scrutiny)
      throws IOException, InterruptedException {
    try {
      subject.recover(StateSource.of(image), ledger, scrutiny);
      return true;
    } catch (SubjectFailure e) {
      return false;
    }
  }

  /** Notes a failure of the running program, for which there is nothing to replay. */
  void note(CrashCase state, CrashSymptom symptom) throws IOException, InterruptedException {
    timelines.judged(state.run(), state.moment(), false);
    holdsUp(state, symptom, () -> new ControlState(state.whole(), state.ledger()));
  }

  /** Keeps a failure in the last step of a run. The run is still open, so this starts nothing. */
  void noteInRecording(
      RecordedRun run, Optional<CrashEvidence.FailedCall> fault, CrashSymptom symptom)
      throws IOException {
    RecordedRun.RunMark end = run.marks().getLast();
    DiskImage image = MainRuns.visible(run, run.marks().size() - 1);
    CrashCase state =
        new CrashCase(
            run,
            end.moment(),
            end.stage(),
            CrashKind.KILL,
            run.nodes(),
            fault,
            List.of(),
            image,
            image,
            end.ledger());
    CrashEvidence seen =
        evidence(state, List.of(), symptom)
            .judgedAgain(symptom, Confirmation.SEEN_IN_RECORDING, "");
    if (!countsAsKnown(seen)) {
      failures.add(new KnownFailure(seen, keep(state, seen, copyLog())));
    }
  }

  private Path copyLog() throws IOException {
    return Files.copy(
        subject.log(), directory.resolve(worker + ".last"), StandardCopyOption.REPLACE_EXISTING);
  }

  private boolean holdsUp(CrashCase state, CrashSymptom symptom, CaseControl control)
      throws IOException, InterruptedException {
    if (countsAsKnown(
        evidence(state, state.files().size() == 1 ? state.files() : List.of(), symptom))) {
      return true;
    }
    Path log = copyLog();
    CrashEvidence screened = evidence(state, culprits(state), symptom);
    if (countsAsKnown(screened)) {
      return true;
    }
    CrashEvidence evidence = screened;
    if (CrashJudge.category(screened) == CrashCategory.ORDINARY) {
      long began = System.nanoTime();
      evidence = confirm(state, screened, control, log);
      confirmationNanos += System.nanoTime() - began;
      if (evidence.confirmation() != Confirmation.CONFIRMED) {
        unconfirmed.add(screened);
      }
    }
    boolean repeats = evidence.confirmation() != Confirmation.NOT_REPEATED;
    if (repeats || countsOnce(symptom)) {
      failures.add(new KnownFailure(screened, keep(state, evidence, log)));
    }
    Files.deleteIfExists(log);
    return repeats;
  }

  /**
   * Whether a failure is evidence although it did not repeat. Screening has short timeouts. A
   * reused process may fail because of an earlier state, and its second kill is only simulated.
   */
  private boolean countsOnce(CrashSymptom symptom) {
    return subject.reusesProcess()
        ? symptom.isWrongData() && symptom.kind() != SymptomKind.CHANGES_AFTER_RECOVERY
        : !symptom.isTimeout();
  }

  private static CrashEvidence evidence(CrashCase state, List<String> files, CrashSymptom symptom) {
    return new CrashEvidence(
        state.stage(),
        state.crash(),
        state.nodes(),
        state.fault(),
        files,
        symptom,
        Confirmation.NOT_TRIED,
        state.run().callsBefore(state.moment(), LAST_CALLS),
        "",
        1);
  }

  /** Adds a failure to a cause that is known, if it has one. */
  private boolean countsAsKnown(CrashEvidence screened) {
    for (int i = 0; i < failures.size(); i++) {
      KnownFailure known = failures.get(i);
      if (CrashJudge.sameCause(known.screened, screened) && isSettled(known.evidence, screened)) {
        failures.set(
            i,
            new KnownFailure(
                known.screened, known.evidence.withStates(known.evidence.states() + 1)));
        return true;
      }
    }
    return ofOthers.get().stream().anyMatch(known -> CrashJudge.sameCause(known, screened));
  }

  /**
   * Of the files that a power loss changed, those that the failure needs: it restores each in turn.
   */
  private List<String> culprits(CrashCase state) throws IOException, InterruptedException {
    List<String> needed = new ArrayList<>(state.files());
    if (state.crash().model() != CrashModel.EXT4 || state.stage() == RunStage.FIRST_START) {
      return needed;
    }
    DiskImage image = state.image();
    long end = System.nanoTime() + RESTORE_NANOS;
    for (String role : state.files().subList(0, Math.min(MOST_RESTORED, needed.size()))) {
      DiskImage restored = image.withRole(role, state.whole());
      if (needed.size() > 1
          && System.nanoTime() - end < 0
          && !passes(restored, state.ledger(), Scrutiny.SCREEN)) {
        needed.remove(role);
        image = restored;
      }
    }
    return needed;
  }

  private boolean isSettled(CrashEvidence known, CrashEvidence next) {
    return known.confirmation() == Confirmation.CONFIRMED
        || CrashJudge.category(known) != CrashCategory.ORDINARY
        || unconfirmed.stream()
                .filter(it -> CrashJudge.sameCause(it, next))
                .filter(
                    it ->
                        it.symptom().kind() == next.symptom().kind()
                            && it.symptom().signal().equals(next.symptom().signal()))
                .count()
            >= MOST_CONFIRMATIONS;
  }

  private CrashEvidence confirm(
      CrashCase state, CrashEvidence screened, CaseControl control, Path log)
      throws IOException, InterruptedException {
    // First all that a running process can do, since the confirmation ends it.
    ControlState other = control.make();
    boolean controlPasses =
        state.fault().isEmpty() || passes(other.image, other.ledger, Scrutiny.SCREEN);
    try {
      subject.recover(StateSource.of(state.image()), state.ledger(), Scrutiny.CONFIRM);
      return screened.judgedAgain(screened.symptom(), Confirmation.NOT_REPEATED, "");
    } catch (SubjectFailure e) {
      Files.copy(subject.log(), log, StandardCopyOption.REPLACE_EXISTING);
      Scrutiny scrutiny = controlPasses ? Scrutiny.CONFIRM_WITHOUT_KILL : Scrutiny.CONFIRM;
      return screened.judgedAgain(
          e.symptom(),
          passes(other.image, other.ledger, scrutiny)
              ? Confirmation.CONFIRMED
              : Confirmation.CONTROL_FAILED,
          "");
    }
  }

  private CrashEvidence keep(CrashCase state, CrashEvidence evidence, Path log) throws IOException {
    String name = worker + "-" + (failures.size() + 1);
    Path folder = directory.resolve(name);
    KeptState.write(folder, state.image(), workload, state.ledger(), state.run().nodes().size());
    Files.move(log, folder.resolve("output.log"));
    Files.write(
        folder.resolve("calls.txt"),
        state.run().callsBefore(state.moment(), Integer.MAX_VALUE).stream()
            .map(CrashText::line)
            .toList());
    timelines.keep(state.run(), state.moment(), name);
    return evidence.judgedAgain(evidence.symptom(), evidence.confirmation(), name);
  }

  /** Whether a failure of this category was seen. One example of a harmless category is enough. */
  boolean hasSeen(CrashCategory category) {
    return failures.stream().anyMatch(it -> CrashJudge.category(it.screened) == category);
  }

  /** The time that confirmations have taken. */
  long confirmationNanos() {
    return confirmationNanos;
  }

  List<CrashEvidence> evidence() {
    return failures.stream().map(KnownFailure::evidence).toList();
  }
}
