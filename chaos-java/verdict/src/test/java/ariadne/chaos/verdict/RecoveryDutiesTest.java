package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three nodes and three keys. The workload sends a cas every 10 ms, a fault holds from second 10 to
 * 11, and the lab probes from second 20.
 */
final class RecoveryDutiesTest {
  private static final List<String> NODES = Scenario.NODES;
  private static final List<String> KEYS = List.of("0", "1", "2");
  private static final BiPredicate<String, String> ALL = (node, key) -> true;
  private static final BiPredicate<String, String> SHARDS =
      (node, key) -> NODES.indexOf(node) == KEYS.indexOf(key);
  private static final BiPredicate<String, String> LACKS_KEY = (node, key) -> !key.equals("1");

  private final List<RecordedRequest> history = new ArrayList<>();
  private FaultKind kind = FaultKind.KILL;
  private Contract contract = Contract.NONE;
  private int probes = 2;
  private boolean answersReads;

  private static BiPredicate<String, String> only(String... nodes) {
    return (node, key) -> List.of(nodes).contains(node);
  }

  private static RecordedRequest cas(
      RequestPurpose purpose, int number, double second, BiPredicate<String, String> serves) {
    String node = NODES.get(number % 3);
    String key = KEYS.get(number / 3 % 3);
    long nanos = Scenario.nanos(second);
    ReplyOutcome outcome = serves.test(node, key) ? ReplyOutcome.DONE : ReplyOutcome.REJECTED;
    return new RecordedRequest(purpose, "cas", key, node, node, nanos, nanos + 1, outcome, "");
  }

  private RecoveryDutiesTest workUntil(int second, BiPredicate<String, String> serves) {
    while (history.size() < 100 * second) {
      history.add(cas(RequestPurpose.WORKLOAD, history.size(), history.size() / 100.0, serves));
    }
    return this;
  }

  private ClusterHealth thenProbe(BiPredicate<String, String> serves) {
    List<NodeObservation> nodes =
        NODES.stream()
            .map(
                node ->
                    new NodeObservation(
                        node, Scenario.nanos(30), true, true, List.of(), NodeActivity.IDLE))
            .toList();
    List<InjectedFault> faults =
        List.of(
            new InjectedFault(
                kind, List.of("n3"), Scenario.nanos(10), Scenario.nanos(11), "", "", List.of()));
    RecoveryDuties duties =
        new RecoveryDuties(
            NODES, new Baseline(nodes, contract), history, faults, Scenario.nanos(20));
    List<RecordedRequest> late =
        IntStream.range(0, 9 * probes)
            .mapToObj(i -> cas(RequestPurpose.RECOVERY, i, 20 + i / 100.0, serves))
            .toList();
    if (answersReads) {
      long nanos = Scenario.nanos(25);
      RecordedRequest read =
          new RecordedRequest(
              RequestPurpose.FINAL_READ,
              "read",
              "1",
              "n1",
              "n1",
              nanos,
              nanos,
              ReplyOutcome.DONE,
              "");
      late = Stream.concat(late.stream(), Stream.of(read)).toList();
    }
    RecoveryEvidence observed =
        new RecoveryEvidence(nodes, Scenario.nanos(20), nodes, List.of(), List.of());
    return duties.health(duties.evidence(observed, late).last());
  }

  private static List<String> failing(ClusterHealth health) {
    return health.shortfalls().stream().map(Shortfall::node).toList();
  }

  @Test
  void whatAllServedEachMustServe() {
    assertThat(failing(workUntil(20, ALL).thenProbe((node, key) -> !(node + key).equals("n21"))))
        .containsExactly("n2");
  }

  @Test
  void oneFailureWithoutARetryProvesNothing() {
    probes = 1;
    assertThat(failing(workUntil(20, ALL).thenProbe(only("n1")))).isEmpty();
  }

  @Test
  void aNodeThatStopsBeforeTheFirstFaultKeepsItsDuty() {
    assertThat(
            failing(workUntil(1, ALL).workUntil(20, only("n1", "n3")).thenProbe(only("n1", "n3"))))
        .containsExactly("n2");
  }

  @Test
  void leadersThatTookTurnsOweNothingEach() {
    workUntil(3, only("n1")).workUntil(6, only("n2")).workUntil(20, only("n3"));
    assertThat(failing(thenProbe(only("n1")))).isEmpty();
    assertThat(failing(thenProbe(only()))).isEqualTo(NODES);
  }

  @Test
  void shardsMayMoveButNotVanish() {
    workUntil(20, SHARDS);
    assertThat(failing(thenProbe(only("n2")))).isEmpty();
    assertThat(failing(thenProbe(SHARDS.and(LACKS_KEY)))).isEqualTo(NODES);
  }

  @Test
  void aKeyThatOneNodeNeverHeldIsNotItsDuty() {
    BiPredicate<String, String> partial = (node, key) -> !(node + key).equals("n21");
    assertThat(failing(workUntil(20, partial).thenProbe(partial))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10, true", "5, false"})
  void aLossOfDataExcusesOnlyAFailureThatBeganNoEarlier(int onset, boolean isExcused) {
    kind = FaultKind.POWER;
    contract = Contract.of(Map.of("may-lose", "all"));
    workUntil(onset, SHARDS).workUntil(20, SHARDS.and(LACKS_KEY));

    ClusterHealth health = thenProbe(SHARDS.and(LACKS_KEY));

    assertThat(failing(health)).isNotEmpty();
    assertThat(health.isAcceptable()).isEqualTo(isExcused);
  }

  @Test
  void aLossOfDataExcusesNoOtherNodeThatFailsAKeyOthersServe() {
    kind = FaultKind.POWER;
    contract = Contract.of(Map.of("may-lose", "all"));
    workUntil(20, ALL);

    assertThat(thenProbe(only("n1", "n2")).isAcceptable()).isTrue();
    assertThat(thenProbe(only("n1", "n3")).isAcceptable()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void corruptionOfAnotherNodeExcusesOnlyAKeyThatAnswersNothing(boolean isReadable) {
    kind = FaultKind.CORRUPTION;
    answersReads = isReadable;

    assertThat(workUntil(20, ALL).thenProbe(LACKS_KEY).isAcceptable()).isEqualTo(!isReadable);
  }
}
