package ariadne.client;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.Member;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.receipt.ReceiptStatement;
import ariadne.receipt.SigningKey;
import ariadne.wire.ClientResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that respond with wrong keys or signatures count towards no quorum. */
class ReceiptAssemblyTest {
  private static final List<Member> MEMBERS =
      List.of(new Member(1, "n1", "a:1"), new Member(2, "n2", "b:1"), new Member(3, "n3", "c:1"));
  private static final SingleKeyWrite WRITE =
      new SingleKeyWrite("delete", Bytes.of(new byte[1]), null, null);
  private static final ExecutedRequest EXECUTED =
      new ExecutedRequest(new Result.Done(), new Position(2, 0), false);

  private static <T> Outcome<MemberPoll.PollResult<T>> poll(T first, T second) {
    Map<Member, T> responses = Map.of(MEMBERS.get(0), first, MEMBERS.get(1), second);
    return new Outcome.Ok<>(
        new MemberPoll.PollResult<>(ClusterConfig.first(MEMBERS), responses, Map.of()),
        "n1",
        Optional.empty());
  }

  private static ClientResponse.Attestation attestation(
      String name, String block, ResultKind outcome) {
    SigningKey key = SigningKey.generate(name);
    var statement =
        new ReceiptStatement(
            key.verifier().cluster(), EXECUTED.position(), block, "", WRITE, outcome);
    return new ClientResponse.Attestation(
        key.verifier().toString(), block, "", key.sign(statement.text()));
  }

  @ParameterizedTest
  @CsvSource({
    "c/n2/2, aa, OK, true",
    "c/n2/2, bb, OK, false",
    "c/n2/2, aa, NOT_FOUND, false",
    "c/n1/1, aa, OK, false",
    "d/n2/2, aa, OK, false"
  })
  void aQuorumMustSignTheSameStatement(
      String name, String block, ResultKind outcome, boolean receipted) {
    var poll = poll(attestation("c/n1/1", "aa", ResultKind.OK), attestation(name, block, outcome));
    ReceiptedWrite write = ReceiptAssembly.receipt(WRITE, EXECUTED, poll);
    assertThat(write.receipt().isPresent()).isEqualTo(receipted);
    assertThat(write.whyMissing().isEmpty()).isEqualTo(receipted);
  }

  private static ClientResponse.MemberKey key(String name) {
    return new ClientResponse.MemberKey(SigningKey.generate(name).verifier().toString());
  }

  @Test
  void aTrustFileHasOnlyKeysOfTheMembers() {
    var first = key("c/n1/1");
    assertThat(ReceiptAssembly.keys(poll(first, key("c/n2/2")))).isInstanceOf(Outcome.Ok.class);
    assertThat(ReceiptAssembly.keys(poll(first, first)).why()).contains("another node");
    assertThat(ReceiptAssembly.keys(poll(first, key("d/n2/2"))).why()).contains("another cluster");
  }

  private static <T> Outcome<T> failedPoll() {
    return new Outcome.Failed<>(Outcome.FailureReason.WRONG_CLUSTER, "no quorum", Optional.empty());
  }

  @Test
  void aFailedPollKeepsTheResultOfTheWrite() {
    assertThat(ReceiptAssembly.receipt(WRITE, EXECUTED, failedPoll()))
        .isEqualTo(new ReceiptedWrite(EXECUTED, Optional.empty(), "no quorum"));
    assertThat(ReceiptAssembly.keys(failedPoll()).why()).isEqualTo("no quorum");
  }
}
