package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Compares the store with a model that forgets nothing. Requests come once, repeatedly, late or out
 * of order.
 */
class StoreRandomTest {
  private static final SessionLimits LIMITS = new SessionLimits(8, 4);

  /** Remembers the result of every request. */
  private static final class Model {
    final Map<Bytes, Entry> entries = new HashMap<>();
    final Map<OperationId, ExecutedRequest> executed = new HashMap<>();

    Result execute(Position at, Command command) {
      return switch (command) {
        case Command.Put put -> set(put.key(), put.value(), at);
        case Command.Delete delete ->
            entries.getOrDefault(delete.key(), Entry.ABSENT).value() == null
                ? new Result.Absent()
                : set(delete.key(), null, at);
        case Command.Cas cas -> {
          Entry entry = entries.getOrDefault(cas.key(), Entry.ABSENT);
          yield Objects.equals(entry.value(), cas.expected())
              ? set(cas.key(), cas.value(), at)
              : new Result.Mismatch(entry.written(), new Result.ActualValue(entry.value()));
        }
        default -> throw new AssertionError(command);
      };
    }

    private Result set(Bytes key, Bytes value, Position at) {
      entries.put(key, value == null ? Entry.ABSENT : new Entry(value, at));
      return new Result.Done();
    }
  }

  private static long seed() {
    long seed = Long.getLong("seed", new Random().nextLong());
    System.out.println("StoreRandomTest: replay with -Dseed=" + seed);
    return seed;
  }

  private static Bytes bytes(Random random) {
    return Bytes.of(new byte[] {(byte) random.nextInt(4)});
  }

  private static Bytes bytesOrAbsent(Random random) {
    return random.nextInt(3) == 0 ? null : bytes(random);
  }

