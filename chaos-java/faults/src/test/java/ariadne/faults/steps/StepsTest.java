package ariadne.faults.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.Nodes;
import ariadne.faults.steps.ModelCluster.ModelStore;
import ariadne.faults.steps.ModelCluster.SeenStep;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of schedule files: their syntax, how they are played, and how they are recorded. */
final class StepsTest {
  private static final List<String> FIVE = Nodes.named(5);

  private static FaultSchedule parse(String lines) {
    return FaultSchedule.parse(FaultSchedule.FIRST_LINE + "\n" + lines.replace("; ", "\n"), 60_000);
  }

  private static StepPlayer player(FaultSchedule schedule) {
    return ModelCluster.player(
        schedule.steps().source(), FaultLimits.none(5), new TestLength(60_000, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "isolate leader           | cut held n1-n2 n1-n3 n1-n4 n1-n5",
        "isolate minority         | cut held n1-n3 n1-n4 n1-n5 n2-n3 n2-n4 n2-n5",
        "isolate quorum           | cut held n1-n4 n1-n5 n2-n4 n2-n5 n3-n4 n3-n5",
        "cut followers>leader     | cut n2>n1 n3>n1 n4>n1 n5>n1",
        "cut leader / n4 pivot    | cut n1-n3 n1-n4",
        "delay 50ms follower2>all | delay 50ms n3>n1 n3>n2 n3>n4 n3>n5",
        "kill majority            | kill n3 n4 n5",
        "clock leader -30s        | clock n1 -30000ms",
        "clock minority -10s n5 x2 | clock n1 -10000ms n2 -10000ms n5 x2.0",
        "late huge leader>pivot | late huge n1>n3",
        "disk slow 200ms pivot    | disk slow 200ms n3"
      })
  void rolesMeanNodes(String action, String fault) {
    WrittenStep step = parse("step " + action + " for 1").steps().steps().getFirst();

    assertThat(step.resolve(StepRoles.of(FIVE), FIVE).faults().getFirst().text()).isEqualTo(fault);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "step isolate leader                       | needs its faults and an end",
        "step isolate leader until leader          | needs its faults and an end",
        "step kill n1 for 1, pause n2 for 2        | has one end",
        "step isolate for 1                        | isolate needs a node or a role",
        "step isolate boss for 1                   | boss is no node or role",
        "step isolate all for 1                    | leaves no link",
        "step lag leader for 1                     | lag can't be part of a step",
        "step heal until write within 0            | within needs",
        "then isolate leader for 1                 | a step before it",
        "scenario a; scenario b; step heal for 1   | the scenario a has no step",
        "scenario Two Words                        | needs a name",
        "recorded; 99 kill n1 for 1 | never happens",
        "loop                                      | this schedule has none"
      })
  void aMalformedStepIsRefusedWithItsCause(String lines, String cause) {
    assertThatThrownBy(() -> parse(lines))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void aRoleThatTheClusterLacksIsRefusedWithItsLine() {
    assertThatThrownBy(
            () -> parse("# Comment; step pause follower3 for 1").requireNodes(Nodes.named(3)))
        .hasMessage("line 3: there is no follower3 of 3 nodes");
  }

  @Test
  void stepsStandBesideTimedLines() {
    FaultSchedule schedule = parse("1 kill n1 for 1; step  pause leader,reads all  for 1 # Why.");

    assertThat(schedule.kinds()).containsExactly(FaultKind.KILL, FaultKind.PAUSE);
    assertThat(schedule.faults()).hasSize(1);
    assertThat(schedule.steps().steps().getFirst().text())
        .isEqualTo("step pause leader, reads all for 1");
  }

  @Test
  void repeatAlsoRepeatsTheSteps() {
    assertThat(parse("repeat 2; step pause leader for 1").steps().repeats()).isTrue();
    assertThat(parse("step pause leader for 1").steps().repeats()).isFalse();
  }

  @Test
  void onlyMarkedStepsAreARecording() {
    StepScript marked = parse("recorded; 1.5 step pause leader for 1").steps();

    assertThat(marked.text()).isEqualTo("recorded\n1.500 step pause leader for 1\n");
    assertThat(parse("1.5 step pause leader for 1").steps().isRecorded()).isFalse();
  }

  @Test
  void aTestLastsUntilTheLastFaultOfItsScheduleHasBegun() {
    assertThat(FaultSchedule.secondsFor("1 kill n1\n74.2 pause n1\n99 resume n1", 60))
        .isEqualTo(75);
    assertThat(FaultSchedule.secondsFor("repeat 90\n1 kill n1 for 80", 60)).isEqualTo(60);
  }

  @Test
  void anyLineIsReadOrRefusedAndWhatIsReadIsWrittenBack() {
    long seed = Long.getLong("ariadne.seed", new Random().nextLong());
    System.out.println("StepsTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    List<String> words =
        List.of(
            ("step then isolate cut held pause clock -30s , / leader follower9 minority all>leader"
                    + " n0 n2 it -  > reads for until write + 0.5 turn 3 within 99999999999 heal é")
                .split(" "));
    for (int round = 0; round < Scale.rounds(2_000); round++) {
      List<WrittenStep> classic = ClassicPace.ALL.get(round % ClassicPace.ALL.size()).steps();
      List<String> line =
          new ArrayList<>(List.of(classic.get(random.nextInt(classic.size())).text().split(" ")));
      for (int edits = random.nextInt(3); edits > 0; edits--) {
        int place = random.nextInt(line.size());
        line.add(place, words.get(random.nextInt(words.size())));
        line.subList(place + 1, place + 1 + random.nextInt(2)).clear();
      }
      List<WrittenStep> steps;
      try {
        steps = parse("step heal for 1; " + String.join(" ", line)).steps().steps();
      } catch (IllegalArgumentException e) {
        assertThat(e)
            .as("seed %d: %s", seed, line)
            .isExactlyInstanceOf(IllegalArgumentException.class);
        continue;
      }
      String text = steps.stream().map(WrittenStep::text).collect(Collectors.joining("; "));
      assertThat(parse(text).steps().steps()).as("seed %d: %s", seed, line).isEqualTo(steps);
      List<String> order = new ArrayList<>(StepScript.ANY_NODES);
      Collections.shuffle(order, random);
      StepRoles roles = new StepRoles(order, FIVE.get(random.nextInt(FIVE.size())));
      WrittenStep step = steps.getLast().playableBy(roles, StepScript.ANY_NODES);
      assertThat(step.resolve(roles, StepScript.ANY_NODES).faults())
          .as("seed %d: %s", seed, line)
          .hasSizeLessThanOrEqualTo(step.actions().size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
  void anActionWhoseRoleIsItsNamedNodeIsSkipped(String node) {
    FaultSchedule schedule = parse("step cut leader>" + node + ", pause n1 for 1");
    WrittenStep step = schedule.steps().steps().getFirst();
    schedule.steps().requireNodes(FIVE);

    assertThat(step.playableBy(StepRoles.of(FIVE), FIVE).actions())
        .hasSize(node.equals("n1") ? 1 : 2);
    FaultSchedule loop =
        parse("step cut leader>" + node + " for 0.1; step isolate leader until write; loop");
    StepPlayer player = player(loop);
    new ModelCluster(5, ModelStore.ELECTS).run(player, () -> 60_000);
    assertThat(loop.steps().steps()).allMatch(player::hasFired);
  }

  @Test
  void aStepBeyondTheEndOfTheTestHasNotFired() {
    FaultSchedule schedule = parse("step isolate leader for 40; step isolate minority for 5");
    StepPlayer player = player(schedule);
    new ModelCluster(5, ModelStore.ELECTS).run(player, () -> 10_000);

    assertThat(schedule.steps().steps()).map(player::hasFired).containsExactly(true, false);
  }

  @Test
  void eachPassOfALoopFindsTheLeaderAnew() {
    ModelCluster cluster = new ModelCluster(5, ModelStore.ELECTS);
    cluster.run(player(parse("step isolate leader until write + 0.1; loop")), () -> 10_000);

    List<SeenStep> cuts =
        cluster.steps.stream().filter(it -> !it.step().faults().isEmpty()).toList();
    assertThat(cuts)
        .hasSizeGreaterThan(5)
        .allMatch(it -> it.step().minority().equals(List.of(it.leader())));
  }

  @Test
  void aStepThatTimesOutEndsItsScenarioAndHasNotFired() {
    FaultSchedule schedule =
        parse("step isolate leader until write within 2; then kill leader until write");
    StepPlayer player = player(schedule);
    ModelCluster cluster = new ModelCluster(5, ModelStore.NEEDS_ALL);
    cluster.run(player, () -> 10_000);

    assertThat(cluster.steps).hasSize(2);
    assertThat(cluster.steps.getLast().millis() - cluster.steps.getFirst().millis())
        .isEqualTo(2_000);
    assertThat(cluster.steps.getLast().step().faults()).isEmpty();
    assertThat(schedule.steps().steps()).noneMatch(player::hasFired);
  }

  @Test
  void theFollowerOfASingleCutLinkIsNotIsolated() {
    WrittenStep step =
        parse("step cut held leader-follower1 until turn 1").steps().steps().getFirst();

    assertThat(step.resolve(StepRoles.of(FIVE.reversed()), FIVE).minority()).containsExactly("n5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "step isolate leader until write; loop                    | ELECTS    |",
        "step isolate leader until write within 1; loop           | NEEDS_ALL | line 2 never",
        "recorded; 1 step isolate leader until write within 1; 2 step heal for 1 | NEEDS_ALL |",
        "1 step isolate leader until write within 1 | NEEDS_ALL | line 2 never",
        "recorded; 1 step heal for 20; 2 step heal for 1; 3 step heal for 1 | ELECTS | only 1 of 3"
      })
  void aPlaySaysWhatItMissed(String lines, ModelStore store, String shortfall) {
    FaultSchedule schedule = parse(lines);
    StepPlayer player = player(schedule);
    new ModelCluster(5, store).run(player, () -> 10_000);

    assertThat(player.shortfalls(schedule.steps()))
        .hasSize(shortfall == null ? 0 : 1)
        .allMatch(it -> it.contains(shortfall));
  }

  @ParameterizedTest
  @CsvSource({"0, 900, 0, 0", "0, 1500, 1, 2", "3500, 3600, 3, 6", "4200, 5500, 3, 6"})
  void anExcerptHasWholeElectionsAndNoRestAtItsEnds(long from, long to, int first, int end) {
    List<String> lines =
        List.of(
            "step heal until write + 1",
            "step isolate leader until write",
            "step heal until write",
            "step isolate leader until turn 3",
            "step isolate leader, kill follower1 for 0",
            "then isolate leader until write + 0.3",
            "step heal for 1");
    String recorded =
        IntStream.range(0, lines.size())
            .mapToObj(i -> i + " " + lines.get(i))
            .collect(Collectors.joining("; "));

    StepExcerpt excerpt = StepExcerpt.of(parse("recorded; " + recorded).steps(), from, to);

    assertThat(excerpt.script().steps())
        .map(WrittenStep::text)
        .isEqualTo(lines.subList(first, end));
    assertThat(excerpt.script().repeats()).isEqualTo(end > 0);
    assertThat(excerpt.millis()).isEqualTo(1000L * (end - first));
  }
}
