package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KindBaselineTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  /** Each word has the requests of one node: "a" was answered, and "r" rejected. */
  @ParameterizedTest
  @CsvSource({
    "a a a, true",
    "aaaa aaa ara, true",
    "aaaaar aaaaar aaaaar, true",
    "aaaaaaaaaaaa aaaaaaaaaaaa ar, false",
    "aaaaaaaaaaaa aaaaaaaaaaaa r, false",
    "aar aar aar, false",
    "aa a ara, false",
    "aaaaa rrrrr rrrrr, false"
  })
  void aRareErrorDoesNotMakeANodeAFollower(String requests, boolean isAnsweredByAll) {
    KindBaseline baseline = new KindBaseline();
    List<String> words = List.of(requests.split(" "));
    for (int i = 0; i < NODES.size(); i++) {
      for (char letter : words.get(i).toCharArray()) {
        baseline.add(request(NODES.get(i), letter == 'a'));
      }
    }

    assertThat(baseline.isUsuallyAnsweredBy(NODES)).isEqualTo(isAnsweredByAll);
  }

  private static RecordedRequest request(String node, boolean isAnswered) {
    ReplyOutcome outcome = isAnswered ? ReplyOutcome.DONE : ReplyOutcome.REJECTED;
    return new RecordedRequest(RequestPurpose.WORKLOAD, "cas", "1", node, node, 0, 1, outcome, "");
  }
}
