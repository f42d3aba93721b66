package ariadne.chaos.runner;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.JournalEntries.ClientTotals;
import ariadne.chaos.analysis.JournalEntries.WorkloadEnd;
import ariadne.chaos.cluster.RoundClock;
import ariadne.chaos.cluster.Supervisor;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.ElectedLeader;
import ariadne.chaos.terminal.TestProgress;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ResendingClient;
import ariadne.chaos.workload.ResendingClient.ResendRules;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.faults.steps.LoadMix;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Runs the clients and the nemesis until the time limit, and then heals all faults.
 *
 * @param goal for whose requirements the workload may run on
 */
record WorkloadPhase(
    RunningRound round,
    CoverageGoal goal,
    NemesisRecorder nemesis,
    Supervisor supervisor,
    RoundObserver observer,
    StallMeter stalls,
    RunningCheck check) {
  private static final long POLL_NANOS = 200_000_000;

  /** An update is resent for long enough to outlast a failover or a restart. */
  private static final long MIN_RESEND_NANOS = 5_000_000_000L;

  void run() throws InterruptedException {
    TestSpec plan = round.plan();
    HistoryRecorder recorder = round.recorder();
    List<String> nodes = round.serving().clientNodes();
    long answerNanos = round.serving().timeScale().answerMillis() * 1_000_000;
    ResendRules resends =
        new ResendRules(
            round.serving().resendScopes(),
            nodes,
            Math.max(MIN_RESEND_NANOS, 3 * answerNanos),
            () -> round.clock().getAsLong() < endNanos() && recorder.isOpen(),
            new LongAdder());
    stalls.start();
    WorkerThreads workers = new WorkerThreads(plan.concurrency());
    for (int i = 0; i < plan.workers(); i++) {
      String node = nodes.get(i % nodes.size());
      boolean isResending = plan.resends(i);
      LongFunction<Database> clients =
          process -> {
            Database client = round.cluster().open(process);
            BooleanSupplier losesAnswers = () -> nemesis.load(node) == LoadMix.UNANSWERED;
            return RoundDatabase.of(
                isResending ? new ResendingClient(client, resends, losesAnswers) : client,
                round.number());
          };
      workers.start(
          new Worker(i, plan, round.workload(), clients, recorder, round.clock(), this::endNanos)
              .withLoad(() -> nemesis.load(node), nemesis::loadShare));
    }
    try (check) {
      nemesis.start(round.clock().originNanos());
      check.start();
      boolean isEarly = watch(workers);
      long nanos = Math.min(round.clock().getAsLong(), endNanos());
      round.journal().add(new WorkloadEnd(nanos, isEarly));
    } finally {
      if (!nemesis.activeFaults().isEmpty()) {
        round.output().status("healing");
      }
      round.attempt(nemesis::heal);
    }
    workers.join(round.serving().timeScale().answerMillis());
    round
        .journal()
        .add(
            new ClientTotals(
                resends.scopes(), resends.successes().sum(), round.workload().largestValueBytes()));
    round.journal().add(stalls.between(0, round.workloadEnd().nanos()).with(nemesis.writePauses()));
    nemesis.failovers().leaders().stream()
        .flatMap(it -> it.terms().stream())
        .map(it -> new ElectedLeader(it.node(), it.startMillis() * 1_000_000))
        .forEach(round.journal()::add);
    recorder.requireReadableAnswers();
    if (recorder.isFull()) {
      round.event(
          "clients stopped early: the heap can't hold a longer history;"
              + " set ARIADNE_HEAP=4g for more");
    }
  }

  private long endNanos() {
    return nemesis.length().endMillis() * 1_000_000 + nemesis.stalledNanos();
  }

  /** Blocks until the workload is over. Returns whether a failure ended it. */
  private boolean watch(WorkerThreads workers) throws InterruptedException {
    RoundClock clock = round.clock();
    HistoryRecorder recorder = round.recorder();
    TestProgress progress =
        new TestProgress(
            round.output(), nemesis.length()::endMillis, recorder::okCount, nemesis::activeFaults);
    RequirementWatch requirements =
        new RequirementWatch(
            goal, round.plan().timeLimitSeconds(), () -> observer.tally(nemesis.failovers()));
    while ((clock.getAsLong() < endNanos() || nemesis.isInProcedure()) && recorder.isOpen()) {
      round.cluster().newLeader().ifPresent(this::leads);
      round.attempt(() -> nemesis.forEachFreeNode(this::supervise));
      long leftNanos = endNanos() - clock.getAsLong();
      TimeUnit.NANOSECONDS.sleep(leftNanos > 0 ? Math.min(leftNanos, POLL_NANOS) : POLL_NANOS);
      long scheduleMillis = (clock.getAsLong() - nemesis.stalledNanos()) / 1_000_000;
      progress.second((int) (scheduleMillis / 1000));
      if (!requirements.areMet(clock.getAsLong())) {
        nemesis.length().runOn(scheduleMillis);
      }
      if (check.hasMetGoal()
          || (round.checkAlarm() && round.plan().stopGoal().equals(StopGoal.ANY))) {
        recorder.stop();
        workers.endWaiting();
        return true;
      }
    }
    return false;
  }

  private void supervise(String node) {
    check.watch(node);
    supervisor.restartIfExited(node, nemesis.endedCount());
  }

  private void leads(String node) {
    nemesis.onLeader(node);
    round.journal().add(new ElectedLeader(node, round.clock().getAsLong()));
    round.event(round.lab().roles().label(node) + " leads");
  }
}
