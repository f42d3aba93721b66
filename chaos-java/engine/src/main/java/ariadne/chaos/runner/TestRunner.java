package ariadne.chaos.runner;

import ariadne.chaos.analysis.CoverageGoal;
import ariadne.chaos.analysis.Doubts;
import ariadne.chaos.analysis.FaultEffects;
import ariadne.chaos.analysis.FinalReadPhase;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.OccurredFault;
import ariadne.chaos.analysis.QuorumWrites;
import ariadne.chaos.analysis.RecordedTest;
import ariadne.chaos.analysis.ReplicaChecks;
import ariadne.chaos.analysis.RequestCoverage;
import ariadne.chaos.analysis.RequestLog;
import ariadne.chaos.analysis.TestTally;
import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.cluster.RecoveryWatch;
import ariadne.chaos.cluster.RoundClock;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.cluster.Supervisor;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.TrafficSource;
import ariadne.chaos.logs.LogCopier;
import ariadne.chaos.logs.LogFileWarnings;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.plan.StopGoal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.process.HostMeter;
import ariadne.chaos.process.InterruptHandler;
import ariadne.chaos.report.ElectedLeader;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.report.Silence;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.terminal.TestOutput;
import ariadne.chaos.terminal.TestProgress;
import ariadne.chaos.verdict.ClusterHealth;
import ariadne.chaos.verdict.RecoveryDuties;
import ariadne.chaos.verdict.Shortfall;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.chaos.workload.Workload;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.Op;
import ariadne.disk.SyncForwarder;
import ariadne.disk.UnforcedFile;
import ariadne.faults.ClockSkewFault;
import ariadne.faults.FailoverStep;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultLimits;
import ariadne.faults.FaultPace;
import ariadne.faults.FaultSchedule;
import ariadne.faults.LabKind;
import ariadne.faults.TestLength;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The phases of a test, or of one of its rounds, on a cluster that serves: let clients work while
 * the nemesis causes faults, end the faults, wait for the nodes, do the final reads, fetch the
 * chains.
 */
final class TestRunner {

  private final TestSpec plan;
  private final Lab lab;
  private final List<String> clientNodes;
  private final ServingCluster serving;
  private final ClusterUnderTest cluster;
  private final NodeOperator operator;
  private final EventCounter events;
  private final int round;
  private final Workload workload;
  private final TestOutput output;
  private final HistoryRecorder recorder;
  private final StallMeter stalls;
  private final RoundClock clock;
  private final RoundRuns roundRuns;
  private final List<LogCopier> copiers;
  private final Supervisor supervisor;
  private final HostMeter host = new HostMeter();
  private LabException failure;
  private RecoveryEvidence recovery = RecoveryEvidence.NONE;
  private FinalReadPhase finalReads = FinalReadPhase.NONE;

  private ReplicaChecks replicas = ReplicaChecks.NONE;
  private LinkEffects links = LinkEffects.UNOBSERVED;
  private RecoveryWatch watch;
  private RequirementWatch requirements;

  /** A node that has diverged never recovers, so nothing waits for that after an alarm. */
  private Optional<String> alarm = Optional.empty();

  /** The faults before the check of the quorums, which a replay could not repeat. */
  private Optional<String> schedule = Optional.empty();

  /** A write for each key that the lab may overwrite after the final reads. */
  private final List<NodeProbe> keyWrites = new ArrayList<>();

  private boolean stoppedEarly;
  private volatile boolean interrupted;

  /** When the faults were ended, by the clock of the test. */
  private long healingNanos;

  private Instant start = Instant.now();

  /** One after the other; the first was elected before the test. */
  private final List<ElectedLeader> leaders = new ArrayList<>();

