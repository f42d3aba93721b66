package ariadne.checker.checks;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.Checker;
import ariadne.checker.CheckerReport;
import ariadne.checker.history.History;
import ariadne.checker.history.HistoryReader;
import ariadne.checker.history.HistoryWriter;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queues, locks and counters. */
final class KeyCheckTest {
  private final List<Op> ops = new ArrayList<>();

  /** The operation starts, and returns at once. */
  private void ok(long process, String f, Object value, Object result) {
    Op invocation = begin(process, f, value);
    ops.add(invocation.ok(result, 0));
  }

  private Op begin(long process, String f, Object value) {
    Op invocation = Op.invoke(process, f, 7L, value, 0);
    ops.add(invocation);
    return invocation;
  }

  private String verdict(SequentialModel model) {
    return switch (Checker.check(History.of(ops), model, CheckBudget.ofSeconds(1)).verdict()) {
      case Verdict.Invalid invalid -> invalid.counterexample().sentence();
      case Verdict.Unknown unknown -> unknown.reason();
      case Verdict.Valid valid -> "valid";
    };
  }

  /** A fault may have met the broadcast, and so explain the loss. */
  @Test
  void aLostMessageIsShownWithItsBroadcast() {
    ok(1, "broadcast", 5L, 5L);
    ok(2, "read", null, List.of());
    Verdict verdict =
        Checker.check(History.of(ops), SequentialModel.BROADCAST, CheckBudget.ofSeconds(1))
            .verdict();
    assertThat(((Verdict.Invalid) verdict).counterexample().operations())
        .extracting(call -> call.action().toString())
        .first()
        .asString()
        .contains("broadcast 5");
  }

  /** Maelstrom's programs may fail before the end: then nobody knows what is there. */
  @Test
  void broadcastsNeedAReadInTheEnd() {
    ok(1, "read", null, List.of());
    ops.add(begin(2, "broadcast", 5L).info("timed out", 0));
    assertThat(verdict(SequentialModel.BROADCAST)).isEqualTo("no message was acknowledged");
    ok(1, "broadcast", 6L, 6L);
    ops.add(begin(1, "read", null).fail("timed out", 0));
    assertThat(verdict(SequentialModel.BROADCAST))
        .isEqualTo("no read succeeded after the last message was acknowledged");
    ok(1, "read", null, List.of(6L));
    assertThat(verdict(SequentialModel.BROADCAST)).isEqualTo("valid");
  }

  /** Maelstrom looks at the read that began last, and another node may have answered it. */
  @Test
  void eachNodeNeedsEachBroadcastInTheEnd() {
    ok(1, "broadcast", 6L, 6L);
    ok(2, "read", null, List.of());
    ok(3, "read", null, List.of(6L));
    CheckerReport report =
        Checker.check(History.of(ops), SequentialModel.BROADCAST, CheckBudget.ofSeconds(1));
    assertThat(report.verdict()).isInstanceOf(Verdict.Invalid.class);
    assertThat(report.remarks()).first().asString().startsWith("Maelstrom passes this");
    ok(4, "read", null, List.of());
    report = Checker.check(History.of(ops), SequentialModel.BROADCAST, CheckBudget.ofSeconds(1));
    assertThat(report.remarks()).first().asString().startsWith("Not judged");
  }

  /** Only reads of nothing: nobody wrote that, and no model can be known. */
  @Test
  void readsOfEmptyListsAreNoAccusation() {
    ok(1, "read", null, List.of());
    assertThat(SequentialModel.of(History.of(ops))).isEqualTo(SequentialModel.BROADCAST);
    assertThat(verdict(SequentialModel.BROADCAST)).isEqualTo("no message was sent");
  }

  /** The page draws what was said around it. */
  @Test
  void aWrongCountIsShownWithItsRead() {
    ok(1, "increment", 5L, 5L);
    ok(2, "count", null, 3L);
    Verdict verdict =
        Checker.check(History.of(ops), SequentialModel.COUNTER, CheckBudget.ofSeconds(1)).verdict();
    assertThat(((Verdict.Invalid) verdict).counterexample().culprit().action().toString())
        .contains("read 3");
  }

