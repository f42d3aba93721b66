package ariadne.chaos.workload;

import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/** Asks for ids, as from a sequence. No two clients may get the same. */
final class UniqueIdsWorkload implements Workload {
  private static final String KEY = "i";
  private static final List<TrialOperation> TRIALS =
      List.of(
          TrialOperation.call("generate", "lab-ids", null)
              .returning("an id, as \"41\"", answer -> answer != null));

  @Override
  public SequentialModel model() {
    return SequentialModel.UNIQUE_IDS;
  }

  @Override
  public List<TrialOperation> trials() {
    return TRIALS;
  }

  @Override
  public String proven() {
    return "No id was given twice.";
  }

  @Override
  public Op next(long process, Random random, long timeNanos) {
    return Op.invoke(process, "generate", null, null, timeNanos);
  }

  @Override
  public Op execute(Op op, Database database, LongSupplier clock) throws InterruptedException {
    Database.Reply reply = database.call("generate", KEY, null);
    long now = clock.getAsLong();
    Op done =
        reply.status() == Database.ReplyStatus.OK && reply.value() != null
            ? op.ok(reply.value(), now) // As numbers, 1e3 and 10e2 are equal.
            : reply.completion(op, true, now);
    return done.withNode(database.node());
  }

  /** One more from each node. */
  @Override
  public List<Op> finalReads(long process, long timeNanos) {
    return List.of(next(process, null, timeNanos));
  }
}