  /**
   * @param serving a cluster whose nodes serve what the workload needs
   * @param round from 0
   * @param clock that the cluster has, too; begins anew with the first operation
   */
  TestRunner(
      TestSpec plan,
      Lab lab,
      ServingCluster serving,
      NodeOperator operator,
      int round,
      Workload workload,
      RoundClock clock,
      RoundRuns roundRuns,
      List<LogCopier> copiers,
      TestOutput output) {
    this.plan = plan;
    this.lab = lab;
    this.clientNodes = lab.roles().clientNodes();
    this.serving = serving;
    this.operator = operator;
    this.events = new EventCounter(lab, plan.target().folder().events());
    this.cluster = serving.cluster();
    this.round = round;
    this.workload = workload;
    this.clock = clock;
    this.recorder = new HistoryRecorder(clock);
    this.stalls = new StallMeter(clock, !plan.program().hasCostlyClients());
    this.output = output;
    this.roundRuns = roundRuns;
    this.copiers = copiers;
    this.supervisor =
        new Supervisor(plan, lab, serving.prober(), clock, this::noteAlarm, this::event);
  }

  /** Creates the client of a process. */
  private Database open(long process) {
    return RoundDatabase.of(cluster.open(process), round);
  }

  /** Whether Ctrl-C ended it. */
  boolean wasInterrupted() {
    return interrupted;
  }

  private FaultSchedule faults() {
    if (plan.pace() == FaultPace.AIMED && plan.schedule().isEmpty()) {
      return RoundEvents.aimed(plan, lab);
    }
    FaultSchedule faults = NemesisRecorder.schedule(plan, lab.nodes());
    return round == 0 ? faults : RoundEvents.addTo(faults, plan, lab, cluster.leaders());
  }

  private void interrupt() {
    interrupted = true;
    recorder.stop();
    event("Ctrl-C: checking what was recorded so far; press it again to quit");
  }

  /**
   * @param goal for whose requirements the workload may run on
   */
  RecordedTest run(CoverageGoal goal) throws IOException, InterruptedException {
    serving.requests().beginRound();
    workload.setUp(
        clientNodes.size(),
        node ->
            RoundDatabase.of(serving.client(RequestPurpose.SET_UP, clientNodes.get(node)), round));
    InterruptHandler.onFirst(this::interrupt);
    syncDisks();
    NemesisRecorder nemesis = nemesis(faults());
    RunningCheck check =
        new RunningCheck(plan, lab, workload, recorder, clock, labState(nemesis), output);
    if (round > 0) {
      cluster.prepareRound();
    }
    // Only now, or the lab's preparations would count as an outage.
    serving.requests().setBack(clock.restart());
    start = Instant.now();
    if (round == 0) {
      cluster.observe(clock);
    } else {
      cluster.beginRound();
    }
    requirements = new RequirementWatch(goal, plan.timeLimitSeconds(), () -> tally(nemesis));
    long workedNanos = workUnderFaults(nemesis, check);
    if (plan.rate() == 0 || alarm.isPresent() || (stoppedEarly && !workload.needsFinalReads())) {
      return recordStopped(nemesis, workedNanos);
    }
    attempt(supervisor::startAll);
    attempt(cluster::finishReplacements);
    attempt(() -> awaitRecovery(nemesis.injected()));
    attempt(() -> rotateLeaders(nemesis));
    if (plan.nodes() > 1) {
      output.status("waiting until all nodes have the same data");
    }
    List<NodeState> finalStates = new ArrayList<>();
    List<NodeChain> chains = new ArrayList<>();
    attempt(() -> finalStates.addAll(cluster.awaitSameState()));
    if (noteAlarm()) {
      recovery = RecoveryEvidence.NONE;
      return recordStopped(nemesis, workedNanos);
    }
    attempt(this::finalReads);
    if (round == 0) { // Later ones would hold what no client of the round has written.
      attempt(() -> chains.addAll(cluster.chains()));
    }
    attempt(() -> probeKeys(workedNanos));
    if (!interrupted && !recovery.afterFaults().isEmpty()) {
      attempt(() -> recovery = supervisor.restartStuckNodes(recovery));
    }
    schedule = Optional.of(nemesis.schedule());
    attempt(() -> checkQuorums(nemesis));
    serving.prober().close();
    copiers.forEach(LogCopier::flush);
    return record(nemesis, workedNanos, finalStates, chains);
  }

