package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.kv.Result.Absent;
import ariadne.kv.Result.ActualValue;
import ariadne.kv.Result.Done;
import ariadne.kv.Result.Mismatch;
import ariadne.kv.Result.Rejected;
import ariadne.kv.Result.RejectionReason;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StoreTest {
  private final Store store = new Store(new SessionLimits(3, 2));
  private long height;

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Command put(String key, String value) {
    return new Command.Put(bytes(key), bytes(value));
  }

  private static Command cas(String key, String expected, String value) {
    return new Command.Cas(
        bytes(key), expected == null ? null : bytes(expected), value == null ? null : bytes(value));
  }

  private Position next() {
    height++;
    return new Position(height, 5);
  }

  /** Applies a request of a client that does not know yet whether its session is open. */
  private ExecutedRequest apply(
      long session, long sequence, long firstUnacknowledged, Command command) {
    return store.apply(
        next(),
        new Transaction(
            session, sequence, firstUnacknowledged, command, new SessionOpening(session)));
  }

  /** Returns the number of a new session, which is also the height at which it began. */
  private long begin() {
    return ++height;
  }

  private Position here() {
    return new Position(height, 5);
  }

  private void assertRejected(ExecutedRequest applied, RejectionReason reason) {
    assertThat(applied).isEqualTo(new ExecutedRequest(new Rejected(reason), here(), false));
  }

  @Test
  void putIsRead() {
    long session = begin();
    assertThat(store.get(bytes("x"))).isEqualTo(Entry.ABSENT);
    assertThat(apply(session, 1, 1, put("x", "1")))
        .isEqualTo(new ExecutedRequest(new Done(), here(), false));
    assertThat(store.get(bytes("x"))).isEqualTo(new Entry(bytes("1"), here()));
    assertThat(store.keys()).isEqualTo(1);
  }

  @Test
  void aDeletedKeyIsAbsent() {
    long session = begin();
    apply(session, 1, 1, put("x", "1"));
    assertThat(apply(session, 2, 2, new Command.Delete(bytes("x"))).result()).isEqualTo(new Done());
    assertThat(store.get(bytes("x"))).isEqualTo(Entry.ABSENT);
    assertThat(store.keys()).isZero();
    assertThat(store.entries().size()).isZero();
    assertThat(apply(session, 3, 3, cas("x", "1", "2")).result())
        .isEqualTo(new Mismatch(Position.NONE, new ActualValue(null)));
    assertThat(apply(session, 4, 4, new Command.Delete(bytes("never"))).result())
        .isEqualTo(new Absent());
    assertThat(store.get(bytes("never"))).isEqualTo(Entry.ABSENT);
    assertThat(store.keys()).isZero();
  }

  @Test
  void casComparesWithAnAbsentValue() {
    long session = begin();
    assertThat(apply(session, 1, 1, cas("x", "1", "2")).result())
        .isEqualTo(new Mismatch(Position.NONE, new ActualValue(null)));
    assertThat(apply(session, 2, 2, cas("x", null, "2")).result()).isEqualTo(new Done());
    Position written = here();
    assertThat(apply(session, 3, 3, cas("x", null, "3")).result())
        .isEqualTo(new Mismatch(written, new ActualValue(bytes("2"))));
    assertThat(store.get(bytes("x"))).isEqualTo(new Entry(bytes("2"), written));
    assertThat(apply(session, 4, 4, cas("x", "2", null)).result()).isEqualTo(new Done());
    assertThat(store.get(bytes("x"))).isEqualTo(Entry.ABSENT);
    assertThat(apply(session, 5, 5, cas("x", null, null)).result()).isEqualTo(new Done());
  }

  @Test
  void aRepeatGetsTheFirstResultAndChangesNothing() {
    long session = begin();
    apply(session, 1, 1, put("x", "1"));
    ExecutedRequest first = apply(session, 2, 1, cas("x", "1", "2"));
    apply(session, 3, 1, put("x", "3"));
    long hash = store.stateHash();
    assertThat(apply(session, 2, 3, cas("x", "1", "2")))
        .isEqualTo(new ExecutedRequest(first.result(), first.position(), true));
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(store.get(bytes("x")).value()).isEqualTo(bytes("3"));
    assertThat(store.lookup(new OperationId(session, 2)))
        .contains(new ExecutedRequest(first.result(), first.position(), true));
    assertThat(store.lookup(new OperationId(session, 4))).isEmpty();
    assertThat(store.lookup(new OperationId(99, 1))).isEmpty();
  }

  /** 17 results with values of 512 KiB once made a snapshot that no node could read. */
  @Test
  void aKeptMismatchHoldsNoValue() {
    long session = begin();
    apply(session, 1, 1, put("x", "1"));
    Position written = here();
    Command cas = cas("x", "2", "3");
    assertThat(apply(session, 2, 1, cas).result())
        .isEqualTo(new Mismatch(written, new ActualValue(bytes("1"))));
    ExecutedRequest again = new ExecutedRequest(new Mismatch(written, null), here(), true);
    assertThat(store.lookup(new OperationId(session, 2))).contains(again);
    assertThat(apply(session, 2, 1, cas)).isEqualTo(again);
  }

  @Test
  void acknowledgedResultsAreForgotten() {
    long session = begin();
    apply(session, 1, 1, put("x", "1"));
    apply(session, 2, 2, put("x", "2"));
    assertThat(store.lookup(new OperationId(session, 1))).isEmpty();
    long hash = store.stateHash();
    assertRejected(apply(session, 1, 1, put("x", "1")), RejectionReason.BELOW_FIRST_UNACKNOWLEDGED);
    assertRejected(apply(session, 5, 6, put("x", "1")), RejectionReason.BELOW_FIRST_UNACKNOWLEDGED);
    assertRejected(apply(session, 0, 0, put("x", "1")), RejectionReason.BELOW_FIRST_UNACKNOWLEDGED);
    assertThat(store.stateHash()).isEqualTo(hash);
  }

  /** Seed 354158805 of the lab: a partition delayed a copy, which reached a leader much later. */
  @Test
  void aCopyOfAnAcknowledgedRequestIsLate() {
    long session = begin();
    apply(session, 1, 1, put("a", "1"));
    OperationId first = new OperationId(session, 1);
    assertThat(store.isLate(first)).isFalse();
    apply(session, 2, 2, put("a", "2"));
    assertThat(store.lookup(first)).isEmpty();
    assertThat(store.isLate(first)).isTrue();
    assertThat(store.isLate(new OperationId(session, 2))).isFalse();
    assertThat(store.isLate(new OperationId(session + 1, 1))).isFalse();
  }

  /**
   * Seed 11 of the lab: a client repeated a write at another node and closed its session. Then the
   * paused first node continued.
   */
  @Test
  void aCopyThatComesAfterItsSessionIsLate() {
    long session = begin();
    OperationId first = new OperationId(session, 1);
    apply(session, 1, 1, put("a", "1"));
    assertThat(store.rejectionIfEnded(first)).isEmpty();
    apply(session, 2, 1, new Command.Close(session));
    assertThat(store.isLate(first)).isTrue();
    assertThat(store.rejectionIfEnded(first))
        .map(ExecutedRequest::result)
        .contains(new Result.Rejected(RejectionReason.NO_SESSION));
    assertThat(store.rejectionIfEnded(new OperationId(session + 1, 1))).isEmpty();
  }

  @Test
  void unacknowledgedResultsAreLimited() {
    long session = begin();
    for (int sequence = 1; sequence <= 3; sequence++) {
      apply(session, sequence, 1, put("x", "1"));
    }
    long hash = store.stateHash();
    assertRejected(apply(session, 4, 1, put("x", "4")), RejectionReason.TOO_MANY_OUTSTANDING);
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(apply(session, 3, 1, put("x", "3")).repeat()).isTrue();
    assertThat(apply(session, 4, 2, put("x", "4")).result()).isEqualTo(new Done());
  }

  @Test
  void leastRecentlyUsedSessionExpires() {
    long one = begin();
    long two = begin();
    apply(one, 1, 1, put("x", "1"));
    apply(two, 1, 1, put("x", "2"));
    apply(one, 2, 1, put("x", "3"));
    apply(two, 1, 1, put("x", "2"));
    assertThat(apply(begin(), 1, 1, put("x", "5")).result()).isEqualTo(new Done());
    assertThat(store.sessions()).isEqualTo(2);
    assertRejected(apply(two, 2, 1, put("x", "4")), RejectionReason.NO_SESSION);
    assertThat(apply(one, 2, 1, put("x", "3")).repeat()).isTrue();
  }

  @Test
  void keysAreSortedUnsigned() {
    long session = begin();
    apply(session, 1, 1, new Command.Put(Bytes.of(new byte[] {(byte) 0x80}), bytes("b")));
    apply(session, 2, 2, new Command.Put(Bytes.of(new byte[] {0x7f}), bytes("a")));
    assertThat(store.entries().read(KeyRange.ALL, 3, 0, 100, false).keyValues())
        .extracting(KeyValue::value)
        .containsExactly(bytes("a"), bytes("b"));
  }

  @Test
  void positionsMustAscend() {
    Transaction transaction = new Transaction(begin(), 1, 0, put("x", "1"));
    store.apply(here(), transaction);
    assertThatThrownBy(() -> store.apply(here(), transaction)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> store.apply(new Position(height + 1, 1 << 16), transaction))
        .isInstanceOf(AssertionError.class);
  }
}
