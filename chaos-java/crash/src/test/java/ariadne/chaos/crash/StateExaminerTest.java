package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.CrashPlan.WorkShare;
import ariadne.chaos.crash.RecordedRun.CrashMoment;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.verdict.Standing;
import ariadne.disk.CrashKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StateExaminerTest extends MemoryCrashFixture {
  /** A power loss and a failed append leave the same files. */
  private static final String TWO_BUGS = "create copy, -append copy, delete f";

  private static final String[] EVENTS = {
    "a power loss", "a failed append to copy (ENOSPC)", "a failed append to copy (EIO)"
  };

  private void readEitherFile(String complaint) {
    behaviour =
        subject -> {
          subject.complaint = complaint;
          subject.recovery = files -> files.read(files.exists("f") ? "f" : "copy");
        };
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void everyEventIsNamedInAnyOrderOfJobsAndWorkers(int seed) throws Exception {
    readEitherFile(seed % 2 == 0 ? "" : "no data");
    startWorkers(TWO_BUGS, 1 + seed % 3);
    Random random = new Random(seed);
    RecordedRun run = workers.getFirst().run;
    List<ExplorerJob> jobs = new ArrayList<>();
    for (PlannedFault fault : PlannedFault.of(run)) {
      MemoryWorker worker = workers.get(random.nextInt(workers.size()));
      jobs.add(() ->
          new FaultExperiment(fault, worker.recorder, worker.examiner, plan()).run(() -> false));
    }
    for (CrashMoment at : run.moments()) {
      StateExaminer examiner = workers.get(random.nextInt(workers.size())).examiner;
      jobs.add(
          new MomentSweep(
              run,
              List.of(at).iterator(),
              Set.of(CrashKind.JOURNAL_ONLY),
              plan(),
              examiner,
              (it, count) -> {}));
    }
    Collections.shuffle(jobs, random);
    for (ExplorerJob job : jobs) {
      assertThat(job.step()).isTrue();
    }
    assertThat(proved(outcome()))
        .contains(EVENTS)
        .doesNotContain("failed creation", "failed deletion");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void mergedPartsNameEveryEvent(int parts) throws Exception {
    readEitherFile("no data");
    List<CrashResults> results = new ArrayList<>();
    for (int i = 0; i < parts; i++) {
      share = new WorkShare(i, parts);
      results.add(stored(explore(TWO_BUGS)));
    }
    assertThat(texts(CrashOutcome.of(results, contract), Standing.PROVED))
        .singleElement()
        .asString()
        .contains(EVENTS);
  }

  @Test
  void aKillAndAPowerLossAreBothNamed() throws Exception {
    assertThat(proved(explore("create t, append t, delete f, rename t f, create f, append f")))
        .contains("a kill", "a power loss");
  }

  @Test
  void anUnseenSyncMakesOnlyAPowerLossSuspected() throws Exception {
    unseenSyncs = Optional.of("no perl");
    CrashOutcome outcome = explore(REPLACE);
    assertThat(outcome.validity(true)).isEqualTo(Validity.UNKNOWN);
    assertThat(texts(outcome, Standing.SUSPECTED)).singleElement().asString().contains("(no perl)");
    assertThat(explore(REPLACE + ", fsync f").validity(true)).isEqualTo(Validity.VALID);
    readEitherFile("no data");
    assertThat(proved(explore(TWO_BUGS))).contains("ENOSPC").doesNotContain("power loss");
  }

  @ParameterizedTest
  @CsvSource({"1, NOT_REPEATED, VALID", "2, CONFIRMED, INVALID", "3, CONTROL_FAILED, UNKNOWN"})
  void aProofNeedsASecondFailureAndAControlThatPasses(
      int failures, Confirmation confirmation, Validity validity) throws Exception {
    behaviour =
        subject ->
            subject.recovery = files -> subject.states.size() <= failures ? "" : files.read("f");
    CrashOutcome outcome = explore(DURABLE);
    assertThat(outcome.findings())
        .extracting(it -> it.example().confirmation())
        .containsExactly(confirmation);
    assertThat(outcome.validity(true)).isEqualTo(validity);
  }
}
