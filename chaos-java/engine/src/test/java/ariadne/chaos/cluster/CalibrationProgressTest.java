package ariadne.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CalibrationProgressTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void theLineHasTheAnswersAndTheLastLatency() {
    RecordedRequest late = request(ReplyOutcome.NO_ANSWER);
    assertThat(CalibrationProgress.line(3 * SECOND, List.of(late)))
        .isEqualTo("calibrating for 3 s: no request answered yet");
    assertThat(CalibrationProgress.line(9 * SECOND, List.of(request(ReplyOutcome.DONE), late)))
        .isEqualTo("calibrating for 9 s: 1 of 2 requests answered, the last in 2 s");
  }

  private static RecordedRequest request(ReplyOutcome outcome) {
    return new RecordedRequest(
        RequestPurpose.TRIAL, "write", "", "n1", "n1", SECOND, 3 * SECOND, outcome, "");
  }
}
