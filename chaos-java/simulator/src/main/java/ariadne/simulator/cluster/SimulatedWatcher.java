package ariadne.simulator.cluster;

import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.WatchEvents;
import ariadne.kv.WatchQuery;
import ariadne.server.WatchService;
import ariadne.simulator.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A client that watches a range of keys, and the part of a front end that serves it. It connects to
 * one node after the other, and goes on behind what it was told last, as etcd's clients do. Now and
 * then it begins anew with another range. The oracle judges all that it is told.
 */
final class SimulatedWatcher {
  private static final Bytes FIRST_CLIENT_KEY = key("r0");
  private static final List<KeyRange> RANGES =
      List.of(
          KeyRange.ALL,
          KeyRange.of(FIRST_CLIENT_KEY),
          new KeyRange(FIRST_CLIENT_KEY, key("r3")),
          new KeyRange(key("r1"), KeyRange.NO_END));

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final long patienceMicros;

  /** What it asks for. It has seen all changes below the first revision; 0 if it knows none yet. */
  private WatchQuery query;

  private CompletableFuture<WatchEvents> asked;

  /** Number of the connection. What comes on an earlier one is lost. */
  private int connection;

  private int node;

  SimulatedWatcher(SimulatedCluster cluster, int number) {
    this.cluster = cluster;
    this.random = new SeededRandom(cluster.seed(), "watcher/" + number);
    this.patienceMicros = random.pick(List.of(100L, 1500L)) * SimulationPlan.MILLI;
    begin();
  }

  private static Bytes key(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Begins at the present, or anywhere in the past. */
  private void begin() {
    long last = cluster.oracle().revision();
    query =
        new WatchQuery(
            random.pick(RANGES),
            random.happens(0.5) ? 0 : random.between(1, last),
            random.happens(0.8),
            random.happens(0.8),
            random.happens(0.5),
            random.pick(List.of(1L, 1000L, 1L << 20)));
  }

  /** Whether it has seen all changes up to now. */
  boolean hasSeenAll() {
    return query.fromRevision() > 0 && cluster.oracle().hasSeenAll(query);
  }

  /** Connects to the next node that serves, and soon to another one. */
  void connect() {
    int current = ++connection;
    cluster
        .eventQueue()
        .after(
            random.between(1, patienceMicros),
            () -> {
              if (current == connection) {
                connect();
              }
            });
    // A front end may notice late, or never, that a client has gone.
    if (asked != null && random.happens(0.5)) {
      asked.cancel(false);
    }
    asked = null;
    if (random.happens(0.05)) {
      begin();
    }
    int machines = cluster.machines().size();
    for (int i = 0; i < machines; i++) {
      node = node % machines + 1;
      if (cluster.machine(node).isServing()) {
        cluster.faultCounts().add(SimulatedFault.WATCHER_MOVED);
        open(cluster.machine(node).watches());
        return;
      }
    }
  }

  private void open(WatchService watches) {
    if (query.fromRevision() > 0) {
      ask(watches);
      return;
    }
    int current = connection;
    watches
        .revision()
        .thenAccept(revision ->
            arrive(
                current,
                () -> {
                  query = query.from(revision + 1);
                  ask(watches);
                }));
  }

  /** Runs after the turn of the node, because only then the oracle knows what was decided. */
  private void arrive(int sentOn, Runnable arrival) {
    cluster
        .eventQueue()
        .at(
            cluster.machine(node).host.nowMicros(),
            () -> {
              if (sentOn == connection) {
                arrival.run();
              }
            });
  }

  private void ask(WatchService watches) {
    int current = connection;
    CompletableFuture<WatchEvents> answer = watches.next(query);
    asked = answer;
    answer.thenAccept(events -> arrive(current, () -> onEvents(watches, events)));
    if (random.happens(0.3)) {
      cluster
          .eventQueue()
          .after(
              random.between(0, 200) * SimulationPlan.MILLI, () -> askForProgress(watches, answer));
    }
  }

  /** The revision counts only if the same query still waits. */
  private void askForProgress(WatchService watches, CompletableFuture<WatchEvents> answer) {
    int current = connection;
    if (answer != asked || answer.isDone()) {
      return;
    }
    watches
        .revision()
        .thenAccept(revision -> {
          if (!answer.isDone()) {
            arrive(current, () -> onProgress(revision));
          }
        });
  }

  private void onEvents(WatchService watches, WatchEvents events) {
    if (random.happens(0.1)) {
      connect(); // The connection breaks before they arrive.
      return;
    }
    cluster.oracle().onWatched(query, events);
    if (events.compactedRevision() > 0) {
      cluster.faultCounts().add(SimulatedFault.WATCHER_COMPACTED);
      query = query.from(events.compactedRevision());
    } else {
      cluster.faultCounts().add(SimulatedFault.CHANGE_WATCHED, events.events().size());
      long last = events.events().getLast().keyValue().modRevision();
      query = query.from(random.happens(0.5) ? last + 1 : events.nextRevision());
    }
    ask(watches);
  }

  private void onProgress(long revision) {
    cluster.oracle().onProgress(query, revision);
    query = query.from(Math.max(query.fromRevision(), revision + 1));
  }
}
