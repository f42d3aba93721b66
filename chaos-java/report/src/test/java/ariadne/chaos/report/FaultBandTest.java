package ariadne.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class FaultBandTest {
  @Test
  void labelsHaveTheLetterOfTheKindAndANumber() {
    FaultRecord pause =
        new FaultRecord(
            "pause",
            "",
            "n1",
            List.of(),
            "",
            30,
            40,
            "",
            new FaultLook("Z", "pink"),
            "",
            List.of());
    List<FaultBand> bands = FaultBand.of(List.of(pause, fault("smoke", 10, 20)), 100);
    assertThat(bands).extracting(FaultBand::label).containsExactly("S1", "Z2");
    assertThat(bands).extracting(FaultBand::colour).containsExactly("earth", "pink");
  }

  @Test
  void aFaultThatNeverEndedEndsWithTheRun() {
    List<FaultBand> bands = FaultBand.of(List.of(fault("partition", 10, OperationSpan.NEVER)), 100);
    assertThat(bands).extracting(FaultBand::endNanos).containsExactly(100L);
  }

  private static FaultRecord fault(String kind, long start, long end) {
    return new FaultRecord(
        kind,
        "",
        "n1",
        List.of(),
        "SIGKILL",
        start,
        end,
        "",
        SampleReports.look(kind),
        "",
        List.of());
  }
}