  private NemesisRecorder nemesis(FaultSchedule faults) {
    return new NemesisRecorder(
        plan,
        faults,
        lab,
        cluster,
        serving.timeScale(),
        operator,
        recorder,
        clock,
        stalls,
        this::event);
  }

  /** Records a test in which a node crashed before the workload. */
  RecordedTest recordUnstarted() throws InterruptedException {
    stoppedEarly = true;
    finalReads = FinalReadPhase.SKIPPED;
    long nanos = clock.getAsLong();
    start = Instant.now().minusNanos(nanos);
    copiers.forEach(LogCopier::flush);
    return record(nemesis(new FaultSchedule(List.of())), nanos, List.of(), List.of());
  }

  /** Only the user's machines must be left in working order. */
  private RecordedTest recordStopped(NemesisRecorder nemesis, long workedNanos)
      throws InterruptedException {
    finalReads = stoppedEarly ? FinalReadPhase.SKIPPED : FinalReadPhase.NONE;
    if (plan.hosts().isRemote()) {
      attempt(supervisor::startAll);
      attempt(cluster::finishReplacements);
      attempt(supervisor::awaitListening);
    }
    serving.prober().close();
    copiers.forEach(LogCopier::flush);
    return record(nemesis, workedNanos, List.of(), List.of());
  }

  private RecordedTest record(
      NemesisRecorder nemesis,
      long workedNanos,
      List<NodeState> finalStates,
      List<NodeChain> chains)
      throws InterruptedException {
    List<Op> ops = recorder.ops();
    StringBuilder description = new StringBuilder();
    List<NodeRun> runs = new ArrayList<>();
    List<UnsyncedFile> unsynced = new ArrayList<>();
    attempt(() -> description.append(lab.description()));
    attempt(() -> runs.addAll(roundRuns.runs(clock, ops)));
    attempt(() -> unsynced.addAll(unsyncedFiles()));
    attempt(this::observeLinks);
    boolean sound = isSound();
    JvmExit.blockIfBegun(); // Nodes that the exit has killed must not get a verdict.
    recorder.requireReadableAnswers();
    FaultEffects effects = new FaultEffects(runs, links);
    List<OccurredFault> occurred = nemesis.occurred();
    List<InjectedFault> faults =
        occurred.stream().flatMap(it -> effects.evidence(it).stream()).toList();
    List<FaultRecord> listed = occurred.stream().map(it -> nemesis.record(it, effects)).toList();
    return new RecordedTest(
            testRecord(workedNanos, description.toString(), listed, finalStates),
            ops,
            serving.requests().all(),
            cluster.answers(),
            schedule.orElseGet(nemesis::schedule),
            stoppedEarly ? List.of() : nemesis.missedEvents(),
            nemesis.skipped(),
            nemesis.failovers(),
            nemesis.playedSteps(),
            nemesis.freezes(),
            clockSteps(occurred.stream().map(OccurredFault::event).toList()),
            links,
            stalls.between(0, workedNanos).with(nemesis.writePauses()),
            serving.timeScale(),
            events.counts(),
            chains,
            cluster.messages(),
            faults,
            runs,
            recovery,
            stoppedEarly ? finalReads.afterStop() : finalReads,
            replicas.withAlarm(alarm),
            coverage(ops, nemesis.injected(), workedNanos),
            unsynced,
            LogFileWarnings.of(plan.target().folder().list("log-file"), copiers),
            hostState(sound, hasCutPower(nemesis)).withLeakingCuts(links.leakingCuts(faults)),
            failure)
        .measured(plan.contract());
  }

