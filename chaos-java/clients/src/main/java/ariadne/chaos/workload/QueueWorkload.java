package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Puts elements into queues and takes them out. In the end it empties the queues. */
final class QueueWorkload implements Workload {
  private static final int KEYS = 4;

  /** In the end: how often a node may fail to answer about one queue. */
  private static final int TRIES = 3;

  /**
   * How long elements may stay hidden in the end. A broker gives an element to another consumer
   * once the first one has not acknowledged it for some time.
   */
  private static final long HIDDEN_NANOS = 30_000_000_000L;

  private static final String TRIAL_KEY = "lab-queue";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("enqueue", TRIAL_KEY, "1"),
          TrialOperation.of("dequeue", QueueWorkload::tryDequeue)
              .returning("the 1 from before", TrialOperation.ONE)
              .onEachNode());

  /** {@code QUEUE_TWICE} if elements may come again: a setting before the first operation. */
  private SequentialModel model = SequentialModel.QUEUE;

  private final Runnable pause;
  private final AtomicLong values = new AtomicLong();

  /** The queue of each element that is acknowledged, and not received yet. */
  private final Map<Object, Object> waiting = new ConcurrentHashMap<>();

  /** Received before their enqueue was acknowledged. */
  private final Set<Object> early = ConcurrentHashMap.newKeySet();

  /** For each queue, the dequeues without an answer. Each may have taken an element. */
  private final Map<Object, Integer> unanswered = new ConcurrentHashMap<>();

  /** In the end, for each queue that may have more: how often the node failed to answer. */
  private final Map<Object, Integer> open = new HashMap<>();

  private long deadlineNanos = Long.MAX_VALUE;

  /**
   * @param pause waits before a client tries again
   */
  QueueWorkload(Runnable pause) {
    this.pause = pause;
  }

  /** The check of redeliveries takes the last empty dequeue for the end of the draining. */
  @Override
  public boolean needsFinalReads() {
    return model == SequentialModel.QUEUE_TWICE;
  }

  /** A dequeue whose answer was lost has taken the element, so each one has its own. */
  private static Database.Reply tryDequeue(Database client) throws InterruptedException {
    Database.Reply enqueue = client.call("enqueue", TRIAL_KEY, "1");
    Database.Reply dequeue = client.call("dequeue", TRIAL_KEY, null);
    boolean isEmpty = dequeue.status() == Database.ReplyStatus.OK && dequeue.value() == null;
    return isEmpty && enqueue.status() != Database.ReplyStatus.OK ? enqueue : dequeue;
  }

  @Override
  public String name() {
    return "queue";
  }

  @Override
  public boolean set(String setting) {
    if (!setting.equals("twice")) {
      return false;
    }
    model = SequentialModel.QUEUE_TWICE;
    return true;
  }

  @Override
  public SequentialModel model() {
    return model;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String finalWork() {
    return "draining the queues";
  }

  @Override
  public String proven() {
    return model == SequentialModel.QUEUE
        ? "No element was lost, and none was received twice."
        : "No acknowledged element was lost.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Object key = (long) random.nextInt(KEYS);
    return random.nextBoolean()
        ? dequeue(process, key, timeNanos)
        : Op.invoke(process, "enqueue", key, values.incrementAndGet(), timeNanos);
  }

  private static Op dequeue(long process, Object key, long timeNanos) {
    return Op.invoke(process, "dequeue", key, null, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    String value = op.value() == null ? null : Edn.print(op.value());
    Database.Reply reply = database.call(op.f(), "q" + op.key(), value);
    Op done = reply.completion(op, true, clock.getAsLong());
    if (op.f().equals("dequeue")) {
      countDequeue(done);
    } else if (done.type() == OpType.OK && !early.remove(op.value())) {
      waiting.put(op.value(), op.key());
    }
    return done.withNode(database.node());
  }

  private void countDequeue(Op done) {
    if (done.type() != OpType.OK) {
      unanswered.merge(done.key(), done.type() == OpType.INFO ? 1 : 0, Integer::sum);
      open.computeIfPresent(done.key(), (key, failed) -> failed + 1 < TRIES ? failed + 1 : null);
    } else if (done.value() == null) {
      open.remove(done.key());
    } else if (waiting.remove(done.value()) == null) {
      early.add(done.value());
    }
  }

  @Override
  public List<TrialOperation> updateProbes(Object key) {
    return List.of(
        TrialOperation.call("enqueue", "q" + key, Edn.print(values.incrementAndGet())),
        TrialOperation.call("dequeue", "q" + key, null));
  }

  /** Begins to empty the queues by one node. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    if (deadlineNanos == Long.MAX_VALUE) {
      deadlineNanos = timeNanos + HIDDEN_NANOS;
    }
    openAll();
    return furtherReads(process, timeNanos);
  }

  private void openAll() {
    for (long key = 0; key < KEYS; key++) {
      open.put(key, 0);
    }
  }

  /** Goes on until the node says that all are empty, and longer if elements may be hidden. */
  @Override
  public List<Op> furtherReads(long process, long timeNanos) {
    if (open.isEmpty()
        && timeNanos < deadlineNanos
        && LongStream.range(0, KEYS).anyMatch(this::mayHideElements)) {
      pause.run();
      openAll();
    }
    List<Op> reads = new ArrayList<>();
    open.keySet().forEach(key -> reads.add(dequeue(process, key, timeNanos)));
    return reads;
  }

  /** A queue that delivers exactly once may hide elements only after an unanswered dequeue. */
  private boolean mayHideElements(long key) {
    int taken = unanswered.getOrDefault(key, 0);
    return (model == SequentialModel.QUEUE_TWICE || taken > 0)
        && Collections.frequency(waiting.values(), key) > taken;
  }
}
