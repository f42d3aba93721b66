package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.FaultSpan;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.FaultKind;
import ariadne.faults.Grudge;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault begins at 10, holds from 12, is healed from 20, and has ended at 22. */
final class QuorumWritesTest {
  private static InjectedFault fault(FaultKind kind, String target) {
    List<FaultSpan> spans =
        kind != FaultKind.PARTITION
            ? List.of(FaultSpan.ofNode(target, 10, 22))
            : Grudge.parse(List.of(target.split(" "))).cuts().stream()
                .map(it -> new FaultSpan(it.from(), Optional.of(it.to()), 12, 22, false))
                .toList();
    return new InjectedFault(
        kind,
        List.of(),
        10,
        22,
        "",
        "",
        List.of(),
        Optional.of(12L),
        Optional.of(spans),
        Optional.of(20L));
  }

  private static Optional<QuorumTrial> trial(
      List<InjectedFault> faults,
      List<RecordedRequest> history,
      String responder,
      ReplyOutcome outcome) {
    return new QuorumWrites(TestFixture.NODES, faults, history)
        .trial(
            new QuorumTrial.QuorumIsolation(List.of("n1", "n3"), 50, 60, true),
            List.of(
                new RecordedRequest(
                    RequestPurpose.QUORUM, "write", "1", "n1", responder, 51, 52, outcome, "")));
  }

  @ParameterizedTest
  @CsvSource({
    "PARTITION, n2 / n1 n3, write, 1, n1, 12, 20, true",
    "PAUSE, n2, write, 1, n3, 13, 14, true",
    "KILL, n2, write, 1, n1, 13, 14, true",
    "KILL, n2, write, 1, n1, 11, 14, false",
    "PARTITION, n2 / n1 n3, write, 1, n1, 13, 21, false",
    "PARTITION, n2 / n1 n3, write, 2, n1, 13, 14, false",
    "PARTITION, n2 / n1 n3, read, 1, n1, 13, 14, false",
    "PARTITION, n2 / n1 n3, write, 1, n2, 13, 14, false",
    "PARTITION, n2-n1, write, 1, n1, 13, 14, false",
    "PAUSE, n3, write, 1, n1, 13, 14, false",
    "CLOCK, n2, write, 1, n1, 13, 14, false"
  })
  void aQuorumHasWorkedIfItAloneAcknowledgedTheSameWrite(
      FaultKind kind,
      String target,
      String f,
      String key,
      String node,
      long from,
      long to,
      boolean hasWorked) {
    RecordedRequest earlier =
        new RecordedRequest(
            RequestPurpose.WORKLOAD, f, key, "n1", node, from, to, ReplyOutcome.DONE, "");

    QuorumTrial trial =
        trial(List.of(fault(kind, target)), List.of(earlier), "n1", ReplyOutcome.REJECTED)
            .orElseThrow();

    assertThat(trial.workedNanos().isPresent()).isEqualTo(hasWorked);
  }

  @ParameterizedTest
  @CsvSource({"PARTITION, n3 / n1 n2, false", "PAUSE, n3, false", "KILL, n3, true"})
  void aKillIsNoPrecedentForSilence(FaultKind other, String target, boolean hasWorked) {
    List<InjectedFault> faults = List.of(fault(FaultKind.KILL, "n2"), fault(other, target));
    RecordedRequest earlier =
        new RecordedRequest(
            RequestPurpose.WORKLOAD, "write", "1", "n1", "n1", 13, 14, ReplyOutcome.DONE, "");

    assertThat(trial(faults, List.of(earlier), "n1", ReplyOutcome.NO_ANSWER))
        .map(it -> it.workedNanos().isPresent())
        .contains(hasWorked);
  }

  @ParameterizedTest
  @CsvSource({
    "n3, DONE, false",
    "n2, DONE, true",
    "n1, NO_ANSWER, true",
    "n1, DROPPED,",
    "n1, NOT_SENT,"
  })
  void onlyAClearOutcomeCounts(String responder, ReplyOutcome outcome, Boolean hasFailed) {
    assertThat(trial(List.of(), List.of(), responder, outcome).map(QuorumTrial::hasFailed))
        .isEqualTo(Optional.ofNullable(hasFailed));
  }
}
