package ariadne.chaos.service;

import static ariadne.chaos.evidence.RequestPurpose.RECOVERY;
import static ariadne.chaos.evidence.RequestPurpose.WORKLOAD;
import static ariadne.chaos.service.InventedEvidence.MILLI;
import static ariadne.chaos.service.InventedEvidence.NODES;
import static ariadne.chaos.service.InventedEvidence.duties;
import static ariadne.chaos.service.InventedEvidence.fault;
import static ariadne.chaos.service.InventedEvidence.request;
import static ariadne.chaos.service.InventedEvidence.run;
import static ariadne.checker.history.ReplyOutcome.DONE;
import static ariadne.checker.history.ReplyOutcome.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.NodeRun.RunEnd;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.kinds.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests go to n1, while n2 works. A recovery may take 4 s, and a window is 500 ms. */
final class NodeOutagesTest {
  private final List<RecordedRequest> requests = new ArrayList<>();
  private final List<InjectedFault> faults = new ArrayList<>();
  private List<NodeRun> runs = List.of(run(-1000, 0, 30_000, RunEnd.STILL_RUNNING));
  private List<Silence> silences = List.of();
  private long peerWorksUntil = 30_000;
  private LabDelays delays = LabDelays.NONE;

  private void send(RequestPurpose purpose, ReplyOutcome outcome, String times) {
    for (String time : times.split(" ", -1)) {
      requests.add(request(purpose, "n1 write 7", Long.parseLong(time), outcome));
    }
  }

  private void fails(String times) {
    send(WORKLOAD, REJECTED, times);
  }

  private void answers(String times) {
    send(WORKLOAD, DONE, times);
  }

  private List<NodeOutage> outages() {
    List<RecordedRequest> all = new ArrayList<>(requests);
    for (long time = 0; time < peerWorksUntil; time += 500) {
      all.add(request(WORKLOAD, "n2 write 7", time, DONE));
    }
    all.sort(Comparator.comparingLong(RecordedRequest::endNanos));
    Exercise exercise = new Exercise(1, 1, false, 0, 0, 0, 0, OptionalDouble.empty(), silences);
    return new NodeOutages(duties(), all, faults, new TimeScale(0, 0), 4000 * MILLI, delays)
        .find(runs, exercise);
  }

  private void assertFinds(OutageType... types) {
    assertThat(outages())
        .extracting(NodeOutage::type)
        .isEqualTo(Stream.of(types).filter(it -> it != null).toList());
  }

  /** The first process works at first, and ends at 10 s. The second one starts at 11 s. */
  private void restarts(RunEnd end) {
    runs = List.of(run(0, 0, 10_000, end), run(11_000, 11_000, 30_000, RunEnd.STILL_RUNNING));
    answers("1 2 3 4 5 6 7");
  }

  @ParameterizedTest
  @CsvSource({
    "8500 9000 9500 9600 10000, KILLED_BY_LAB, 11000, CURED",
    "8500 9000 9500 9600 10000, KILLED_BY_LAB, 12999, CURED",
    "8500 9000 9500 9600 10000, KILLED_BY_LAB, 13000,",
    "8500 9000 9500 9600 10000, EXITED, 11000,",
    "8500 9000 9500 10000, KILLED_BY_LAB, 11000,",
    "9000 9100 9500 9600 10000, KILLED_BY_LAB, 11000,"
  })
  void aRestartCuresFiveFailuresInTwoSecondsIfTheNodeThenAnswersSooner(
      String failures, RunEnd end, String answer, OutageType expected) {
    restarts(end);
    fails(failures);
    answers(answer);

    assertFinds(expected);
  }

  @Test
  void onlyALaterAnswerShowsThatTheOldProcessHadRecovered() {
    restarts(RunEnd.KILLED_BY_LAB);
    fails("8000 8500 9000 9500 9600");
    send(RECOVERY, DONE, "9600");
    requests.add(request(RECOVERY, "n1 ready", 9800, DONE));
    answers("11000");

    assertFinds(OutageType.CURED);
  }

  @Test
  void theStartOfTheFailingProcessIsNoCure() {
    runs = List.of(run(8400, 8400, 30_000, RunEnd.STILL_RUNNING));
    fails("8400 8500 9000 9500 9600");
    send(RECOVERY, DONE, "10000");

    assertFinds(OutageType.UNRELIABLE);
  }

  @ParameterizedTest
  @CsvSource({
    "1000 2000 3000 4000 5000, TOO_LONG",
    "1000 2000 3000 4000 4999,",
    "1000 2000 3000 5000,"
  })
  void fiveFailuresInARowForTheTimeOfARecoveryAreTooLong(String failures, OutageType expected) {
    peerWorksUntil = 0;
    fails(failures);

    assertFinds(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "0 1 2 3 4, 10 11 12 13, UNRELIABLE",
    "0 1 2 3 4, 10 11 12 13 14,",
    "0 1 2 3, 10,",
    "-1 0 1 2 3, 10,"
  })
  void aProcessIsUnreliableIfItFailsMostRequestsOfTheWorkload(
      String failures, String successes, OutageType expected) {
    fails(failures);
    answers(successes);
    send(RECOVERY, REJECTED, "20 21 22 23 24");

    assertFinds(expected);
  }

  @ParameterizedTest
  @CsvSource({"6000, UNRELIABLE", "6001,"})
  void aProcessHasTimeToRecoverOnceItListens(long listening, OutageType expected) {
    faults.add(fault(FaultKind.KILL, "n1", 100, 200));
    runs =
        List.of(
            new NodeRun(
                "n1",
                200 * MILLI,
                Optional.of(listening * MILLI),
                Optional.empty(),
                30_000 * MILLI,
                RunEnd.STILL_RUNNING,
                Optional.empty(),
                "",
                List.of(),
                Optional.empty(),
                Optional.empty()));
    fails("9000 9001 9002 9003 9004");
    answers("9005");

    assertFinds(expected);
  }

  @Test
  void aStallOfTheLabIsNoPartOfAnOutage() {
    peerWorksUntil = 0;
    delays = new LabDelays(List.of(new TimeSpan(2000 * MILLI, 3000 * MILLI)));
    fails("1000 2000 3000 4000 5000");
    assertFinds();
  }

  @Test
  void failuresCountOnlyWhileAPeerAnswers() {
    peerWorksUntil = 1000;
    fails("1000 1001 1002 1003 1004");
    answers("1005");

    assertFinds();
  }

  @ParameterizedTest
  @CsvSource({"n1, 5400,", "n1, 5500, UNRELIABLE", "n3, 5400, UNRELIABLE"})
  void failuresUnderAFaultOfTheNodeDoNotCount(String hit, long time, OutageType expected) {
    faults.add(fault(FaultKind.PAUSE, hit, 1000, 2000));
    fails((time + " ").repeat(5).strip());

    assertFinds(expected);
  }

  @Test
  void anOutageOfTheClusterIsReportedUnlessThatOfANodeIs() {
    silences = List.of(new Silence("write", 1000 * MILLI, 4000 * MILLI, 0));
    assertThat(outages())
        .containsExactly(
            new NodeOutage(OutageType.TOO_LONG, NODES, "write", 1000 * MILLI, 5000 * MILLI, 0, ""));

    fails("1000 1001 1002 1003 1004");
    assertFinds(OutageType.UNRELIABLE, OutageType.TOO_LONG);

    fails("5000");
    assertThat(outages()).extracting(NodeOutage::nodes).containsExactly(List.of("n1"));
  }
}
