package ariadne.chaos.runner;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.JournalEntries.Interruption;
import ariadne.chaos.analysis.JournalEntries.PhaseStart;
import ariadne.chaos.analysis.JournalEntries.RoundStart;
import ariadne.chaos.analysis.JournalEntries.WorkloadEnd;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.NodeProber;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.cluster.Supervisor;
import ariadne.chaos.evidence.DivergenceAlarm;
import ariadne.chaos.evidence.Obstacle;
import ariadne.chaos.evidence.Obstacle.ObstacleKind;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.runner.RunningRound.LabStep;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ResendScope;
import ariadne.chaos.workload.RoundDatabase;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the phases of one round on a cluster that is available, and records it in a journal. */
final class TestRunner {
  /** A step of a round, which runs if it is due when its turn comes. */
  private record RoundPhase(String name, BooleanSupplier isDue, LabStep step) {}

  private final RunningRound round;
  private final TestSpec plan;
  private final ClusterUnderTest cluster;
  private final RoundJournal journal;
  private final Supervisor supervisor;
  private final StallMeter stalls;
  private final NemesisRecorder nemesis;
  private final RoundObserver observer;
  private final RecoveryPhases recovery;

  /** Whether one of the phases after the workload is running. */
  private volatile boolean isChecking;

  TestRunner(RunningRound round, NodeOperator operator, RoundRuns runs, List<LogCopier> copiers) {
    this.round = round;
    plan = round.plan();
    cluster = round.cluster();
    journal = round.journal();
    NodeProber prober = round.serving().prober();
    supervisor =
        new Supervisor(plan, round.lab(), prober, round.clock(), round::checkAlarm, round::event);
    stalls = new StallMeter(round.clock(), !plan.program().hasCostlyClients());
    nemesis =
        new NemesisRecorder(
            plan,
            RoundEvents.faults(round),
            round.lab(),
            cluster,
            round.serving().timeScale(),
            plan.resends(plan.clientNodes())
                && round.serving().resendScopes().values().stream()
                    .anyMatch(ResendScope::allowsResends),
            operator,
            round.recorder(),
            journal,
            round.clock(),
            stalls,
            round::event);
    observer = new RoundObserver(round, runs, copiers, stalls);
    recovery = new RecoveryPhases(round, supervisor, operator, nemesis);
  }

  private List<RoundPhase> phases(WorkloadPhase workload) {
    boolean isRemote = plan.hosts().isRemote();
    boolean isFirst = round.number() == 0;
    return List.of(
        new RoundPhase("workload", () -> true, workload::run),
        // The user's machines must be left in working order in any case.
        new RoundPhase("start", () -> goesOn() || isRemote, supervisor::startAll),
        new RoundPhase("replacements", () -> goesOn() || isRemote, this::finishReplacements),
        new RoundPhase("recovery", this::mayProbe, recovery::awaitNodes),
        new RoundPhase("rotation", this::mayIsolate, recovery::rotateLeaders),
        // This replaces the wait for recovery, also if Ctrl-C has cut that short.
        new RoundPhase(
            "listening", () -> goesOn() ? !round.mayProbe() : isRemote, supervisor::awaitListening),
        new RoundPhase("convergence", this::goesOn, this::awaitSameState),
        new RoundPhase("final-reads", this::goesOn, this::finalReads),
        // The chains of later rounds would hold what no client of the round has written.
        new RoundPhase("chains", () -> goesOn() && isFirst, () -> journal.addAll(cluster.chains())),
        new RoundPhase("final-updates", this::mayProbe, recovery::checkKeys),
        // A replay could not repeat the isolations of the next phase.
        new RoundPhase(
            "schedule",
            () -> true,
            () -> journal.add(nemesis.totals(round.workloadEnd().isEarly()))),
        new RoundPhase("quorums", this::mayIsolate, recovery::checkQuorums),
        new RoundPhase("restarts", this::mayProbe, recovery::restartStuckNodes));
  }

  /** A node that has diverged never recovers, and most proofs need no final reads. */
  private boolean goesOn() {
    return plan.rate() > 0
        && !journal.has(DivergenceAlarm.class)
        && (!(round.workloadEnd().isEarly() || round.areChecksCancelled())
            || round.workload().needsFinalReads());
  }

  private boolean mayProbe() {
    return goesOn() && round.mayProbe();
  }

  private boolean mayIsolate() {
    return mayProbe() && round.number() + 1 == plan.rounds() && !round.workloadEnd().isEarly();
  }

