package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.PauseFault;
import ariadne.faults.steps.ModelCluster.ModelStore;
import ariadne.faults.steps.ModelCluster.SeenStep;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import ariadne.testing.Scale;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClassicPaceTest {
  private static final String ALL = "partition,kill,pause,clock:jump,power,delay:slight,disk:slow";

  private static FaultLimits limits(int nodes, String faults) {
    return new FaultLimits(nodes, false, NemesisChoice.parse(faults));
  }

  private record ClassicTest(ClassicPace pace, StepPlayer player) {
    List<ScenarioResult> results() {
      return ModelCluster.basic(pace.results(player));
    }

    FailoverCounts counts(long nowMillis) {
      return player.counts(nowMillis);
    }
  }

  private static ClassicTest pace(long seed, FaultLimits limits, TestLength length) {
    PaceSettings settings = ModelCluster.settings(seed, limits, length);
    ClassicPace pace = new ClassicPace(settings, Optional.of(new FailoverMoves(settings, false)));
    return new ClassicTest(pace, new StepPlayer(settings, pace, (from, to) -> 0));
  }

  private static ClassicTest play(ModelCluster cluster, FaultLimits limits, TestLength length) {
    ClassicTest pace = pace(1, limits, length);
    cluster.run(pace.player(), length::endMillis);
    return pace;
  }

  private static List<String> named(ClassicTest pace, ScenarioOutcome outcome) {
    return ScenarioResult.best(pace.results()).stream()
        .filter(it -> it.outcome() == outcome)
        .map(ScenarioResult::name)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 9})
  void everyScenarioHappensOnceAndFailoversFollow(int nodes) {
    for (long seed = 0; seed < 5; seed++) {
      ModelCluster cluster = new ModelCluster(nodes, ModelStore.ELECTS);
      TestLength length = new TestLength(60_000, true);
      ClassicTest pace = pace(seed, limits(nodes, ALL), length);
      cluster.run(pace.player(), length::endMillis);

      assertThat(pace.results())
          .hasSameSizeAs(ClassicPace.BASIC)
          .allMatch(it -> it.outcome() == ScenarioOutcome.HAPPENED);
      assertThat(length.endMillis()).isEqualTo(60_000);
      assertThat(cluster.unseenMessages).as("left to the kernel").isPositive();
      long lastMillis = pace.results().getLast().endMillis();
      assertThat(cluster.steps).filteredOn(it -> it.millis() > lastMillis).hasSizeGreaterThan(10);
    }
  }

  @Test
  void theMovesThatTheScenariosLackPrecedeTheLongCut() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    TestLength length = new TestLength(30_000, true);
    ClassicTest pace = pace(1, limits(5, ALL), length);
    cluster.run(pace.player(), length::endMillis);

    long lastMillis = pace.results().getLast().endMillis();
    List<SeenStep> sequel = cluster.steps.stream().filter(it -> it.millis() > lastMillis).toList();
    List<SeenStep> beforeCut =
        IntStream.range(0, sequel.size() - 1)
            .takeWhile(i ->
                !sequel.get(i).step().loads().isEmpty()
                    || sequel.get(i + 1).millis() - sequel.get(i).millis() < 4_000)
            .mapToObj(sequel::get)
            .toList();
    assertThat(beforeCut).anyMatch(it -> it.step().pausesWrites());
  }

  @Test
  void aSlowerStoreGetsMoreTimeForThoseMovesButNotMuchMore() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.failoverMillis = 1_100;
    TestLength length = new TestLength(30_000, true);
    ClassicTest pace = play(cluster, limits(5, ALL), length);

    long lastMillis = pace.results().getLast().endMillis();
    assertThat(length.endMillis() - lastMillis).isBetween(18_000L, 24_000L);
  }

  @Test
  void theFirstCutLeavesTheLeaderTheLargestMinority() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    play(cluster, limits(5, ALL), new TestLength(60_000, true));

    SeenStep first = cluster.steps.getFirst();
    assertThat(first.step().minority()).hasSize(2).contains(first.leader());
  }

  @Test
  void theLeaderWakesInsideTheCutAfterTheOthersHaveWritten() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    play(cluster, limits(5, ALL), new TestLength(60_000, true));

    SeenStep asleep = cluster.steps.get(3);
    SeenStep awake = cluster.steps.get(4);
    assertThat(asleep.step().faults().getLast())
        .isEqualTo(new PauseFault("written", asleep.step().minority()));
    assertThat(asleep.step().minority()).contains(asleep.leader());
    assertThat(awake.millis() - cluster.steps.get(2).millis())
        .isGreaterThan(ModelCluster.FAILOVER_MILLIS);
    assertThat(awake.step().faults()).containsExactly(asleep.step().faults().getFirst());
  }

  @Test
  void theVotersRestartWhileTheirCandidateIsCutOff() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    play(cluster, limits(5, ALL), new TestLength(60_000, true));

    SeenStep crash =
        cluster.steps.stream()
            .filter(it -> it.step().faults().stream().anyMatch(f -> f.killsAtOnce()))
            .findFirst()
            .orElseThrow();
    assertThat(crash.step().minority()).contains(crash.leader());
    assertThat(crash.step().faults().getLast().nodes())
        .hasSize(3)
        .doesNotContainAnyElementsOf(crash.step().minority());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "partition                      | sleep clock restart power duel blackout",
        "partition,kill,pause           | clock power blackout",
        "partition,kill:one,pause,power | clock restart",
        "partition,pause,clock:strobe   | clock restart power blackout"
      })
  void theNamedFaultsLimitTheScenarios(String faults, String omitted) {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    FaultLimits limits = limits(5, faults);
    ClassicTest pace = play(cluster, limits, new TestLength(60_000, true));

    assertThat(named(pace, ScenarioOutcome.OMITTED)).containsExactly(omitted.split(" "));
    assertThat(cluster.faults())
        .extracting(Fault::kind)
        .isSubsetOf(limits.choices().stream().map(NemesisChoice::kind).toList());
  }

  @Test
  void aSparedMajorityLeavesOutTheCrashesOfAQuorum() {
    ClassicTest pace =
        play(
            new ModelCluster(5, ModelStore.ELECTS),
            new FaultLimits(5, true, NemesisChoice.parse(ALL)),
            new TestLength(60_000, true));

    assertThat(named(pace, ScenarioOutcome.OMITTED)).contains("restart", "power");
    assertThat(named(pace, ScenarioOutcome.HAPPENED))
        .contains("minority", "sleep", "alone", "commit");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5 | partition,kill        | true  | true",
        "5 | partition,loss        | true  | true",
        "5 | partition,clock:jump+drift  | true | true",
        "5 | partition,clock:jump+strobe | true | false",
        "5 | partition,restart     | true  | false",
        "5 | partition,kill:all    | true  | false",
        "5 | partition:bridge,kill | false | false",
        "5 | kill,pause            | false | true",
        "2 | partition,kill        | false | true"
      })
  void scenariosNeedPartitionsOfAnyShape(
      int nodes, String faults, boolean hasScenarios, boolean suitsFailovers) {
    assertThat(ClassicPace.hasScenarios(limits(nodes, faults))).isEqualTo(hasScenarios);
    assertThat(FailoverFaults.suit(NemesisChoice.parse(faults))).isEqualTo(suitsFailovers);
  }

  @Test
  void aTestRunsOnUntilItsScenariosHaveHappened() {
    TestLength length = new TestLength(15_000, true);
    ClassicTest pace = play(new ModelCluster(5, ModelStore.ELECTS), limits(5, ALL), length);

    assertThat(named(pace, ScenarioOutcome.HAPPENED)).hasSameSizeAs(ClassicPace.BASIC);
    assertThat(length.endMillis()).isBetween(30_000L, 55_000L);
  }

  @Test
  void aTimeLimitHoldsAndLeavesTimeForEveryKindOfFault() {
    TestLength length = new TestLength(10_000, false);
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    ClassicTest pace = play(cluster, limits(5, "partition,kill,pause,clock,power"), length);

    assertThat(length.endMillis()).isEqualTo(10_000);
    assertThat(named(pace, ScenarioOutcome.UNFINISHED)).contains("rewrite");
    assertThat(cluster.faults()).extracting(Fault::kind).containsAll(FailoverFaults.KINDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 12, 15, 20, 25, 30, 45, 60})
  void aStoreThatNeverFailsOverGetsEveryKindOfFaultWithinATimeLimit(int seconds) {
    for (long seed = 0; seed < Scale.rounds(3); seed++) {
      ModelCluster cluster = new ModelCluster(3, ModelStore.NEEDS_ALL);
      TestLength length = new TestLength(seconds * 1000L, false);
      cluster.run(
          pace(seed, limits(3, "partition,kill,pause"), length).player(), length::endMillis);

      assertThat(cluster.faults())
          .as("seed %d", seed)
          .extracting(Fault::kind)
          .contains(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE);
      assertThat(cluster.availableMillis).as("seed %d", seed).isGreaterThan(length.endMillis() / 5);
    }
  }

  @Test
  void aStoreWithoutALeaderGetsEachScenarioOnceAndNoneCounts() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.LEADERLESS);
    TestLength length = new TestLength(60_000, true);
    ClassicTest pace = play(cluster, limits(5, ALL), length);

    assertThat(pace.results())
        .hasSameSizeAs(ClassicPace.BASIC)
        .allMatch(it -> it.outcome() == ScenarioOutcome.NO_LEADER);
    assertThat(length.endMillis()).isEqualTo(60_000);
    assertThat(pace.counts(60_000).failovers()).isZero();
    assertThat(cluster.faults()).extracting(Fault::kind).containsAll(FailoverFaults.KINDS);
  }

  @Test
  void aStoreThatNeedsAllNodesStaysAvailableEnoughForAVerdict() {
    ModelCluster cluster = new ModelCluster(3, ModelStore.NEEDS_ALL);
    TestLength length = new TestLength(60_000, true);
    ClassicTest pace = play(cluster, limits(3, ALL), length);

    assertThat(named(pace, ScenarioOutcome.HAPPENED)).isEmpty();
    assertThat(cluster.availableMillis).isGreaterThan(length.endMillis() / 4);
    assertThat(length.endMillis()).isLessThanOrEqualTo(100_000);
    assertThat(pace.counts(length.endMillis()).hungMillis()).isZero();
  }

  @Test
  void aShortTestOfSuchAStoreIsNotSpentOnWaiting() {
    ModelCluster cluster = new ModelCluster(3, ModelStore.NEEDS_ALL);
    play(cluster, limits(3, "partition,kill,pause"), new TestLength(10_000, false));

    assertThat(cluster.availableMillis).isGreaterThan(2_500);
    assertThat(cluster.faults()).extracting(Fault::kind).contains(FaultKind.KILL, FaultKind.PAUSE);
  }

  @Test
  void withoutAViewOfTheTrafficTurnsAreOnlyEstimated() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.showsTraffic = false;
    TestLength length = new TestLength(60_000, true);
    ClassicTest pace = pace(1, limits(5, ALL), length);
    pace.player().onLeader("n5");
    cluster.run(pace.player(), length::endMillis);

    assertThat(named(pace, ScenarioOutcome.HAPPENED))
        .containsExactly("minority", "sleep", "clock", "power", "alone", "commit", "blackout");
    assertThat(ScenarioResult.untested(pace.results()))
        .containsExactly(
            "the scenarios restart, logs, duel and rewrite (the lab cannot see elections)");
  }
}