  /** Leaves out availability, which {@link RecordedTest#measured} derives from the requests. */
  private TestRecord testRecord(
      long workedNanos, String description, List<FaultRecord> faults, List<NodeState> finalStates) {
    return new TestRecord(
        start,
        workedNanos,
        description,
        lab.nodes(),
        faults,
        leaders,
        cluster.samples(),
        finalStates,
        Silence.NONE.span(),
        Exercise.NOT_MEASURED);
  }

  private static List<MeasuredOffset> clockSteps(List<NemesisEvent> faults) {
    List<MeasuredOffset> steps = new ArrayList<>();
    for (NemesisEvent event : faults) {
      if (event.fault() instanceof ClockSkewFault skew && event.notReal().isEmpty()) {
        long end = event.endNanos().orElseThrow();
        skew.settings()
            .forEach(
                (node, clock) -> {
                  steps.add(new MeasuredOffset(node, event.startNanos(), 0));
                  steps.add(new MeasuredOffset(node, event.startNanos(), clock.offsetMillis()));
                  steps.add(new MeasuredOffset(node, end, clock.offsetMillis()));
                  steps.add(new MeasuredOffset(node, end, 0));
                });
      }
    }
    return steps;
  }

  private void observeLinks() {
    if (lab instanceof TrafficSource source && plan.nodes() > 1) {
      links =
          new LinkEffects(
              source.peerTraffic(clock.originNanos()), lab.name().equals(LabKind.PROXY.label()));
    }
  }

  private static boolean hasCutPower(NemesisRecorder nemesis) {
    return nemesis.begun().stream().anyMatch(it -> it.kind() == FaultKind.POWER);
  }

  private HostState hostState(boolean isSound, boolean cutsPower) {
    return host.state(
        failure == null ? "" : failure.getMessage(), !isSound, unseenSyncs(cutsPower));
  }

  /** Ariadne's own node calls only fsync, which the disks always see. */
  private Optional<String> unseenSyncs(boolean cutsPower) {
    if (plan.isOwnDatabase() || plan.hosts().isRemote() || !cutsPower) {
      return Optional.empty();
    }
    Path nodeDirectory = lab.logFile(lab.nodes().getFirst()).getParent();
    return SyncForwarder.unseenReason(nodeDirectory.getParent());
  }

  /** After Ctrl-C nobody waits, and if the lab failed, it may have kept the nodes down. */
  private void awaitRecovery(List<InjectedFault> faults) throws InterruptedException {
    if (!faults.isEmpty()) {
      output.status("waiting until each node has recovered");
    }
    if (interrupted || failure != null) {
      supervisor.awaitListening();
    } else {
      if (!faults.isEmpty()) {
        operator.recoverFromOutage();
      }
      RecoveryDuties duties =
          new RecoveryDuties(
              lab.nodes(),
              serving.baseline(),
              Doubts.clearRequestsSoFar(recorder.ops(), cluster.answers(), clientNodes),
              faults,
              healingNanos);
      watch = new RecoveryWatch(serving.prober(), serving.requests(), duties, clientNodes);
      recovery = supervisor.awaitRecovery(watch, Set.of());
    }
  }

  private void finalReads() throws InterruptedException {
    Predicate<String> isReadable =
        recovery.afterFaults().isEmpty()
            ? node -> lab.isRunning(node) && lab.listens(node)
            : node -> recovery.afterFaults().get(lab.nodes().indexOf(node)).responds();
    finalReads = reads().run(clientNodes, isReadable, !interrupted);
    if (serving.hasLocalReads()
        && workload.model().hasRegistersOrSets()
        && !interrupted
        && clientNodes.stream().anyMatch(isReadable)) {
      replicas =
          new ReplicaChecks(
              replicas.rotation(),
              reads()
                  .compareCopies(
                      clientNodes.stream().filter(isReadable).toList(), () -> interrupted));
    }
  }

