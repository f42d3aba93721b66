package ariadne.chaos.analysis;

import static ariadne.chaos.analysis.TestFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.Evidence.LoggedCrash;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.FindingType;
import ariadne.chaos.verdict.TestFinding;
import ariadne.chaos.workload.SimulatedWorkload;
import ariadne.chaos.workload.Workloads;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.faults.FaultKind;
import ariadne.testing.Scale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PrefixJudgeTest {
  private static final HostState HOST = new HostState(0, 2, 0, "", false, Optional.empty());

  private final List<Op> unread = new ArrayList<>();
  private final List<InjectedFault> faults = new ArrayList<>();
  private final List<NodeRun> runs = new ArrayList<>();
  private final List<LoggedCrash> crashes = new ArrayList<>();
  private PrefixJudge judge = judge("kill", Contract.NONE);
  private long index;

  private static PrefixJudge judge(String nemesis, Contract contract) {
    TestSpec plan =
        TestFixture.plan("register", 3, 60, 100, 2, List.of(nemesis), Path.of("store"), contract);
    return new PrefixJudge(plan, TestFixture.NODES, Workloads.named("register", 2));
  }

  private Op add(Op op) {
    unread.add(op.withIndex(index++).withNode("n1"));
    return op;
  }

  private Op invoke(long second, String f, Long value) {
    return add(Op.invoke(index, f, 7L, value, second * SECOND));
  }

  private void ok(long second, String f, Long value) {
    add(invoke(second, f, f.equals("read") ? null : value).ok(value, second * SECOND + 1));
  }

  private void staleReadAtSecondThree() {
    ok(1, "write", 1L);
    ok(2, "write", 2L);
    ok(3, "read", 1L);
  }

  private void fault(FaultKind kind, long second) {
    faults.add(
        new InjectedFault(
            kind, TestFixture.NODES, second * SECOND + 9, second * SECOND + 99, "", "", List.of()));
  }

  private List<FindingType> provedAt(long second) {
    judge.add(unread);
    unread.clear();
    return judge.proved(judge.evidence(second * SECOND, faults, runs, crashes, HOST)).stream()
        .map(TestFinding::type)
        .toList();
  }

  @Test
  void anOpenWriteMayTakeEffectUntilItFails() {
    assertThat(provedAt(1)).isEmpty();
    Op write = invoke(1, "write", 5L);
    ok(2, "read", 5L);
    assertThat(provedAt(3)).isEmpty();
    add(write.fail("rejected", 4 * SECOND));
    assertThat(provedAt(5)).containsExactly(FindingType.INVALID_HISTORY);
  }

  @Test
  void mayLagExcusesAStaleValueButNoInventedOne() {
    judge = judge("kill", Contract.NONE.with(ContractKey.MAY_LAG, "1"));
    staleReadAtSecondThree();
    assertThat(provedAt(9)).isEmpty();
    ok(10, "read", 99L);
    assertThat(provedAt(11)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "kill, 5, false, 1, 1",
    "power, 5, false, 0, 1",
    "power, 5, true, 0, 0",
    "power, all, false, 0, 0",
    "power, 5 alone, true, 1, 1"
  })
  void anAnomalyCountsOnceNoPowerCutCanExcuseIt(
      String nemesis, String mayLose, boolean isCut, int early, int late) {
    judge = judge(nemesis, Contract.NONE.with(ContractKey.MAY_LOSE, mayLose));
    staleReadAtSecondThree();
    if (isCut) {
      fault(FaultKind.POWER, 2);
    }
    assertThat(provedAt(4)).hasSize(early);
    assertThat(provedAt(9)).hasSize(late);
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "4, 1"})
  void onlyAnEarlierClockFaultExcusesAnAnomaly(long second, int findings) {
    judge = judge("clock", Contract.NONE.with(ContractKey.MAY_BREAK, "clock"));
    staleReadAtSecondThree();
    fault(FaultKind.CLOCK, second);
    assertThat(provedAt(5)).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"clock, 0", "kill, 1"})
  void aLoggedCrashHasNoTimeSoALaterFaultMayExcuseIt(String nemesis, int findings) {
    judge = judge(nemesis, Contract.NONE.with(ContractKey.MAY_BREAK, "clock"));
    crashes.add(new LoggedCrash("n1", "panic"));
    assertThat(provedAt(5)).hasSize(findings);
  }

  @Test
  void anExitUnderAFaultIsOnlySuspected() {
    runs.add(TestFixture.exit(3, "gap"));
    assertThat(provedAt(10)).containsExactly(FindingType.UNEXPLAINED_EXIT);
    fault(FaultKind.PARTITION, 8);
    assertThat(provedAt(10)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "proved, true",
    "invalid-history stale-read, true",
    "wrong answers: stale state, true",
    "lost-writes stale-read, false",
    "wrong answers: lost writes, false",
    "wrong answers: duplicates, false"
  })
  void aGoalNamesAGroupOrTags(String goal, boolean isMet) {
    staleReadAtSecondThree();
    assertThat(judge.add(unread)).isTrue();
    Evidence evidence = judge.evidence(9 * SECOND, faults, runs, crashes, HOST);
    assertThat(new StopGoal(List.of(goal)).isMetBy(judge.proved(evidence).getFirst(), evidence))
        .isEqualTo(isMet);
  }

  /** Feeds a simulated run to a judge in small steps, and returns whether it proves a failure. */
  private boolean isAnnounced(String name, String bug, long seed) throws Exception {
    judge =
        new PrefixJudge(
            TestFixture.plan(name),
            TestFixture.NODES,
            Workloads.named(name, SimulatedWorkload.CLIENTS));
    Random random = new Random(seed);
    for (Op op : SimulatedWorkload.untilFinalReads(name, bug, seed)) {
      unread.add(op.withIndex(index++));
      if (random.nextInt(30) == 0 && !provedAt(op.timeNanos() / SECOND + 1).isEmpty()) {
        return true;
      }
    }
    unread.clear();
    return false;
  }

  @ParameterizedTest
  @FieldSource("ariadne.chaos.workload.Workloads#NAMES")
  @ValueSource(strings = {"register:failover", "register:rejects", "queue:twice"})
  void noPrefixOfACorrectHistoryFails(String name) throws Exception {
    for (long seed = 1; seed <= Scale.rounds(1); seed++) {
      assertThat(isAnnounced(name, "NONE", seed)).as("seed %d", seed).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "register:failover, APPLIED_TWICE",
    "set, STALE_READS",
    "queue, REPEATED_ELEMENTS",
    "lock, REPEATED_ELEMENTS",
    "counter, APPLIED_TWICE",
    "log, REPEATED_EVENTS",
    "append, LOST_UPDATES",
    "wr, STALE_READS",
    "bank, LOST_UPDATES",
    "lease, SHORT_LEASES",
    "feed, SKIPPED_EVENTS",
    "watch, REPEATED_EVENTS",
    "unique-ids, REPEATED_ELEMENTS"
  })
  void aBugIsAnnouncedBeforeTheFinalReads(String name, String bug) throws Exception {
    assertThat(isAnnounced(name, bug, 1)).isTrue();
  }

  @Test
  void aStoppedTestNeverPassesAndLosesNoWrite() {
    assertThat(TestFixture.valid().stoppedEarly().result(Path.of("store")).validity())
        .isEqualTo(Validity.UNKNOWN);
    assertThat(TestFixture.stale().stoppedEarly().result(Path.of("store")).findings())
        .extracting(TestFinding::type)
        .containsExactly(FindingType.INVALID_HISTORY);
  }

  @Test
  void onlyAValueFromNowhereMakesRereadsNeedless() {
    staleReadAtSecondThree();
    unread.set(0, unread.getFirst().withStartValue(null));
    assertThat(StaleReads.haveValueFromNowhere(unread, SequentialModel.CAS_REGISTER)).isFalse();
    ok(4, "read", 99L);
    assertThat(StaleReads.haveValueFromNowhere(unread, SequentialModel.CAS_REGISTER)).isTrue();
  }
}
