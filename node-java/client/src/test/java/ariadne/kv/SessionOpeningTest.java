package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first write of a session opens it. It is executed once, no matter when its copies arrive. */
class SessionOpeningTest {
  private static final Bytes KEY = Bytes.of(new byte[] {1});
  private static final Bytes FIRST_VALUE = Bytes.of(new byte[] {2});
  private static final Bytes LATER_VALUE = Bytes.of(new byte[] {3});

  /** Also the number of ended sessions that are remembered. */
  private static final int SESSIONS = 3;

  private Store store = new Store(new SessionLimits(4, SESSIONS));
  private long height = 10;
  private long number;

  private ExecutedRequest apply(Transaction transaction) {
    return store.apply(new Position(++height, 0), transaction);
  }

  /** The first write of a new session, which begins at the current height. */
  private Transaction first() {
    return new Transaction(
        ++number, 1, 1, new Command.Put(KEY, FIRST_VALUE), new SessionOpening(height));
  }

  private void close(Transaction first) {
    apply(new Transaction(first.session(), 2, 0, new Command.Close(first.session())));
  }

  /** Writes another value, which the late copy must not change. */
  private void assertRejected(Transaction copy) {
    apply(
        new Transaction(
            ++number, 1, 1, new Command.Put(KEY, LATER_VALUE), new SessionOpening(height)));
    long hash = store.stateHash();
    assertThat(apply(copy).result())
        .isEqualTo(new Result.Rejected(Result.RejectionReason.NO_SESSION));
    assertThat(store.get(KEY).value()).isEqualTo(LATER_VALUE);
    assertThat(store.stateHash()).isEqualTo(hash);
  }

  @Test
  void aRepeatedFirstWriteGetsTheFirstResult() {
    Transaction first = first();
    ExecutedRequest applied = apply(first);
    assertThat(applied)
        .isEqualTo(new ExecutedRequest(new Result.Done(), new Position(11, 0), false));
    long hash = store.stateHash();
    assertThat(apply(first)).isEqualTo(applied.asRepeat());
    assertThat(store.stateHash()).isEqualTo(hash);
    assertThat(store.sessions()).isEqualTo(1);
  }

  @Test
  void anyOfTheFirstWritesOpensTheSession() {
    Transaction first = first();
    Transaction second =
        new Transaction(first.session(), 2, 1, new Command.Put(KEY, LATER_VALUE), first.opening());
    assertThat(apply(second).result()).isEqualTo(new Result.Done());
    assertThat(apply(first).result()).isEqualTo(new Result.Done());
    assertThat(apply(second).repeat()).isTrue();
    assertThat(store.get(KEY).value()).isEqualTo(FIRST_VALUE);
  }

  @Test
  void aLateCopyIsRejectedAfterTheSessionWasClosed() {
    Transaction first = first();
    apply(first);
    close(first);
    assertRejected(first);
  }

  @Test
  void aLateCopyIsRejectedAfterTheSessionExpired() {
    Transaction first = first();
    apply(first);
    for (int i = 0; i < SESSIONS; i++) {
      apply(first());
    }
    assertRejected(first);
  }

  /** The client stopped waiting for the write. It may still be executed, but only once. */
  @Test
  void aCloseBeforeTheFirstWriteEndsNothing() {
    Transaction first = first();
    close(first);
    ExecutedRequest applied = apply(first);
    assertThat(applied.result()).isEqualTo(new Result.Done());
    assertThat(apply(first)).isEqualTo(applied.asRepeat());
    close(first);
    assertRejected(first);
  }

  @Test
  void aLateCopyIsRejectedAfterASnapshotWasRestored() {
    Transaction open = first();
    Transaction closed = first();
    ExecutedRequest applied = apply(open);
    apply(closed);
    close(closed);
    StateImage image = store.image();
    store = new Store(new SessionLimits(4, SESSIONS));
    store.restore(image);
    assertThat(apply(open)).isEqualTo(applied.asRepeat());
    assertRejected(closed);
  }

  /** Only three of ten ended sessions are remembered. */
  @Test
  void aForgottenSessionCannotOpenAgain() {
    List<Transaction> copies = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      copies.add(first());
      assertThat(apply(copies.getLast()).result()).isEqualTo(new Result.Done());
      close(copies.getLast());
    }
    assertThat(store.image().ended()).hasSize(SESSIONS);
    copies.forEach(this::assertRejected);
  }

  @Test
  void aClientWithAnOldHeightOpensANewSession() {
    Transaction late = first();
    for (int i = 0; i <= SESSIONS; i++) {
      Transaction other = first();
      apply(other);
      close(other);
    }
    assertRejected(late);
    assertThat(apply(first()).result()).isEqualTo(new Result.Done());
  }

  /** If such a session ended and was forgotten, no other one could open. */
  @Test
  void aHeightAboveTheChainOpensNothing() {
    for (long since : new long[] {height + 1, Long.MAX_VALUE}) {
      assertThat(
              apply(
                      new Transaction(
                          ++number,
                          1,
                          1,
                          new Command.Put(KEY, FIRST_VALUE),
                          new SessionOpening(since)))
                  .result())
          .isEqualTo(new Result.Rejected(Result.RejectionReason.NO_SESSION));
    }
    assertThat(store.sessions()).isZero();
  }
}
