package ariadne.client;

import ariadne.kv.ExecutedRequest;
import ariadne.kv.Member;
import ariadne.kv.ResultKind;
import ariadne.kv.SingleKeyWrite;
import ariadne.receipt.Receipt;
import ariadne.receipt.ReceiptException;
import ariadne.receipt.ReceiptStatement;
import ariadne.receipt.TrustedKeys;
import ariadne.receipt.VerifierKey;
import ariadne.wire.ClientResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds receipts and trust files from the responses of members. */
final class ReceiptAssembly {
  private ReceiptAssembly() {}

  /** The client writes the statement itself, so members must have signed its request and result. */
  static ReceiptedWrite receipt(
      SingleKeyWrite write,
      ExecutedRequest executed,
      Outcome<MemberPoll.PollResult<ClientResponse.Attestation>> poll) {
    if (!(poll instanceof Outcome.Ok<MemberPoll.PollResult<ClientResponse.Attestation>> ok)) {
      return new ReceiptedWrite(executed, Optional.empty(), poll.why());
    }
    Map<ReceiptStatement, List<Receipt.NoteSignature>> signed = new HashMap<>();
    for (var response : ok.value().responses().entrySet()) {
      ClientResponse.Attestation attestation = response.getValue();
      VerifierKey key = keyOf(response.getKey(), attestation.key());
      if (key == null) {
        continue;
      }
      var statement =
          new ReceiptStatement(
              key.cluster(),
              executed.position(),
              attestation.blockHash(),
              attestation.transactionHash(),
              write,
              ResultKind.of(executed.result()));
      if (key.verifies(statement.text(), attestation.signature())) {
        signed
            .computeIfAbsent(statement, unused -> new ArrayList<>())
            .add(new Receipt.NoteSignature(key, attestation.signature()));
      }
    }
    Optional<Receipt> receipt =
        signed.entrySet().stream()
            .filter(each -> each.getValue().size() >= ok.value().quorum())
            .map(each -> new Receipt(each.getKey(), each.getValue()))
            .findAny();
    return new ReceiptedWrite(
        executed,
        receipt,
        receipt.isPresent() ? "" : "no quorum signed the same block and outcome");
  }

  static Outcome<CollectedKeys> keys(
      Outcome<MemberPoll.PollResult<ClientResponse.MemberKey>> poll) {
    if (!(poll instanceof Outcome.Ok<MemberPoll.PollResult<ClientResponse.MemberKey>> ok)) {
      return poll.withoutResult();
    }
    var result = ok.value();
    List<VerifierKey> keys = new ArrayList<>();
    for (var response : result.responses().entrySet()) {
      VerifierKey key = keyOf(response.getKey(), response.getValue().key());
      if (key == null) {
        return invalid("another node responded at the address of " + response.getKey().name());
      }
      keys.add(key);
    }
    try {
      TrustedKeys trusted =
          new TrustedKeys(
              keys.getFirst().cluster(), result.config().epoch(), result.quorum(), keys);
      return new Outcome.Ok<>(
          new CollectedKeys(trusted, List.copyOf(result.failures().values())), ok.node(), ok.id());
    } catch (IllegalArgumentException e) {
      return invalid("the trust file would be invalid: " + e.getMessage());
    }
  }

  private static Outcome<CollectedKeys> invalid(String why) {
    return new Outcome.Failed<>(Outcome.FailureReason.WRONG_CLUSTER, why, Optional.empty());
  }

  /** Null unless the text is a key with this member's name. */
  private static VerifierKey keyOf(Member member, String text) {
    try {
      VerifierKey key = VerifierKey.parse(text);
      return key.name().equals(VerifierKey.nameOf(key.cluster(), member)) ? key : null;
    } catch (ReceiptException e) {
      return null;
    }
  }
}
