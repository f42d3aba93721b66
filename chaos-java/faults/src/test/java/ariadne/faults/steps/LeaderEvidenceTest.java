package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.Nodes;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.LeaderFinding.LeaderSign;
import ariadne.faults.steps.LeaderFinding.Succession;
import ariadne.faults.steps.ModelCluster.ModelStore;
import ariadne.faults.steps.ModelCluster.SeenStep;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the default pace says about leaders with what a model cluster really did. */
final class LeaderEvidenceTest {
  private TestLength length = new TestLength(60_000, true);
  private boolean hasFixedPrimary;
  private Consumer<StepPlayer> before = it -> {};
  private ClassicPace pace;
  private StepPlayer player;

  private void play(ModelCluster cluster, int nodes) {
    var limits =
        new FaultLimits(
            nodes, false, NemesisChoice.parse("partition,kill,pause,clock,power,disk:slow"));
    var settings =
        new PaceSettings(
            1, limits, FaultTiming.STANDARD, Nodes.named(nodes), length, hasFixedPrimary, Set.of());
    pace = new ClassicPace(settings, Optional.of(new FailoverMoves(settings, false)));
    player = new StepPlayer(settings, pace, (from, to) -> 0);
    before.accept(player);
    cluster.run(player, length::endMillis);
  }

  private FailoverCounts counts() {
    return player.counts(length.endMillis());
  }

  private List<ScenarioResult> happened() {
    return pace.results(player).stream()
        .filter(it -> it.outcome() == ScenarioOutcome.HAPPENED)
        .toList();
  }

  private List<ScenarioResult> missing(ScenarioDemand demand) {
    return demand.missing(pace.results(player), counts().succession());
  }

  private void assertAllHitTheLeader(ModelCluster cluster) {
    for (ScenarioResult scenario : happened()) {
      assertThat(cluster.steps)
          .as(scenario.name())
          .filteredOn(it -> scenario.includes(it.millis()))
          .anyMatch(it -> it.step().victims().contains(it.leader()));
    }
    assertThat(counts().failovers()).isBetween(1, cluster.leaderChanges);
  }

  @ParameterizedTest
  @CsvSource({
    "3, false, false, WRITES",
    "5, false, true, WRITES",
    "3, true, false, STALLS",
    "5, true, false, STALLS",
    "3, true, true, STALLS",
    "5, true, true, STALLS",
    "7, true, true, STALLS"
  })
  void theNeededScenariosHitTheLeaderWhoeverSendsMost(
      int nodes, boolean forwards, boolean hasLoudFollower, LeaderSign sign) {
    ModelCluster cluster = new ModelCluster(nodes, ModelStore.ELECTS);
    cluster.forwards = forwards;
    cluster.hasLoudFollower = hasLoudFollower;
    play(cluster, nodes);

    assertThat(counts().leaders().orElseThrow().sign()).isEqualTo(sign);
    assertThat(counts().succession()).isEqualTo(Succession.FAILS_OVER);
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
    assertAllHitTheLeader(cluster);
  }

  @Test
  void aScenarioThatMissesTheLeaderIsPlayedAgain() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.forwards = true;
    cluster.hasLoudFollower = true;
    play(cluster, 5);

