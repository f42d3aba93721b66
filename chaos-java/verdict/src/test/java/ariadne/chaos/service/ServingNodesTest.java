package ariadne.chaos.service;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import org.junit.jupiter.api.Test;

final class ServingNodesTest {
  private final ServingNodes servers = new ServingNodes();

  private static RecordedRequest request(String node, String kind, int key, ReplyOutcome outcome) {
    return new RecordedRequest(
        RequestPurpose.WORKLOAD, kind, "k" + key, node, node, 0, 1, outcome, "");
  }

  private void answers(String node, String kind, int... keys) {
    for (int key : keys) {
      servers.add(kind, request(node, kind, key, ReplyOutcome.DONE));
    }
  }

  private void rejects(String node, String kind, int key) {
    servers.add(kind, request(node, kind, key, ReplyOutcome.REJECTED));
  }

  private boolean owes(String node, String kind, int key) {
    return servers.isExpected(kind, request(node, kind, key, ReplyOutcome.NO_ANSWER));
  }

  @Test
  void aNodeOwesTheKeysAndKindsThatItHasAnswered() {
    answers("n1", "write", 1);
    answers("n1", "read", 2);
    rejects("n1", "cas", 1);

    assertThat(owes("n1", "write", 1)).isTrue();
    assertThat(owes("n1", "write", 2)).isFalse();
    assertThat(owes("n1", "read", 1)).isFalse();
    assertThat(owes("n1", "cas", 1)).isFalse();
    assertThat(owes("n2", "write", 1)).isFalse();
    assertThat(servers.areKnown("write")).isTrue();
    assertThat(servers.areKnown("cas")).isFalse();
  }

  @Test
  void fourAnswersInARowMakeANodeOweEveryKey() {
    answers("n1", "write", 1, 2, 3);
    rejects("n1", "write", 9);
    answers("n1", "write", 1, 2, 3);
    assertThat(owes("n1", "write", 9)).isFalse();

    answers("n1", "write", 4);
    assertThat(owes("n1", "write", 9)).isTrue();
  }

  @Test
  void aFormerLeaderOwesNothing() {
    answers("n1", "read", 1);
    answers("n1", "write", 1);
    rejects("n1", "write", 1);
    assertThat(owes("n1", "write", 1)).isTrue();

    answers("n2", "write", 1);
    assertThat(owes("n1", "write", 1)).isFalse();
    assertThat(owes("n1", "read", 1)).isFalse();
  }

  @Test
  void aLeaderThatFailsAReadBesideItsReplicaStillOwesTheUpdates() {
    answers("n1", "write", 1);
    answers("n1", "read", 1, 2, 3, 4);
    answers("n2", "read", 1);
    rejects("n1", "read", 1);
    answers("n2", "read", 1);

    assertThat(owes("n1", "read", 1)).isFalse();
    assertThat(owes("n1", "write", 1)).isTrue();
  }

  @Test
  void aNodeThatAnswersAgainKeepsItsKeys() {
    answers("n1", "write", 1);
    rejects("n1", "write", 1);
    answers("n1", "write", 2);
    assertThat(owes("n1", "write", 1)).isTrue();

    rejects("n1", "write", 1);
    answers("n1", "write", 2);
    answers("n2", "write", 3);
    assertThat(owes("n1", "write", 1)).isTrue();
  }
}
