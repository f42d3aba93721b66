package ariadne.chaos.service;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.Outages.Outage;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three nodes and one key, with times in milliseconds. A window is 500 ms, so a wait of more than
 * 250 ms is late. A node that has never answered stands for a follower.
 */
final class OutagesTest {
  private static final long MILLI = 1_000_000;
  private static final long NEVER = 1_000_000;
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final List<Op> ops = new ArrayList<>();

  /** The kind of the requests that the helpers add, and of the outages that they return. */
  private String kind = "write";

  private void send(String node, long from, UnaryOperator<Op> completion) {
    long process = 3L * ops.size() + NODES.indexOf(node);
    Op invocation =
        kind.equals("delete")
            ? Op.invoke(process, "write", 7L, null, from * MILLI)
            : Op.invoke(process, kind, 7L, 1L, from * MILLI);
    ops.addAll(List.of(invocation, completion.apply(invocation)));
  }

  private void answers(String node, long from, long to) {
    send(node, from, it -> it.ok(1L, to * MILLI));
  }

  /** Answers a request at once, every 10 ms. */
  private void serves(String node, long from, int count) {
    for (int i = 0; i < count; i++) {
      answers(node, from + 10L * i, from + 10L * i);
    }
  }

  private void rejects(String node, long... times) {
    for (long time : times) {
      send(node, time, it -> it.fail("not the leader", time * MILLI));
    }
  }

  /** Rejects a request every 100 ms. */
  private void keepsRejecting(String node, long from, long to) {
    for (long time = from; time <= to; time += 100) {
      rejects(node, time);
    }
  }

  private void timesOut(String node, long from, long to) {
    send(node, from, it -> it.info("timeout", to * MILLI));
  }

  private List<Op> history() {
    return ops.stream().sorted(Comparator.comparingLong(Op::timeNanos)).toList();
  }

  private Outages measured(long until) {
    Outages outages = new Outages(NODES, new TimeScale(0, 0));
    history().stream().filter(it -> it.timeNanos() <= until * MILLI).forEach(outages::add);
    return outages;
  }

  /** The outages of all kinds that cost a window. */
  private List<Outage> all(long until) {
    return measured(until).until(until * MILLI).stream().skip(1).toList();
  }

  private List<Outage> outages(long until) {
    return all(until).stream().filter(it -> it.kind().equals(kind)).toList();
  }

  private List<TimeSpan> spans(long until) {
    return outages(until).stream().map(it -> new TimeSpan(it.startNanos(), it.endNanos())).toList();
  }

  private static TimeSpan span(long from, long to) {
    return new TimeSpan(from * MILLI, to * MILLI);
  }

  @Test
  void theFirstOfTheLongestPromptAnswersStandsInForAnOutage() {
    answers("n1", 0, 100);
    answers("n1", 200, 450);
    answers("n1", 500, 750);
    answers("n1", 800, 810);
    for (OpType type : List.of(OpType.INVOKE, OpType.INFO)) {
      ops.add(
          new Op(
              -1, type, Op.NEMESIS, "kill", null, null, 5, null, null, null, null, null, Map.of()));
    }

    assertThat(all(1000)).isEmpty();
    assertThat(Outages.longest(history(), NODES, 1000 * MILLI)).isEqualTo(span(200, 450));
    assertThat(Outages.longest(history(), NODES, 450 * MILLI)).isEqualTo(span(0, 100));
  }

  @Test
  void aLateAnswerIsAnOutageOnAnyNode() {
    answers("n1", 0, 300);
    rejects("n1", 1000);
    answers("n2", 2000, 2400);

    assertThat(outages(3000))
        .containsExactly(
            new Outage(kind, -1, 0, 300 * MILLI, true, Optional.empty()),
            new Outage(kind, 300 * MILLI, 2000 * MILLI, 2400 * MILLI, true, Optional.empty()));
  }

  @Test
  void onlyTheTimeOfAServingNodesRejectionsCounts() {
    serves("n1", 0, 1);
    for (long from : List.of(1000, 3000)) {
      keepsRejecting("n2", from, from + 600);
      rejects("n1", from + 200, from + 300, from + 400);
      serves("n1", from + 700, 1);
    }

    assertThat(spans(4000)).containsExactly(span(1200, 1400), span(3200, 3400));
    assertThat(outages(4000)).noneMatch(Outage::isAnswered);
  }

