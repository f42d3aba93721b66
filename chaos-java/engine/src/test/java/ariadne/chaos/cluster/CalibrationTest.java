package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CalibrationTest {
  private static NodeObservation node(ReplyOutcome outcome, String text) {
    return new NodeObservation(
        "n", 0, true, true, List.of(new ProbeAnswer("read", outcome, text)), NodeActivity.IDLE);
  }

  @ParameterizedTest
  @CsvSource({
    "REJECTED, NOTLEADER n1, 1",
    "REJECTED, HTTP 409 not_leader, 1",
    "REJECTED, no leader, 10",
    "REJECTED, LOADING, 10",
    "NO_ANSWER, not the leader, 10",
    "DONE, '', 10"
  })
  void theWaitIsShortOnlyIfAllButOneRejectAsFollowers(
      ReplyOutcome third, String text, long seconds) {
    var nodes =
        List.of(
            node(ReplyOutcome.DONE, ""),
            node(ReplyOutcome.REJECTED, "not the leader"),
            node(third, text));
    assertThat(Calibration.standbyNanos(nodes)).isEqualTo(seconds * 1_000_000_000);
  }
}