  /**
   * @param goal for whose requirements the workload may run on
   * @param proofs gets the failures that are proved while the workload runs
   */
  RecordedTest run(CoverageGoal goal, JournalWriter writer, Consumer<StoredFinding> proofs)
      throws IOException, InterruptedException {
    prepare();
    RunningCheck check = new RunningCheck(round, observer, nemesis::begun, proofs);
    // Only now, or the lab's preparations would count as an outage.
    begin(round.clock().restart(), writer);
    if (round.number() == 0) {
      cluster.observe(round.clock());
    } else {
      cluster.beginRound();
    }
    try (stalls) {
      for (RoundPhase phase :
          phases(new WorkloadPhase(round, goal, nemesis, supervisor, observer, stalls, check))) {
        if (phase.isDue().getAsBoolean()) {
          journal.add(new PhaseStart(phase.name(), round.clock().getAsLong()));
          round.attempt(phase.step());
        }
        isChecking = true; // The workload is the first phase.
      }
    }
    isChecking = false;
    if (round.areChecksCancelled()) {
      journal.add(
          new Obstacle(ObstacleKind.INTERRUPTED, "Ctrl-C ended the checks after the workload"));
      if (!journal.has(FinalReadPhase.class)) {
        journal.add(FinalReadPhase.SKIPPED);
      }
    }
    round.serving().prober().close();
    return record();
  }

  /** Records a test in which a node crashed before the workload. */
  RecordedTest recordUnstarted(JournalWriter writer) throws InterruptedException {
    begin(0, writer);
    journal.add(new WorkloadEnd(round.clock().getAsLong(), true));
    return record();
  }

  private void prepare() throws InterruptedException {
    ServingCluster serving = round.serving();
    List<String> nodes = serving.clientNodes();
    boolean calibrates = round.number() == 0 && plan.rate() > 0;
    for (String workload : calibrates ? serving.workloads() : List.<String>of()) {
      KeyProbes.calibrate(round, workload);
    }
    round.workload().setUp(nodes.size(), node -> setUpClient(nodes.get(node)));
    InterruptHandler.onFirst(this::interrupt);
    // Most databases have had some time before their power fails.
    if (round.lab() instanceof FaultyDisks disks) {
      disks.syncDisks(!NemesisRecorder.schedule(plan, round.lab().nodes()).needsYoungDisks());
    }
    if (round.number() > 0) {
      cluster.prepareRound();
    }
  }

  /** Ends the workload, or else the probes and the final reads that the checker can do without. */
  private void interrupt() {
    if (isChecking) {
      round.serving().prober().cancel();
      if (!round.workload().needsFinalReads()) {
        round.recorder().stopFinalReads();
      }
    }
    journal.add(new Interruption(round.clock().getAsLong()));
    round.recorder().stop();
    round.event("Ctrl-C: checking what was recorded so far; press it again to quit");
  }

  private Database setUpClient(String node) {
    return RoundDatabase.of(round.serving().client(RequestPurpose.SET_UP, node), round.number());
  }

  /** Begins the journal, after the clock has been set back by this much. */
  private void begin(long setBackNanos, JournalWriter writer) {
    journal.add(
        new RoundStart(
            System.currentTimeMillis() - round.clock().getAsLong() / 1_000_000,
            round.lab().nodes(),
            round.serving().timeScale(),
            round.followsFaults(),
            cluster.isUniform()));
    round.serving().requests().continueIn(journal, setBackNanos);
    writer.begin(journal, round.recorder(), observer::poll);
  }

  private void finishReplacements() {
    cluster.finishReplacements(() -> round.areWaitsCancelled() && !plan.hosts().isRemote());
  }

  private void awaitSameState() throws InterruptedException {
    if (plan.nodes() > 1) {
      round.output().status("waiting until all nodes have the same data");
    }
    try {
      journal.addAll(cluster.awaitSameState(round::areWaitsCancelled));
    } finally {
      var _ = round.checkAlarm();
    }
  }

  private void finalReads() throws InterruptedException {
    List<String> all = round.serving().clientNodes();
    List<String> nodes = all.stream().filter(recovery.readableNodes()).toList();
    FinalReadPhase reads = round.reads().run(all, nodes::contains, round.isInterrupted());
    // An incomplete set of final reads proves no loss.
    journal.add(round.recorder().takesFinalReads() ? reads : FinalReadPhase.SKIPPED);
    if (round.serving().hasLocalReads()
        && round.workload().model().hasRegistersOrSets()
        && !round.isInterrupted()
        && !nodes.isEmpty()) {
      journal.addAll(round.reads().compareCopies(nodes, round::isInterrupted));
    }
  }

  private RecordedTest record() throws InterruptedException {
    observer.finish();
    round.recorder().requireReadableAnswers();
    return RecordedTest.of(journal, round.recorder().ops(), plan);
  }
}
