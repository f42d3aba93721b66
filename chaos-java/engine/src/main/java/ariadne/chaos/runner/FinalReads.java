package ariadne.chaos.runner;

import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.LostWrites;
import ariadne.chaos.analysis.StaleReads;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.workload.BadAnswer;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.FinalAgreement;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.chaos.workload.Workload;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Reads the same keys through each node after the last fault, so that lasting damage shows. */
record FinalReads(
    TestSpec plan,
    ServingCluster serving,
    int round,
    Workload workload,
    HistoryRecorder recorder,
    TestClock clock,
    TestOutput output) {

  /** Until nodes that do not agree yet are asked again. */
  private static final long PAUSE_NANOS = 500_000_000L;

  /** A missing write counts as lost only if it is still missing after each of these pauses. */
  private static final List<Integer> REREAD_SECONDS = List.of(1, 2, 4, 5);

  private static final int EARLY_PASS = REREAD_SECONDS.size() + 1;

  /**
   * Reads through the nodes that are readable. If there is none, the history gets one failed read.
   *
   * @param isPatient whether to wait for nodes that lag; not after Ctrl-C
   */
  FinalReadPhase run(List<String> all, Predicate<String> isReadable, boolean isPatient)
      throws InterruptedException {
    List<String> nodes = all.stream().filter(isReadable).toList();
    if (nodes.isEmpty()) {
      reader(all.getFirst(), 0).failedRead("no node runs");
      return FinalReadPhase.NONE;
    } else if (isPatient && workload.isJudgedInTheEnd() && nodes.size() > 1) {
      awaitAgreement(nodes);
    }
    long recoveredNanos = clock.getAsLong();
    output.status(workload.finalWork());
    if (triesEarly()) {
      readAll(nodes, EARLY_PASS);
      if (StaleReads.haveEnded(recorder.ops(), workload.model(), recoveredNanos)) {
        return new FinalReadPhase(recoveredNanos, 0);
      }
    }
    clock.waitUntil(recoveredNanos + TimeUnit.SECONDS.toNanos(plan.contract().mayLagSeconds()));
    long startNanos = clock.getAsLong();
    readAll(nodes, 0);
    return new FinalReadPhase(startNanos, isPatient ? readLossesAgain(nodes, startNanos) : 0);
  }

  /** A hunt waits for {@code may-lag} only if a node lags. The early reads are then excused. */
  private boolean triesEarly() {
    return plan.isHunted()
        && plan.rounds() > 1
        && plan.contract().mayLagSeconds() > 0
        && StaleReads.areExcusedIn(workload.model());
  }

  private void readAll(List<String> nodes, int pass) throws InterruptedException {
    // The final reads of other workloads consume elements, or share a position.
    boolean areIndependent =
        workload.model() == SequentialModel.CAS_REGISTER
            || workload.model() == SequentialModel.SET
            || workload.model().isTransactional();
    if (plan.isHunted() && areIndependent) {
      readInParallel(nodes, pass);
      return;
    }
    for (String node : nodes) {
      reader(node, pass).finalReads();
    }
  }

  private void readInParallel(List<String> nodes, int pass) throws InterruptedException {
    List<Callable<Void>> readers = new ArrayList<>();
    for (String node : nodes) {
      readers.add(
          () -> {
            reader(node, pass).finalReads();
            return null;
          });
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> reader : threads.invokeAll(readers)) {
        reader.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException("the final reads failed", e.getCause());
    }
  }

  private long readLossesAgain(List<String> nodes, long startNanos) throws InterruptedException {
    LostWrites first = LostWrites.of(recorder.ops(), startNanos);
    List<Object> keys = LostWrites.keysToReread(recorder.ops(), startNanos);
    for (int i = 0; i < REREAD_SECONDS.size() && !keys.isEmpty(); i++) {
      output.status("acknowledged writes are missing; reading them again");
      clock.waitUntil(clock.getAsLong() + TimeUnit.SECONDS.toNanos(REREAD_SECONDS.get(i)));
      for (String node : nodes) {
        reader(node, i + 1).readAgain(keys);
      }
      keys = LostWrites.keysToReread(recorder.ops(), startNanos);
    }
    Set<Long> lost = new HashSet<>(LostWrites.of(recorder.ops(), startNanos).lostNanos());
    return first.lostNanos().stream().filter(write -> !lost.contains(write)).count();
  }

  private void awaitAgreement(List<String> nodes) throws InterruptedException {
    output.status("waiting until all nodes agree");
    List<Database> clients = nodes.stream().map(this::client).toList();
    try {
      FinalAgreement.await(workload, clients, clock, () -> LockSupport.parkNanos(PAUSE_NANOS));
    } catch (BadAnswer e) {
      // The final reads record it.
    } finally {
      clients.forEach(Database::close);
    }
  }

  private Database client(String node) {
    return RoundDatabase.of(serving.prober().takeClient(node), round);
  }

  /** Each pass is another process: the one before may have ended with an indeterminate read. */
  private Worker reader(String node, int pass) {
    long process = serving.spareProcess(node) + 100_000L * pass * plan.concurrency() * plan.nodes();
    return new Worker(
        process, plan, workload, number -> client(node), recorder, clock, () -> Long.MAX_VALUE);
  }
}
