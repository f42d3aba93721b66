package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.Grudge;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.steps.ModelCluster.ModelStore;
import ariadne.faults.steps.ModelCluster.SeenStep;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lab that sees no messages learns the candidate from the target. */
final class ReportedCandidateTest {
  private static final String WITHOUT_DISK = "partition,kill,pause,clock:jump,power";
  private static final String ALL = WITHOUT_DISK + ",disk:slow";

  private final TestLength length = new TestLength(60_000, true);

  private static FaultLimits limits(int nodes, String faults) {
    return new FaultLimits(nodes, false, NemesisChoice.parse(faults));
  }

  private static ModelCluster reporting(int nodes) {
    ModelCluster cluster = new ModelCluster(nodes, ModelStore.ELECTS);
    cluster.showsTraffic = false;
    cluster.reportsCandidates = true;
    return cluster;
  }

  private List<ScenarioResult> playClassic(ModelCluster cluster, FaultLimits limits) {
    ClassicPace pace = new ClassicPace(ModelCluster.settings(1, limits, length), Optional.empty());
    StepPlayer player = ModelCluster.player(pace, limits, length);
    player.onLeader("n" + limits.nodes());
    player.onCandidate("n" + limits.nodes(), true, 0);
    cluster.run(player, length::endMillis);
    return ModelCluster.basic(pace.results(player));
  }

  /** A player of one isolation that ends at a turn, and then one of the candidate. */
  private StepPlayer interrupting(int turn, String faults) {
    String steps =
        "step isolate minority until turn %d\nthen isolate candidate for 0.2".formatted(turn);
    StepScript script = StepScript.parse(FaultSchedule.FIRST_LINE + "\n" + steps);
    StepPlayer player = ModelCluster.player(script.source(), limits(5, faults), length);
    player.onLeader("n5");
    player.onCandidate("n5", true, 0);
    return player;
  }

  /** Plays until the isolation is in effect at 2 s, and returns a connected node. */
  private static String isolate(StepPlayer player) {
    player.onWrite("n5", 1, 2);
    List<String> isolated = player.poll(2_000).orElseThrow().minority();
    player.began(2_000);
    return isolated.contains("n1") ? "n2" : "n1";
  }

