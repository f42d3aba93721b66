package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.KeyRange;
import ariadne.kv.KeyValue;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.WatchEvent;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WatchersTest {
  private static final int KEYS = 12;
  private static final WatchQuery ALL_AFTER_NOW =
      new WatchQuery(KeyRange.ALL, 0, true, true, false, 1000);

  /** One node: its state, its watchers, and what it does in the next turn. */
  private static final class WatchedNode {
    final Store store = new Store(SessionLimits.DEFAULT);
    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final Watchers watchers = new Watchers(store, tasks::add);
    int applied;

    void apply(List<Command> chain, int upTo) {
      while (applied < upTo) {
        Command command = chain.get(applied++);
        store.apply(
            new Position(applied, 0),
            new Transaction(1, applied, applied, command, new SessionOpening(0, 0)));
        watchers.onApplied();
      }
    }

    void turn() {
      for (int i = tasks.size(); i > 0; i--) {
        tasks.remove().run();
      }
      watchers.turn();
    }
  }

  /** A watcher that asks any node next. */
  private static final class Client {
    final WatchQuery first;
    final List<WatchEvent> seen = new ArrayList<>();
    long next;
    CompletableFuture<WatchEvents> asked;

    Client(WatchQuery first) {
      this.first = first;
      this.next = first.fromRevision();
    }

    void ask(WatchedNode node) {
      asked =
          node.watchers.next(
              new WatchQuery(
                  first.keys(),
                  next,
                  first.puts(),
                  first.deletes(),
                  first.returnsPrevious(),
                  first.maxBytes()));
    }

    /** Takes the answer, if there is one. */
    boolean takeAnswer() {
      if (asked == null || !asked.isDone()) {
        return false;
      }
      WatchEvents events = asked.join();
      asked = null;
      assertThat(events.compactedRevision()).isZero();
      assertThat(events.nextRevision()).isGreaterThan(next);
      seen.addAll(events.events());
      next = events.nextRevision();
      return true;
    }
  }

  private static Bytes key(int number) {
    return Bytes.of(("k" + (char) ('a' + number)).getBytes(StandardCharsets.UTF_8));
  }

  private static KeyRange range(Random random) {
    int first = random.nextInt(KEYS);
    return switch (random.nextInt(3)) {
      case 0 -> KeyRange.of(key(first));
      case 1 -> new KeyRange(key(first), key(first + 1 + random.nextInt(KEYS - first)));
      default -> KeyRange.ALL;
    };
  }

  private static Command command(Random random) {
    int first = random.nextInt(KEYS - 1);
    KeyPut put = new KeyPut(key(first), Bytes.of(new byte[random.nextInt(50)]), 0, false);
    return new Command.Transact(
        switch (random.nextInt(4)) {
          case 0 -> Txn.of(new RangeDelete(range(random), false));
          case 1 -> Txn.of(put, new KeyPut(key(first + 1), Bytes.of(new byte[1]), 0, false));
          default -> Txn.of(put);
        });
  }

  /** What a watcher must see, from the states before and after each transaction. */
  private static List<WatchEvent> expected(List<Command> chain, WatchQuery query) {
    List<WatchEvent> expected = new ArrayList<>();
    WatchedNode node = new WatchedNode();
    for (int i = 1; i <= chain.size(); i++) {
      List<KeyValue> before = all(node.store);
      node.apply(chain, i);
      List<KeyValue> after = all(node.store);
      long revision = node.store.entries().revision();
      for (int k = 0; k < KEYS + 1; k++) {
        Bytes key = key(k);
        KeyValue old = find(before, key);
        KeyValue now = find(after, key);
        boolean deleted = now == null;
        if (deleted ? old == null : now.equals(old)) {
          continue;
        }
        if (revision >= query.fromRevision()
            && query.keys().contains(key)
            && (deleted ? query.deletes() : query.puts())) {
          expected.add(
              new WatchEvent(
                  deleted ? new KeyValue(key, Bytes.of(new byte[0]), 0, revision, 0, 0) : now,
                  deleted,
                  query.returnsPrevious() ? old : null));
        }
      }
    }
    return expected;
  }

  private static List<KeyValue> all(Store store) {
    return store
        .entries()
        .read(KeyRange.ALL, store.entries().revision(), 0, Long.MAX_VALUE, false)
        .keyValues();
  }

  private static KeyValue find(List<KeyValue> all, Bytes key) {
    return all.stream().filter(each -> each.key().equals(key)).findFirst().orElse(null);
  }

  private static WatchQuery query(Random random) {
    return new WatchQuery(
        range(random),
        2 + random.nextInt(200),
        random.nextInt(4) > 0,
        random.nextInt(4) > 0,
        random.nextBoolean(),
        random.nextInt(200));
  }

  @Tag("slow")
  @Test
  void watchersThatChangeNodesMissAndRepeatNothing() {
    System.out.println("seeds 1 to 100");
    for (long seed = 1; seed <= 100; seed++) {
      Random random = new Random(seed);
      List<Command> chain = Stream.generate(() -> command(random)).limit(300).toList();
      List<Client> clients = Stream.generate(() -> new Client(query(random))).limit(20).toList();
      watch(random, chain, clients);
      for (Client client : clients) {
        assertThat(client.seen)
            .as("seed %d, %s", seed, client.first)
            .isEqualTo(expected(chain, client.first));
      }
    }
  }

  /** Clients ask three nodes, which apply the chain at their own pace. */
  private static void watch(Random random, List<Command> chain, List<Client> clients) {
    List<WatchedNode> nodes = List.of(new WatchedNode(), new WatchedNode(), new WatchedNode());
    while (nodes.stream().anyMatch(node -> node.applied < chain.size())) {
      WatchedNode node = nodes.get(random.nextInt(nodes.size()));
      node.apply(chain, Math.min(chain.size(), node.applied + random.nextInt(5)));
      node.turn();
      Client client = clients.get(random.nextInt(clients.size()));
      if (client.takeAnswer() || client.asked == null) {
        client.ask(node);
      } else if (random.nextInt(10) == 0) {
        client.asked.cancel(false);
        client.ask(node);
      }
    }
    for (Client client : clients) {
      client.takeAnswer();
      do {
        client.ask(nodes.getFirst());
        nodes.getFirst().turn();
      } while (client.takeAnswer());
    }
  }

  @Test
  void aWatcherAtTheTipSeesWhatIsCompactedInTheSameTurn() {
    WatchedNode node = new WatchedNode();
    Command put = new Command.Transact(Txn.of(new KeyPut(key(0), key(1))));
    node.apply(List.of(put), 1);
    CompletableFuture<WatchEvents> next = node.watchers.next(ALL_AFTER_NOW);
    node.turn();
    node.apply(List.of(put, put, put, new Command.Compact(4)), 4);
    node.turn();
    assertThat(next.join().events())
        .extracting(event -> event.keyValue().modRevision())
        .containsExactly(3L, 4L);
    assertThat(next.join().nextRevision()).isEqualTo(5);
  }

  /** A client that is told of a compaction goes on with the revision that the error names. */
  @Test
  void aWatcherMayBeginAtTheCompactedRevision() {
    WatchedNode node = new WatchedNode();
    Command put = new Command.Transact(Txn.of(new KeyPut(key(0), key(1))));
    Command delete = new Command.Transact(Txn.of(new RangeDelete(KeyRange.ALL, false)));
    node.apply(List.of(put, put, delete, new Command.Compact(4)), 4);
    CompletableFuture<WatchEvents> next =
        node.watchers.next(new WatchQuery(KeyRange.ALL, 4, true, true, true, 1));
    node.turn();
    assertThat(next.join().events().getFirst().deleted()).isTrue();
    assertThat(next.join().events().getFirst().previous().version()).isEqualTo(2);
  }

  @Test
  void aWatcherBehindTheCompactionIsTold() {
    WatchedNode node = new WatchedNode();
    Command put = new Command.Transact(Txn.of(new KeyPut(key(0), key(1))));
    node.apply(List.of(put, put, put, new Command.Compact(4)), 4);
    CompletableFuture<WatchEvents> next =
        node.watchers.next(new WatchQuery(KeyRange.ALL, 3, true, true, false, 1));
    node.turn();
    assertThat(next.join().events()).isEmpty();
    assertThat(next.join().compactedRevision()).isEqualTo(4);
  }

  @Test
  void equalQueriesShareOneAnswerAndAreCancelledSeparately() {
    WatchedNode node = new WatchedNode();
    CompletableFuture<WatchEvents> cancelled = node.watchers.next(ALL_AFTER_NOW);
    CompletableFuture<WatchEvents> first = node.watchers.next(ALL_AFTER_NOW);
    node.turn();
    cancelled.cancel(false);
    CompletableFuture<WatchEvents> second = node.watchers.next(ALL_AFTER_NOW);
    node.turn();
    node.apply(List.of(new Command.Transact(Txn.of(new KeyPut(key(0), key(1))))), 1);
    node.turn();
    assertThat(first.resultNow().events()).hasSize(1);
    assertThat(second.resultNow()).isSameAs(first.resultNow());
    assertThat(node.watchers.isWatched()).isFalse();
  }

  @Test
  void aQueryForACompactedRevisionDoesNotJoinAnEqualOneThatHasPassedIt() {
    WatchedNode node = new WatchedNode();
    WatchQuery query = new WatchQuery(KeyRange.of(key(1)), 2, true, true, false, 1000);
    CompletableFuture<WatchEvents> early = node.watchers.next(query);
    node.turn();
    Command put = new Command.Transact(Txn.of(new KeyPut(key(0), key(1))));
    node.apply(List.of(put, put, new Command.Compact(3)), 3);
    CompletableFuture<WatchEvents> late = node.watchers.next(query);
    node.turn();
    assertThat(early).isNotDone();
    assertThat(late.resultNow().compactedRevision()).isEqualTo(3);
  }

  /** Patroni does that, and never heard of its first leader. */
  @Test
  void anEmptyStoreCanBeWatchedFromItsFirstRevision() {
    WatchedNode node = new WatchedNode();
    long first = node.store.entries().revision();
    CompletableFuture<WatchEvents> asked =
        node.watchers.next(new WatchQuery(KeyRange.ALL, first, true, true, false, 1000));
    node.turn();
    assertThat(asked).isNotDone();
    Bytes key = Bytes.of(new byte[] {1});
    node.apply(List.of(new Command.Transact(Txn.of(new KeyPut(key, key)))), 1);
    node.turn();
    assertThat(asked.join().events()).hasSize(1);
  }

  @Test
  void theRevisionFollowsTheEventsUpToIt() {
    WatchedNode node = new WatchedNode();
    Command put = new Command.Transact(Txn.of(new KeyPut(key(0), key(1))));
    node.apply(
        Collections.nCopies(Watchers.REVISIONS_PER_TURN + 1, put), Watchers.REVISIONS_PER_TURN + 1);
    CompletableFuture<WatchEvents> next =
        node.watchers.next(new WatchQuery(KeyRange.of(key(1)), 2, true, true, false, 1));
    CompletableFuture<Long> revision = node.watchers.revision();
    node.turn();
    assertThat(revision).as("while a query reads the history").isNotDone();
    node.turn();
    assertThat(revision).isCompletedWithValue(Watchers.REVISIONS_PER_TURN + 2L);
    assertThat(next).isNotDone();
  }

  @Test
  void aLargeRevisionComesWholeEvenIfItIsCompactedBeforeItIsRead() {
    int count = Watchers.MAX_COLLECTED_CHANGES + 1;
    List<Command> chain = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Bytes key = Bytes.of(("k" + i).getBytes(StandardCharsets.UTF_8));
      chain.add(new Command.Transact(Txn.of(new KeyPut(key, key))));
    }
    chain.add(new Command.Transact(Txn.of(new RangeDelete(KeyRange.ALL, false))));
    chain.add(chain.getFirst());
    chain.add(new Command.Compact(count + 3));
    WatchedNode node = new WatchedNode();
    node.apply(chain, count - 1);
    WatchQuery fromLastPut = new WatchQuery(KeyRange.ALL, count + 1, true, true, true, 1000);
    CompletableFuture<WatchEvents> atTip = node.watchers.next(fromLastPut);
    CompletableFuture<WatchEvents> onlyPuts =
        node.watchers.next(new WatchQuery(KeyRange.ALL, count + 2, true, false, false, 1000));
    node.turn();
    node.apply(chain, count + 1);
    CompletableFuture<WatchEvents> behind = node.watchers.next(fromLastPut);
    node.turn();
    assertThat(onlyPuts).isNotDone();
    node.apply(chain, chain.size());
    for (WatchEvents answer : List.of(atTip.resultNow(), behind.resultNow())) {
      assertThat(answer.nextRevision()).isEqualTo(count + 3);
      assertThat(answer.events().getFirst().deleted()).isFalse();
      assertThat(answer.events().stream().skip(1))
          .hasSize(count)
          .allMatch(
              event -> event.deleted() && event.previous().value().equals(event.keyValue().key()));
    }
  }
}
