package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Takes locks of the database and gives them back. */
final class LockWorkload implements Workload {
  private static final int KEYS = 4;
  private static final String TRIAL_KEY = "lab-lock";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("lock", TRIAL_KEY, null),
          TrialOperation.call("unlock", TRIAL_KEY, null));

  /** The locks that processes hold, by process. */
  private final Map<Long, Object> held = new ConcurrentHashMap<>();

  /** Whether a lock that can be lost returns a number each time. */
  private volatile boolean hasNumbers;

  @Override
  public SequentialModel model() {
    return SequentialModel.LOCK;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return hasNumbers
        ? "Each holder got a larger fencing number than those before it."
        : "No two clients held a lock at the same time.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Object key = (long) random.nextInt(KEYS);
    Object locked = held.remove(process);
    return locked == null
        ? Op.invoke(process, "lock", key, null, timeNanos)
        : Op.invoke(process, "unlock", locked, null, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Database.Reply reply = database.call(op.f(), "l" + op.key(), null);
    Op done = reply.completion(op, true, clock.getAsLong());
    if (done.type() == OpType.OK && done.f().equals("lock")) {
      held.put((Long) done.process(), done.key());
      hasNumbers |= done.value() != null;
    }
    return done.withNode(database.node());
  }

  /** Takes each lock once more. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return LongStream.range(0, KEYS)
        .mapToObj(key -> Op.invoke(process, "lock", key, null, timeNanos))
        .toList();
  }
}
