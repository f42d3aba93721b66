package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.ProbeDuty;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** See {@link Scenario#probed} for the notation. Every error has the same text. */
final class RecoveryRulesTest {
  private static final String DEAD_N3 = "12+ 13-w 23- 13-wf";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # before | after      | restarted | after that | verdict
          ++ ++ ++ | ++ ++ ++   |    |            | valid
          ++ -- -- | ++ -- --   |    |            | valid
          ++ ++    | ++ ++ --   |    |            | valid
          ++ ++ ++ | -+ -+ ++   | n2 | ++ ++ ++   | unknown; suspected needs-restart n2
          ++ ++ ++ | ++ -+ ++   | n2 | ++ busy ++ | unknown; suspected slow-recovery n2
          ++ -+ -+ | -+ -+ ++   |    |            | valid
          ++ ?+ ?+ | ?+ ++ ?+   |    |            | valid
          -+ -+ -+ | -+ -+ -+   |    |            | valid
          ++ ++ ++ | ++ -+ ++   | n2 | ++ -+ ++   | invalid; proved no-recovery n2
          ++ -- -- | ++ ?? --   | n2 | ++ ?? --   | invalid; proved no-recovery n2
          -+ ++ -+ | -+ -+ -+   | n1 n2 n3 | -+ -+ -+ | invalid; proved no-recovery n2 n1 n3
          ++ ++ ++ | -- deaf -- | n2 | -- deaf -- | invalid; proved no-recovery n2
          ++ ++ ++ | ++ ?? ++   | n2 | ++ down ++ | invalid; proved fails-to-start n2
          ++ ++ ++ | down -- busy |  |            | invalid; proved fails-to-start n1
          ++ ++ ++ | ++ -+ ++   | n2 | ++ ++ ++   | unknown; suspected needs-restart n2
          ++ ++ ++ | -- deaf -- | n2 | ++ ++ ++   | unknown; suspected needs-restart n2
          ++ ++ ++ | ++ -+ ++   |    |            | unknown; suspected slow-recovery n2
          ++ ++ ++ | busy -- -- |    |            | unknown; suspected slow-recovery n1
          ++ ++ ++ | ++ ++ __   |    |            | unknown; suspected slow-recovery n3
          """)
  void nodesAreComparedWithThemselvesBeforeTheFaults(
      String before, String after, String restarted, String afterRestart, String verdict) {
    Scenario scenario = new Scenario().fault(FaultKind.PAUSE, "n2", 10, 12).probed(before, after);
    if (restarted != null) {
      scenario.restarted(restarted, afterRestart);
    }
    assertThat(scenario.verdict()).startsWith(verdict).matches("[^;]*(;[^;]*)?");
  }

  /** One node for each sign: + passes the probe, and - rejects it. */
  private static List<NodeObservation> probed(String operation, String signs) {
    List<NodeObservation> nodes = new ArrayList<>();
    for (int i = 0; i < signs.length(); i++) {
      ReplyOutcome outcome = signs.charAt(i) == '+' ? ReplyOutcome.DONE : ReplyOutcome.REJECTED;
      nodes.add(
          new NodeObservation(
              "n" + (i + 1),
              0,
              true,
              true,
              List.of(new ProbeAnswer(operation, outcome, "")),
              NodeActivity.IDLE));
    }
    return nodes;
  }

  @Test
  void someNodeMustPassTheProbeOfAKey() {
    Baseline baseline = new Baseline(probed("write", "+++"), Contract.NONE);

    assertThat(baseline.shortfalls(probed("write of key 7", "-+-"))).isEmpty();
    assertThat(baseline.shortfalls(probed("write of key 7", "---"))).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"CORRUPTION, '', true", "POWER, all, true", "POWER, '', false", "KILL, all, false"})
  void onlyDamageExcusesAnUnavailableKey(FaultKind kind, String mayLose, boolean isExcused) {
    ProbeAnswer lost =
        new ProbeAnswer(
            "write",
            ReplyOutcome.REJECTED,
            "",
            Optional.of("7"),
            Optional.of(ProbeDuty.OF_EACH_NODE),
            Optional.empty());
    List<NodeObservation> nodes = probed("write", "++");
    var fault = new InjectedFault(kind, List.of("n1"), 1, 2, "", "", List.of());
    Baseline baseline = new Baseline(nodes, Contract.of(Map.of("may-lose", mayLose)));
    List<NodeObservation> after = nodes.stream().map(it -> it.withAnswers(List.of(lost))).toList();

    assertThat(new ClusterHealth(baseline, after, List.of(fault)).isAcceptable())
        .isEqualTo(isExcused);
  }

  @Test
  void aNodeThatLostItsRoleIsNamedUnlessItFails() {
    Baseline baseline = new Baseline(probed("write", "-++"), Contract.NONE);

    assertThat(baseline.lostRoles(probed("write", "-+-")))
        .extracting(Shortfall::node)
        .containsExactly("n3");
    assertThat(baseline.lostRoles(probed("write", "---"))).isEmpty();
  }

  @Test
  void aProbeThatWasNotSentShowsNoLostRole() {
    RecoveryEvidence probes =
        new Scenario().probed("_+ ++ ++", "++ _+ -+").file().evidence().recovery();

    assertThat(new Baseline(probes.baseline(), Contract.NONE).lostRoles(probes.afterFaults()))
        .extracting(Shortfall::node)
        .containsExactly("n3");
  }

  private static Scenario withCorruptedNode(String after) {
    return new Scenario().fault(FaultKind.CORRUPTION, "n3", 10, 11).probed("++ ++ ++", after);
  }

  @Test
  void aQuorumIsAssumedOnlyIfItIsDeclaredOrObserved() {
    assertThat(withCorruptedNode("++ ++ down").verdict())
        .isEqualTo("valid; allowed rejects-damaged-data n3");
    assertThat(withCorruptedNode("-- -- down").verdict())
        .startsWith("unknown; suspected no-quorum n1 n2 quorum=all;");
    assertThat(withCorruptedNode("down down down").verdict())
        .startsWith("unknown; suspected no-quorum n1 n2");
    assertThat(withCorruptedNode("-- -- down").declaring("quorum", "3").verdict())
        .startsWith("valid; allowed no-quorum n1 n2 quorum=3;");
    assertThat(
            withCorruptedNode("-- -- down")
                .declaring("quorum", "majority")
                .restarted("n1 n2", "-- -- down")
                .verdict())
        .startsWith("invalid; proved no-recovery n1 n2;");
    assertThat(withCorruptedNode("++ -- down").restarted("n2", "++ -- down").verdict())
        .startsWith("invalid; proved no-recovery n2;");
  }

  private static Scenario curedByARestart(double lastWrite) {
    return new Scenario()
        .diskError(10, 10.5, 12)
        .running("n1", lastWrite)
        .probed("++ ++ ++", "-+ ++ ++")
        .restarted("n1", "++ ++ ++");
  }

  @Test
  void aNeedForARestartCanBeDeclaredForTheFaultThatCausesIt() {
    assertThat(curedByARestart(10.4).declaring("needs-restart", "disk").verdict())
        .isEqualTo("valid; allowed needs-restart n1 needs-restart=disk");
    assertThat(curedByARestart(10.4).declaring("needs-restart", "kill").verdict())
        .isEqualTo("unknown; suspected needs-restart n1 needs-restart=kill,disk");
    assertThat(
            curedByARestart(40)
                .fault(FaultKind.PAUSE, "n1", 40, 42)
                .declaring("needs-restart", "disk")
                .verdict())
        .isEqualTo("unknown; suspected needs-restart n1 needs-restart=pause,disk");
  }

  @Test
  void aStallIsProvedWithoutAnyFaultOrIfRestartsAreRuledOut() {
    assertThat(new Scenario().probed("++ ++ ++", "?? ++ ++").restarted("n1", "++ ++ ++").verdict())
        .isEqualTo("invalid; proved needs-restart n1");
    assertThat(
            new Scenario()
                .declaring("needs-restart", "never")
                .probed("++ ++ ++", "?? ++ ++")
                .verdict())
        .isEqualTo("invalid; proved no-recovery n1");
  }

  private static Scenario failsToStartAfterAPowerCut(int code) {
    return new Scenario()
        .fault(FaultKind.POWER, "n1", 10, 11)
        .exit(code, 11, -1, 12)
        .exit(code, 100, -1, 101)
        .probed("++ ++ ++", "down ++ ++");
  }

  @Test
  void theFaultThatIsNamedIsTheOneAtWhichTheNodeStoppedWorking() {
    Scenario stuck =
        curedByARestart(10.4).fault(FaultKind.POWER, "n1", 20, 21).restarted("n1", "-+ ++ ++");
    assertThat(stuck.sentence()).startsWith("n1 did not recover after its disk failed, even after");
  }

  @Test
  void aDiskThatWasOnlySlowIsNotNamedBeforeACut() {
    Scenario stuck =
        new Scenario()
            .running("n1", 20)
            .fault(FaultKind.PARTITION, "n1", 20.5, 23)
            .fault(FaultKind.DISK, "n1", 26, 27)
            .probed("++ ++ ++", "-+ ++ ++")
            .restarted("n1", "-+ ++ ++");
    assertThat(stuck.sentence()).startsWith("n1 did not recover after a partition");
    assertThat(stuck.fault(FaultKind.KILL, "n1", 28, 29).sentence()).contains("after a kill");
    assertThat(stuck.diskError(30, 30.5, 31).sentence()).contains("after its disk failed");
  }

  @Test
  void oneFindingStandsForAllFailedStarts() {
    assertThat(failsToStartAfterAPowerCut(1).verdict())
        .isEqualTo("invalid; proved fails-to-start n1");
    assertThat(failsToStartAfterAPowerCut(1).sentence())
        .isEqualTo(
            "n1 did not start again after a power: it exited with code 1 at each start. Its log"
                + " says: last words.");
    assertThat(failsToStartAfterAPowerCut(1).declaring("may-lose", "all").verdict())
        .isEqualTo("valid; allowed fails-to-start n1 may-lose=all");
    assertThat(failsToStartAfterAPowerCut(1).declaring("may-lose", "all together").verdict())
        .startsWith("invalid");
    assertThat(failsToStartAfterAPowerCut(137).verdict())
        .startsWith("unknown; suspected outside-kill n1");
  }

  @Test
  void aLimitedLossExcusesNoFailedStart() {
    assertThat(failsToStartAfterAPowerCut(1).declaring("may-lose", "3").verdict())
        .isEqualTo("invalid; proved fails-to-start n1");
  }

  @Test
  void aSlowNodeAndADamagedNodeTogetherCostTheQuorum() {
    assertThat(withCorruptedNode("-- busy down").declaring("quorum", "majority").verdict())
        .contains("allowed no-quorum n1");
  }

  @Test
  void aStallDuringAFaultOfAnotherNodeIsNotExcusedByAnOlderFault() {
    Scenario scenario = curedByARestart(40).fault(FaultKind.PAUSE, "n2", 40, 42);
    assertThat(scenario.declaring("needs-restart", "disk").verdict()).startsWith("unknown");
  }

  /** The first fault hits n1 and ends at second 11; the second ends at second 21. */
  @ParameterizedTest
  @CsvSource({
    "KILL, POWER, n1, 5, POWER, POWER",
    "PAUSE, KILL, n1, 5, KILL, KILL",
    "CLOCK, PAUSE, n1, 5, PAUSE, PAUSE",
    "CLOCK, PARTITION, n1, 5, PARTITION, PARTITION",
    "PAUSE, POWER, n2, 5, PAUSE, PAUSE",
    "POWER, PAUSE, n1, 11, POWER, POWER",
    "POWER, PAUSE, n1, 15, PAUSE, PAUSE",
    "POWER, PAUSE, n1, 22, POWER, PAUSE"
  })
  void theHardestFaultSinceANodeLastWorkedIsBlamed(
      FaultKind first,
      FaultKind second,
      String node,
      int lastWrite,
      FaultKind forRecovery,
      FaultKind forStall) {
    Evidence evidence =
        new Scenario()
            .fault(first, "n1", 10, 11)
            .fault(second, node, 20, 21)
            .running("n1", lastWrite)
            .file()
            .evidence();
    FaultWindows windows = new FaultWindows(evidence.faults());
    assertThat(windows.lastBlow(evidence.runs()).orElseThrow().kind()).isEqualTo(forRecovery);
    assertThat(windows.ofStall(evidence.runs().getFirst(), Scenario.nanos(99)).getFirst().kind())
        .isEqualTo(forStall);
  }

  @Test
  void aRemovedNodeAndOneThatMayLoseEverythingNeedNotRecover() {
    Scenario removed = new Scenario().fault(FaultKind.MEMBERSHIP, "n1", 10, 11);
    assertThat(removed.probed("++ ++ ++", "down ++ ++").verdict()).startsWith("valid; allowed");
    Scenario cut = new Scenario().fault(FaultKind.POWER, "n1", 10, 11).declaring("may-lose", "all");
    assertThat(cut.probed("++ ++ ++", "-- ++ ++").verdict())
        .isEqualTo("valid; allowed no-recovery n1 may-lose=all");
  }

  @Test
  void theLabsOwnKillDoesNotExplainANodeThatStaysDown() {
    assertThat(new Scenario().killedByTheLab().probed("++ ++ ++", "down ++ ++").verdict())
        .isEqualTo("invalid; proved fails-to-start n1");
  }

  @Test
  void anOperationThatWasNeverProbedBeforeIsNotExpected() {
    assertThat(new Scenario().probed("deaf deaf deaf", "-- -- --").verdict()).isEqualTo("valid");
  }

  @Test
  void aNodeWithoutAProcessIsDownWhateverElseWasObserved() {
    var gone = new NodeObservation("n1", 0, false, true, List.of(), new NodeActivity(0.9, 0, ""));
    var health =
        new ClusterHealth(new Baseline(List.of(), Contract.NONE), List.of(gone), List.of());
    assertThat(health.down()).hasSize(1);
    assertThat(health.inconclusive()).isEmpty();
    assertThat(health.stuck()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"++ -- ++, 1", "down -- ++, 0", "busy -- --, 0"})
  void aRestartIsTriedOnlyIfNoOtherNodeExplainsTheStall(String probes, int restarts) {
    var recovery = new Scenario().probed("++ ++ ++", probes).file().evidence().recovery();
    var health =
        new ClusterHealth(
            new Baseline(recovery.baseline(), Contract.NONE), recovery.last(), List.of());
    assertThat(health.worthRestarting()).hasSize(restarts);
  }

  @ParameterizedTest
  @CsvSource({
    DEAD_N3 + ", invalid; proved dead-replica n3",
    "12+ 13+, valid",
    "23-wf 12+ 13+, valid",
    "12+ 23- 13-f, valid",
    "12+ 23- 13-w, valid",
    "12-wf 13-w 23-w, valid"
  })
  void aReplicaIsDeadIfOnlyItsQuorumsFailAndOneHadWorked(String quorums, String verdict) {
    assertThat(new Scenario().quorums(quorums).verdict()).isEqualTo(verdict);
  }

  @Test
  void onlyADiskErrorOfItsOwnProcessExcusesADeadReplica() {
    String deadN1 = "23+ 13-w 12- 13-wf";

    assertThat(new Scenario().running("n1", 99).diskError(10, 11, 12).quorums(deadN1).verdict())
        .isEqualTo("valid");
    assertThat(new Scenario().running("n1", 99).diskError(10, 11, 12).quorums(DEAD_N3).verdict())
        .isEqualTo("invalid; proved dead-replica n3");
  }

  @Test
  void aDeadReplicaIsNamedUnlessItHasAnExcuse() {
    Scenario cut = new Scenario().fault(FaultKind.PARTITION, "n3", 20, 25).quorums(DEAD_N3);

    assertThat(cut.sentence())
        .startsWith("n3 did not recover as a replica. The quorum of n1 and n3");
    assertThat(cut.declaring("needs-restart", "partition").verdict())
        .isEqualTo("valid; allowed dead-replica n3 needs-restart=partition");
    assertThat(new Scenario().fault(FaultKind.CORRUPTION, "n3", 20, 21).quorums(DEAD_N3).verdict())
        .isEqualTo("valid");
    assertThat(new Scenario().quorums(DEAD_N3).exit(137, 180).verdict())
        .isEqualTo("unknown; suspected outside-kill n1");
  }
}
