package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.RecordedRun.RunMark;
import ariadne.chaos.crash.RecordedRun.RunPurpose;
import ariadne.chaos.crash.RecordedRun.RunStep;
import ariadne.chaos.evidence.RunStage;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.disk.CrashKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MomentSweepTest {
  /** A start at second 0, and then one write each second. */
  private static RecordedRun tenWrites() {
    List<RunMark> marks = new ArrayList<>();
    for (int write = 0; write <= 10; write++) {
      WriteLedger ledger = new WriteLedger(write, List.of());
      long nanos = TimeUnit.SECONDS.toNanos(write);
      marks.add(new RunMark(RunStep.WRITE, write, RunStage.WRITING, ledger, List.of(), nanos));
    }
    return new RecordedRun(RunPurpose.MAIN, null, marks, List.of(), "");
  }

  @ParameterizedTest
  @CsvSource({
    "UNSYNCED_LOST, 0, 0, true",
    "UNSYNCED_LOST, 3, 2, false",
    "UNSYNCED_LOST, 3, 8, true",
    "UNSYNCED_LOST, 120, 10, false",
    "UNSYNCED_LOST, Infinity, 10, false",
    "KILL, 120, 2, true"
  })
  void aPowerLossIsTestedOnceSomethingMustSurviveIt(
      CrashKind kind, double mayLose, int second, boolean isTested) {
    RecordedRun run = tenWrites();
    LossAllowance allowance = new LossAllowance(mayLose, LossAllowance.CutScope.ANY);
    assertThat(MomentSweep.isTested(run, run.endOf(second), kind, allowance)).isEqualTo(isTested);
  }

  @ParameterizedTest
  @CsvSource({"KILL, 3, 10", "KILL, 120, 10", "UNSYNCED_LOST, 3, 6", "UNSYNCED_LOST, 0, 10"})
  void mayLoseExcusesAPowerLossButNoKill(CrashKind kind, String mayLose, int mustSurvive) {
    RecordedRun run = tenWrites();
    WriteLedger ledger =
        MomentSweep.ledger(run, run.endOf(10), kind, LossAllowance.parse("may-lose", mayLose));
    assertThat(ledger.lastAcknowledged()).isEqualTo(mustSurvive);
  }
}
