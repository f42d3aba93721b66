package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Increments counters of the database and reads them. */
final class CounterWorkload implements Workload {
  private static final int KEYS = 4;
  private static final int MOST = 9;
  private static final String TRIAL_KEY = "lab-counter";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("increment", TRIAL_KEY, "1"),
          TrialOperation.call("count", TRIAL_KEY, null)
              .returning("1 or more", TrialOperation.POSITIVE)
              .onEachNode());

  @Override
  public SequentialModel model() {
    return SequentialModel.COUNTER;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "No count was too small or too large.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    Object key = (long) random.nextInt(KEYS);
    return random.nextBoolean()
        ? Op.invoke(process, "count", key, null, timeNanos)
        : Op.invoke(process, "increment", key, 1L + random.nextInt(MOST), timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    boolean isRead = op.f().equals("count");
    return database
        .call(op.f(), "c" + op.key(), isRead ? null : Edn.print(op.value()))
        .completion(op, !isRead, clock.getAsLong())
        .withNode(database.node());
  }

  @Override
  public List<TrialOperation> updateProbes(Object key) {
    return List.of(TrialOperation.call("increment", "c" + key, "1"));
  }

  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return LongStream.range(0, KEYS)
        .mapToObj(key -> Op.invoke(process, "count", key, null, timeNanos))
        .toList();
  }
}
