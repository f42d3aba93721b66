package ariadne.chaos.service;

import static ariadne.chaos.service.InventedEvidence.MILLI;
import static ariadne.chaos.service.InventedEvidence.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.Op;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.kinds.NodeRoles.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes get writes for a minute, and a fault lasts 5 s at most. Times are milliseconds. */
final class ClusterOutagesTest {
  private static final long END = 60_000;

  private final List<TimeSpan> outages = new ArrayList<>();
  private final List<InjectedFault> faults = new ArrayList<>();
  private final List<NodeRun> runs = new ArrayList<>();
  private final List<TimeSpan> stalls = new ArrayList<>();

  private long recoveredMillis = END;
  private long faultMillis = 5000;

  private static TimeSpan span(long from, long to) {
    return new TimeSpan(from * MILLI, to * MILLI);
  }

  private void process(String node, long start, long listening, long end, RunEnd how) {
    runs.add(
        new NodeRun(
            node,
            start * MILLI,
            Optional.of(listening * MILLI),
            Optional.empty(),
            end * MILLI,
            how,
            Optional.empty(),
            "",
            List.of(),
            Optional.empty(),
            Optional.empty()));
  }

  private void kill(String node, long from, long to, long listening) {
    faults.add(InventedEvidence.fault(FaultKind.KILL, node, from, to));
    process(node, -1000, -500, from, RunEnd.KILLED_BY_LAB);
    process(node, to, listening, END, RunEnd.STILL_RUNNING);
  }

  /** The kill of n1 begins an outage, and the restart of n3 ends it. */
  private void deadlock(long cureMillis, long answerMillis) {
    kill("n1", 1000, 2000, 2100);
    kill("n3", cureMillis, cureMillis + 500, cureMillis + 600);
    outages.add(span(1000, answerMillis));
  }

  private Optional<NodeOutage> cured() {
    List<Op> ops = new ArrayList<>();
    for (long time = 0; time < END; time += 20) {
      Op write = Op.invoke(time / 20 % 3, "write", 1L, time, time * MILLI);
      TimeSpan at = span(time, time + 1);
      ops.add(write);
      ops.add(
          outages.stream().anyMatch(it -> it.contains(at))
              ? write.fail("no leader", at.endNanos())
              : write.ok(at.endNanos()));
    }
    QuorumTimes quorum =
        new QuorumTimes(
            NodeRoles.ofEqual(NODES),
            NodeRole::majority,
            faults,
            runs,
            END * MILLI,
            new TimeScale(0, 0));
    return new ClusterOutages(
            quorum, new FaultWindows(faults), new LabDelays(stalls), runs, faultMillis * MILLI)
        .cured(ops, NODES, recoveredMillis * MILLI);
  }

  @Test
  void aDeadlockLastsUntilTheRestartThatCuresIt() {
    deadlock(13_000, 13_700);
    assertThat(cured().orElseThrow())
        .extracting(NodeOutage::fromNanos, NodeOutage::toNanos)
        .containsExactly(1000 * MILLI, 13_000 * MILLI);
    assertThat(cured().orElseThrow().nodes()).containsExactly("n3", "n1", "n2");
  }

  @ParameterizedTest
  @CsvSource({"7100, 7800, true", "6900, 7600, false", "13000, 21000, true", "13000, 22000, false"})
  void itNeedsTwoUndisturbedSecondsAndAnAnswerInLessTimeAfterTheRestart(
      long cure, long answer, boolean isFound) {
    deadlock(cure, answer);
    assertThat(cured().isPresent()).isEqualTo(isFound);
  }

  @ParameterizedTest
  @CsvSource({"11000, true", "12500, false"})
  void itMustOutlastTheOtherFailovers(long failoverMillis, boolean isFound) {
    deadlock(13_000, 13_700);
    outages.add(span(30_000, 30_000 + failoverMillis));
    assertThat(cured().isPresent()).isEqualTo(isFound);
  }

  /** The same record fits a deadlock that the kill cured, followed by a failover of 8 s. */
  @ParameterizedTest
  @CsvSource({"5000, false, true", "20000, false, false", "5000, true, false"})
  void aSlowFailoverWithAKillInItIsSuspectedUnlessDeclaredOrRepeated(
      long fault, boolean isRepeated, boolean isFound) {
    faultMillis = fault;
    kill("n1", 1000, 2000, 2100);
    kill("n3", 13_000, 13_500, 13_600);
    outages.add(span(1000, 21_000));
    if (isRepeated) {
      outages.add(span(30_000, 50_000));
    }
    assertThat(cured().isPresent()).isEqualTo(isFound);
  }

  @ParameterizedTest
  @CsvSource({"4500, false", "5500, true"})
  void itMustOutlastAFault(long lengthMillis, boolean isFound) {
    outages.add(span(13_000 - lengthMillis, 13_700));
    kill("n3", 13_000, 13_500, 13_600);
    assertThat(cured().isPresent()).isEqualTo(isFound);
  }

  @ParameterizedTest
  @CsvSource({"13500, 13600", "2000, 13600"})
  void aStoreWithoutFailoverMayWaitUntilItsPrimaryListens(long start, long listening) {
    kill("n1", 1000, start, listening);
    kill("n3", 13_000, 13_500, 13_600);
    outages.add(span(1000, 13_700));
    assertThat(cured()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"61000, true", "75000, false"})
  void theRecoveryEndsAnOutageThatOutlastsTheWorkload(long recovered, boolean isFound) {
    recoveredMillis = recovered;
    outages.add(span(50_000, END));
    kill("n3", 59_000, 59_500, 59_600);
    assertThat(cured().isPresent()).isEqualTo(isFound);
  }

  @Test
  void aStallOfTheLabIsNoPartOfIt() {
    deadlock(13_000, 13_700);
    stalls.add(span(4000, 12_000));
    assertThat(cured()).isEmpty();
  }
}