  /** A key gets as much time to recover as a node. */
  private void probeKeys(long workedNanos) throws InterruptedException {
    if (!mayProbe() || !health().isAcceptable()) {
      return;
    }
    Set<String> excused =
        health().shortfalls().stream().map(Shortfall::node).collect(Collectors.toSet());
    List<String> nodes = clientNodes.stream().filter(node -> !excused.contains(node)).toList();
    KeyRecovery.RecoveryWait wait =
        awaited -> {
          output.status("waiting for the keys that are unavailable");
          Set<String> others = new HashSet<>(excused);
          clientNodes.stream().filter(node -> !awaited.contains(node)).forEach(others::add);
          recovery = supervisor.awaitRecovery(watch, others);
          return mayProbe() && health().isAcceptable();
        };
    if (!nodes.isEmpty()) {
      KeyRecovery keys = new KeyRecovery(reads(), watch, nodes, wait);
      keys.run(workedNanos, finalReads.startNanos());
      keys.updates(workedNanos, finalReads.startNanos())
          .forEach(it -> it.stream().limit(1).forEach(keyWrites::add));
    }
  }

  private boolean mayProbe() {
    return !interrupted && failure == null;
  }

  private ClusterHealth health() {
    return watch.duties().health(recovery.afterFaults());
  }

  private RequestCoverage coverage(List<Op> ops, List<InjectedFault> faults, long workedNanos) {
    FinalKeys keys = new FinalKeys(ops, workedNanos, finalReads.startNanos());
    long probedKeys =
        serving.requests().all().stream()
            .filter(
                it ->
                    it.purpose() == RequestPurpose.RECOVERY
                        && it.isAnswered()
                        && RequestLog.isWrite(it))
            .map(RecordedRequest::key)
            .filter(key -> !key.isEmpty())
            .distinct()
            .count();
    int unprobedKeys = plan.isOwnDatabase() ? 0 : keys.updatedCount() - (int) probedKeys;
    return new RequestCoverage(
        RequestCoverage.ofNodes(clientNodes, ops, faults, workedNanos),
        reads().areRepeatable()
            ? keys.coverage(workload.finalReads(0, 0), unprobedKeys)
            : keys.coverage(unprobedKeys));
  }

  private FinalReads reads() {
    return new FinalReads(plan, serving, round, workload, recorder, clock, output);
  }

  /** Only a cluster that has recovered gets further failovers, because they could revive a node. */
  private void rotateLeaders(NemesisRecorder nemesis) throws InterruptedException {
    Optional<FaultLimits> limits = LeaderRotation.limits(plan);
    if (limits.isEmpty()
        || round + 1 < plan.rounds()
        || !nemesis.failovers().suggestFailovers()
        || !reads().areRepeatable()
        || !recorder.isOpen()
        || !mayProbe()
        || !health().shortfalls().isEmpty()) {
      return;
    }
    ReplicaChecks.RotationResult result =
        nemesis.withIsolations(
            limits.get(), it -> new LeaderRotation(reads(), lab.nodes()).run(limits.get(), it));
    replicas = new ReplicaChecks(Optional.of(result), List.of());
    healingNanos = clock.getAsLong();
    serving.prober().close();
    supervisor.startAll();
    awaitRecovery(nemesis.injected());
  }

