package ariadne.chaos.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.ExerciseMeter;
import ariadne.chaos.service.LabDelays;
import ariadne.chaos.service.QuorumTimes;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.verdict.Contract;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExerciseMeterTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final long MILLI = 1_000_000;
  private static final int SECONDS = 20;

  private final List<Op> ops = new ArrayList<>();
  private TimeScale scale = new TimeScale(0, 1_500);
  private final List<NodeRun> runs = new ArrayList<>();
  private Contract contract = Contract.NONE;

  @Test
  void aHalfSecondWithASuccessIsServed() {
    writes(0, 10_000, 100);
    assertThat(measured("").servedShare()).isEqualTo(0.5);
    add("read", 15_100, 15_200);
    assertThat(measured("").servedShare()).isEqualTo(0.525);
    add("read", 21_000, 21_001); // After the clients had stopped.
    assertThat(measured("").servedShare()).isEqualTo(0.525);
  }

  @Test
  void aMajorityNeedsRunningNodesThatReachEachOther() {
    assertThat(majority("")).isEqualTo(1);
    assertThat(majority("5 kill n1 n2 n3 for 2")).isEqualTo(0.9);
    assertThat(majority("5 kill n1 n2 for 4\n7 pause n2 n3 for 4")).isEqualTo(0.9);
    assertThat(majority("5 kill n1 for 9\n7 cut n2-n3 n2-n4 n2-n5 for 4\n8 pause n4 for 1"))
        .isEqualTo(0.95);
    assertThat(majority("5 cut n1>n2 n3>n1 n4>n1 n5>n1 for 10")).isEqualTo(1);
    // In a ring each node reaches a majority, but no three nodes all reach each other.
    assertThat(majority("5 cut n1-n3 n1-n4 n2-n4 n2-n5 n3-n5 for 10")).isEqualTo(0.5);
    assertThat(majority("5 clock n1 +9s n2 +9s n3 +9s for 10")).isEqualTo(1);
    assertThat(majority("0 kill n1 n2 n3 for 90")).isZero();
  }

  @Test
  void faultsThatMetAWriteAreCounted() {
    add("write", 4_990, 5_010);
    add("read", 6_990, 7_010);
    add("poll", 6_990, 7_010);
    add("write", 9_000, 9_500);
    Exercise exercise =
        measured("5 kill n1 n2 for 1\n7 pause n1 for 1\n9.2 cut n1-n2 for 1\n9.4 kill n3 for 1");
    assertThat(exercise.faults()).isEqualTo(4);
    assertThat(exercise.faultsThatMetAWrite()).isEqualTo(3);
  }

  @Test
  void tooLittleIsLessThanAFifthOfWhatWasPossible() {
    add("read", 0, 20_000); // Somebody always waits.
    writes(0, 3_500, 100);
    assertThat(measured("").tooLittle()).isTrue();
    assertThat(measured("5 kill n1 n2 n3 for 5").tooLittle()).isFalse();
    writes(3_500, 4_000, 100);
    assertThat(measured("").tooLittle()).isFalse();
  }

  @Test
  void clientsThatSeldomAskAreServed() {
    writes(0, 20_000, 4_000);
    assertThat(measured("").servedShare()).isEqualTo(0.125, within(1e-9));
    assertThat(measured("").tooLittle()).isFalse();
  }

  @Test
  void whoGetsNoClearAnswerIsNotServed() {
    calls("write", 0, 20_000, this::unanswered);
    assertThat(measured("").tooLittle()).isTrue();
    assertThat(measured("").servedShare()).isZero();
  }

  @Test
  void aRefusalInOrderIsAnAnswer() {
    calls("cas", 0, 10_000, op -> op.failedCas(7L, op.timeNanos() + MILLI));
    calls("lock", 10_000, 20_000, op -> op.fail("", op.timeNanos() + MILLI));
    assertThat(measured("").servedShare()).isEqualTo(1);
    assertThat(measured("").silences()).isEmpty();
  }

  @Test
  void aKindOfOperationIsSilentThoughOthersAreServed() {
    calls("read", 0, 20_000, op -> op.ok(op.timeNanos() + MILLI));
    writes(0, 3_000, 100);
    calls("write", 3_000, 20_000, this::unanswered);
    Exercise exercise = measured("");
    assertThat(exercise.servedShare()).isEqualTo(0.15);
    assertThat(exercise.possibleServedShare()).hasValue(0.15);
    assertThat(exercise.tooLittle()).isFalse();
    assertThat(exercise.silences())
        .extracting(Silence::words)
        .containsExactly("no write succeeded for 17 s, although a quorum existed");
  }

  @Test
  void transactionsThatWriteAreAKindOfTheirOwn() {
    Object read = Edn.parse("[[:r 1 nil]]");
    Object write = Edn.parse("[[:r 1 nil] [:append 1 2]]");
    for (long millis = 0; millis < 20_000; millis += 100) {
      Op reading = Op.invoke(1L, "txn", null, read, millis * MILLI);
      ops.addAll(List.of(reading, reading.ok((millis + 1) * MILLI)));
      Op writing = Op.invoke(2L, "txn", null, write, millis * MILLI);
      ops.addAll(List.of(writing, unanswered(writing)));
    }
    assertThat(measured("").silences())
        .extracting(Silence::kind)
        .containsExactly("transaction that writes");
  }

  @Test
  void nobodyIsSilentWhileTheLabTakesTheMajority() {
    writes(0, 5_000, 100);
    calls("write", 5_000, 14_000, this::unanswered);
    writes(14_000, 20_000, 100);
    // The nodes have some time to start, too.
    for (String fault : List.of("kill n1 n2 n3", "cut n1-n4 n1-n5 n2-n4 n2-n5 n3-n4 n3-n5 n1-n2")) {
      Exercise exercise = measured("5 " + fault + " for 5");
      assertThat(exercise.possibleServedShare()).hasValue(1);
      assertThat(exercise.silences()).isEmpty();
    }
    assertThat(measured("5 loss 40% n1-n2 n1-n3 n1-n4 n2-n3 n2-n4 n3-n4 for 5").silences())
        .isEmpty();
    assertThat(measured("5 kill n1 n2 for 5").possibleServedShare()).hasValue(0.55);
    assertThat(measured("0 kill n1 n2 n3 for 20").possibleServedShare()).isEmpty();
  }

  /** The time that nodes have to start ends, too. */
  @Test
  void whoStaysSilentAfterAFaultIsSilent() {
    writes(0, 1_000, 100);
    calls("write", 1_000, 20_000, this::unanswered);
    Exercise exercise = measured("1 kill n1 n2 n3 for 1");
    assertThat(exercise.silences()).hasSize(1);
    assertThat(exercise.possibleServedShare().orElseThrow()).isLessThan(0.2);
  }

  @Test
  void whatNobodyAskedForIsNotSilent() {
    calls("read", 0, 20_000, op -> op.ok(op.timeNanos() + MILLI));
    calls("write", 2_000, 2_100, this::unanswered);
    writes(18_000, 18_100, 100);
    assertThat(measured("").silences()).isEmpty();
    assertThat(measured("").servedShare()).isEqualTo(1);
  }

  @Test
  void theDeclaredQuorumDecidesWhichOutagesCount() {
    writes(0, 5_000, 100);
    calls("write", 5_000, 14_000, this::unanswered);
    writes(14_000, 20_000, 100);

    contract = Contract.of(Map.of("quorum", "all"));
    assertThat(measured("5 kill n1 for 9").possibleServedShare()).hasValue(1);
    assertThat(measured("5 kill n1 for 9").longestOutage().majorityNanos()).isZero();
    assertThat(majority("5 kill n1 for 9")).isEqualTo(1);
    contract = Contract.of(Map.of("quorum", "4"));
    assertThat(measured("5 kill n1 for 9").possibleServedShare()).hasValue(0.55);
    contract = Contract.of(Map.of("quorum", "1"));
    assertThat(measured("5 kill n1 n2 n3 n4 for 9").possibleServedShare()).hasValue(0.55);
  }

  @Test
  void aNodeThatExitedIsMissingFromTheQuorumUntilItsNextStart() {
    calls("write", 0, 20_000, this::unanswered);
    runs.add(TestFixture.exit(1, "")); // n2, at 9 s.

    assertThat(measured("0 kill n1 for 20").longestOutage().majorityNanos())
        .isEqualTo(20_000 * MILLI);
    assertThat(measured("0 kill n1 n3 for 20").longestOutage().majorityNanos())
        .isEqualTo(9_000 * MILLI);
    runs.add(TestFixture.exit(1, "").shifted(16_000 * MILLI)); // It starts at 15 s.
    assertThat(majority("0 kill n1 n3 for 20")).isEqualTo(0.7);
  }

  @Test
  void theLongestOutageMayConcernOnlyWrites() {
    calls("read", 0, 20_000, op -> op.ok(op.timeNanos() + MILLI));
    writes(0, 17_000, 100);
    calls("write", 17_000, 20_000, this::unanswered);

    assertThat(measured("").longestOutage())
        .isEqualTo(new Silence("write", 17_000 * MILLI, 3_000 * MILLI, 3_000 * MILLI));
  }

  @Test
  void timeWithoutRequestsIsNoOutage() {
    writes(0, 4_000, 100);
    calls("write", 4_000, 4_500, this::unanswered);
    calls("write", 8_000, 8_500, this::unanswered);
    writes(12_000, 17_000, 100);

    assertThat(measured("").longestOutage().lengthNanos()).isEqualTo(950 * MILLI);
    assertThat(measured("").availableShare()).isEqualTo(0.9);
    assertThat(measured("").possibleServedShare()).hasValue(0.9);
    assertThat(measured("").servedShare()).isEqualTo(0.45);
  }

  /** Clients that reconnect after each failure have no request in flight for half of the time. */
  @Test
  void aGapThatIsLongerThanItsOutageIsNamed() {
    writes(0, 4_000, 100);
    for (int millis = 4_000; millis < 12_000; millis += 1_000) {
      calls("write", millis + 500, millis + 1_000, this::unanswered);
    }
    writes(12_000, 20_000, 100);

    TestRecord test = recordOf(measured(""));
    assertThat(test.outageNanos()).isEqualTo(4_003 * MILLI);
    assertThat(test.unavailable()).isEqualTo(new TimeSpan(4_500 * MILLI, 12_003 * MILLI));
    assertThat(test.longerGap()).startsWith("no operation succeeded for 7.5 s from 4.5 s;");
    assertThat(test.outageEnd()).isEmpty();
  }

  @Test
  void anOutageThatTheWorkloadEndsIsOpen() {
    writes(0, 16_000, 100);
    calls("write", 16_000, 20_000, this::unanswered);

    assertThat(recordOf(measured("")).outageEnd()).contains("still open");
    assertThat(recordOf(measured("")).longerGap()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5010, 387", "5450, 1030", "5001, 990", "5300, 3410"})
  void availabilityIsTheTimeOutsideTheOutage(long startMillis, long lengthMillis) {
    writes(0, startMillis - 3, 10);
    add("write", startMillis, startMillis + lengthMillis);
    writes(startMillis + lengthMillis, 20_000, 10);

    TestRecord test = recordOf(measured(""));
    assertThat(test.outageLabel()).isEqualTo("longest outage");
    assertThat(test.outageNanos()).isEqualTo(lengthMillis * MILLI);
    assertThat(test.exercise().availableShare()).isCloseTo(1 - lengthMillis / 2e4, within(1e-4));
  }

  @Test
  void aBriefGapIsNoOutage() {
    writes(0, 5_000, 100);
    add("write", 5_000, 5_200);
    writes(5_200, 20_000, 100);

    assertThat(measured("").availableShare()).isEqualTo(1);
    assertThat(recordOf(measured("")).outageLabel()).isEqualTo("longest gap");
  }

  private static TestRecord recordOf(Exercise it) {
    long nanos = SECONDS * 1000 * MILLI;
    TimeSpan outage = it.longestOutage().span();
    return new TestRecord(
        Instant.EPOCH, nanos, "", NODES, List.of(), List.of(), List.of(), List.of(), outage, it);
  }

  @Test
  void refusalsOfFollowersAreNoOutageWhileTheLeaderIsNotAsked() {
    leaderGetsNoCasForAWhile();
    assertThat(measured("").possibleServedShare()).hasValue(1);
    assertThat(measured("").longestOutage().lengthNanos()).isLessThan(200 * MILLI);
  }

  @ParameterizedTest
  @CsvSource({"2, 650, 1", "3, 650, 0.925", "3, 50, 1"})
  void theyAreAnOutageWhileTheLeaderRejectsThreeRequests(
      int rejections, int apartMillis, double share) {
    leaderGetsNoCasForAWhile();
    for (int i = 0; i < rejections; i++) {
      int millis = 5_050 + i * apartMillis;
      callsOn("n1", "cas", millis, millis + 1, op -> op.fail("no leader", op.timeNanos() + MILLI));
    }

    assertThat(measured("").possibleServedShare()).hasValue(share);
  }

  @Test
  void theyAreAnOutageIfTheLeaderBlocksItsClientsInOtherRequests() {
    leaderGetsNoCasForAWhile();
    callsOn("n1", "read", 5_000, 5_001, op -> op.ok(8_000 * MILLI));
    assertThat(measured("").possibleServedShare()).hasValue(0.925);
  }

  @Test
  void aLeaderThatIsNeverHeardOfAgainExcusesNothing() {
    callsOn("n1", "cas", 0, 5_000, op -> op.ok(op.timeNanos() + MILLI));
    callsOn("n2", "cas", 10, 20_000, op -> op.fail("no leader", op.timeNanos() + MILLI));
    assertThat(measured("").possibleServedShare()).hasValue(0.25);
  }

  @Test
  void refusalsOfAnotherShardsKeysAreNoOutage() {
    shardsGetOnlyForeignKeysUntil(6_500);
    assertThat(measured("").possibleServedShare()).hasValue(1);
  }

  @Test
  void oneErrorOfAShardDoesNotMakeThemAnOutage() {
    shardsGetOnlyForeignKeysUntil(6_500);
    casOn("n2", 2, 5_100, 5_101, false);
    assertThat(measured("").possibleServedShare()).hasValue(1);
  }

  @Test
  void shardsThatRefuseTheirOwnKeysAreAnOutage() {
    shardsGetOnlyForeignKeysUntil(6_500);
    casOn("n1", 1, 5_000, 6_500, false);
    casOn("n2", 2, 5_000, 6_500, false);
    assertThat(measured("").possibleServedShare()).hasValue(0.925);
  }

  @ParameterizedTest
  @CsvSource({"n1, 0.925", "n2, 1"})
  void aShardThatHangsIsAnOutageOnlyIfItOwnsTheKey(String node, double share) {
    shardsGetOnlyForeignKeysUntil(6_500);
    callsOn(node, "cas", 5_000, 5_001, op -> op.info("timeout", 6_500 * MILLI));

    assertThat(measured("").possibleServedShare()).hasValue(share);
  }

  @Test
  void aGapFarLongerThanTheUsualOnesIsAnOutageWhoeverWasAsked() {
    shardsGetOnlyForeignKeysUntil(12_000);

    assertThat(measured("").possibleServedShare()).hasValue(0.65);
  }

  @Test
  void aKeyThatMovesChangesNothingForTheOtherGaps() {
    shardsGetOnlyForeignKeysUntil(6_500);
    casOn("n2", 1, 19_000, 19_001, true);

    assertThat(measured("").possibleServedShare()).hasValue(1);
  }

  @Test
  void anOutageOfOneShardNamesItsKeys() {
    for (String node : NODES) {
      casOn(node, 1, 0, 20_000, true);
      casOn(node, 2, 0, 4_000, true);
      casOn(node, 2, 4_000, 12_000, false);
      casOn(node, 2, 12_000, 20_000, true);
    }

    assertThat(measured("").possibleServedShare()).hasValue(1);
    assertThat(measured("").keyOutage())
        .hasValue(new Exercise.KeyOutage(List.of("2"), 8_000 * MILLI));
    assertThat(measured("4 kill n1 n2 n3 for 4").keyOutage()).isEmpty();
  }

  @Test
  void theResolutionFollowsTheRarestKind() {
    calls("read", 0, 20_000, op -> op.ok(op.timeNanos() + MILLI));
    assertThat(measured("").resolutionNanos()).isEqualTo(600 * MILLI);

    writes(0, 20_000, 1_000);
    assertThat(measured("").resolutionNanos()).isEqualTo(6_000 * MILLI);
  }

  /** Node n1 owns key 1, and n2 key 2. They get none of their own keys from 5 s on. */
  private void shardsGetOnlyForeignKeysUntil(long untilMillis) {
    for (int key = 1; key <= 2; key++) {
      casOn("n" + key, key, 0, 5_000, true);
      casOn("n" + key, key, untilMillis, 20_000, true);
      casOn("n" + key, 3 - key, 10, 20_000, false);
    }
    callsOn("n2", "read", 20, 20_000, op -> op.ok(op.timeNanos() + MILLI));
  }

  private void casOn(String node, long key, long fromMillis, long untilMillis, boolean isOk) {
    for (long millis = fromMillis; millis < untilMillis; millis += isOk ? 500 : 100) {
      Op op = Op.invoke(process(node), "cas", key, 1L, millis * MILLI);
      long endNanos = op.timeNanos() + MILLI;
      ops.add(op);
      ops.add((isOk ? op.ok(endNanos) : op.fail("not mine", endNanos)).withNode(node));
    }
  }

  private void leaderGetsNoCasForAWhile() {
    casOn("n1", 1, 0, 5_000, true);
    casOn("n1", 1, 6_500, 20_000, true);
    callsOn("n2", "cas", 10, 20_000, op -> op.fail("not the leader", op.timeNanos() + MILLI));
    callsOn("n2", "read", 20, 20_000, op -> op.ok(op.timeNanos() + MILLI));
  }

  private Op unanswered(Op op) {
    return op.info("no answer", op.timeNanos() + 50 * MILLI);
  }

  private void calls(String function, long fromMillis, long untilMillis, UnaryOperator<Op> end) {
    callsOn(null, function, fromMillis, untilMillis, end);
  }

  private void callsOn(
      String node, String function, long fromMillis, long untilMillis, UnaryOperator<Op> end) {
    for (long millis = fromMillis; millis < untilMillis; millis += 100) {
      Op op = Op.invoke(process(node), function, 1L, 1L, millis * MILLI);
      ops.add(op);
      ops.add(end.apply(op).withNode(node)); // As in a real history, only the completion has it.
    }
  }

  /** A new process that is a client of this node, or of n1 for null. */
  private long process(String node) {
    return (long) ops.size() * NODES.size() + (node == null ? 0 : NODES.indexOf(node));
  }

  private double majority(String schedule) {
    return measured(schedule).majorityShare();
  }

  /** Measures the operations so far, and the faults of a schedule file. */
  private Exercise measured(String schedule) {
    List<OccurredFault> occurred = FaultEffectsFixture.of(NODES, schedule);
    FaultEffects effects = new FaultEffects(List.of(), LinkEffects.UNOBSERVED);
    List<InjectedFault> faults =
        occurred.stream().flatMap(it -> effects.evidence(it).stream()).toList();
    ops.sort(Comparator.comparingLong(Op::timeNanos));
    QuorumTimes quorum =
        new QuorumTimes(
            contract.roles(NODES), contract::quorumOf, faults, runs, SECONDS * 1000 * MILLI, scale);
    return new ExerciseMeter(ops, NODES, quorum, LabDelays.NONE)
        .measure(
            RequestLog.of(ops, NODES), FaultEffectsFixture.listed(faults), Exercise.UNKNOWN, 0);
  }

  @Test
  void theWindowsGrowWithTheMeasuredLatency() {
    for (long millis = 0; millis + 4_000 < SECONDS * 1000; millis += 4_000) {
      add("write", millis, millis + 4_000);
    }
    assertThat(measured("").tooLittle()).isTrue();

    scale = new TimeScale(2_000 * MILLI, 8_000);
    assertThat(measured("").tooLittle()).isFalse();
    assertThat(measured("").availableShare()).isEqualTo(1);
  }

  @Test
  void aSlowDatabaseThatStopsAnsweringHasAnOutage() {
    scale = new TimeScale(1_000 * MILLI, 4_000);
    add("write", 0, 1_000);
    add("write", 1_000, SECONDS * 1000 + 1);

    assertThat(measured("").silences()).hasSize(1);
    assertThat(measured("").availableShare()).isLessThan(0.3);
  }

  private void writes(long fromMillis, long untilMillis, long periodMillis) {
    for (long millis = fromMillis; millis < untilMillis; millis += periodMillis) {
      add("write", millis, millis + 3);
    }
  }

  private void add(String function, long fromMillis, long untilMillis) {
    Op op = Op.invoke(process(null), function, 1L, 1L, fromMillis * MILLI);
    ops.add(op);
    ops.add(op.ok(untilMillis * MILLI));
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "n2, true"})
  void anOutageOfRareAnswersIsCertainIfTheSameLeaderEndsIt(String next, boolean isDoubtful) {
    for (int millis = 0; millis < 20_000; millis += 250) {
      boolean fails = millis >= 8_000 && millis <= 12_000;
      casOn(millis > 12_000 ? next : "n1", 1, millis, millis + 1, !fails);
    }

    assertThat(measured("").possibleServedShare().orElseThrow()).isLessThan(0.85);
    assertThat(measured("").doubtfulShare() > 0.05).isEqualTo(isDoubtful);
  }
}