  @Test
  void twoRejectionsMayBeChance() {
    serves("n1", 0, 1);
    rejects("n1", 1000, 1400);
    serves("n1", 1500, 1);

    assertThat(all(2000)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"15, 501, 1", "15, 500, 0", "14, 501, 0"})
  void aGapThatIsFarLongerThanTheUsualOnesNeedsNoServingNode(int usual, long gap, int expected) {
    serves("n1", 0, usual);
    keepsRejecting("n2", 1000, 1400);
    serves("n1", 1000 + gap, 1);

    assertThat(outages(2000)).hasSize(expected);
  }

  @Test
  void anOutageDoesNotMakeTheNextOneUsual() {
    serves("n1", 0, 15);
    keepsRejecting("n2", 150, 5050);
    serves("n1", 5150, 1);
    keepsRejecting("n2", 5160, 5760);
    serves("n1", 5800, 1);

    assertThat(spans(6000)).containsExactly(span(150, 5150), span(5160, 5800));
  }

  @Test
  void aGapThatIsUsualAtALowRateIsNoOutage() {
    for (int i = 1; i <= 15; i++) {
      serves("n1", 100L * i, 1);
    }
    keepsRejecting("n2", 1600, 2900);
    serves("n1", 3000, 1);

    assertThat(all(4000)).isEmpty();
  }

  @Test
  void aTimeWithoutRequestsIsNoOutage() {
    serves("n1", 1000, 100);
    serves("n1", 8000, 1);

    assertThat(all(20_000)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"400, 0", "500, 1"})
  void theFirstGapIsAnOutageIfItsAnswererRejectedSixRequests(long lastRejection, int expected) {
    keepsRejecting("n1", 0, lastRejection);
    serves("n1", 600, 1);
    keepsRejecting("n2", 1000, 1400);
    serves("n1", 1500, 1);

    assertThat(outages(2000)).hasSize(expected).allMatch(it -> it.lengthNanos() == 600 * MILLI);
  }

  @Test
  void theFirstGapIsAnOutageIfItsAnswererHung() {
    timesOut("n1", 0, 300);
    serves("n1", 400, 1);

    assertThat(spans(1000)).containsExactly(span(0, 400));
  }

  @Test
  void aDatabaseThatNeverAnsweredIsOutUntilTheClientsStop() {
    keepsRejecting("n1", 0, 400);

    assertThat(all(250)).isEmpty();
    assertThat(spans(900)).containsExactly(span(0, 900));
    assertThat(spans(901)).containsExactly(span(0, 400));
    assertThat(all(900))
        .filteredOn(Outage::isOfServedKind)
        .extracting(Outage::kind)
        .containsExactly(Outages.ANY_OPERATION);
  }

  @Test
  void failuresThatAreMoreThanFiveSecondsApartAreSeparate() {
    rejects("n1", 0, 5001, 5400, 10_400, 15_401, 15_800);

    assertThat(spans(20_000)).containsExactly(span(5001, 10_400), span(15_401, 15_800));
  }

  @Test
  void aRequestInFlightJoinsDistantFailures() {
    timesOut("n1", 0, NEVER);
    rejects("n2", 10, 6000);

    assertThat(spans(7000)).containsExactly(span(0, 7000));
  }

  @Test
  void anOutageEndsAtItsLastFailureIfAPausePrecedesTheAnswer() {
    serves("n1", 0, 15);
    keepsRejecting("n2", 1000, 1600);
    serves("n1", 2101, 1);

    assertThat(spans(3000)).containsExactly(span(1000, 1600));
  }

  @Test
  void aGapBeginsAtTheLastAnswerIfARequestIsInFlight() {
    timesOut("n1", 0, NEVER);
    serves("n1", 100, 1);

    assertThat(spans(1000)).containsExactly(span(100, 1000));
  }

  @Test
  void aSlowDatabaseHasLongerWindows() {
    Outages outages = new Outages(NODES, new TimeScale(1000 * MILLI, 0));

    assertThat(outages.windowNanos()).isEqualTo(5000 * MILLI);
    assertThat(outages.marginNanos(outages.until(0).getFirst())).isZero();
  }

