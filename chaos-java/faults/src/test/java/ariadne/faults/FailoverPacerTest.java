package ariadne.faults;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FailoverPacerTest {
  private static final String ALL = "partition,kill,pause,clock,power";
  private static final String DEFAULTS = ALL + ",disk:slow,delay:slight";
  private static final List<String> THREE = Nodes.named(3);
  private static final int MINUTE = 60_000;
  private static final int TICK_MILLIS = 10;

  private static FailoverPacer pacer(long seed, String faults, List<String> nodes, boolean spares) {
    return new FailoverPacer(
        seed,
        new FaultLimits(nodes.size(), spares, NemesisChoice.parse(faults)),
        FaultTiming.STANDARD,
        nodes,
        () -> MINUTE,
        (from, to) -> 0);
  }

  /** A test so short that it begins with its long cut. The next step is due at 10 s. */
  private static FailoverPacer afterTheLongCut(long seed, String faults) {
    FaultLimits limits = new FaultLimits(3, false, NemesisChoice.parse(faults));
    FailoverPacer pacer =
        new FailoverPacer(seed, limits, FaultTiming.STANDARD, THREE, () -> 21_000, (from, to) -> 0);
    pacer.onWrite("", 1, 2);
    assertThat(pacer.poll(2_000)).isPresent();
    pacer.began(2_000);
    pacer.onWrite("", 2_001, 2_002);
    return pacer;
  }

  /** One minute of a cluster that elects a leader in ten messages after a fixed timeout. */
  private static final class ModelCluster {
    final List<FailoverStep> steps = new ArrayList<>();
    int elections;
    int interrupted;
    int voterCrashes;
    long availableMillis;

    ModelCluster(FailoverPacer pacer, List<String> nodes, long timeoutMillis) {
      String leader = nodes.getFirst();
      List<String> connected = nodes;
      long changedMillis = 0;
      for (long now = TICK_MILLIS; now < MINUTE; now += TICK_MILLIS) {
        boolean isElecting = pacer.awaitsElection();
        FailoverStep step = pacer.poll(now).orElse(null);
        if (step != null) {
          steps.add(step);
          voterCrashes += isElecting && step.restartsNodes() ? 1 : 0;
          connected = nodes.stream().filter(node -> !step.minority().contains(node)).toList();
          changedMillis = now;
          pacer.began(now);
        } else if (connected.contains(leader)) {
          availableMillis += TICK_MILLIS;
          pacer.onWrite(leader, now - 1, now);
          String follower = connected.get(connected.getFirst().equals(leader) ? 1 : 0);
          pacer.onData(new DirectedLink(leader, follower), 100, now);
        } else if (now - changedMillis >= timeoutMillis) {
          elections++;
          List<String> before =
              steps.size() < 2 ? List.of() : steps.get(steps.size() - 2).minority();
          leader = connected.stream().filter(it -> !before.contains(it)).findFirst().orElseThrow();
          String voter = connected.get(connected.getFirst().equals(leader) ? 1 : 0);
          DirectedLink link = new DirectedLink(leader, voter);
          for (int turn = 1; turn <= 10; turn++, link = link.reversed()) {
            interrupted += pacer.onData(link, 50 + turn, now) ? 1 : 0;
          }
        }
      }
    }

    Stream<FailoverStep> isolations() {
      return steps.stream()
          .filter(step -> !step.equals(FailoverStep.REST) && step.loads().isEmpty());
    }

    Stream<Fault> slowdowns() {
      return steps.stream().flatMap(step -> step.slowdown().stream());
    }

    Stream<Fault> faults() {
      return steps.stream().flatMap(step -> step.faults().stream()).map(it -> it.fault());
    }
  }

  @ParameterizedTest
  @CsvSource({"300, 60, 15", "1500, 15, 2", "10000, 2, 0"})
  void thePaceAdaptsToTheFailoverTime(long timeoutMillis, int elections, int interrupted) {
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      FailoverPacer pacer = pacer(seed, ALL, THREE, false);
      ModelCluster cluster = new ModelCluster(pacer, THREE, timeoutMillis);
      assertThat(cluster.elections).as("seed %d", seed).isGreaterThanOrEqualTo(elections);
      assertThat(cluster.interrupted).as("seed %d", seed).isGreaterThanOrEqualTo(interrupted);
      assertThat(cluster.availableMillis).as("seed %d", seed).isGreaterThan(MINUTE / 6);
      assertThat(pacer.counts(MINUTE).slowestMillis()).isEqualTo(timeoutMillis + TICK_MILLIS);
    }
  }

  @Test
  void theOtherSequencesLeaveRoomForCrashesOfTheVoters() {
    int crashes = 0;
    for (int seed = 0; seed < 20; seed++) {
      FailoverPacer pacer = pacer(seed, DEFAULTS + ",late", THREE, false);
      crashes += new ModelCluster(pacer, THREE, 300).voterCrashes;
    }
    assertThat(crashes / 20.0).as("in a minute").isGreaterThan(12);
  }

  @Test
  void aClusterWithoutFailoverIsAvailableLongEnoughForAVerdict() {
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      ModelCluster cluster = new ModelCluster(pacer(seed, ALL, THREE, false), THREE, MINUTE);
      assertThat(cluster.steps).contains(FailoverStep.REST);
      assertThat(cluster.availableMillis).as("seed %d", seed).isGreaterThan(MINUTE / 4);
    }
  }

  @Test
  void theMinorityCatchesUpBeforeSomeFailovers() {
    long isolations = 0;
    long steps = 0;
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      ModelCluster cluster = new ModelCluster(pacer(seed, ALL, THREE, false), THREE, 300);
      isolations += cluster.isolations().count();
      steps += cluster.steps.stream().filter(it -> it.loads().isEmpty()).count();
      assertThat(cluster.steps).doesNotContainSequence(FailoverStep.REST, FailoverStep.REST);
    }
    // Each catch-up is drawn, so one test's share varies by several percent.
    assertThat((double) isolations / steps).isBetween(0.7, 0.9);
  }

  @Test
  void theNodeThatSendsMostIsIsolatedFirst() {
    for (String leader : THREE) {
      int hits = 0;
      for (int seed = 0; seed < 100; seed++) {
        FailoverPacer pacer = pacer(seed, ALL, THREE, false);
        DirectedLink link = new DirectedLink(leader, leader.equals("n1") ? "n2" : "n1");
        pacer.onData(link.reversed(), 10_000, 1); // What a deposed leader had queued.
        pacer.onWrite("", 1, 2);
        pacer.onData(link, 200, 3);
        pacer.onData(link.reversed(), 50, 4);
        pacer.onData(link.reversed(), 50, 5);
        hits += pacer.poll(2_000).orElseThrow().minority().contains(leader) ? 1 : 0;
      }
      assertThat(hits).as(leader).isGreaterThan(70); // Some steps aim at a follower.
    }
  }

  @Test
  void aBusyFollowerDoesNotAttractEveryCut() {
    int hits = 0;
    for (int seed = 0; seed < 100; seed++) {
      FailoverPacer pacer = pacer(seed, "partition:symmetric", THREE, false);
      List<String> minority = List.of();
      for (int now = 0; now < 48_000 && !minority.contains("n1"); now += 8_000) {
        pacer.onWrite("n1", now + 1, now + 2);
        pacer.onData(new DirectedLink(minority.contains("n2") ? "n3" : "n2", "n1"), 100, now + 3);
        Optional<FailoverStep> step = pacer.poll(now + 8_000);
        if (step.isPresent()) {
          minority = step.get().minority();
          pacer.began(now + 8_000);
        }
      }
      hits += minority.contains("n1") ? 1 : 0;
    }
    assertThat(hits).isGreaterThan(85);
  }

  @Test
  void twoLeadersOftenDuelAfterACatchUp() {
    int rests = 0;
    int duels = 0;
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      List<FailoverStep> steps = new ModelCluster(pacer(seed, ALL, THREE, false), THREE, 300).steps;
      for (int i = 0; i + 3 < steps.size(); i++) {
        if (steps.get(i).equals(FailoverStep.REST)) {
          rests++;
          duels += steps.subList(i + 1, i + 4).stream().allMatch(it -> isOnlyACut(it)) ? 1 : 0;
        }
      }
    }
    assertThat((double) duels / rests).isBetween(0.35, 0.65);
  }

  private static boolean isOnlyACut(FailoverStep step) {
    return !step.isOneWay()
        && step.faults().stream()
            .map(it -> it.fault().kind())
            .filter(kind -> kind != FaultKind.CLOCK)
            .toList()
            .equals(List.of(FaultKind.PARTITION));
  }

  @Test
  void aPausedMinorityIsResumedBehindItsCutAfterTheRecovery() {
    int resumed = 0;
    for (int seed = 0; seed < Scale.rounds(60); seed++) {
      FailoverPacer pacer = afterTheLongCut(seed, "partition:symmetric,pause");
      FailoverStep first = pacer.poll(10_000).orElseThrow();
      pacer.began(10_000);
      assertThat(pacer.poll(12_000)).isEmpty();
      pacer.onWrite("", 12_000, 12_010);
      FailoverStep second = pacer.poll(13_600).orElseThrow();
      if (first.faults().stream().anyMatch(it -> it.fault() instanceof PauseFault)) {
        resumed++;
        assertThat(second.faults()).containsExactly(first.faults().getFirst());
        pacer.began(13_600);
        pacer.onWrite("", 13_601, 13_602);
        assertThat(pacer.counts(13_602))
            .isEqualTo(new FailoverCounts(2, 2, 2_010, 0, 8_000, 2_010, 0, 1, 0));
      } else {
        assertThat(second.minority()).isNotEqualTo(first.minority());
      }
    }
    assertThat(resumed).isPositive();
  }

  @Test
  void onlyANewWriteOfTheMajorityIsARecovery() {
    FailoverPacer pacer = pacer(1, "partition:symmetric", THREE, false);
    pacer.onWrite("n1", 1, 2);
    String isolated = pacer.poll(2_000).orElseThrow().minority().getFirst();
    String other = isolated.equals("n1") ? "n2" : "n1";
    pacer.began(2_010);
    pacer.onWrite(other, 2_005, 2_020);
    pacer.onWrite(isolated, 2_020, 2_030);
    assertThat(pacer.poll(4_000)).isEmpty();
    assertThat(pacer.counts(4_000)).isEqualTo(new FailoverCounts(1, 0, 0, 0, 1_990, 0, 0, 0, 0));

    pacer.onWrite(other, 4_000, 4_010);
    assertThat(pacer.counts(4_010))
        .isEqualTo(new FailoverCounts(1, 1, 2_000, 0, 2_000, 2_000, 0, 1, 0));
    assertThat(pacer.poll(9_010)).isPresent();
  }

  @Test
  void everyKindOccursAndCanBeReadFromASchedule() {
    List<String> five = Nodes.named(5);
    ModelCluster cluster = new ModelCluster(pacer(1, ALL, five, false), five, 300);
    assertThat(cluster.faults().map(Fault::kind)).hasSameElementsAs(FailoverDraw.KINDS);
    assertThat(cluster.isolations()).allMatch(step -> step.minority().size() == 2);
    assertThat(cluster.faults())
        .anyMatch(it -> it.kind() == FaultKind.POWER && it.nodes().size() == 3)
        .allMatch(it -> FaultParser.parse(it.text(), word -> word).text().equals(it.text()));
  }

  @Test
  void namedShapesLimitTheFaults() {
    FailoverPacer pacer = pacer(1, "partition:symmetric,power:torn", THREE, false);
    assertThat(
            new ModelCluster(pacer, THREE, 300).faults().map(it -> it.text().replaceAll("\\d", "")))
        .containsOnly("cut held n-n n-n", "cut held n-n", "power torn n");
  }

  @ParameterizedTest
  @CsvSource({
    "power, power;power silent",
    "power:one, power",
    "power:silent, power silent",
    "power:torn+silent, power torn;power silent torn"
  })
  void somePowerCutsAreSilentIfTheShapesAllowIt(String power, String expected) {
    assertThat(
            new ModelCluster(pacer(1, "partition," + power, THREE, false), THREE, 1_500).faults())
        .filteredOn(it -> it.kind() == FaultKind.POWER)
        .extracting(it -> it.text().replaceAll(" n\\d", ""))
        .containsOnly(expected.split(";"));
  }

  @Test
  void withoutPartitionsAnotherFaultIsolates() {
    assertThat(new ModelCluster(pacer(1, "kill", THREE, false), THREE, 300).isolations())
        .isNotEmpty()
        .allMatch(it -> it.faults().getFirst().fault().equals(new KillFault("one", it.minority())));
  }

  @Test
  void aSparedMajorityGetsNoFault() {
    assertThat(new ModelCluster(pacer(1, ALL, THREE, true), THREE, 300).steps)
        .anyMatch(FailoverStep::restartsNodes)
        .allMatch(step ->
            step.faults().stream().allMatch(it -> it.fault().nodes().equals(step.minority())));
  }

  /** A minute in which every node acknowledges writes at any time. Returns each step's length. */
  private static Map<FailoverStep, Long> alwaysAvailable(
      FailoverPacer pacer, int gapMillis, int latencyMillis) {
    Map<FailoverStep, Long> lengths = new IdentityHashMap<>();
    FailoverStep step = FailoverStep.REST;
    for (int now = TICK_MILLIS; now < MINUTE; now += TICK_MILLIS) {
      Optional<FailoverStep> next = pacer.poll(now);
      if (next.isPresent()) {
        step = next.get();
        pacer.began(now);
      }
      lengths.merge(step, (long) TICK_MILLIS, Long::sum);
      if (now % gapMillis == 0) {
        pacer.onWrite(THREE.get(now / gapMillis % 3), now - latencyMillis, now);
      }
    }
    return lengths;
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "200, 1", "10, 300"})
  void withoutAFailoverEachNodeIsIsolatedForLonger(int gapMillis, int latencyMillis) {
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      FailoverPacer pacer = pacer(seed, ALL, THREE, false);
      Map<FailoverStep, Long> lengths = alwaysAvailable(pacer, gapMillis, latencyMillis);

      assertThat(pacer.counts(MINUTE).failovers()).as("seed %d", seed).isZero();
      assertThat(lengths.keySet())
          .as("seed %d", seed)
          .anyMatch(FailoverStep::restartsNodes)
          .filteredOn(step -> lengths.get(step) >= 6_000)
          .flatMap(FailoverStep::minority)
          .containsAll(THREE);
    }
  }

  @Test
  void eachCountedFailoverHadAnElection() {
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      FailoverPacer pacer = pacer(seed, ALL, THREE, false);
      int elections = new ModelCluster(pacer, THREE, 300).elections;
      assertThat(pacer.counts(MINUTE).failovers())
          .as("seed %d", seed)
          .isBetween(elections / 5, elections);
    }
  }

  @ParameterizedTest
  @CsvSource({"1950, 0", "1000, 1"})
  void aStallOfTheLabIsNoneOfTheDatabase(long stallMillis, int stalls) {
    FaultLimits limits = new FaultLimits(3, false, NemesisChoice.parse("partition:symmetric"));
    FailoverPacer pacer =
        new FailoverPacer(
            1, limits, FaultTiming.STANDARD, THREE, () -> MINUTE, (from, to) -> stallMillis);
    pacer.onWrite("", 1, 2);
    assertThat(pacer.poll(2_000)).isPresent();
    pacer.began(2_000);
    pacer.onWrite("", 2_001, 4_000);

    assertThat(pacer.counts(4_000))
        .isEqualTo(
            new FailoverCounts(1, 1, 2_000 - stallMillis, 0, 2_000, stalls * 1_000L, 0, stalls, 0));
  }

  @ParameterizedTest
  @CsvSource({"clock, jump", "clock:jump, jump", "clock:drift, drift"})
  void clocksStepUnlessOtherShapesAreNamed(String clock, String shape) {
    assertThat(new ModelCluster(pacer(1, "partition," + clock, THREE, false), THREE, 300).faults())
        .filteredOn(it -> it.kind() == FaultKind.CLOCK)
        .extracting(Fault::shape)
        .containsOnly(shape);
  }

  @ParameterizedTest
  @ValueSource(longs = {300, 1_500, 4_000, 10_000})
  void everyDefaultKindOccursInTheFirstMinute(long timeoutMillis) {
    for (int i = 0; i < Scale.rounds(20); i++) {
      long seed = i + i % 2 * FaultPace.FIRST_HUNT_SEED;
      ModelCluster cluster =
          new ModelCluster(pacer(seed, DEFAULTS, THREE, false), THREE, timeoutMillis);
      assertThat(Stream.concat(cluster.faults(), cluster.slowdowns()).map(Fault::kind))
          .as("seed %d", seed)
          .containsAll(FailoverDraw.KINDS)
          .contains(FaultKind.DISK, FaultKind.DELAY);
    }
  }

  @Test
  void slowFsyncsPrecedeAPowerCutOfTheSameNodesAndSpareTheNextMinority() {
    assertThat(new ModelCluster(pacer(1, DEFAULTS, THREE, false), THREE, 300).steps)
        .filteredOn(step -> step.slowdown().orElse(null) instanceof DiskFault)
        .hasSizeGreaterThan(2)
        .allSatisfy(step -> {
          List<String> slow = step.slowdown().orElseThrow().nodes();
          assertThat(slow).isNotEmpty().doesNotContainAnyElementsOf(step.minority());
          assertThat(step.faults())
              .anyMatch(
                  it -> it.fault() instanceof PowerFault power && power.nodes().containsAll(slow));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "'partition,power', false",
    "'partition,delay:one', false",
    "'partition,power,disk:slow,delay:slight', true"
  })
  void nothingIsSlowedUnlessTheTestAllowsIt(String faults, boolean spares) {
    assertThat(new ModelCluster(pacer(1, faults, THREE, spares), THREE, 300).slowdowns()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"200, 0", "400, 1"})
  void theLatencyOfSlowLinksIsNoStall(long waitMillis, int stalls) {
    FailoverPacer pacer = afterTheLongCut(1, "partition:symmetric,delay:slight");
    assertThat(pacer.poll(11_000).orElseThrow().delayMillis()).isEqualTo(12);
    pacer.began(11_000);
    pacer.onWrite("", 11_001, 11_000 + waitMillis);
    assertThat(pacer.counts(12_000).stalls()).isEqualTo(stalls);
  }

  /** Writes stall after each change, and then the connected writers take turns. */
  private static List<Long> plainCutsOfAStoreWithoutLeader(
      FailoverPacer pacer, String writers, long millis) {
    List<Long> lengths = new ArrayList<>();
    FailoverStep step = FailoverStep.REST;
    long began = 0;
    for (int now = TICK_MILLIS; now < millis; now += TICK_MILLIS) {
      Optional<FailoverStep> next = pacer.poll(now);
      if (next.isPresent()) {
        if (step.faults().size() == 1) {
          lengths.add(now - began);
        }
        step = next.get();
        began = now;
        pacer.began(now);
      }
      List<String> connected = new ArrayList<>(List.of(writers.split(" ")));
      connected.removeAll(step.minority());
      if (now - began > 400 && !connected.isEmpty()) {
        pacer.onWrite(connected.get(now / TICK_MILLIS % connected.size()), now - 1, now);
      }
    }
    return lengths;
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1 n2 n3", "n2 n3", "n1"})
  void stallsAreNoFailoversAndNoReasonToCallAClusterHung(String writers) {
    for (int seed = 0; seed < Scale.rounds(6); seed++) {
      FailoverPacer pacer = pacer(seed, DEFAULTS, THREE, false);
      assertThat(plainCutsOfAStoreWithoutLeader(pacer, writers, MINUTE))
          .anyMatch(it -> it >= 7_000);
      assertThat(pacer.counts(MINUTE).failovers()).as("seed %d", seed).isZero();
      assertThat(pacer.counts(MINUTE).hungMillis()).as("seed %d", seed).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, 1000, false", "4000, 4000, true", "8000, 1000, true"})
  void aSlowClusterGetsItsLongCutEarlier(long longestMillis, long failoverMillis, boolean isDue) {
    LongCuts cuts = new LongCuts(3, FaultTiming.STANDARD, 20_000, MINUTE, false);
    assertThat(cuts.isFixedCutDue(20_000, longestMillis, failoverMillis)).isEqualTo(isDue);
    cuts.startFixedCut(20_000);
    assertThat(cuts.isFixedCutDue(30_000, longestMillis, failoverMillis)).isFalse();
  }

  @Test
  void shortIsolationsComeBeforeTheLongCut() {
    FailoverPacer pacer = pacer(1, "partition:symmetric", THREE, false);
    assertThat(plainCutsOfAStoreWithoutLeader(pacer, "n1 n2 n3", MINUTE).getFirst())
        .isLessThan(3_000);
  }

  @ParameterizedTest
  @CsvSource({
    "partition, 12000, 4000, 4000",
    "partition:one-way, 60000, 7000, 12000",
    "'kill,clock', 60000, 7000, 12000",
    "'partition,pause,clock', 130000, 14000, 14000",
    "partition, 600000, 20000, 20000"
  })
  void theLongestCutDependsOnTheTimeLimit(String faults, long millis, long usual, long stretched) {
    FaultLimits limits = new FaultLimits(3, false, NemesisChoice.parse(faults));
    Set<Long> lengths = new HashSet<>();
    for (int seed = 0; seed < 12; seed++) {
      FailoverPacer pacer =
          new FailoverPacer(
              seed, limits, FaultTiming.STANDARD, THREE, () -> millis, (from, to) -> 0);
      assertThat(plainCutsOfAStoreWithoutLeader(pacer, "n1 n2 n3", millis))
          .contains(pacer.counts(millis).longestMillis());
      lengths.add(pacer.counts(millis).longestMillis());
    }
    assertThat(lengths).containsOnly(usual, stretched);
  }

  @ParameterizedTest
  @CsvSource({"true, 20000", "false, 0"})
  void onlyAClusterThatFailsOverCanHangDuringACut(boolean failsOver, long hungMillis) {
    FailoverPacer pacer = pacer(1, "partition:symmetric", THREE, false);
    pacer.onWrite("", 1, 1_000);
    String isolated = pacer.poll(3_000).orElseThrow().minority().getFirst();
    pacer.onLeader(isolated);
    pacer.began(3_000);
    if (failsOver) {
      pacer.onLeader(isolated.equals("n1") ? "n2" : "n1");
    }
    assertThat(pacer.counts(22_999).blockedMillis()).isZero();
    assertThat(pacer.counts(23_000).blockedMillis()).isEqualTo(20_000);
    assertThat(pacer.counts(23_000).hungMillis()).isEqualTo(hungMillis);
  }

  @Test
  void aClusterHasHungIfItStaysSilentAfterTheHealing() {
    FailoverPacer pacer = pacer(1, "partition:symmetric", THREE, false);
    pacer.onWrite("", 1, 1_000);
    assertThat(pacer.poll(3_000)).isPresent();
    pacer.began(3_000);
    assertThat(pacer.poll(23_000)).contains(FailoverStep.REST);
    pacer.began(23_000);
    assertThat(pacer.counts(32_999).hungMillis()).isZero();
    pacer.onWrite("", 33_000, 34_000);
    assertThat(pacer.counts(MINUTE).hungMillis()).isEqualTo(11_000);
  }

  @ParameterizedTest
  @CsvSource({"100, 19900", "15000, 0"})
  void onlyALongStallOfTheLabExcusesACutWithoutWrites(long stallMillis, long blockedMillis) {
    FaultLimits limits = new FaultLimits(3, false, NemesisChoice.parse("partition:symmetric"));
    FailoverPacer pacer =
        new FailoverPacer(
            1, limits, FaultTiming.STANDARD, THREE, () -> MINUTE, (from, to) -> stallMillis);
    pacer.onWrite("", 1, 1_000);
    assertThat(pacer.poll(3_000)).isPresent();
    pacer.began(3_000);
    assertThat(pacer.counts(23_000).blockedMillis()).isEqualTo(blockedMillis);
  }

  @Test
  void onlyTheSeedsOfHuntsShiftTheProbabilities() {
    Random random = new Random(1);
    assertThat(new FailoverOdds(7, random).of(FailoverOdds.PaceChance.DUEL)).isEqualTo(0.5);
    assertThat(
            Stream.generate(() -> new FailoverOdds(FaultPace.FIRST_HUNT_SEED, random))
                .limit(50)
                .map(it -> it.of(FailoverOdds.PaceChance.DUEL)))
        .anyMatch(it -> it < 0.25)
        .anyMatch(it -> it > 0.75)
        .allMatch(it -> it > 0.1 && it < 0.9);
  }

  @ParameterizedTest
  @CsvSource({"3, partition", "5, partition", "7, kill", "9, pause"})
  void inARotationEachNodeOnceIsTheOnlyOneInBothQuorums(int count, String fault) {
    List<String> nodes = Nodes.named(count);
    List<FailoverStep> steps =
        FailoverDraw.rotation(
            new FaultLimits(count, false, NemesisChoice.parse(fault + ",clock,power")), nodes);
    List<String> shared = new ArrayList<>();
    for (int i = 1; i < steps.size(); i++) {
      List<String> both = new ArrayList<>(nodes);
      both.removeAll(steps.get(i - 1).minority());
      both.removeAll(steps.get(i).minority());
      shared.addAll(both);
    }
    assertThat(shared).containsExactlyInAnyOrderElementsOf(nodes);
    assertThat(steps)
        .flatMap(FailoverStep::faults)
        .allMatch(it -> it.fault().kind().label().equals(fault));
  }
}
