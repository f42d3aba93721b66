package ariadne.chaos.service;

import static ariadne.chaos.evidence.RequestPurpose.QUORUM;
import static ariadne.chaos.evidence.RequestPurpose.RECOVERY;
import static ariadne.chaos.service.InventedEvidence.MILLI;
import static ariadne.chaos.service.InventedEvidence.request;
import static ariadne.checker.history.ReplyOutcome.DONE;
import static ariadne.checker.history.ReplyOutcome.DROPPED;
import static ariadne.checker.history.ReplyOutcome.NOT_SENT;
import static ariadne.checker.history.ReplyOutcome.NO_ANSWER;
import static ariadne.checker.history.ReplyOutcome.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only n1 and n2 are connected from 1000 to 2000 ms. */
final class QuorumTrialsTest {
  private static final QuorumIsolation TIME =
      new QuorumIsolation(List.of("n1", "n2"), 1000 * MILLI, 2000 * MILLI, true);

  private static RecordedRequest write(String node, ReplyOutcome outcome) {
    return request(QUORUM, node + " write", 1500, outcome);
  }

  /** The error of each trial; an empty one if a write was acknowledged. */
  private static Stream<String> errors(RecordedRequest... requests) {
    return RecoveryModel.trials(new RoundJournal().add(TIME).addAll(List.of(requests))).stream()
        .map(it -> it.error().orElse(""));
  }

  @ParameterizedTest
  @CsvSource({"999, 0", "1000, 1", "2000, 1", "2001, 0"})
  void onlyAWriteThatEndsInTheIsolationCounts(long millis, int trials) {
    assertThat(errors(request(QUORUM, "n1 write", millis, DONE))).hasSize(trials);
  }

  @Test
  void oneAnswerOfTheQuorumIsEnough() {
    assertThat(errors(write("n1", NO_ANSWER), write("n2", DONE))).containsExactly("");
    assertThat(errors(write("n3", DONE))).containsExactly("n3: a redirect");
  }

  @Test
  void aTimeoutOrTheFirstNodesErrorSaysMost() {
    assertThat(errors(write("n1", REJECTED), write("n2", NO_ANSWER)))
        .containsExactly("n2: NO_ANSWER");
    assertThat(errors(write("n1", REJECTED), write("n2", REJECTED)))
        .containsExactly("n1: REJECTED");
  }

  @Test
  void thereIsNoTrialIfNothingWasSentOrAnAnswerWasNotUnderstood() {
    assertThat(errors(write("n1", NOT_SENT), request(RECOVERY, "n1 write", 1500, DONE))).isEmpty();
    assertThat(errors(write("n1", NO_ANSWER), write("n2", DROPPED))).isEmpty();
  }
}
