package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/** Adds to a counter that has to be right in the end alone. */
final class FinalCounterWorkload implements Workload {
  private static final String KEY = "f";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("increment", "lab-final", "1"),
          TrialOperation.call("count", "lab-final", null)
              .returning("1 or more", TrialOperation.POSITIVE));
  private static final int MOST = 5;

  /** Whether it also takes away. */
  private boolean bothWays;

  @Override
  public String name() {
    return "final-counter";
  }

  @Override
  public SequentialModel model() {
    return SequentialModel.COUNTER;
  }

  @Override
  public boolean set(String setting) {
    bothWays |= setting.equals("both-ways");
    return bothWays;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public boolean isJudgedInTheEnd() {
    return true;
  }

  @Override
  public String proven() {
    return "In the end each node had the right count.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    if (random.nextBoolean()) {
      return Op.invoke(process, "read", null, null, timeNanos);
    }
    long amount = random.nextInt(bothWays ? 2 * MOST : MOST) + 1L;
    return Op.invoke(process, "add", null, amount > MOST ? MOST - amount : amount, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    boolean isRead = op.f().equals("read");
    return database
        .call(isRead ? "count" : "increment", KEY, isRead ? null : Edn.print(op.value()))
        .completion(op, !isRead, clock.getAsLong())
        .withNode(database.node());
  }
}
