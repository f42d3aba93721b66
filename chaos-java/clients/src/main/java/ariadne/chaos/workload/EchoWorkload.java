package ariadne.chaos.workload;

import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/** Asks for an echo. */
final class EchoWorkload implements Workload {
  private static final String KEY = "e";
  private static final List<TrialOperation> TRIALS =
      List.of(TrialOperation.call("echo", "lab-echo", "1").returning("the 1", TrialOperation.ONE));

  @Override
  public SequentialModel model() {
    return SequentialModel.ECHO;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "Each client got back what it had sent.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    return Op.invoke(process, "echo", null, "Please echo " + random.nextInt(128), timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Database.Reply reply = database.call("echo", KEY, Edn.print(op.value()));
    long now = clock.getAsLong();
    Op done =
        reply.status() == Database.ReplyStatus.OK
            ? op.ok(StoredValues.answered(reply.value()), now)
            : reply.completion(op, true, now);
    return done.withNode(database.node());
  }

  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return List.of(Op.invoke(process, "echo", null, "Please echo the end", timeNanos));
  }
}
