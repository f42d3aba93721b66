package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Sends messages, each of which must be on all nodes in the end. */
final class BroadcastWorkload implements Workload {
  private static final String KEY = "m";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("broadcast", "lab-messages", "1"),
          TrialOperation.call("messages", "lab-messages", null)
              .returning("a list with the 1", TrialOperation.LIST_WITH_ONE));

  private static final List<TrialOperation> SET_TRIALS =
      List.of(
          TrialOperation.call("add", "lab-members", "1"),
          TrialOperation.call("members", "lab-members", null)
              .returning("a list with the 1", TrialOperation.LIST_WITH_ONE));

  private final AtomicLong messages = new AtomicLong();
  private boolean isSet;

  @Override
  public SequentialModel model() {
    return SequentialModel.BROADCAST;
  }

  /** Takes {@code g-set}: messages are elements of a set, with the operations of one. */
  @Override
  public boolean set(String setting) {
    isSet |= setting.equals("g-set");
    return isSet;
  }

  @Override
  public List<TrialOperation> trials() {
    return isSet ? SET_TRIALS : TRIALS;
  }

  @Override
  public boolean isJudgedInTheEnd() {
    return true;
  }

  @Override
  public String proven() {
    return "In the end each node had every acknowledged message.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    return random.nextBoolean()
        ? Op.invoke(process, "read", null, null, timeNanos)
        : Op.invoke(process, "broadcast", null, messages.incrementAndGet(), timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    boolean isRead = op.f().equals("read");
    Database.Reply reply =
        isRead
            ? database.call(isSet ? "members" : "messages", KEY, null)
            : database.call(isSet ? "add" : "broadcast", KEY, Edn.print(op.value()));
    Op done = reply.completion(op, !isRead, clock.getAsLong());
    return (isRead ? done.withKey(done.key(), StoredValues.asList(done.value())) : done)
        .withNode(database.node());
  }
}
