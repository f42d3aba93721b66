package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.ModelCluster.ModelStore;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps that restart nodes, change members, wait for files, or lose answers. */
final class ProcedureStepsTest {
  private static Map<String, ScenarioOutcome> play(ModelCluster cluster, int nodes) {
    String faults = "partition,kill,pause,clock:jump,power,restart,leave,transfer";
    TestLength length = new TestLength(60_000, true);
    var settings =
        new PaceSettings(
            1,
            new FaultLimits(nodes, false, NemesisChoice.parse(faults)),
            FaultTiming.STANDARD,
            StepScript.nodes(nodes),
            length,
            false,
            EnumSet.allOf(LabAbility.class));
    ClassicPace pace = new ClassicPace(settings, Optional.of(new FailoverMoves(settings, false)));
    StepPlayer player = new StepPlayer(settings, pace, (from, to) -> 0);
    cluster.run(player, length::endMillis);
    assertThat(ScenarioDemand.ALL.missing(pace.results(player), player.counts(0).succession()))
        .isEmpty();
    return ScenarioResult.best(pace.results(player)).stream()
        .collect(Collectors.toMap(ScenarioResult::name, ScenarioResult::outcome));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 9})
  void everyScenarioHappensAndEveryNodeIsStoppedCleanly(int nodes) {
    ModelCluster cluster = new ModelCluster(nodes, ModelStore.ELECTS);
    cluster.replacesFiles = true;
    assertThat(play(cluster, nodes))
        .hasSameSizeAs(ClassicPace.ALL)
        .allSatisfy(
            (name, outcome) -> assertThat(outcome).as(name).isEqualTo(ScenarioOutcome.HAPPENED));
    assertThat(cluster.faults())
        .filteredOn(it -> it.kind() == FaultKind.RESTART)
        .hasSize(nodes + 1)
        .flatExtracting(Fault::nodes)
        .containsAll(StepScript.nodes(nodes));
  }

  @Test
  void aStoreThatReplacesNoFileGetsNoFurtherStepsOfThoseScenarios() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    assertThat(play(cluster, 5))
        .containsEntry("snapshot", ScenarioOutcome.NO_REPLACEMENT)
        .containsEntry("catch-up", ScenarioOutcome.NO_REPLACEMENT)
        .containsEntry("members", ScenarioOutcome.HAPPENED);
    assertThat(cluster.faults()).noneMatch(Fault::waitsForAWrite);
  }

  @Test
  void readsAtOneNodeAreNoPauseWhileTheOthersGetWrites() {
    List<String> nodes = StepScript.nodes(5);
    assertThat(StepScript.stepsOf("step writes all, reads pivot for 1\nstep reads all for 1"))
        .extracting(it -> it.resolve(StepRoles.of(nodes), nodes).pausesWrites())
        .containsExactly(false, true);
  }

  @Test
  void aMemberStaysOutUntilItJoinsOrTheRolesChange() {
    StepScript script =
        StepScript.parse(
            """
            step leave pivot for 1
            then isolate leader for 1
            then join pivot for 1
            then leave leader for 1
            step heal for 1
            """);
    assertThat(script.steps())
        .extracting(it -> it.exampleFaults(StepScript.nodes(5)).stream().map(Fault::text).toList())
        .extracting(it -> it.stream().filter(text -> text.startsWith("leave")).toList())
        .containsExactly(
            List.of("leave n3"), List.of("leave n3"), List.of(), List.of("leave n1"), List.of());
    assertThat(StepScript.parse(script.text())).isEqualTo(script);
  }

  @Test
  void eachRepeatsItsStepAndThoseThatKeepItsRoles() {
    StepScript script =
        StepScript.parse(
            """
            step restart each for 0
            then heal until replace each + 0.5 within 2
            step heal for 1
            """);
    assertThat(script.forEachOf(2).text())
        .isEqualTo(
            """
            step restart follower1 for 0
            then heal until replace follower1 + 0.5 within 2
            then restart leader for 0
            then heal until replace leader + 0.5 within 2
            step heal for 1
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"heal until replace nobody", "heal until replace", "join nobody for 1"})
  void aStepNamesOnlyNodesAndRoles(String step) {
    assertThatThrownBy(() -> StepScript.parse("step " + step))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("can't be read");
  }

  @Test
  void noStepEndsWhileTheLabIsBusy() {
    TestLength length = new TestLength(60_000, false);
    StepScript script = StepScript.parse("step restart leader for 0\nthen heal for 1");
    StepPlayer player = ModelCluster.player(script.source(), FaultLimits.none(3), length);
    assertThat(player.poll(30_000)).isPresent();
    player.began(30_000);
    player.setBusy(true);
    assertThat(player.poll(40_000)).isEmpty();
    player.setBusy(false);
    assertThat(player.poll(40_000)).contains(FailoverStep.REST);
  }
}
