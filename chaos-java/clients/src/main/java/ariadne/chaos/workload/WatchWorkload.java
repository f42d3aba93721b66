package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Most clients write, and the others watch all keys. A watcher is no client: it moves from one to
 * another, so to another node, and continues there at its next revision.
 */
final class WatchWorkload implements Workload {
  private static final Keyword WATCHER = Keyword.of("watcher");
  private static final Keyword REVISION = Keyword.of("revision");

  /** All keys begin with it. */
  private static final String PREFIX = "w";

  private static final int KEYS = 8;
  private static final int CLIENTS_PER_WATCHER = 4;
  private static final int MOVE_PERCENT = 5;

  private static final List<TrialOperation> TRIALS =
      List.of(
          RegisterWorkload.WRITE,
          TrialOperation.call("revision", RegisterWorkload.TRIAL_KEY, null)
              .returning("a number", Number.class::isInstance)
              .onEachNode(),
          TrialOperation.call("watch", RegisterWorkload.TRIAL_KEY, "1")
              .returning(
                  "a list such as [[41,\"7\"],[42,\"8\"]]",
                  value ->
                      value instanceof List<?> events
                          && events.stream().allMatch(List.class::isInstance)));

  private final int clients;
  private final FinalReader finalReader;
  private final AtomicLong values = new AtomicLong();

  /** The next revision of each watcher. */
  private final Map<Long, Long> revisions = new ConcurrentHashMap<>();

  /** The watcher of each client that watches. */
  private final Map<Long, Long> watchers = new ConcurrentHashMap<>();

  /** A watcher that has no client now. */
  private final AtomicLong idle = new AtomicLong();

  /** The last one that any node has named. */
  private final AtomicLong lastRevision = new AtomicLong();

  private long finalWatchers;

  /**
   * @param clients number of clients
   * @param pause waits before a client tries again
   */
  WatchWorkload(int clients, Runnable pause) {
    this.clients = clients;
    this.finalReader = new FinalReader(pause);
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.WATCH;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "Each watcher saw every acknowledged write once, and all in the same order.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    long client = process % clients;
    if (client % CLIENTS_PER_WATCHER != CLIENTS_PER_WATCHER - 1) {
      return Op.invoke(process, "write", null, values.incrementAndGet(), timeNanos);
    }
    long watcher = watchers.getOrDefault(client, client);
    if (random.nextInt(100) < MOVE_PERCENT) {
      watcher = idle.getAndSet(watcher);
    }
    watchers.put(client, watcher);
    return watch(process, "watch", watcher, timeNanos);
  }

  private Op watch(long process, String function, Long watcher, long timeNanos) {
    Map<Keyword, Object> value = new LinkedHashMap<>();
    value.put(WATCHER, watcher);
    value.put(REVISION, revisions.computeIfAbsent(watcher, isNew -> 1L));
    return Op.invoke(process, function, null, value, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    if (op.f().equals("write")) {
      return write(op, database, clock).withNode(database.node());
    }
    List<Object> events = new ArrayList<>();
    Op done;
    if (op.f().equals("watch")) {
      Database.Reply reply = watch(op, database, events);
      long now = clock.getAsLong();
      done =
          reply.status() == Database.ReplyStatus.OK
              ? op.ok(events, now)
              : op.fail(reply.reason(), now);
    } else {
      Changes changes = new Changes(op, database, events);
      done = finalReader.read(op, database.node(), events, changes, clock);
    }
    long next = nextRevision(op, events);
    revisions.put((Long) ((Map<?, ?>) op.value()).get(WATCHER), next);
    lastRevision.accumulateAndGet(next - 1, Math::max);
    return done.withNode(database.node());
  }

  private static Op write(Op op, Database database, LongSupplier clock)
      throws InterruptedException {
    String key = PREFIX + (Long) op.value() % KEYS;
    Database.Reply reply = database.put(key, Edn.print(op.value()));
    return reply.completion(op, true, clock.getAsLong());
  }

  /** Adds what the watcher is told next, if anything is. */
  private static Database.Reply watch(Op op, Database database, List<Object> events)
      throws InterruptedException {
    Database.Reply reply = database.call("watch", PREFIX, Long.toString(nextRevision(op, events)));
    return StoredValues.addElements(database, reply, events);
  }

  /** The revision after the last event, or the one at which the operation began. */
  private static long nextRevision(Op op, List<Object> events) {
    return events.isEmpty()
        ? (Long) ((Map<?, ?>) op.value()).get(REVISION)
        : (Long) ((List<?>) events.getLast()).getFirst() + 1;
  }

  /** What a watcher is told up to the last revision, which the node or another one has named. */
  private final class Changes implements FinalReader.Source {
    private final Op op;
    private final Database database;
    private final List<Object> events;
    private boolean knowsLast;

    private Changes(Op op, Database database, List<Object> events) {
      this.op = op;
      this.database = database;
      this.events = events;
    }

    @Override
    public boolean isComplete() {
      return knowsLast && nextRevision(op, events) > lastRevision.get();
    }

    @Override
    public Database.Reply next() throws InterruptedException {
      if (!knowsLast) {
        Database.Reply reply = probe();
        if (!knowsLast || isComplete()) {
          return reply; // A client may wait for a change, so a watcher that has all must not ask.
        }
      }
      return watch(op, database, events);
    }

    @Override
    public Database.Reply probe() throws InterruptedException {
      Database.Reply reply = database.call("revision", PREFIX, null);
      if (reply.status() == Database.ReplyStatus.OK) {
        lastRevision.accumulateAndGet(Long.parseLong(reply.value()), Math::max);
        knowsLast = true;
      }
      return reply;
    }
  }

  /** All watchers read on, and a new one begins at the first revision. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    revisions.put(clients + finalWatchers++, 1L);
    return revisions.keySet().stream()
        .sorted()
        .map(watcher -> watch(process, "final-watch", watcher, timeNanos))
        .toList();
  }
}