  @Test
  void aServingNodeThatHangsIsOutBeforeItsRequestEnds() {
    serves("n1", 0, 1);
    rejects("n2", 900);
    timesOut("n1", 1000, NEVER);

    assertThat(all(1250)).isEmpty();
    assertThat(outages(1300))
        .containsExactly(new Outage(kind, 0, 1000 * MILLI, 1300 * MILLI, false, Optional.empty()))
        .allMatch(Outage::isOfServedKind);
  }

  @ParameterizedTest
  @CsvSource({"n2, 1000, 1", "n3, 1000, 0", "n2, 1150, 0"})
  void aFollowerThatHangsCountsOnlyIfItThenAnswers(String node, long sent, int expected) {
    serves("n1", 0, 1);
    rejects("n3", 900);
    timesOut(node, sent, NEVER);
    serves("n2", 1400, 1);

    assertThat(outages(1400)).hasSize(expected).allMatch(it -> it.lengthNanos() == 400 * MILLI);
  }

  @Test
  void aHangIsAnOutageOfEachKindThatWaits() {
    serves("n1", 0, 1);
    timesOut("n1", 2000, 2400);
    timesOut("n1", 3000, 3400);
    kind = "read";
    serves("n1", 0, 1);
    timesOut("n2", 2000, 2460);
    serves("n1", 2450, 1);
    serves("n1", 2470, 1);
    keepsRejecting("n2", 4000, 4400);
    serves("n1", 4500, 1);

    assertThat(spans(5000)).containsExactly(span(2000, 2400));
  }

  @Test
  void kindsOfUpdatesShareAnOutageWhileReadsWork() {
    long time = 1000;
    for (String update : List.of("write", "cas", "add")) {
      kind = update;
      serves("n1", 0, 1);
      rejects("n1", time);
      kind = "read";
      serves("n1", time + 100, 1);
      time += 200;
    }

    assertThat(all(1500)).extracting(Outage::kind).containsExactly(Outages.ANY_UPDATE);
  }

  @Test
  void aDeleteEndsAnOutageOfWrites() {
    serves("n1", 0, 1);
    keepsRejecting("n1", 1000, 1400);
    kind = "delete";
    serves("n1", 1500, 1);

    assertThat(measured(1499).unanswered(1499 * MILLI)).extracting(Outage::kind).contains("write");
    assertThat(measured(1600).unanswered(1600 * MILLI)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10, n1, 3, true", "9, n1, 3, false", "10, n1, 2, false", "10, n2, 3, false"})
  void threeRejectionsOfALeaderThatAnswersAgainConfirmAnOutage(
      int inARow, String failing, int rejections, boolean isConfirmed) {
    serves("n2", 0, 10);
    serves("n1", 100, inARow);
    keepsRejecting("n3", 1000, 1900);
    keepsRejecting(failing, 1200, 1100 + 100L * rejections);
    serves(failing, 2000, 1);

    assertThat(outages(3000))
        .extracting(Outage::confirmed)
        .containsExactly(Optional.of(span(1200, 1400)).filter(_ -> isConfirmed));
  }

  @Test
  void oneHangOfALeaderThatAnswersAgainConfirmsAnOutage() {
    serves("n1", 0, 10);
    timesOut("n1", 1000, 1300);
    serves("n1", 1400, 1);

    assertThat(outages(2000))
        .extracting(Outage::confirmed)
        .containsExactly(Optional.of(span(1000, 1300)));
  }

  @ParameterizedTest
  @CsvSource({"25, 125", "24, 0"})
  void theMarginIsFiveUsualGapsIfThatIsAQuarterOfAWindow(long gap, long margin) {
    serves("n1", gap, 1);
    keepsRejecting("n1", 1000, 1400);

    assertThat(measured(1500).marginNanos(outages(1500).getFirst())).isEqualTo(margin * MILLI);
  }

  @ParameterizedTest
  @CsvSource({"3, 6000", "12, 3000", "100, 500"})
  void theRarestKindThatWorksDecidesHowShortAnOutageIsSeen(int answers, long resolution) {
    serves("n1", 0, answers);
    kind = "read";
    serves("n1", 0, 200);
    kind = "cas";
    rejects("n1", 0);

    assertThat(measured(6000).resolutionNanos(6000 * MILLI)).isEqualTo(resolution * MILLI);
  }
}