  @Test
  void aQueueGivesEachElementOnce() {
    ok(1, "enqueue", 5L, 5L);
    ok(2, "dequeue", null, 5L);
    ok(2, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE)).isEqualTo("valid");
    ok(3, "dequeue", null, 5L);
    assertThat(verdict(SequentialModel.QUEUE))
        .isEqualTo("Key 7: the element 5 was received twice, by process 2 and by process 3.");
  }

  @Test
  void aQueueGivesOnlyWhatWasPutIn() {
    Op refused = begin(1, "enqueue", 6L);
    ok(2, "dequeue", null, 6L);
    assertThat(verdict(SequentialModel.QUEUE)).isEqualTo("valid");
    ops.add(refused.fail("no leader", 0));
    assertThat(verdict(SequentialModel.QUEUE))
        .isEqualTo("Key 7: process 2 received the element 6, which nobody put in.");
  }

  /** A dequeue without a response may have taken one. */
  @Test
  void anAcknowledgedElementIsLostOnceTheQueueIsEmpty() {
    ok(1, "enqueue", 5L, 5L);
    ok(1, "enqueue", 6L, 6L);
    ops.add(begin(3, "dequeue", null).info("timed out", 0));
    ok(2, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE))
        .startsWith("Key 7: 2 of 2 acknowledged elements were never received");
    ok(2, "dequeue", null, 5L);
    assertThat(verdict(SequentialModel.QUEUE)).isEqualTo("valid");
    ok(2, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE)).isEqualTo("valid");
  }

  /** Many brokers deliver an element again if its consumer does not acknowledge it in time. */
  @Test
  void aQueueMayPromiseEachElementAtLeastOnce() {
    ok(1, "enqueue", 5L, 5L);
    ok(1, "enqueue", 6L, 6L);
    ok(2, "dequeue", null, 5L);
    ok(2, "dequeue", null, null); // The 6 is hidden.
    ok(3, "dequeue", null, 5L);
    assertThat(verdict(SequentialModel.QUEUE_TWICE))
        .startsWith("Key 7: process 2 found the queue empty, but the element 6 was in it")
        .endsWith("and nobody ever received it.");
    ok(3, "dequeue", null, 6L);
    ok(3, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE_TWICE)).isEqualTo("valid");
    ok(3, "dequeue", null, 7L);
    assertThat(verdict(SequentialModel.QUEUE_TWICE))
        .isEqualTo("Key 7: process 3 received the element 7, which nobody put in.");
  }

  @Test
  void fencingNumbersGrow() {
    Op early = begin(9, "lock", null);
    ok(1, "lock", null, 40L);
    ok(1, "unlock", null, null);
    ops.add(early.ok(39L, 0)); // It was under way at the same time.
    assertThat(verdict(SequentialModel.LOCK)).isEqualTo("valid");
    ok(2, "lock", null, 38L);
    assertThat(verdict(SequentialModel.LOCK))
        .isEqualTo(
            "Key 7: process 2 got the lock with the number 38, after process 1 had got it with"
                + " 40.");
  }

  @Test
  void noTwoHoldersHaveTheSameFencingNumber() {
    Op early = begin(9, "lock", null);
    ok(1, "lock", null, 40L);
    ops.add(early.ok(40L, 0));
    Optional<Counterexample> found = new LockCheck().check(7L, ops);
    assertThat(found.orElseThrow().sentence())
        .isEqualTo("Key 7: process 1 and process 9 got the same number, 40.");
  }

  @Test
  void aCounterShowsWhatWasAcknowledged() {
    ok(1, "increment", 5L, 5L);
    ops.add(begin(2, "increment", 3L).info("timed out", 0));
    ok(3, "count", null, 5L);
    ok(3, "count", null, 8L);
    assertThat(verdict(SequentialModel.COUNTER)).isEqualTo("valid");
    ok(3, "count", null, 9L);
    assertThat(verdict(SequentialModel.COUNTER))
        .isEqualTo("Key 7: process 3 read 9, but only 8 had been added in all.");
    ops.removeLast();
    ok(3, "count", null, 4L);
    assertThat(verdict(SequentialModel.COUNTER))
        .isEqualTo("Key 7: process 3 read 4, but 5 had been acknowledged before.");
  }

  /** The connections of RabbitMQ count their answers, each from one. */
  @Test
  void numbersOfEachConnectionFenceNobodyOff() {
    for (long process = 1; process <= 2; process++) {
      ok(process, "acquire", null, 1L);
      ok(process, "release", null, null);
    }
    ok(2, "acquire", null, 2L);
    assertThat(verdict(SequentialModel.LOCK)).isEqualTo("valid");
    ok(1, "acquire", null, 2L);
    assertThat(verdict(SequentialModel.LOCK)).contains("though process 2 had got it");
  }

  /** The check itself finds it: the search after it may run out of time. */
  @Test
  void aLockHasOneHolder() {
    ok(1, "lock", null, null);
    begin(1, "unlock", null);
    ok(2, "lock", null, null);
    assertThat(new LockCheck().check(7L, ops)).isEmpty();
    ok(3, "lock", null, null);
    assertThat(new LockCheck().check(7L, ops).orElseThrow().sentence())
        .contains("process 3 got the lock, though process 2 had got it");
  }

  @Test
  void whatACountMayHaveSeenIsNotAddedToIt() {
    ok(1, "increment", 5L, 5L);
    Op slow = begin(2, "increment", 3L);
    ok(3, "count", null, 8L);
    ops.add(slow.ok(3L, 0));
    ok(3, "count", null, 8L);
    assertThat(verdict(SequentialModel.COUNTER)).isEqualTo("valid");
  }

  @Test
  void whatIsTakenAwayMayStillBeThere() {
    ok(1, "add", 5L, 5L);
    Op slow = begin(2, "add", -2L);
    ok(3, "read", null, 5L);
    ok(3, "read", null, 3L);
    assertThat(verdict(SequentialModel.COUNTER)).isEqualTo("valid");
    ops.add(slow.ok(-2L, 0));
    ok(3, "read", null, 5L);
    assertThat(verdict(SequentialModel.COUNTER)).contains("process 3 read 5, but only 3");
  }

  @Test
  void aMessageThatWasSentAgainIsAcknowledged() {
    ops.add(begin(1, "broadcast", 5L).info("timed out", 0));
    ok(2, "broadcast", 5L, 5L);
    ok(3, "read", null, List.of());
    assertThat(verdict(SequentialModel.BROADCAST))
        .contains("process 3 lacks the message 5 in the end, though process 2 had sent it");
  }

  @Test
  void aHistoryIsReadBackWithItsKeys(@TempDir Path directory) throws Exception {
    ok(1, "enqueue", 5L, 5L);
    ok(2, "dequeue", null, 6L);
    Path file = directory.resolve("history.edn");
    HistoryWriter.write(History.of(ops), file);
    ops.clear();
    ops.addAll(HistoryReader.read(file).ops());
    assertThat(verdict(SequentialModel.QUEUE))
        .isEqualTo("Key 7: process 2 received the element 6, which nobody put in.");
  }

  @Test
  void anElementIsLostIfOnlyItsSecondEnqueueWasAcknowledged() {
    ops.add(begin(1, "enqueue", 2L).info("timed out", 0));
    ok(2, "enqueue", 2L, 2L);
    ok(3, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE))
        .contains("1 of 1 acknowledged elements were never received");
  }

  @Test
  void anIndeterminateEnqueueDoesNotMakeAReceivedElementLost() {
    ops.add(begin(1, "enqueue", 1L).info("timed out", 0));
    ok(2, "enqueue", 1L, 1L);
    ok(3, "dequeue", null, 1L);
    ok(2, "enqueue", 2L, 2L);
    ok(3, "dequeue", null, null);
    assertThat(verdict(SequentialModel.QUEUE)).endsWith("one of them is 2.");
  }
}