  private static Command command(Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> new Command.Put(bytes(random), bytes(random));
      case 1 -> new Command.Delete(bytes(random));
      default -> new Command.Cas(bytes(random), bytesOrAbsent(random), bytesOrAbsent(random));
    };
  }

  @Test
  void eachRequestTakesEffectOnce() {
    Random random = new Random(seed());
    Store store = new Store(LIMITS);
    Model model = new Model();
    List<Long> sessions = new ArrayList<>();
    Map<OperationId, Transaction> sent = new HashMap<>();
    int repeats = 0;
    for (int i = 1; i <= Scale.rounds(40_000); i++) {
      Position at = new Position(i / 3 + 1, i % 3);
      if (sessions.isEmpty() || random.nextInt(300) == 0) {
        sessions.add((long) i);
      }
      long session =
          sessions.get(sessions.size() - 1 - random.nextInt(Math.min(6, sessions.size())));
      long sequence = Math.max(1, i / 50 - random.nextInt(12));
      long firstUnacknowledged = Math.max(1, sequence - random.nextInt(10));
      Transaction transaction =
          sent.computeIfAbsent(
              new OperationId(session, sequence),
              id ->
                  new Transaction(
                      session,
                      sequence,
                      firstUnacknowledged,
                      command(random),
                      new SessionOpening(session / 3)));
      ExecutedRequest applied = store.apply(at, transaction);
      ExecutedRequest known = model.executed.get(transaction.id());
      if (applied.result() instanceof Result.Rejected) {
        assertThat(applied.position()).isEqualTo(at);
      } else if (applied.repeat()) {
        repeats++;
        assertThat(applied).isEqualTo(known);
      } else {
        assertThat(known).as("executed twice: %s", transaction).isNull();
        Result expected = model.execute(at, transaction.command());
        assertThat(applied).isEqualTo(new ExecutedRequest(expected, at, false));
        model.executed.put(transaction.id(), new ExecutedRequest(expected, at, false).asRepeat());
      }
      if (i % 1000 == 0) {
        model.entries.forEach((key, entry) -> assertThat(store.get(key)).isEqualTo(entry));
      }
    }
    assertThat(repeats).isGreaterThan(Scale.rounds(200));
    assertThat(store.sessions()).isEqualTo(LIMITS.maxSessions());
    assertThat(store.keys()).isEqualTo(store.entries().size());
  }

  /** Applies a random history. The same seed gives the same history. */
  private static List<Store> run(long seed, int stores, Consumer<ExecutedRequest> use) {
    Random random = new Random(seed);
    List<Store> all = new ArrayList<>();
    for (int i = 0; i < stores; i++) {
      all.add(new Store(LIMITS));
    }
    List<Long> sessions = new ArrayList<>();
    for (int i = 1; i <= 3000; i++) {
      if (sessions.isEmpty() || random.nextInt(40) == 0) {
        sessions.add((long) i);
      }
      long session = sessions.get(random.nextInt(sessions.size()));
      Transaction transaction =
          new Transaction(
              session, i / 4 + 1, i / 4 - 3, command(random), new SessionOpening(session - 1));
      ExecutedRequest first = null;
      for (Store store : all) {
        ExecutedRequest applied = store.apply(new Position(i, 0), transaction);
        assertThat(first == null || first.equals(applied)).isTrue();
        first = applied;
      }
      use.accept(first);
    }
    return all;
  }

  @Test
  void sameHistorySameHash() {
    long seed = seed();
    List<Result> results = new ArrayList<>();
    List<Store> stores = run(seed, 3, applied -> results.add(applied.result()));
    assertThat(stores).extracting(Store::stateHash).containsOnly(stores.get(0).stateHash());
    assertThat(results).contains(new Result.Rejected(Result.RejectionReason.NO_SESSION));
    assertThat(run(seed, 1, applied -> {}).get(0).stateHash()).isEqualTo(stores.get(0).stateHash());
    assertThat(run(seed + 1, 1, applied -> {}).get(0).stateHash())
        .isNotEqualTo(stores.get(0).stateHash());
  }

  /** A restored state has the same size as one that was built by all transactions. */
  @Test
  void sameStateSameBytes() {
    long seed = seed();
    Store applied = run(seed, 1, each -> {}).getFirst();
    Store restored = run(seed + 1, 1, each -> {}).getFirst();
    restored.restore(applied.image());
    assertThat(applied.bytes()).isEqualTo(restored.bytes()).isPositive();
  }

  private static long hashAfter(Transaction... transactions) {
    Store store = new Store(LIMITS);
    for (int i = 0; i < transactions.length; i++) {
      if (transactions[i] != null) {
        Transaction r = transactions[i];
        store.apply(
            new Position(2, i),
            new Transaction(
                r.session(),
                r.sequence(),
                r.firstUnacknowledged(),
                r.command(),
                new SessionOpening(1)));
      }
    }
    return store.stateHash();
  }

  @Test
  void differentStatesHaveDifferentHashes() {
    long session = 1 << 16;
    Bytes x = Bytes.of(new byte[] {1});
    Bytes y = Bytes.of(new byte[] {2});
    Transaction put = new Transaction(session, 1, 1, new Command.Put(x, y));
    List<Long> hashes =
        List.of(
            hashAfter(),
            hashAfter(put),
            hashAfter(null, put),
            hashAfter(new Transaction(session, 1, 1, new Command.Put(y, x))),
            hashAfter(new Transaction(session, 1, 1, new Command.Put(x, x))),
            hashAfter(new Transaction(session, 2, 1, new Command.Put(x, y))),
            hashAfter(new Transaction(session, 1, 0, new Command.Delete(x))),
            hashAfter(new Transaction(session, 1, 0, new Command.Cas(x, y, x))),
            hashAfter(new Transaction(session, 2, 2, new Command.Put(x, y))));
    assertThat(hashes).doesNotHaveDuplicates();
    assertThat(hashAfter(put, put)).isEqualTo(hashAfter(put));
  }
}
