package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShortfallTest {
  @ParameterizedTest
  @CsvSource({
    "3, read, REJECTED, true",
    ", read, DONE, true",
    ", read, REJECTED, false",
    ", readiness check, DONE, false"
  })
  void aFailureIsPartialIfItHasAKeyOrTheNodeAnswersAnotherRequest(
      String key, String other, ReplyOutcome outcome, boolean isPartial) {
    ProbeAnswer write =
        new ProbeAnswer(
            "write",
            ReplyOutcome.REJECTED,
            "",
            Optional.ofNullable(key),
            Optional.empty(),
            Optional.empty());
    List<ProbeAnswer> answers = List.of(write, new ProbeAnswer(other, outcome, ""));
    NodeObservation node = new NodeObservation("n1", 0, true, true, answers, NodeActivity.IDLE);
    Shortfall shortfall = new Shortfall(node, Shortfall.NodeSymptom.REJECTS, Optional.of(write));
    assertThat(shortfall.partialFailure().isPresent()).isEqualTo(isPartial);
  }
}
