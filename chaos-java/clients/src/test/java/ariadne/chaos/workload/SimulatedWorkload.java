package ariadne.chaos.workload;

import ariadne.chaos.workload.InMemoryDatabase.Bug;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Runs a workload on {@link InMemoryDatabase}. The same seed gives the same history. */
public final class SimulatedWorkload {
  public static final int CLIENTS = 6;
  private static final int OPERATIONS = 150;
  private static final long FIRST_FINAL_READER = CLIENTS * 1000L;

  /** Each look at the clock takes so long. */
  private static final long STEP_NANOS = 5_000_000;

  private SimulatedWorkload() {}

  /** The whole history, with the bug of this name or {@code NONE}. */
  public static List<Op> history(String name, String bug, long seed) throws Exception {
    return run(name, Bug.valueOf(bug), seed);
  }

  public static List<Op> untilFinalReads(List<Op> history) {
    return history.stream().takeWhile(op -> (Long) op.process() < FIRST_FINAL_READER).toList();
  }

  static List<Op> run(String name, Bug bug, long seed) throws Exception {
    SeededScheduler scheduler = new SeededScheduler(seed);
    Workload workload = Workloads.named(name, CLIENTS, scheduler::yieldTurn);
    AtomicLong time = new AtomicLong();
    LongSupplier clock = () -> time.addAndGet(STEP_NANOS);
    InMemoryDatabase database = new InMemoryDatabase(bug, seed, scheduler, clock);
    workload.setUp(3, node -> database.client("n" + node));
    database.beginFaults();
    List<Op> ops = new ArrayList<>();
    List<Runnable> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      long worker = i;
      clients.add(() ->
          work(workload, database.client("n" + (worker + 1)), worker, seed, clock, scheduler, ops));
    }
    scheduler.run(clients);
    database.beginFinalReads();
    try (Database client = database.client("n1")) {
      long process = FIRST_FINAL_READER;
      List<Op> reads = workload.finalReads(process, clock.getAsLong());
      while (!reads.isEmpty()) {
        for (Op read : reads) {
          ops.add(Op.invoke(process, read.f(), read.key(), read.value(), clock.getAsLong()));
          Op done = workload.execute(ops.getLast(), client, clock);
          ops.add(workload.isJudgedInTheEnd() ? done.asFinal() : done);
          process += done.type() == OpType.INFO ? CLIENTS : 0;
        }
        reads = workload.furtherReads(process, clock.getAsLong());
      }
    }
    return ops;
  }

  private static void work(
      Workload workload,
      Database database,
      long worker,
      long seed,
      LongSupplier clock,
      SeededScheduler scheduler,
      List<Op> ops) {
    Random random = new Random(seed * 31 + worker);
    long process = worker;
    for (int i = 0; i < OPERATIONS; i++) {
      Op invocation = workload.next(process, random, clock.getAsLong());
      ops.add(invocation);
      try {
        Op done = workload.execute(invocation, database, clock);
        ops.add(done);
        process += done.type() == OpType.INFO ? CLIENTS : 0;
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      scheduler.yieldTurn();
    }
  }
}
