package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.RunRecorder.RunOrigin;
import ariadne.chaos.evidence.RunStage;
import ariadne.disk.DiskImage;
import ariadne.disk.FileRoles;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlannedFaultTest {
  /** Faults of a first start are tried last, because they cannot lose anything. */
  @ParameterizedTest
  @CsvSource({"FIRST_START, WRITING", "RESTART, RESTART", "RECOVERY, RECOVERY"})
  void aFailedReadIsNeverPartOfTheFirstStart(RunStage start, RunStage expected) {
    RunOrigin origin =
        new RunOrigin(DiskImage.EMPTY, WriteLedger.EMPTY, start, false, FileRoles.BY_FORM);
    assertThat(PlannedFault.reads(origin, List.of(), "n1", "snapshot", List.of(0L, 4096L)))
        .extracting(PlannedFault::stage)
        .containsExactly(expected, expected);
  }
}