    assertThat(pace.results(player))
        .filteredOn(it -> it.name().equals("alone"))
        .extracting(ScenarioResult::outcome)
        .contains(ScenarioOutcome.MISSED_LEADER)
        .endsWith(ScenarioOutcome.HAPPENED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"LEADERLESS", "EVICTS", "NEEDS_ALL"})
  void aStoreWithoutOneLeaderHasNoFailoversAndOwesNoScenario(ModelStore store) {
    play(new ModelCluster(5, store), 5);

    assertThat(counts().succession()).isEqualTo(Succession.UNKNOWN);
    assertThat(counts().failovers()).isZero();
    assertThat(counts().longestMillis()).isLessThanOrEqualTo(20_000);
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
    assertThat(ScenarioResult.untested(ModelCluster.basic(pace.results(player))))
        .containsExactly("all scenarios (no single leader is known)");
  }

  @ParameterizedTest
  @CsvSource({"false, false, 60", "true, false, 60", "false, true, 10"})
  void aPrimaryThatNobodyReplacesIsCutOffForAMinuteUnlessThatIsDeclared(
      boolean forwards, boolean isDeclared, int seconds) {
    ModelCluster cluster = new ModelCluster(3, ModelStore.FIXED);
    cluster.forwards = forwards;
    hasFixedPrimary = isDeclared;
    play(cluster, 3);

    assertThat(counts().succession()).isEqualTo(Succession.NEVER_REPLACED);
    assertThat(counts().blockedMillis() / 1000).isEqualTo(seconds);
    assertThat(happened()).isEmpty();
    assertThat(cluster.availableMillis).isGreaterThan(length.endMillis() / 4);
    assertThat(length.endMillis()).isLessThanOrEqualTo(180_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theTestRunsOnForAStoreThatNeedsFortySecondsToFailOver(boolean forwards) {
    ModelCluster cluster = new ModelCluster(3, ModelStore.ELECTS);
    cluster.forwards = forwards;
    cluster.failoverMillis = 40_000;
    play(cluster, 3);

    assertThat(counts().succession()).isEqualTo(Succession.FAILS_OVER);
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
    assertThat(length.endMillis()).isBetween(300_000L, 600_000L);
    assertAllHitTheLeader(cluster);
  }

  @Test
  void reportsShowAFailoverThatIsTooFastForAStall() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.forwards = true;
    cluster.failoverMillis = 10;
    cluster.reportMillis = 200;
    before = it -> it.onLeader("n5");
    play(cluster, 5);

    assertThat(counts().succession()).isEqualTo(Succession.FAILS_OVER);
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
    assertAllHitTheLeader(cluster);
  }

  @Test
  void severalReportedLeadersAreNoSingleLeader() {
    before =
        it -> {
          it.onSeveralLeaders();
          it.onLeader("n1");
          it.onLeader("n2");
        };
    play(new ModelCluster(5, ModelStore.EVICTS), 5);

    assertThat(counts().succession()).isEqualTo(Succession.UNKNOWN);
    assertThat(counts().failovers()).isZero();
  }

  @Test
  void aStrayAnswerOfAFollowerIsNoFailover() {
    SoleWriter writer = new SoleWriter();
    for (int i = 1; i < 3_000; i++) {
      writer.onWrite(i % 50 == 0 ? "n2" : "n1", 10L * i, 10L * i + 1, false);
    }
    assertThat(writer.terms()).hasSize(1);

    writer.onWrite("n3", 40_000, 40_001, true);
    assertThat(writer.terms()).hasSize(2);
    assertThat(writer.current()).contains("n3");
  }

  @Test
  void aNewWriterOverrulesAnOlderReport() {
    List<String> nodes = Nodes.named(3);
    LeaderEvidence evidence = new LeaderEvidence(nodes);
    evidence.onReport("n1");
    for (int i = 1; i < 50; i++) {
      evidence.onWrite("n1", 10L * i, 10L * i + 1, false);
    }
    evidence.onWrite("n2", 1_000, 1_001, true);

    assertThat(evidence.leader(nodes)).contains("n2");
  }

  @Test
  void oneScenarioSufficesOnlyWithATimeLimit() {
    length = new TestLength(6_000, false);
    play(new ModelCluster(5, ModelStore.ELECTS), 5);

    assertThat(missing(ScenarioDemand.ONE)).isEmpty();
    assertThat(missing(ScenarioDemand.ALL))
        .map(ScenarioResult::name)
        .contains("blackout")
        .doesNotContain("duel");
  }

  @Test
  void anOverloadedStoreGetsLessLoadBeforeItsNextScenario() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.latencyMillis = now -> now < 50 || pace.loadShare() <= 0.25 ? 1 : 400;
    play(cluster, 5);

    assertThat(pace.loadShare()).isEqualTo(0.25);
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
  }

  @Test
  void aSkippedFaultSpoilsItsScenario() {
    PaceSettings settings =
        ModelCluster.settings(
            1, new FaultLimits(3, false, NemesisChoice.parse("partition")), length);
    pace = new ClassicPace(settings, Optional.empty());
    player = new StepPlayer(settings, pace, (from, to) -> 0);
    ModelCluster cluster = new ModelCluster(3, ModelStore.ELECTS);
    cluster.run(
        player,
        () -> {
          if (cluster.steps.size() == 1) {
            player.onSkipped();
          }
          return length.endMillis();
        });

    assertThat(pace.results(player))
        .filteredOn(it -> it.name().equals("minority"))
        .extracting(ScenarioResult::outcome)
        .containsExactly(ScenarioOutcome.SKIPPED, ScenarioOutcome.HAPPENED);
  }

  @ParameterizedTest
  @CsvSource({"3, true", "5, true", "3, false", "5, false"})
  void gossipEndsNoStep(int nodes, boolean isDatagram) {
    ModelCluster cluster = new ModelCluster(nodes, ModelStore.ELECTS);
    cluster.gossipsByDatagram = Optional.of(isDatagram);
    play(cluster, nodes);

    assertThat(cluster.falseTurns).isEmpty();
    assertThat(missing(ScenarioDemand.ALL)).isEmpty();
    // Beside the gossip, only an election that uses another protocol can be seen.
    assertThat(happened()).hasSize(isDatagram ? 11 : 7);
  }

  @Test
  void aWrittenStepFindsTheNodeThatAloneAcknowledgesWrites() {
    ModelCluster cluster = new ModelCluster(3, ModelStore.FIXED);
    cluster.hasLoudFollower = true;
    ScenarioSource steps = StepScript.parse("step isolate leader for 1").source();
    cluster.run(ModelCluster.player(steps, FaultLimits.none(3), length), () -> 5_000);

    SeenStep first = cluster.steps.getFirst();
    assertThat(first.step().minority()).containsExactly(first.leader());
  }
}
