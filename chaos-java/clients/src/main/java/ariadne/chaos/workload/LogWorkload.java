package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Appends elements to logs, and reads from offsets: mostly on from where the client was, sometimes
 * from an earlier one.
 */
final class LogWorkload implements Workload {
  private static final int KEYS = 4;
  private static final int BACK_PERCENT = 5;
  private static final int MOST_BACK = 50;

  private static final String TRIAL_KEY = "lab-log";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("send", TRIAL_KEY, "1"),
          TrialOperation.call("poll", TRIAL_KEY, "0")
              .returning(
                  "a list with the 1 and its offset, as [[41,\"1\"]]",
                  value ->
                      value instanceof List<?> elements
                          && elements.stream()
                              .anyMatch(pair ->
                                  pair instanceof List<?> p
                                      && p.size() == 2
                                      && p.getFirst() instanceof Long))
              .onEachNode());

  /** Where a client reads on in a log. */
  private record Reader(long client, Object key) {}

  private final int clients;
  private final FinalReader finalReader;
  private final AtomicLong values = new AtomicLong();
  private final Map<Reader, Long> offsets = new ConcurrentHashMap<>();

  /** The acknowledged elements of each log. */
  private final Map<Object, Set<Object>> acknowledged = new ConcurrentHashMap<>();

  /**
   * @param clients number of clients
   * @param pause waits before a client tries again
   */
  LogWorkload(int clients, Runnable pause) {
    this.clients = clients;
    this.finalReader = new FinalReader(pause);
    LongStream.range(0, KEYS).forEach(k -> acknowledged.put(k, ConcurrentHashMap.newKeySet()));
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.LOG;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "Each acknowledged element kept its offset, and no reader missed one.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Object key = (long) random.nextInt(KEYS);
    if (random.nextBoolean()) {
      return Op.invoke(process, "send", key, values.incrementAndGet(), timeNanos);
    }
    long offset = offsets.getOrDefault(reader(process, key), 0L);
    long back = random.nextInt(100) < BACK_PERCENT ? random.nextInt(MOST_BACK) : 0;
    return Op.invoke(process, "poll", key, Math.max(0, offset - back), timeNanos);
  }

  private Reader reader(long process, Object key) {
    return new Reader(process % clients, key);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    if (op.f().equals("send")) {
      return send(op, database, clock).withNode(database.node());
    }
    List<Object> elements = new ArrayList<>();
    if (op.f().equals("final-poll")) {
      Elements all = new Elements(op, database, elements);
      return finalReader.read(op, database.node(), elements, all, clock).withNode(database.node());
    }
    Database.Reply reply = poll(op, database, elements);
    long now = clock.getAsLong();
    if (reply.status() != Database.ReplyStatus.OK) {
      return op.fail(reply.reason(), now).withNode(database.node());
    }
    offsets.put(reader((Long) op.process(), op.key()), nextOffset(op, elements));
    return op.ok(elements, now).withNode(database.node());
  }

  private Op send(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Database.Reply reply = database.call("send", name(op), Edn.print(op.value()));
    long now = clock.getAsLong();
    if (reply.status() != Database.ReplyStatus.OK) {
      return reply.completion(op, true, now);
    }
    acknowledged.get(op.key()).add(op.value());
    return StoredValues.answered(reply.value()) instanceof Long offset
        ? op.ok(List.of(offset, op.value()), now)
        : op.ok(now);
  }

  private static String name(Op op) {
    return "g" + op.key();
  }

  /** Adds what comes next in the log, if anything does. */
  private static Database.Reply poll(Op op, Database database, List<Object> elements)
      throws InterruptedException {
    Database.Reply reply = database.call("poll", name(op), Long.toString(nextOffset(op, elements)));
    return StoredValues.addElements(database, reply, elements);
  }

  /** The offset after the last element, or the one at which the operation began. */
  private static long nextOffset(Op op, List<Object> elements) {
    return elements.isEmpty()
        ? (Long) op.value()
        : (Long) ((List<?>) elements.getLast()).getFirst() + 1;
  }

  /** What a log has, up to a place after which there is nothing, with all that was acknowledged. */
  private final class Elements implements FinalReader.Source {
    private final Op op;
    private final Database database;
    private final List<Object> elements;
    private final Set<Object> missing;
    private boolean isAtEnd;

    private Elements(Op op, Database database, List<Object> elements) {
      this.op = op;
      this.database = database;
      this.elements = elements;
      this.missing = new HashSet<>(acknowledged.get(op.key()));
    }

    @Override
    public boolean isComplete() {
      return isAtEnd && missing.isEmpty();
    }

    @Override
    public Database.Reply next() throws InterruptedException {
      int before = elements.size();
      Database.Reply reply = poll(op, database, elements);
      List<Object> news = elements.subList(before, elements.size());
      news.forEach(pair -> missing.remove(((List<?>) pair).getLast()));
      isAtEnd = news.isEmpty() && reply.status() == Database.ReplyStatus.OK;
      return reply;
    }

    @Override
    public Database.Reply probe() throws InterruptedException {
      return poll(op, database, new ArrayList<>());
    }
  }

  @Override
  public List<TrialOperation> updateProbes(Object key) {
    return List.of(TrialOperation.call("send", "g" + key, Edn.print(values.incrementAndGet())));
  }

  /** Reads each log from the beginning to the end. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return LongStream.range(0, KEYS)
        .mapToObj(key -> Op.invoke(process, "final-poll", key, 0L, timeNanos))
        .toList();
  }
}