  /** Only a cluster whose nodes all answer as before the faults can hide a dead one. */
  private void checkQuorums(NemesisRecorder nemesis) throws InterruptedException {
    Optional<FaultLimits> limits = LeaderRotation.isolations(plan);
    List<NodeProbe> writes =
        keyWrites.isEmpty() ? serving.writeProbe().stream().toList() : keyWrites;
    if (limits.isEmpty()
        || !(cluster instanceof AnyCluster)
        || writes.isEmpty()
        || round + 1 < plan.rounds()
        || nemesis.injected().isEmpty()
        || stoppedEarly
        || !mayProbe()
        || !health().shortfalls().isEmpty()) {
      return;
    }
    List<FailoverStep> steps = QuorumCheck.steps(plan, limits.get(), lab.nodes());
    if (steps.isEmpty()) {
      return;
    }
    output.status("checking that each node can be part of a quorum");
    FaultEffects effects = new FaultEffects(roundRuns.peek(clock, List.of()), links);
    QuorumWrites earlier =
        new QuorumWrites(
            lab.nodes(),
            nemesis.occurred().stream().flatMap(it -> effects.evidence(it).stream()).toList(),
            Doubts.clearRequestsSoFar(recorder.ops(), cluster.answers(), clientNodes));
    List<QuorumIsolation> isolations =
        new QuorumCheck(reads(), isolated(nemesis, limits.get()), earlier, writes).run(steps);
    replicas = new ReplicaChecks(replicas.rotation(), replicas.copies(), Optional.of(isolations));
  }

  private QuorumCheck.IsolatedCluster isolated(NemesisRecorder nemesis, FaultLimits limits) {
    return new QuorumCheck.IsolatedCluster() {
      @Override
      public void isolate(NemesisRecorder.IsolatedWork<Boolean> work) throws InterruptedException {
        var unused = nemesis.withIsolations(limits, work);
      }

      @Override
      public boolean awaitRecovery() throws InterruptedException {
        serving.prober().close();
        boolean isHealthy = operator.awaitHealthy(plan.startSeconds());
        if (!isHealthy) {
          output.warn(
              "the nodes did not recover from an isolation after the final reads, so the lab"
                  + " could not check that each can be part of a quorum");
        }
        return isHealthy;
      }

      @Override
      public boolean isCancelled() {
        return interrupted;
      }
    };
  }

  /** The files that were unsynced at the power cuts of this round, except followed logs. */
  private List<UnsyncedFile> unsyncedFiles() {
    List<UnsyncedFile> all = new ArrayList<>();
    if (lab instanceof FaultyDisks disks) {
      for (var node : disks.unforcedFiles().entrySet()) {
        for (UnforcedFile file : node.getValue()) {
          long cutNanos = (file.cutMillis() - start.toEpochMilli()) * 1_000_000;
          all.add(new UnsyncedFile(node.getKey(), cutNanos, file));
        }
      }
    }
    return all.stream()
        .filter(file -> file.cutNanos() >= 0)
        .filter(
            it ->
                copiers.isEmpty()
                    || !copiers.get(lab.nodes().indexOf(it.node())).follows(it.file().path()))
        .sorted(Comparator.comparingLong(UnsyncedFile::cutNanos))
        .toList();
  }

  /** Most databases have had some time before their power fails. */
  private void syncDisks() {
    if (lab instanceof FaultyDisks disks) {
      disks.syncDisks(!NemesisRecorder.schedule(plan, lab.nodes()).needsYoungDisks());
    }
  }

  /** Something of the lab that may fail. */
  private interface LabStep {
    void run() throws InterruptedException;
  }

  /**
   * Once clients have worked, a failure of the lab must not keep their history from the checker.
   */
  private void attempt(LabStep step) throws InterruptedException {
    try {
      step.run();
    } catch (LabException e) {
      JvmExit.blockIfBegun();
      event("the lab failed; checking what was recorded: " + e.getMessage());
      failure = failure == null ? e : failure;
    }
  }

  /** If not, that is the failure which explains all others. */
  private boolean isSound() {
    try {
      if (lab instanceof FaultyDisks disks) {
        disks.requireSound();
      }
      return true;
    } catch (LabException e) {
      failure = e;
      return false;
    }
  }

