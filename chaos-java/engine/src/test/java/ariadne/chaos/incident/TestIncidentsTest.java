package ariadne.chaos.incident;

import static ariadne.chaos.analysis.TestFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.analysis.JudgedTest;
import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.NodeFacts;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.Calls;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.faults.kinds.FaultKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestIncidentsTest {
  private static TestIncidents of(TestFixture run) {
    return run.result(Path.of("store")).incidents();
  }

  private static TestFixture losses() {
    return TestFixture.of("register")
        .ok(1, "n1", "write", 1, "1")
        .ok(5, "n2", "write", 2, "2")
        .ok(6, "n2", "write", 3, "3")
        .ok(15, "n3", "write", 1, "4")
        .ok(16, "n3", "read", 1, "4")
        .ok(21, "n1", "read", 1, "1")
        .ok(22, "n1", "read", 2, "nil")
        .ok(23, "n1", "read", 3, "nil");
  }

  @Test
  void lossesOfAllKeysAreGroupedByTheTimeOfTheirWrites() {
    TestIncidents incidents = of(losses());

    assertThat(incidents.all())
        .extracting(Incident::sentence)
        .containsExactly(
            "Missed write between 5.000 s and 6.000 s: reads on n1 missed 2 writes on 2 keys,"
                + " acknowledged by n2. No read ever returned any of those writes.",
            "Missed write at 15.000 s: reads on n1 missed 1 write on 1 key, acknowledged by n3."
                + " Other reads on n3 returned it.");
    assertThat(incidents.all().getFirst().window().startNanos()).isLessThan(4 * SECOND);
    assertThat(incidents.summary()).contains("2 incidents", "3 writes on 3 keys");
  }

  @Test
  void aDeletedKeyMayHaveReturnedAtAnyTimeBeforeItsRead() {
    TestFixture run =
        TestFixture.of("register")
            .ok(1, "n1", "write", 1, "8")
            .ok(2, "n1", "write", 1, "nil")
            .ok(21, "n3", "read", 1, "8");

    assertThat(of(run).all().getFirst().sentence())
        .startsWith("A deleted key returned between 2.000 s and 21.000 s: ");
  }

  @Test
  void aStaleReadBeginsAtTheReadIfItsWriteSurvived() {
    TestFixture run =
        TestFixture.of("set").ok(1, "n1", "add", 1, "5").ok(9, "n2", "read", 1, "#{}");
    assertThat(of(run).all().getFirst().onset().startNanos() / SECOND).isEqualTo(1);

    run.ok(21, "n2", "read", 1, "#{5}");
    assertThat(of(run).all().getFirst().onset().startNanos() / SECOND).isEqualTo(9);
  }

  @Test
  void divergedReplicasBeginAtTheWriteThatOnlyOneHas() {
    Op write = Op.invoke(9, "write", 1L, 2L, 12 * SECOND);
    TestFixture run =
        TestFixture.of("register")
            .ok(1, "n1", "write", 1, "1")
            .with(write, write.info("timeout", 13 * SECOND))
            .ok(21, "n1", "read", 1, "2")
            .ok(22, "n2", "read", 1, "1");

    assertThat(of(run).all())
        .singleElement()
        .extracting(Incident::onset)
        .matches(it -> it.startNanos() <= 13 * SECOND && 13 * SECOND <= it.endNanos());
    assertThat(run.result(Path.of("store")).passesWithLag()).isFalse();
  }

  @Test
  void theIncidentOfALossIsNotAnEarlierStaleRead() {
    JudgedTest test =
        TestFixture.of("register")
            .ok(1, "n1", "write", 1, "1")
            .ok(2, "n2", "read", 1, "nil")
            .ok(15, "n1", "write", 1, "2")
            .ok(21, "n1", "read", 1, "1")
            .result(Path.of("store"));

    assertThat(test.incidentOf(test.findings().getFirst()))
        .contains(test.incidents().all().getFirst());
    assertThat(test.incidents().all().getFirst().onset().startNanos() / SECOND).isEqualTo(15);
    assertThat(test.incidents().summary()).contains("incident 2 began earlier");
  }

  @Test
  void theExampleIsFromTheFirstIncidentWhicheverKeyFailsFirstInTheChecker() {
    JudgedTest test =
        TestFixture.of("register")
            .ok(1, "n1", "write", 1, "1")
            .ok(2, "n1", "write", 2, "2")
            .ok(3, "n2", "read", 2, "nil")
            .ok(10, "n1", "write", 1, "3")
            .ok(11, "n3", "read", 1, "1")
            .ok(12, "n3", "read", 2, "nil")
            .result(Path.of("store"));
    Counterexample found = test.counterexample().orElseThrow();
    assertThat(found.culprit().invokedNanos()).isEqualTo(3 * SECOND);
    assertThat(test.text().sentence(test.findings().getFirst())).isEqualTo(found.sentence());
    assertThat(test.findings().getFirst().nanos() / SECOND).isEqualTo(3);
    assertThat(test.incidents().all().getFirst().nodes()).containsExactly("n2");
  }

  @ParameterizedTest
  @CsvSource({"[5 6 5], Duplicate", "[6 5], Incompatible order"})
  void aGarbledListBeginsAtTheNodeThatReturnedIt(String list, String name) {
    Op read = Op.invoke(9, "read", 1L, null, 21 * SECOND);
    TestFixture run =
        TestFixture.of("set")
            .ok(1, "n1", "add", 1, "5")
            .ok(2, "n1", "add", 1, "6")
            .with(
                read,
                read.ok(Edn.parse(list), 21 * SECOND + 1).withNode("n3").asLastRead().asOrdered());
    assertThat(of(run).all())
        .extracting(Incident::sentence)
        .containsExactly(name + " at 21.000 s: at least 1 wrong response on n3.");
  }

  @Test
  void theProofOfAMissedWriteNeedsNoOtherRead() {
    int proofs = 0;
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<Op> ops = new ArrayList<>(linearizable(random).ops());
      ops.replaceAll(op ->
          op.type() == OpType.OK && op.f().equals("read") && random.nextInt(9) == 0
              ? op.withKey(1L, (long) random.nextInt(20))
              : op);
      KeyHistory key = Calls.byKey(History.of(ops), SequentialModel.CAS_REGISTER).getFirst();
      for (HistoryAnomaly anomaly : new MissedWrites(key).find()) {
        Set<Object> readers =
            anomaly.found().operations().stream()
                .map(it -> it.invocation().process())
                .collect(Collectors.toSet());
        History part =
            History.of(
                ops.stream()
                    .filter(op -> op.f().equals("write") || readers.contains(op.process()))
                    .toList());
        assertThat(
                Checker.check(
                        part,
                        SequentialModel.CAS_REGISTER,
                        CheckBudget.ofSeconds(10),
                        CheckOptions.standard())
                    .counterexample())
            .as("seed " + seed)
            .isPresent();
        proofs++;
      }
    }
    assertThat(proofs).isGreaterThan(20);
  }

  @Test
  void aLinearizableHistoryHasNoMissedWrite() {
    for (int seed = 0; seed < 300; seed++) {
      for (KeyHistory key :
          Calls.byKey(linearizable(new Random(seed)), SequentialModel.CAS_REGISTER)) {
        assertThat(new MissedWrites(key).find()).as("seed " + seed).isEmpty();
      }
    }
  }

  /** Each of five clients invokes, takes effect and returns in three separate steps. */
  private static History linearizable(Random random) {
    List<Op> ops = new ArrayList<>();
    Op[] open = new Op[5];
    Object value = null;
    for (long time = 0; time < 150; time++) {
      int client = random.nextInt(open.length);
      Op op = open[client];
      if (op == null) {
        boolean writes = random.nextBoolean();
        Long written = writes && random.nextInt(5) > 0 ? Long.valueOf(random.nextInt(20)) : null;
        open[client] = Op.invoke(time, writes ? "write" : "read", 1L, written, time);
        ops.add(open[client]);
      } else if (op.type() == OpType.INVOKE) {
        value = op.f().equals("write") ? op.value() : value;
        open[client] = random.nextInt(9) == 0 ? op.info("timeout", time) : op.ok(value, time);
      } else {
        ops.add(op.withTime(time));
        open[client] = null;
      }
    }
    return History.of(ops);
  }

  @Test
  void otherWorkloadsCrashesAndOutagesAreIncidents() {
    assertThat(of(TestFixture.valid()).all()).isEmpty();
    assertThat(of(TestFixture.missedUpdate().crashed("gap").thatWasSilent(0.5)).all())
        .extracting(it -> it.sentence().replaceFirst(":.*", ""))
        .containsExactly(
            "Lost update at 4.000 s", "Crash of n2 at 9.000 s.", "Outage from 3.000 s");
  }

  @Test
  void aProofWithOnlyACulpritHasItsTime() {
    assertThat(
            of(TestFixture.of("bank")
                    .ok(1, "n1", "read", 1, "{0 5}")
                    .ok(2, "n2", "read", 1, "{0 6}"))
                .all())
        .singleElement()
        .matches(it -> it.sentence().startsWith("Wrong balance at 2.000 s"));
  }

  @Test
  void anOutageWithoutAQuorumIsNoIncident() {
    assertThat(NodeIncidents.outages(withOutage(10 * SECOND))).hasSize(1);
    assertThat(NodeIncidents.outages(withOutage(9 * SECOND))).isEmpty();
  }

  @Test
  void anOutageOfJepsenNeedsAMajorityWithoutFaults() {
    TestRecord usual = TestFixture.valid().result(Path.of("store")).test();
    FaultRecord one = TestFixture.fault("kill", "n1", 0, 15, "");
    TestRecord test =
        new TestRecord(
            usual.start(),
            usual.workedNanos(),
            "",
            usual.nodes(),
            List.of(one),
            List.of(),
            List.of(),
            List.of(),
            new TimeSpan(0, 15 * SECOND),
            Exercise.NOT_MEASURED);

    NodeFacts.Downtime starting = new NodeFacts.Downtime("n2", 0, 8 * SECOND, "kill", one.look());
    assertThat(
            NodeIncidents.outagesOfJepsen(
                test, new NodeFacts(List.of(), List.of(), List.of(starting))))
        .isEmpty();
    assertThat(NodeIncidents.outagesOfJepsen(test, NodeFacts.NONE)).hasSize(1);
    assertThat(
            NodeIncidents.outagesOfJepsen(
                test.withFaults(List.of(one, TestFixture.fault("pause", "n2", 0, 8, ""))),
                NodeFacts.NONE))
        .isEmpty();
  }

  private static Exercise withOutage(long quorumNanos) {
    Silence outage = new Silence("write", 0, 15 * SECOND, quorumNanos);
    return new Exercise(
        0,
        1,
        false,
        1,
        0,
        0,
        0,
        OptionalDouble.empty(),
        List.of(),
        0,
        outage,
        outage.span(),
        0,
        Optional.empty(),
        0);
  }

  @Test
  void aKindOfFaultIsSuggestedOnlyIfItPrecedesEveryIncident() {
    TestIncidents incidents = of(losses());
    InjectedFault first = clock("n2", 4);

    assertThat(incidents.allFollow(FaultKind.CLOCK, List.of(first, clock("n3", 14)))).isTrue();
    assertThat(incidents.allFollow(FaultKind.CLOCK, List.of(first, clock("n1", 14)))).isFalse();
    assertThat(incidents.allFollow(FaultKind.CLOCK, List.of(first, clock("n3", 17)))).isFalse();
  }

  private static InjectedFault clock(String node, long second) {
    return new InjectedFault(
        FaultKind.CLOCK, List.of(node), second * SECOND, (second + 2) * SECOND, "", "", List.of());
  }
}