  private static ScenarioOutcome outcome(StepPlayer player) {
    return player.results().getFirst().outcome();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 9})
  void everyScenarioHappensAtItsFirstAttempt(int nodes) {
    assertThat(playClassic(reporting(nodes), limits(nodes, ALL)))
        .hasSameSizeAs(ClassicPace.BASIC)
        .allMatch(it -> it.outcome() == ScenarioOutcome.HAPPENED);
  }

  @Test
  void aScenarioHitsTheLeaderEvenIfItsFaultsAreSlowToInject() {
    ModelCluster cluster = reporting(5);
    cluster.injectionMillis = 200;

    assertThat(playClassic(cluster, limits(5, ALL)))
        .filteredOn(it -> ClassicPace.isRequired(it.name()))
        .hasSize(7)
        .allMatch(it -> it.outcome() == ScenarioOutcome.HAPPENED);
  }

  @Test
  void withoutSlowFsyncsTheTurnsAreNotTested() {
    ModelCluster cluster = reporting(5);

    assertThat(ScenarioResult.untested(playClassic(cluster, limits(5, WITHOUT_DISK))))
        .containsExactly(
            "the scenarios restart, logs, duel and rewrite (the lab cannot see elections)");
    assertThat(cluster.faults()).extracting(Fault::kind).doesNotContain(FaultKind.DISK);
  }

  @ParameterizedTest
  @CsvSource({
    "1, true,  1, ESTIMATED",
    "2, true,  1, HAPPENED",
    "3, true,  3, HAPPENED",
    "4, true,  3, HAPPENED",
    "5, true,  3, ESTIMATED",
    "7, true,  8, HAPPENED",
    "3, false, 3, ESTIMATED"
  })
  void theRealCandidateIsCutOff(int turn, boolean hasDisk, int sent, ScenarioOutcome expected) {
    ModelCluster cluster = reporting(5);
    StepPlayer player = interrupting(turn, hasDisk ? ALL : WITHOUT_DISK);
    cluster.run(player, () -> 10_000);

    SeenStep cut =
        cluster.steps.stream()
            .filter(it -> it.step().minority().size() == 1)
            .findFirst()
            .orElseThrow();
    assertThat(cut.step().minority()).containsExactly(cut.leader());
    assertThat(cut.turn()).isEqualTo(sent);
    assertThat(outcome(player)).isEqualTo(expected);
    assertThat(player.recording()).noneMatch(it -> it.text().contains("disk"));
  }

  @Test
  void turnThreeIsHeldBackFromTheCandidateWithTheHighestBallot() {
    StepPlayer player = interrupting(3, ALL);
    isolate(player);
    List<String> connected = List.of("n1", "n2", "n3", "n4");
    long now = 3_000;
    int holds = 0;
    for (String node : connected) {
      player.onCandidate(node, false, now);
      Optional<FailoverStep> held = player.poll(now);
      if (held.isPresent()) {
        List<String> others =
            List.of("n1", "n2", "n3", "n4", "n5").stream().filter(it -> !it.equals(node)).toList();
        assertThat(held.get().faults().getLast().links())
            .isEqualTo(Grudge.oneWay(List.of(node), others));
        player.began(now += 50);
        holds++;
      }
    }
    assertThat(holds).as("the isolated follower is no candidate").isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"250, HAPPENED", "251, MISSED"})
  void aHoldCountsOnlyIfItIsInEffectBeforeTheVotes(long delayMillis, ScenarioOutcome expected) {
    StepPlayer player = interrupting(3, ALL);
    String node = isolate(player);
    player.onCandidate(node, false, 3_000);
    assertThat(player.poll(3_000)).isPresent();
    player.began(3_000 + delayMillis);
    player.onCandidate(node, true, 3_500);
    assertThat(player.poll(3_500).orElseThrow().minority()).containsExactly(node);
    player.began(4_000);

    assertThat(outcome(player)).isEqualTo(expected);
  }

  @Test
  void aWinnerWhoseCampaignWasNotSeenIsCutOffButDoesNotCount() {
    StepPlayer player = interrupting(3, ALL);
    String node = isolate(player);
    player.onWrite(node, 2_900, 3_000);
    assertThat(player.poll(3_000)).as("the step waits for the report").isEmpty();
    player.onCandidate(node, true, 3_100);
    assertThat(player.poll(3_100).orElseThrow().minority()).containsExactly(node);
    player.began(3_300);

    assertThat(outcome(player)).isEqualTo(ScenarioOutcome.MISSED);
  }

  @Test
  void aCandidateThatNeverWinsDoesNotHoldUpTheScenario() {
    StepPlayer player = interrupting(3, ALL);
    String node = isolate(player);
    player.onCandidate(node, false, 3_000);
    assertThat(player.poll(3_000)).isPresent();
    player.began(3_050);
    assertThat(player.poll(4_499)).isEmpty();
    assertThat(player.poll(4_500).orElseThrow().minority()).containsExactly(node);
    player.began(4_550);

    assertThat(outcome(player)).isEqualTo(ScenarioOutcome.MISSED);
  }

  @Test
  void aLabThatSeesTheTrafficIgnoresTheReports() {
    ModelCluster plain = new ModelCluster(5, ModelStore.ELECTS);
    ModelCluster reported = new ModelCluster(5, ModelStore.ELECTS);
    reported.reportsCandidates = true;
    plain.run(interrupting(3, ALL), () -> 10_000);
    reported.run(interrupting(3, ALL), () -> 10_000);

    assertThat(reported.steps).isNotEmpty().isEqualTo(plain.steps);
    assertThat(reported.faults()).extracting(Fault::kind).containsOnly(FaultKind.PARTITION);
  }
}
