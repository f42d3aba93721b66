package ariadne.client;

import static ariadne.client.ProtocolTestDriver.executed;
import static ariadne.client.ProtocolTestDriver.noLeader;
import static ariadne.client.ProtocolTestDriver.rejected;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.Outcome.FailureReason;
import ariadne.client.ProtocolTestDriver.ReceivedRequest;
import ariadne.kv.Entry;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.Result;
import ariadne.kv.SessionOpening;
import ariadne.transport.Endpoint;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientProtocolTest {
  private static final ClientResponse DONE = executed(new Result.Done());
  private static final ClientResponse VALUE = new ClientResponse.ReadResult(Entry.ABSENT, 12);
  private ProtocolTestDriver driver = new ProtocolTestDriver(ProtocolTestDriver.settings());

  private <T> Outcome<T> outcome(CompletableFuture<Outcome<T>> future) {
    assertThat(future).isCompleted();
    return future.join();
  }

  private <T> Outcome.Failed<T> failed(CompletableFuture<Outcome<T>> future) {
    return (Outcome.Failed<T>) outcome(future);
  }

  private void assertIndeterminate(CompletableFuture<? extends Outcome<?>> future, String why) {
    assertThat(future).isCompleted();
    assertThat(future.join()).isInstanceOf(Outcome.Indeterminate.class);
    assertThat(((Outcome.Indeterminate<?>) future.join()).why()).contains(why);
    assertThat(future.join().id()).contains(new OperationId(ProtocolTestDriver.SESSION, 1));
  }

  @Test
  void theStandardTimeoutsGrowForANodeThatDelaysItsMessages() {
    driver = new ProtocolTestDriver(ProtocolTestDriver.settings().withTimeouts(5_000, 1_000));
    driver.timeoutFactor = 10;
    var put = driver.put("a");
    assertThat(driver.protocol.nextTickNanos()).hasValue((driver.nowMillis() + 10_000) * 1_000_000);
    driver.advanceMillis(49_999);
    assertThat(put).isNotDone();
    driver.advanceMillis(1);
    assertIndeterminate(put, "no outcome within 50000 ms");
  }

  @Test
  void chosenTimeoutsStayForANodeThatDelaysItsMessages() {
    driver.timeoutFactor = 10;
    var put = driver.put("a");
    driver.advanceMillis(1_000);
    assertIndeterminate(put, "no outcome within 1000 ms");
  }

  @Test
  void sendsHelloAndNumbersItsWrites() {
    var first = driver.put("a");
    var second = driver.put("b");
    assertThat(driver.hellos)
        .containsExactly(
            new Frame.Hello(FrameCodec.VERSION, "blue", Frame.DialerKind.CLIENT, 0, "test"));
    ReceivedRequest one = driver.nextReceived();
    ReceivedRequest two = driver.nextReceived();
    assertThat(driver.id(one)).isEqualTo(new OperationId(ProtocolTestDriver.SESSION, 1));
    assertThat(driver.id(two)).isEqualTo(new OperationId(ProtocolTestDriver.SESSION, 2));
    driver.respond(two, DONE);
    driver.respond(one, DONE);
    assertThat(outcome(first))
        .isEqualTo(
            new Outcome.Ok<>(
                new ExecutedRequest(new Result.Done(), new Position(9, 2), false),
                "n1",
                first.join().id()));
    assertThat(second).isCompleted();
    driver.put("c");
    assertThat(driver.transaction(driver.nextReceived()).firstUnacknowledged()).isEqualTo(3);
    driver.put("d");
    assertThat(driver.transaction(driver.nextReceived()).firstUnacknowledged()).isEqualTo(3);
  }

  @Test
  void writesOpenTheSessionUntilOneIsApplied() {
    SessionOpening opening = new SessionOpening(ProtocolTestDriver.HEIGHT);
    driver.put("a");
    driver.put("b");
    ReceivedRequest first = driver.nextReceived();
    assertThat(driver.transaction(first).opening()).isEqualTo(opening);
    assertThat(driver.transaction(driver.nextReceived()).opening()).isEqualTo(opening);
    driver.respond(
        first, new ClientResponse.Refused(ClientResponse.RefusalCode.FULL, "no room", ""));
    driver.put("c");
    ReceivedRequest third = driver.nextReceived();
    assertThat(driver.transaction(third).opening()).isEqualTo(opening);
    driver.respond(third, DONE);
    driver.put("d");
    assertThat(driver.transaction(driver.nextReceived()).opening()).isNull();
  }

  /** It was refused for certain: so it can't apply twice, whatever comes late. */
  @Test
  void writeWithoutSessionMovesToTheNextSession() {
    var put = driver.put("a");
    driver.respond(driver.nextReceived(), noLeader("n2"));
    driver.respond(driver.nextReceived(), rejected(Result.RejectionReason.NO_SESSION));
    ReceivedRequest again = driver.nextReceived();
    assertThat(driver.id(again)).isEqualTo(new OperationId(ProtocolTestDriver.SESSION + 1, 1));
    assertThat(driver.transaction(again).opening())
        .as("where it was rejected")
        .isEqualTo(new SessionOpening(9));
    driver.respond(again, DONE);
    assertThat(outcome(put).id()).contains(driver.id(again));
    driver.assertNothingMoreReceived();
  }

  @Test
  void clientThatOnlyReadsHasNoSessionToClose() {
    driver.get("a");
    driver.respond(driver.nextReceived(), VALUE);
    driver.protocol.close("bye");
    driver.assertNothingMoreReceived();
  }

  @Test
  void followsALeaderHintAtOnceWithTheSameBytes() {
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.respond(first, noLeader("n3"));
    ReceivedRequest again = driver.nextReceived();
    assertThat(again.endpoint()).isEqualTo(2);
    assertThat(again.request()).isSameAs(first.request());
    driver.respond(again, DONE);
    assertThat(outcome(put)).isInstanceOf(Outcome.Ok.class);
    driver.put("b");
    assertThat(driver.nextReceived().endpoint()).as("the leader is remembered").isEqualTo(2);
  }

  @Test
  void asksTheFirstNodeAgainWhenToldSo() {
    driver.put("a");
    driver.respond(driver.nextReceived(), noLeader("n3"));
    driver.respond(driver.nextReceived(), DONE);
    driver.put("b");
    assertThat(driver.nextReceived().endpoint()).isEqualTo(2);
    driver.protocol.preferFirst();
    driver.put("c");
    assertThat(driver.nextReceived().endpoint()).isZero();
  }

  @Test
  void circularLeaderHintsAreFollowedWithDelay() {
    driver.put("a");
    driver.respond(driver.nextReceived(), noLeader("n2"));
    driver.respond(driver.nextReceived(), noLeader("n1"));
    driver.assertNothingMoreReceived();
    driver.advanceMillis(20);
    assertThat(driver.nextReceived().endpoint()).isZero();
  }

  @Test
  void retriesOnAnotherNodeWithTheSameSequence() {
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.closeConnection(0);
    driver.advanceMillis(10);
    ReceivedRequest again = driver.nextReceived();
    assertThat(again.endpoint()).isEqualTo(1);
    assertThat(driver.id(again)).isEqualTo(driver.id(first));
    driver.respond(again, DONE);
    assertThat(outcome(put)).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void failsWhenEachAttemptWasRefused() {
    var put = driver.put("a");
    refuseUntilTheEnd();
    assertThat(failed(put).reason()).isEqualTo(FailureReason.NO_LEADER);
    assertThat(failed(put).why()).contains("within 1000 ms").contains("not me");
    assertThat(driver.received.size()).isBetween(8, 20);
  }

  private void refuseUntilTheEnd() {
    for (int i = 0, seen = 0; i < 1000; i++) {
      driver.advanceMillis(1);
      for (; seen < driver.received.size(); seen++) {
        driver.respond(driver.received.get(seen), noLeader(""));
      }
    }
  }

  @Test
  void isIndeterminateWhenOneAttemptIs() {
    var put = driver.put("a");
    driver.closeConnection(0);
    driver.received.removeFirst();
    refuseUntilTheEnd();
    assertIndeterminate(put, "not me");
  }

  @Test
  void rejectionOfTheOnlyAttemptFailsTheOperation() {
    for (Result.RejectionReason reason : Result.RejectionReason.values()) {
      driver = new ProtocolTestDriver(ProtocolTestDriver.settings().withoutRetries());
      var put = driver.put("a");
      driver.respond(driver.nextReceived(), rejected(reason));
      assertThat(failed(put).reason()).isEqualTo(FailureReason.valueOf(reason.name()));
      var next = driver.put("b");
      ReceivedRequest write = driver.nextReceived();
      assertThat(driver.id(write).session())
          .isEqualTo(
              ProtocolTestDriver.SESSION + (reason == Result.RejectionReason.NO_SESSION ? 1 : 0));
      driver.respond(write, DONE);
      assertThat(outcome(next)).isInstanceOf(Outcome.Ok.class);
    }
  }

  @Test
  void rejectionAfterAnIndeterminateAttemptIsIndeterminate() {
    var put = driver.put("a");
    driver.nextReceived();
    driver.closeConnection(0);
    driver.advanceMillis(10);
    driver.respond(driver.nextReceived(), rejected(Result.RejectionReason.NO_SESSION));
    assertIndeterminate(put, "NO_SESSION");
  }

  @Test
  void lateResponseCompletesTheOperation() {
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.get("b");
    ReceivedRequest read = driver.nextReceived();
    driver.advanceMillis(100);
    driver.respond(read, VALUE);
    driver.advanceMillis(250);
    ReceivedRequest second = driver.nextReceived();
    assertThat(second.endpoint()).isEqualTo(1);
    assertThat(driver.closed).as("the node spoke meanwhile").isEmpty();
    driver.respond(first, DONE);
    assertThat(((Outcome.Ok<ExecutedRequest>) outcome(put)).node()).isEqualTo("n1");
    driver.respond(second, DONE);
  }

  @Test
  void lateRefusalMakesTheOutcomeCertain() {
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.get("b");
    driver.advanceMillis(100);
    driver.respond(driver.nextReceived(), VALUE);
    driver.advanceMillis(250);
    ReceivedRequest second = driver.nextReceived();
    driver.respond(first, noLeader(""));
    driver.respond(
        second, new ClientResponse.Refused(ClientResponse.RefusalCode.BAD_REQUEST, "no", ""));
    assertThat(failed(put).reason()).isEqualTo(FailureReason.BAD_REQUEST);
  }

  @Test
  void silentConnectionIsClosedAndDialedAgain() {
    driver.put("a");
    driver.nextReceived();
    driver.advanceMillis(320);
    assertThat(driver.closed).containsExactly("0: n1 did not respond within 300 ms");
    assertThat(driver.nextReceived().endpoint()).isEqualTo(1);
    driver.closeConnection(1);
    driver.advanceMillis(400);
    assertThat(driver.dialed).startsWith(0, 1, 2, 0);
  }

  @Test
  void attemptThatTimedOutIsIndeterminate() {
    var put = driver.put("a");
    driver.nextReceived();
    driver.advanceMillis(320);
    driver.respond(
        driver.nextReceived(),
        new ClientResponse.Refused(ClientResponse.RefusalCode.BAD_REQUEST, "no", ""));
    assertIndeterminate(put, "no");
  }

  @Test
  void unknownOutcomeIsIndeterminate() {
    driver = new ProtocolTestDriver(ProtocolTestDriver.settings().withoutRetries());
    var put = driver.put("a");
    driver.respond(driver.nextReceived(), new ClientResponse.OutcomeUnknown("leader lost"));
    assertIndeterminate(put, "leader lost");
  }

  @Test
  void withoutRetriesTheFirstAttemptGivesTheOutcome() {
    driver = new ProtocolTestDriver(ProtocolTestDriver.settings().withoutRetries());
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.advanceMillis(900);
    assertThat(put).isNotDone();
    driver.respond(first, noLeader("n2"));
    assertThat(failed(put).reason()).isEqualTo(FailureReason.NO_LEADER);
    var lost = driver.put("b");
    assertThat(driver.nextReceived().endpoint()).isEqualTo(1);
    driver.closeConnection(1);
    assertThat(outcome(lost)).isInstanceOf(Outcome.Indeterminate.class);
    var silent = driver.put("c");
    driver.nextReceived();
    driver.advanceMillis(1000);
    assertThat(outcome(silent)).isInstanceOf(Outcome.Indeterminate.class);
    driver.reachable.clear();
    driver.closeConnection(0);
    var unreachable = driver.put("d");
    driver.closeConnection(driver.dialed.getLast());
    assertThat(failed(unreachable).reason()).isEqualTo(FailureReason.UNREACHABLE);
    driver.assertNothingMoreReceived();
  }

  @Test
  void unsentOperationsFail() {
    driver.reachable.clear();
    var put = driver.put("a");
    var get = driver.get("a");
    driver.advanceMillis(1000);
    assertThat(failed(put).reason()).isEqualTo(FailureReason.UNREACHABLE);
    assertThat(failed(put).why()).contains("did not connect");
    assertThat(failed(get).reason()).isEqualTo(FailureReason.UNREACHABLE);
    assertThat(driver.dialed).contains(0, 1, 2);
  }

  @Test
  void greetsAnOlderNodeAgainInItsVersion() {
    driver = new ProtocolTestDriver(ProtocolTestDriver.settings(), FrameCodec.VERSION + 1);
    driver.reachable.clear();
    var put = driver.put("a");
    driver.protocol.onConnected(0);
    Frame.Hello first = driver.hellos.getLast();
    driver.protocol.onFrame(0, first.responseFrom("blue", 1, 0));
    assertThat(driver.dialed).containsExactly(0, 0);
    driver.reachable.add(0);
    driver.acceptConnections();
    assertThat(driver.hellos.getLast().version()).isEqualTo(FrameCodec.VERSION);
    driver.respond(driver.nextReceived(), DONE);
    assertThat(outcome(put)).isInstanceOf(Outcome.Ok.class);
    driver.closeConnection(0);
    driver.put("b");
    assertThat(driver.hellos.getLast().version())
        .as("the node may be a newer one now")
        .isEqualTo(FrameCodec.VERSION + 1);
  }

  @Test
  void wrongClusterFailsTheOperation() {
    driver.reachable.clear();
    var put = driver.put("a");
    for (int node = 0; node < 3; node++) {
      assertThat(put).isNotDone();
      driver.protocol.onConnected(node);
      driver.protocol.onFrame(node, new Frame.HelloResponse(false, 1, "this is cluster 'red'"));
      driver.advanceMillis(100);
    }
    assertThat(failed(put).reason()).isEqualTo(FailureReason.WRONG_CLUSTER);
    assertThat(failed(put).why()).contains("this is cluster 'red'");
  }

  @Test
  void pinnedReadsStayOnTheFirstNode() {
    driver = new ProtocolTestDriver(ProtocolTestDriver.settings().withReadsPinned());
    var get = driver.get("a");
    for (int i = 0; i < 3; i++) {
      ReceivedRequest received = driver.nextReceived();
      assertThat(received.endpoint()).isZero();
      driver.respond(received, noLeader("n2"));
      driver.advanceMillis(50);
    }
    driver.respond(driver.nextReceived(), VALUE);
    assertThat(outcome(get))
        .isEqualTo(new Outcome.Ok<>((ClientResponse.ReadResult) VALUE, "n1", get.join().id()));
    driver.put("b");
    assertThat(driver.nextReceived().endpoint()).as("writes go to the leader").isEqualTo(1);
  }

  @Test
  void tooManyOutstandingOperationsAreRefusedAsBusy() {
    for (int i = 0; i < 8; i++) {
      driver.get("a");
    }
    assertThat(failed(driver.get("a")).reason()).isEqualTo(FailureReason.BUSY);
    driver.respond(driver.nextReceived(), VALUE);
    assertThat(driver.get("a")).isNotDone();
  }

  @Test
  void responseOfWrongTypeClosesTheConnection() {
    var put = driver.put("a");
    driver.respond(driver.nextReceived(), VALUE);
    assertThat(driver.closed).containsExactly("0: n1 sent the wrong kind of response");
    driver.advanceMillis(10);
    driver.respond(driver.nextReceived(), DONE);
    assertThat(outcome(put)).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void closingFailsUnsentOperationsAndLeavesSentOnesIndeterminate() {
    var sent = driver.put("a");
    driver.reachable.clear();
    driver.nextReceived();
    driver.closeConnection(0);
    var unsent = driver.put("b");
    driver.protocol.close("bye");
    assertIndeterminate(sent, "bye");
    assertThat(failed(unsent).reason()).isEqualTo(FailureReason.CLOSED);
    assertThat(failed(driver.put("c")).reason()).isEqualTo(FailureReason.CLOSED);
    assertThat(failed(driver.get("c")).reason()).isEqualTo(FailureReason.CLOSED);
  }

  @Test
  void everyRefusalCodeHasAFailureReason() {
    for (ClientResponse.RefusalCode code : ClientResponse.RefusalCode.values()) {
      assertThat(List.of(FailureReason.values())).contains(FailureReason.valueOf(code.name()));
    }
  }

  @Test
  void indeterminateWritesHoldTheFirstUnacknowledgedForALimitedTime() {
    ClientSession session = new ClientSession(3, 2048);
    OperationId lost = session.nextId();
    assertThat(session.firstUnacknowledged()).isEqualTo(1);
    session.finish(lost, false);
    session.finish(session.nextId(), true);
    assertThat(session.firstUnacknowledged()).isEqualTo(1);
    for (int i = 0; i < 2048 / 8; i++) {
      session.finish(session.nextId(), true);
    }
    assertThat(session.firstUnacknowledged()).isEqualTo(2048 / 8 + 3);
  }

  /** Over a slow link none was ever greeted, since some operation ended at each moment. */
  @Test
  void operationTimeoutKeepsANewConnection() {
    driver.reachable.clear();
    driver.get("k");
    driver.advanceMillis(999);
    int dialed = driver.dialed.size();
    int closed = driver.closed.size();
    driver.advanceMillis(2);
    assertThat(driver.dialed).hasSize(dialed);
    assertThat(driver.closed).hasSize(closed);
  }

  @Test
  void asksTheNodesThatTookThePlaceOfOthers() {
    var put = driver.put("a");
    ReceivedRequest first = driver.nextReceived();
    driver.reachable.add(3);
    driver.protocol.setEndpoints(List.of(new Endpoint("n3", "h", 3), new Endpoint("n4", "h", 4)));
    driver.respond(first, noLeader("n4"));
    ReceivedRequest again = driver.nextReceived();
    assertThat(again.endpoint()).as("the fourth that it knows").isEqualTo(3);
    driver.respond(again, noLeader("n1"));
    driver.assertNothingMoreReceived();
    driver.advanceMillis(20);
    ReceivedRequest third = driver.nextReceived();
    assertThat(third.endpoint()).as("n1 has left").isEqualTo(2);
    driver.respond(third, DONE);
    assertThat(outcome(put)).isInstanceOf(Outcome.Ok.class);
  }
}