  /** Runs clients and nemesis until the time limit; returns how long the clients worked. */
  private long workUnderFaults(NemesisRecorder nemesis, RunningCheck check)
      throws InterruptedException {
    TestLength length = nemesis.length();
    LongSupplier endNanos = () -> length.endMillis() * 1_000_000 + nemesis.stalledNanos();
    stalls.start();
    WorkerThreads workers = new WorkerThreads(plan.concurrency());
    for (int i = 0; i < plan.workers(); i++) {
      String node = clientNodes.get(i % clientNodes.size());
      workers.start(
          new Worker(i, plan, workload, this::open, recorder, clock, endNanos)
              .withLoad(() -> nemesis.load(node)));
    }
    TestProgress progress =
        new TestProgress(output, length::endMillis, recorder::okCount, nemesis::activeFaults);
    long workedNanos;
    try (stalls;
        check) {
      nemesis.start(clock.originNanos());
      check.start();
      while ((clock.getAsLong() < endNanos.getAsLong() || nemesis.isInProcedure())
          && recorder.isOpen()) {
        cluster.newLeader().ifPresent(node -> leads(node, nemesis));
        attempt(
            () ->
                nemesis.forEachFreeNode(
                    node -> {
                      check.watch(node);
                      supervisor.restartIfExited(node, nemesis.endedCount());
                    }));
        TimeUnit.MILLISECONDS.sleep(200);
        progress.second((int) ((clock.getAsLong() - nemesis.stalledNanos()) / 1_000_000_000L));
        if (!requirements.areMet(clock.getAsLong())) {
          length.runOn((clock.getAsLong() - nemesis.stalledNanos()) / 1_000_000);
        }
        if (check.hasMetGoal() || (noteAlarm() && plan.stopGoal().equals(StopGoal.ANY))) {
          stoppedEarly = true;
          recorder.stop();
          workers.endWaiting();
        }
      }
      workedNanos = Math.min(clock.getAsLong(), endNanos.getAsLong());
    } finally {
      healingNanos = clock.getAsLong();
      if (!nemesis.activeFaults().isEmpty()) {
        output.status("healing");
      }
      attempt(nemesis::heal);
    }
    workers.join(serving.timeScale().answerMillis());
    recorder.requireReadableAnswers();

    if (recorder.isFull()) {
      event(
          "clients stopped early: the heap can't hold a longer history;"
              + " set ARIADNE_HEAP=4g for more");
    }
    return workedNanos;
  }

  /** The counts so far. The verdict counts again, from the record. */
  private TestTally tally(NemesisRecorder nemesis) {
    FaultEffects effects = new FaultEffects(roundRuns.peek(clock, List.of()), links);
    return new TestTally(
        recorder.okCount(),
        TestTally.failovers(nemesis.failovers(), leaders),
        TestTally.effective(
            nemesis.occurred().stream().map(it -> nemesis.record(it, effects)).toList(), links),
        events.counts(),
        List.of());
  }

  /** Returns whether the nodes have reported that they diverged. */
  private boolean noteAlarm() {
    if (alarm.isEmpty()) {
      alarm = cluster.alarm();
      alarm.ifPresent(it -> event("FAILED: the nodes have raised the divergence alarm"));
    }
    return alarm.isPresent();
  }

  private RunningCheck.LabState labState(NemesisRecorder nemesis) {
    return new RunningCheck.LabState() {
      @Override
      public List<InjectedFault> faults() {
        return nemesis.begun();
      }

      @Override
      public List<NodeRun> runs() {
        return roundRuns.peek(clock, recorder.ops());
      }

      @Override
      public AnswerRules answers() {
        return cluster.answers();
      }

      @Override
      public HostState host() {
        return hostState(true, plan.faultKinds().contains(FaultKind.POWER));
      }
    };
  }

  private void leads(String node, NemesisRecorder nemesis) {
    nemesis.onLeader(node);
    leaders.add(new ElectedLeader(node, clock.getAsLong()));
    event(lab.roles().label(node) + " leads");
  }

  /** Prints a line with the time of the test. */
  private void event(String text) {
    output.event(clock.getAsLong(), text);
  }
}
