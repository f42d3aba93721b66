package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.CrashPlan.WorkShare;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.verdict.CrashFinding;
import ariadne.chaos.verdict.CrashFinding.CrashCategory;
import ariadne.chaos.verdict.Standing;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CrashExplorerTest extends MemoryCrashFixture {
  @Test
  void aRenameNeedsAnFsyncOfItsDirectory() throws Exception {
    assertThat(texts(explore(REPLACE), Standing.PROVED))
        .singleElement()
        .asString()
        .contains("a power loss that drops", "an fsync of the directory . after the rename of t");
  }

  @Test
  void aRenamedFileNeedsAnFsyncOfItsData() throws Exception {
    assertThat(proved(explore(DURABLE.replace("fsync t, ", ""))))
        .contains("f has only zeros", "an fsync of t after the append to t");
  }

  @Test
  void aStateOfStrictPosixIsAllowed() throws Exception {
    CrashOutcome outcome = explore(REPLACE + ", fsync f");
    assertThat(outcome.validity(true)).isEqualTo(Validity.VALID);
    assertThat(outcome.findings())
        .extracting(CrashFinding::category)
        .containsExactly(CrashCategory.STRICT_POSIX);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void workersExhaustACorrectProgramAndFailEachCallOnce(int count) throws Exception {
    CrashOutcome outcome = explore(DURABLE, count);
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.coverage().isComplete()).isTrue();
    assertThat(exhausted(outcome)).isEqualTo(outcome.coverage().groups()).isEqualTo(7);
    assertThat(workers.stream().mapToInt(it -> it.recorder.runs() - 1).sum()).isEqualTo(6);
  }

  private static long exhausted(CrashOutcome outcome) {
    return outcome.coverage().get(CoverageCount.GROUPS_EXHAUSTED);
  }

  @Test
  void aRecoveryIsCrashedToo() throws Exception {
    behaviour =
        subject ->
            subject.recovery =
                files -> {
                  if (files.exists("backup")) {
                    MemorySubject.run(
                        "delete backup, create f, append f", files, files.read("backup"));
                  }
                  return files.read("f");
                };
    String backup = "create t, append t, fsync t, rename t backup, fsync .";
    assertThat(proved(explore(backup + ", create f, append f, fsync f, delete backup")))
        .contains("After a kill during crash recovery");
  }

  @Test
  void aLimitInStatesRepeatsItsSampleAndIsShared() throws Exception {
    writes = OptionalInt.of(6);
    maxStates = 15;
    explore(DURABLE);
    List<Long> sample = workers.getFirst().subject.states;
    explore(DURABLE);
    assertThat(workers.getFirst().subject.states).isEqualTo(sample);
    CrashCoverage ofThree = explore(DURABLE, 3).coverage();
    assertThat(ofThree.get(CoverageCount.STATES)).isBetween(15L, 20L);
    assertThat(ofThree.failedCalls()).isPositive();
  }

  @Test
  void withoutALimitEachGroupIsSampledAfterTheUsualTime() throws Exception {
    writes = OptionalInt.of(6);
    endMillis = 0;
    assertThat(explore(DURABLE, 2).coverage().reaches(100)).isFalse();
    runsOn = true;
    CrashCoverage coverage = explore(DURABLE, 2).coverage();
    assertThat(coverage.get(CoverageCount.GROUPS_JUDGED)).isPositive().isEqualTo(coverage.groups());
    assertThat(coverage.failedCalls()).isZero();
  }

  @Test
  void aGroupIsExhaustedOnlyWhenNoPartOrResumedRunHasWorkLeft() throws Exception {
    writes = OptionalInt.of(6);
    share = new WorkShare(0, 2);
    CrashOutcome finished = explore(DURABLE);
    share = new WorkShare(1, 2);
    maxStates = 1;
    CrashResults begun = stored(explore(DURABLE));
    assertThat(exhausted(CrashOutcome.of(List.of(stored(finished), begun), contract)))
        .isLessThan(exhausted(finished));

    resumed = begun.withoutMoments();
    maxStates = 1000;
    resumed = stored(explore(DURABLE)).withoutMoments();
    CrashOutcome merged = CrashOutcome.of(List.of(stored(finished), resumed), contract);
    assertThat(exhausted(merged)).isEqualTo(merged.coverage().groups());

    maxStates = 1;
    assertThat(exhausted(explore(DURABLE)))
        .isEqualTo(exhausted(CrashOutcome.of(List.of(resumed), contract)));
  }
}
