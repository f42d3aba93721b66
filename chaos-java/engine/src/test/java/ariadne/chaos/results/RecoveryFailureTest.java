package ariadne.chaos.results;

import static ariadne.chaos.analysis.TestFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.incident.Incident;
import ariadne.chaos.incident.NodeIncidents;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.Shortfall;
import ariadne.chaos.verdict.Standing;
import ariadne.chaos.verdict.TestFinding;
import ariadne.checker.history.Op;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.FaultKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecoveryFailureTest {
  private static final List<String> NODES = List.of("n1", "n2");
  private final List<RecordedRequest> requests = new ArrayList<>();

  private void request(long second, String node, String kind, String key, boolean isAnswered) {
    ReplyOutcome outcome = isAnswered ? ReplyOutcome.DONE : ReplyOutcome.REJECTED;
    long nanos = second * SECOND;
    requests.add(
        new RecordedRequest(
            RequestPurpose.RECOVERY, kind, key, node, node, nanos, nanos + 1, outcome, ""));
  }

  /** n1 passes the readiness check, and rejects this request. */
  private static Shortfall rejects(String kind, String key) {
    ProbeAnswer failed =
        new ProbeAnswer(
            kind,
            ReplyOutcome.REJECTED,
            "no",
            Optional.of(key).filter(it -> !it.isEmpty()),
            Optional.empty(),
            Optional.empty());
    ProbeAnswer ready = new ProbeAnswer(ProbeAnswer.READINESS, ReplyOutcome.DONE, "");
    return new Shortfall(
        new NodeObservation(
            "n1", 12 * SECOND, true, true, List.of(ready, failed), NodeActivity.IDLE),
        Shortfall.NodeSymptom.REJECTS,
        Optional.of(failed));
  }

  private String described(Shortfall first) {
    RecoveryFailure failure = RecoveryFailure.of(NODES, first, requests, 10 * SECOND);
    return failure.nodes() + " " + failure.predicate();
  }

  @Test
  void aFailingKeyIsDatedAfterItsLastAnswer() {
    request(1, "n1", "cas", "3", false);
    request(2, "n2", "cas", "3", true);
    request(3, "n1", "cas", "3", false);
    request(4, "n1", "cas", "4", true);
    request(5, "n1", "write", "3", true);
    request(11, "n2", "cas", "3", false);
    assertThat(described(rejects("cas", "3")))
        .isEqualTo("[n1, n2] failed every cas of key 3 from 3.0 s on");
    request(12, "n2", "cas", "3", true);
    assertThat(described(rejects("cas", "3")))
        .isEqualTo("[n1] failed every cas of key 3 from 1.0 s on");
  }

  @Test
  void aNodeIsUnavailableOnlyIfItAnswersNothing() {
    request(9, "n1", "read", "3", true);
    request(11, "n1", ProbeAnswer.READINESS, "", true);
    request(11, "n1", "write", "", false);
    assertThat(described(rejects("write", ""))).isEqualTo("[n1, n2] stayed unavailable");
    request(11, "n2", "read", "3", true);
    assertThat(described(rejects("write", ""))).isEqualTo("[n1] stayed unavailable");
    request(11, "n1", "read", "3", true);
    assertThat(described(rejects("write", ""))).isEqualTo("[n1] failed every write from 11.0 s on");
    request(12, "n1", "write", "3", true);
    assertThat(described(rejects("write", ""))).isEqualTo("[n1] failed the lab's write");
  }

  @Test
  void theIncidentOfOneKeyIgnoresTheWritesOfOthers() {
    Incident ofKey = incident(rejects("write", "3"));
    assertThat(ofKey.sentence())
        .isEqualTo("Failed recovery: n1 still failed the write of key 3 at 12.0 s.");
    assertThat(ofKey.proof().getFirst().text()).isEqualTo("its last acknowledged write of key 3");
    assertThat(ofKey.proof().getFirst().nanos()).isEqualTo(2 * SECOND);
    assertThat(incident(rejects("write", "")).sentence())
        .contains("n1 acknowledged no write after 9.000 s, and was still unavailable");
  }

  private static Incident incident(Shortfall shortfall) {
    FindingText text =
        TestFixture.valid()
            .withInjected(NodeFaultTextTest.fault(FaultKind.KILL, "n2", 3, 4))
            .result(Path.of("store"))
            .text();
    TestFinding finding =
        new TestFinding(
            FindingType.NO_RECOVERY,
            Standing.PROVED,
            NODES,
            12 * SECOND,
            new TestFinding.ProbeBasis(shortfall, List.of(), List.of(), Optional.empty()),
            Optional.empty(),
            Optional.empty());
    List<Op> writes =
        List.of(
            Op.invoke(0, "write", 3L, 1L, 0).ok(2 * SECOND).withNode("n1"),
            Op.invoke(0, "write", 4L, 2L, 0).ok(9 * SECOND).withNode("n1"));
    return NodeIncidents.of(finding, text, writes).orElseThrow();
  }
}
