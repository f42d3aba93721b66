package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A client that opens sessions without end expires only its own. */
class SessionsTest {
  private static final long HOSTILE = 0x7f000002;
  private static final Command PUT =
      new Command.Put(Bytes.of(new byte[] {1}), Bytes.of(new byte[] {2}));

  /** 40 sessions and 80 results, of which one client may have 10 and 20. */
  private static final SessionLimits LIMITS = new SessionLimits(6, 40, 80, 4);

  private final Store store = new Store(LIMITS);
  private long height;

  private Result apply(long session, long sequence, Command command) {
    return store
        .apply(new Position(++height, 0), new Transaction(session, sequence, 0, command))
        .result();
  }

  /** Opens a session by a write. Its number is the height that the client knew. */
  private long open(long client) {
    long session = ++height;
    Transaction first = new Transaction(session, 1, 0, PUT, new SessionOpening(session, client));
    assertThat(store.apply(new Position(++height, 0), first).result()).isEqualTo(new Result.Done());
    return session;
  }

  private boolean isLive(long session) {
    return !apply(session, 1, PUT).equals(new Result.Rejected(Result.RejectionReason.NO_SESSION));
  }

  @Test
  void aClientWithTooManySessionsLosesItsOwn() {
    List<Long> others = new ArrayList<>();
    for (long client = 1; client <= 5; client++) {
      others.add(open(client));
    }
    List<Long> hostile = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      hostile.add(open(HOSTILE));
    }
    assertThat(store.sessions()).isEqualTo(15);
    assertThat(others).allMatch(this::isLive);
    assertThat(hostile.subList(0, 990)).noneMatch(this::isLive);
    assertThat(hostile.subList(990, 1000)).allMatch(this::isLive);
  }

  @Test
  void theLeastRecentlyUsedSessionExpires() {
    long first = open(1);
    long second = open(2);
    for (long client = 3; client <= 40; client++) {
      open(client);
    }
    apply(first, 2, PUT);
    open(41);
    assertThat(store.sessions()).isEqualTo(40);
    assertThat(isLive(second)).isFalse();
    assertThat(isLive(first)).isTrue();
  }

  /** 2,048 results in each of its sessions would fill the memory of every node. */
  @Test
  void aClientWithTooManyResultsLosesItsOwnSessions() {
    long other = open(1);
    List<Long> hostile = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      hostile.add(open(HOSTILE));
      for (int sequence = 2; sequence <= 6; sequence++) {
        assertThat(apply(hostile.getLast(), sequence, PUT)).isEqualTo(new Result.Done());
      }
    }
    assertThat(store.sessions()).isEqualTo(4);
    assertThat(hostile.subList(0, 2)).noneMatch(this::isLive);
    assertThat(isLive(other)).isTrue();
  }

  @Test
  void aClosedSessionIsRemembered() {
    long hash = store.stateHash();
    long session = open(1);
    long written = store.stateHash();
    assertThat(apply(session, 2, new Command.Close(session))).isEqualTo(new Result.Done());
    assertThat(store.sessions()).isZero();
    assertThat(isLive(session)).isFalse();
    assertThat(apply(session, 2, new Command.Close(session)))
        .as("closed again")
        .isEqualTo(new Result.Done());
    assertThat(store.stateHash()).isNotIn(hash, written);
    assertThat(store.image().sessions()).isEmpty();
    assertThat(store.image().ended())
        .extracting(StateImage.EndedSessionImage::number)
        .containsExactly(session);
  }

  /** The state alone decides which session expires, so a restored store behaves the same. */
  @Test
  void aRestoredStoreExpiresTheSameSessions() {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("SessionsTest: replay with -Dseed=" + seed);
    Random random = new Random(seed);
    List<Long> sessions = new ArrayList<>(List.of(open(1)));
    Store other = new Store(LIMITS);
    other.restore(store.image());
    for (int i = 0; i < 20_000; i++) {
      long session = sessions.get(random.nextInt(sessions.size()));
      long client = 1 + random.nextInt(1 + random.nextInt(20));
      Transaction transaction =
          switch (random.nextInt(20)) {
            case 0 -> new Transaction(session, i + 1, 0, new Command.Close(session));
            case 1, 2, 3, 4 ->
                new Transaction(i + 2, i + 1, 0, PUT, new SessionOpening(height, client));
            default -> new Transaction(session, i + 1, Math.max(0, i - 300), PUT);
          };
      Position at = new Position(++height, 0);
      ExecutedRequest applied = store.apply(at, transaction);
      assertThat(other.apply(at, transaction)).isEqualTo(applied);
      if (transaction.opening() != null) {
        sessions.add(transaction.session());
        if (sessions.size() > 60) {
          sessions.removeFirst();
        }
      }
      if (random.nextInt(100) == 0) {
        other.restore(store.image());
      }
      assertThat(other.stateHash()).isEqualTo(store.stateHash());
      assertThat(store.sessions()).isLessThanOrEqualTo(LIMITS.maxSessions());
    }
    long results =
        store.image().sessions().stream().mapToLong(session -> session.results().size()).sum();
    assertThat(results).isBetween(1L, (long) LIMITS.maxResults());
  }
}
