package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.NodeState;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.ChainPosition;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpId;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.transactions.IsolationLevel;
import ariadne.checker.verdict.Verdict;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TestAnalyzerTest {
  private static final OpId FIRST = new OpId("s", 1);
  private static final OpId SECOND = new OpId("s", 2);
  private static final NodeChain CHAIN =
      new NodeChain(
          "n1",
          true,
          List.of(
              new NodeChain.ChainEntry(1, "a1", List.of()),
              new NodeChain.ChainEntry(2, "a2", List.of(FIRST, SECOND))));

  private final Op write = Op.invoke(1, "write", 1L, 5L, 10);
  private final Op cas = Op.invoke(1, "cas", 1L, Arrays.asList(4L, 6L), 10);
  private final Op read = Op.invoke(2, "read", 1L, null, 30);

  @Test
  void anIndeterminateOperationInTheChainGetsItsPosition() {
    TestAnalyzer.Analysis analysis =
        analyze(List.of(write, write.info("timed out", 20).withId(SECOND)), List.of());
    assertThat(analysis.indeterminateInChain()).isEqualTo(1);
    assertThat(analysis.history().ops().get(1).position()).isEqualTo(new ChainPosition(2, 1));
    assertThat(analysis.anomalies()).isEmpty();
  }

  @Test
  void anIndeterminateOperationInNoChainGetsNone() {
    TestAnalyzer.Analysis analysis =
        analyze(
            List.of(
                write,
                write.info("timed out", 20).withId(new OpId("s", 9)),
                Op.invoke(3, "write", 1L, 7L, 30),
                Op.invoke(3, "write", 1L, 7L, 30).info("client failed", 40)),
            List.of());
    assertThat(analysis.indeterminateInChain()).isZero();
    assertThat(analysis.history().ops()).allMatch(op -> op.position() == null);
  }

  @Test
  void aFailedOperationInTheChainIsAnAnomaly() {
    TestAnalyzer.Analysis analysis =
        analyze(List.of(write, write.fail("no leader", 20).withId(FIRST)), List.of());
    assertThat(analysis.anomalies())
        .containsExactly(
            "Operation [s 1] failed, so it must not take effect;"
                + " yet it is in the chain at [2 0].");
  }

  @Test
  void aCasWithAMismatchMayBeInTheChain() {
    TestAnalyzer.Analysis analysis =
        analyze(
            List.of(
                write,
                write.ok(20).withId(FIRST).withPosition(new ChainPosition(2, 0)),
                cas,
                cas.failedCas(5L, 40).withId(SECOND).withPosition(new ChainPosition(2, 1)),
                read,
                read.ok(5L, 50).withPosition(ChainPosition.read(2))),
            List.of());
    assertThat(analysis.anomalies()).isEmpty();
    assertThat(analysis.report().failures()).isEmpty();
    assertThat(analysis.report().linearizability()).isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void anAcknowledgedWriteInNoChainIsLost() {
    TestAnalyzer.Analysis analysis =
        analyze(
            List.of(
                write, write.ok(20).withId(new OpId("s", 9)).withPosition(new ChainPosition(2, 2))),
            List.of());
    assertThat(analysis.report().lostWrites()).isNotEmpty();
    assertThat(analysis.report().verdict()).isInstanceOf(Verdict.Invalid.class);
  }

  @Test
  void aPromiseThatGoesBackIsAnAnomaly() {
    assertThat(
            analyze(
                    List.of(),
                    List.of(
                        state("n1", "0.9.1", 5),
                        state("n2", "0.3.2", 5),
                        state("n1", "0.10.1", 5),
                        state("n1", "0.9.3", 6)))
                .anomalies())
        .containsExactly("The promise of n1 went back from 0.10.1 to 0.9.3.");
  }

  @Test
  void aDecidedHeightThatGoesBackIsAnAnomaly() {
    assertThat(
            analyze(
                    List.of(),
                    List.of(
                        state("n1", "0.1.1", 12),
                        state("n2", "0.1.1", 3),
                        state("n1", "1.0.1", 11)))
                .anomalies())
        .containsExactly("The decided height of n1 went back from 12 to 11.");
  }

  /** Found with seed 7: all nodes were killed, and had to learn again what is decided. */
  @Test
  void aRestartMayLowerTheDecidedHeightButNotThePromise() {
    assertThat(
            analyze(
                    List.of(),
                    List.of(state("n1", 77, "0.5.3", 1293), state("n1", 78, "0.5.3", 1266)))
                .anomalies())
        .isEmpty();
    assertThat(
            analyze(
                    List.of(),
                    List.of(state("n1", 77, "0.5.3", 1293), state("n1", 78, "0.4.3", 1293)))
                .anomalies())
        .hasSize(1);
  }

  @Test
  void nodesMayHaveDifferentHeightsAndBallots() {
    assertThat(
            analyze(
                    List.of(),
                    List.of(
                        state("n1", "0.9.1", 12),
                        state("n2", "0.1.1", 3),
                        state("n1", "0.9.1", 12),
                        state("n2", "1.0.0", 4)))
                .anomalies())
        .isEmpty();
  }

  @Test
  void aReplacedNodeMayStartFromZero() {
    NodeState lost = state("n1", "0.9.1", 12);
    NodeState empty = new NodeState("n1", 6, 0, 0, NodeState.NO_BALLOT, "0.0.0", 0, 0, "t", "s", 0);
    assertThat(analyze(List.of(), List.of(lost, empty)).anomalies()).isEmpty();
  }

  private static TestAnalyzer.Analysis analyze(List<Op> ops, List<NodeState> samples) {
    return TestAnalyzer.analyze(
        ops,
        SequentialModel.CAS_REGISTER,
        List.of(CHAIN),
        samples,
        IsolationLevel.STRICT_SERIALIZABLE);
  }

  private static NodeState state(String node, String promised, long decided) {
    return state(node, 77, promised, decided);
  }

  private static NodeState state(String node, long process, String promised, long decided) {
    return new NodeState(
        node, 1, process, 0, NodeState.NO_BALLOT, promised, decided, decided, "t", "s", 0);
  }
}
