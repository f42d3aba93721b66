package ariadne.client;

import static ariadne.client.ProtocolTestDriver.executed;
import static ariadne.client.ProtocolTestDriver.rejected;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.ProtocolTestDriver.ReceivedRequest;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.Result;
import ariadne.kv.SessionLimits;
import ariadne.wire.ClientResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A server keeps so many answers of a session above its first unacknowledged. */
class SessionWindowTest {
  private static final ClientResponse DONE = executed(new Result.Done());

  private static final int MAX_OUTSTANDING = SessionLimits.DEFAULT.maxOutstanding();

  private final ProtocolTestDriver driver = new ProtocolTestDriver(ProtocolTestDriver.settings());

  private static void ok(CompletableFuture<? extends Outcome<?>> future) {
    assertThat(future).isCompleted();
    assertThat(future.join()).isInstanceOf(Outcome.Ok.class);
  }

  private ReceivedRequest fillWindowBehindOldest() {
    driver.put("oldest");
    ReceivedRequest oldest = driver.nextReceived();
    for (int i = 1; i < MAX_OUTSTANDING; i++) {
      driver.put("later");
      driver.respond(driver.nextReceived(), DONE);
    }
    return oldest;
  }

  /** Found under load: a leader died, and 14,896 writes behind a slow one were rejected. */
  @Test
  void writesWaitWhileTheOldestFillsTheSession() {
    ReceivedRequest oldest = fillWindowBehindOldest();
    var queued = driver.put("held");
    var behind = driver.put("behind");
    driver.assertNothingMoreReceived();
    driver.respond(oldest, DONE);
    ReceivedRequest next = driver.nextReceived();
    assertThat(driver.transaction(next).firstUnacknowledged()).isEqualTo(MAX_OUTSTANDING + 1);
    driver.respond(next, DONE);
    driver.respond(driver.nextReceived(), DONE);
    ok(queued);
    ok(behind);
    driver.assertNothingMoreReceived();
  }

  /** Found by a benchmark: of 64 puts of 1 MB at a time, some were refused for five seconds. */
  @Test
  void largeWritesWaitForEarlierOnes() {
    Bytes large = Bytes.of(new byte[(int) ClientProtocol.MAX_SENT_BYTES / 4]);
    for (int i = 0; i < 10; i++) {
      driver.put("large", large);
    }
    ReceivedRequest[] sent = new ReceivedRequest[4];
    for (int i = 0; i < sent.length; i++) {
      sent[i] = driver.nextReceived();
    }
    driver.assertNothingMoreReceived();
    for (ReceivedRequest each : sent) {
      driver.respond(each, DONE);
      driver.nextReceived();
      driver.assertNothingMoreReceived();
    }
  }

  @Test
  void queuedWritesMoveToTheNextSession() {
    ReceivedRequest oldest = fillWindowBehindOldest();
    var queued = driver.put("held");
    driver.respond(oldest, rejected(Result.RejectionReason.NO_SESSION));
    driver.respond(driver.nextReceived(), DONE);
    ok(queued);
  }

  /** Found by the simulator: each held write had 200 ms left, so nobody waited for 300 ms. */
  @Test
  void queuedWritesLeaveADeadNodeTogether() {
    ProtocolTestDriver busy =
        new ProtocolTestDriver(ProtocolTestDriver.settings().withMaxOutstandingWrites(1));
    busy.put("first");
    busy.respond(busy.nextReceived(), DONE);
    busy.reachable.clear();
    busy.closeConnection(0);
    for (int i = 0; i < 10; i++) {
      busy.put("held");
      busy.advanceMillis(200);
    }
    busy.assertNothingMoreReceived();
    busy.reachable.add(1);
    for (int i = 0; i < 10; i++) {
      busy.put("held");
      busy.advanceMillis(200);
    }
    assertThat(busy.nextReceived().endpoint()).isEqualTo(1);
  }

  /** What was never sent surely did not happen. */
  @Test
  void closingSendsNoQueuedWrites() {
    fillWindowBehindOldest();
    var queued = driver.put("held");
    driver.protocol.close("done");
    assertThat(driver.transaction(driver.nextReceived()).command())
        .isEqualTo(new Command.Close(ProtocolTestDriver.SESSION));
    driver.assertNothingMoreReceived();
    assertThat(queued).isCompleted();
    assertThat(queued.join()).isInstanceOf(Outcome.Failed.class);
  }
}
