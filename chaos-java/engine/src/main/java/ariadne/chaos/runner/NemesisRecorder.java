package ariadne.chaos.runner;

import ariadne.chaos.analysis.FaultEffects;
import ariadne.chaos.analysis.JournalEntries.FaultStart;
import ariadne.chaos.analysis.JournalEntries.NemesisTotals;
import ariadne.chaos.analysis.LinkEffects;
import ariadne.chaos.analysis.OccurredFault;
import ariadne.chaos.analysis.PlayedSteps;
import ariadne.chaos.analysis.SkippedFault;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.lab.ClientBreaker;
import ariadne.chaos.lab.FaultWitness;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.nemesis.CommandedIsolation;
import ariadne.chaos.nemesis.FailoverWatch;
import ariadne.chaos.nemesis.FaultGenerator;
import ariadne.chaos.nemesis.FaultLeak;
import ariadne.chaos.nemesis.FaultProbe;
import ariadne.chaos.nemesis.FurtherFaults;
import ariadne.chaos.nemesis.NemesisClock;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.nemesis.NemesisListener;
import ariadne.chaos.nemesis.NemesisRunner;
import ariadne.chaos.plan.SeededFaults;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.plan.TestTempo.ScalableSetting;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.verdict.FindingText;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.Op;
import ariadne.command.BadInput;
import ariadne.faults.kinds.ClientFault;
import ariadne.faults.kinds.ClockSkewFault;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.kinds.LifecycleFault;
import ariadne.faults.kinds.PowerFault;
import ariadne.faults.kinds.PowerLoss;
import ariadne.faults.kinds.ReplacementFault;
import ariadne.faults.schedule.ScheduledFault;
import ariadne.faults.steps.FailoverCounts;
import ariadne.faults.steps.FaultSchedule;
import ariadne.faults.steps.LoadMix;
import ariadne.faults.steps.TestLength;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Runs the nemeses of a test, and records each fault for the history, the page and the verdict. */
final class NemesisRecorder implements NemesisListener {
  private static final Logger LOG = LogManager.getLogger(NemesisRecorder.class);

  /** Longest description that fits into a line of the terminal, after time and kind. */
  private static final int MAX_DESCRIPTION_CHARS = 56;

  /**
   * Procedures may prolong a test by its time limit, or by this much. Then no further one starts.
   */
  private static final int MIN_STALL_SECONDS = 90;

  private final TestSpec plan;
  private final FaultSchedule planned;
  private final NemesisRunner runner;
  private final TestLength length;
  private final Optional<TestSteps> steps;
  private final Optional<FailoverWatch> failover;
  private final Lab lab;
  private final HistoryRecorder recorder;
  private final RoundJournal journal;
  private final ClusterUnderTest cluster;
  private final Consumer<String> eventListener;

  /** The test's clock minus the runner's. */
  private volatile long offsetNanos;

  /** Later faults belong to the final checks, which a replay runs by itself. */
  private volatile long healedNanos = Long.MAX_VALUE;

  private final RecoveryPause pause;

  private final NodeOperator operator;

  private final Map<NemesisEvent, FaultProcedure> procedures = new ConcurrentHashMap<>();
  private final Map<String, Lock> nodeLocks = new ConcurrentHashMap<>();

  /** The starts of the faults that last. */
  private final List<NemesisEvent> active = new ArrayList<>();

  /** The faults that can change nothing, each with the reason. */
  private final Map<NemesisEvent, String> notReal = new HashMap<>();

  private final Map<NemesisEvent, List<FaultLeak>> leaks = new HashMap<>();

  /** Also the faults that the lab is just ending. */
  private final Map<NemesisEvent, FaultMeter> unfinished = new HashMap<>();

  /** The faults that have ended, with times of the test. */
  private final List<NemesisEvent> ended = new ArrayList<>();

  /**
   * @param planned the faults to cause
   * @param resends whether any client resends updates
   * @param eventListener gets a line for each fault that starts
   */
  NemesisRecorder(
      TestSpec plan,
      FaultSchedule planned,
      Lab lab,
      ClusterUnderTest cluster,
      TimeScale scale,
      boolean resends,
      NodeOperator operator,
      HistoryRecorder recorder,
      RoundJournal journal,
      LongSupplier clockNanos,
      StallMeter stalls,
      Consumer<String> eventListener) {
    this.plan = plan;
    this.lab = lab;
    this.recorder = recorder;
    this.journal = journal;
    this.eventListener = eventListener;
    this.offsetNanos = clockNanos.getAsLong() - System.nanoTime();
    this.cluster = cluster;
    this.pause = new RecoveryPause(plan, lab.roles().clientNodes(), scale, recorder);
    this.operator = operator;
    this.planned = planned;
    this.runner =
        new NemesisRunner(
            lab, planned, plan.limits(), cluster::leaders, this, NemesisClock.system());
    this.length = new TestLength(plan.timeLimitSeconds() * 1000L, plan.runsOn());
    this.steps = TestSteps.of(plan, planned.steps(), length, lab, resends, clockNanos, stalls);
    this.failover = steps.map(TestSteps::watch);
    failover.ifPresent(runner::add);
    if (plan.schedule().isEmpty() && !plan.choices().isEmpty()) {
      runner.add(furtherFaults());
    }
    recorder.watchWrites(this::onWrite);
    // The parser has already warned of these.
    for (var line : planned.leftOut()) {
      String why = "only the simulation can inject it";
      journal.add(new SkippedFault(line.text(), line.startMillis() * 1_000_000, why, false));
    }
  }

  /** The random faults after the scenarios, and while the test runs on. */
  private FurtherFaults furtherFaults() {
    return new FurtherFaults(
        length,
        plan.playsScenarios() ? 0 : length.endMillis(),
        () -> steps.filter(TestSteps::isPlayingScenarios).isEmpty(),
        (start, millis) -> SeededFaults.further(plan, start, lab.nodes(), millis),
        lab.nodes(),
        runner::knownLeaders);
  }

  private void onWrite(Op invocation, Op completion) {
    String node = Objects.toString(completion.responder(), "");
    runner.observe(
        new FaultGenerator.WriteAcknowledged(node, invocation.timeNanos(), completion.timeNanos()));
  }

  void onLeader(String node) {
    runner.observe(new FaultGenerator.LeaderReported(node));
  }

  /** The faults of a test, drawn or from its file. */
  static FaultSchedule schedule(TestSpec plan, List<String> nodes) {
    long limitMillis = plan.timeLimitSeconds() * 1000L;
    if (plan.schedule().isEmpty()) {
      return SeededFaults.draw(plan, nodes, limitMillis);
    }
    // A schedule that repeats must also fill the time for which the test may run on.
    boolean mayRunOn = plan.runsOn() && !plan.demands().requirements().isEmpty();
    FaultSchedule schedule =
        plan.readSchedule(limitMillis * (mayRunOn ? TestLength.BOUND_FACTOR : 1));
    try {
      schedule.requireNodes(nodes);
      return schedule;
    } catch (IllegalArgumentException e) {
      throw new BadInput(plan.schedule() + ": " + e.getMessage());
    }
  }

  /** Starts the faults. Their times count from the time 0 of the test's clock. */
  void start(long zeroNanos) {
    offsetNanos = -zeroNanos;
    steps.ifPresent(it -> it.onFirstLeaders(runner.knownLeaders()));
    runner.start(zeroNanos);
  }

  /** When the workload ends, apart from the time that procedures add. */
  TestLength length() {
    return length;
  }

  /**
   * @param hasStoppedEarly if so, no event counts as missed
   */
  NemesisTotals totals(boolean hasStoppedEarly) {
    return new NemesisTotals(
        schedule(),
        steps.map(it -> it.played(loadShare())).orElse(PlayedSteps.NONE),
        hasStoppedEarly ? List.of() : missedEvents(),
        failovers(),
        freezes(),
        clockSteps());
  }

  private synchronized List<MeasuredOffset> clockSteps() {
    List<MeasuredOffset> all = new ArrayList<>();
    for (NemesisEvent event : ended) {
      if (event.fault() instanceof ClockSkewFault skew && event.notReal().isEmpty()) {
        long end = event.endNanos().orElseThrow();
        for (String node : skew.settings().keySet()) {
          long millis = skew.settings().get(node).offsetMillis();
          all.add(new MeasuredOffset(node, event.startNanos(), 0));
          all.add(new MeasuredOffset(node, event.startNanos(), millis));
          all.add(new MeasuredOffset(node, end, millis));
          all.add(new MeasuredOffset(node, end, 0));
        }
      }
    }
    return all;
  }

  FailoverCounts failovers() {
    return failover.map(FailoverWatch::counts).orElse(FailoverCounts.NONE);
  }

  List<TimeSpan> freezes() {
    return failover.map(FailoverWatch::freezes).orElse(List.of()).stream()
        .map(it -> new TimeSpan(it.startNanos(), it.endNanos()))
        .toList();
  }

  /** The operations that the clients of this node should send now. */
  LoadMix load(String node) {
    return failover.map(it -> it.load(node)).orElse(LoadMix.USUAL);
  }

  /** The share of the planned rate that clients should send. A rate that the user chose is kept. */
  double loadShare() {
    boolean isFree = plan.tempo().scalable().contains(ScalableSetting.RATE);
    return steps.filter(it -> isFree).map(TestSteps::loadShare).orElse(1.0);
  }

  List<TimeSpan> writePauses() {
    return failover.map(FailoverWatch::pauses).orElse(List.of()).stream()
        .map(it -> new TimeSpan(it.startNanos(), it.endNanos()))
        .toList();
  }

  /**
   * Ends all faults.
   *
   * @throws LabException if a fault could not be caused or ended
   */
  void heal() {
    heal(runner);
    healedNanos = Math.min(healedNanos, nowNanos());
  }

  private long nowNanos() {
    return System.nanoTime() + offsetNanos;
  }

  /** Work under isolations that it commands itself. */
  interface IsolatedWork {
    void run(CommandedIsolation isolation) throws InterruptedException;
  }

  /** After {@link #heal}: lets work inject further isolations, and records and heals them too. */
  void withIsolations(FaultLimits limits, IsolatedWork work) throws InterruptedException {
    FaultSchedule none = new FaultSchedule(List.of());
    NemesisRunner further =
        new NemesisRunner(lab, none, limits, cluster::leaders, this, NemesisClock.system());
    CommandedIsolation isolation = new CommandedIsolation();
    further.add(isolation);
    further.start(-offsetNanos);
    try {
      work.run(isolation);
    } finally {
      heal(further);
    }
  }

  private static void heal(NemesisRunner runner) {
    runner.stop();
    if (runner.failure().isPresent()) {
      Throwable e = runner.failure().get();
      throw new LabException("a nemesis failed: " + e.getMessage(), e);
    }
  }

  /** Runs an action for each node that no fault keeps down. No such fault starts meanwhile. */
  void forEachFreeNode(Consumer<String> action) {
    for (String node : lab.nodes()) {
      lockOf(node).lock();
      try {
        if (isFree(node)) {
          action.accept(node);
        }
      } finally {
        lockOf(node).unlock();
      }
    }
  }

  private Lock lockOf(String node) {
    return nodeLocks.computeIfAbsent(node, name -> new ReentrantLock());
  }

  private synchronized boolean isFree(String node) {
    return unfinished.keySet().stream().noneMatch(event -> keepsDown(event.fault(), node));
  }

  private boolean keepsDown(Fault fault, String node) {
    return NemesisRunner.holdsDown(fault, node) || runsAlone(fault) && fault.nodes().contains(node);
  }

  private synchronized List<NemesisEvent> endedByStart() {
    return ended.stream().sorted(Comparator.comparingLong(NemesisEvent::startNanos)).toList();
  }

  synchronized int endedCount() {
    return ended.size();
  }

  /** The faults that have ended and may have had an effect, as they were planned. */
  synchronized List<InjectedFault> injected() {
    return journal.all(OccurredFault.class).stream().flatMap(it -> it.injected().stream()).toList();
  }

  /** The faults that have ended, and the active ones as if they ended now. */
  List<InjectedFault> begun() {
    List<InjectedFault> all;
    Map<NemesisEvent, FaultMeter> meters;
    synchronized (this) {
      all = new ArrayList<>(injected());
      meters = Map.copyOf(unfinished);
    }
    meters.forEach(
        (event, meter) -> all.add(meter.evidence(event.startNanos() + offsetNanos, nowNanos())));
    return all;
  }

  /** A sentence for each line of the schedule whose event never came. */
  List<String> missedEvents() {
    return Stream.concat(
            runner.missedEvents().stream(),
            steps.stream().flatMap(it -> it.missedEvents().stream()))
        .toList();
  }

  private boolean hasProcedure(Fault fault) {
    return fault instanceof LifecycleFault
        || fault.kind() == FaultKind.MEMBERSHIP && !plan.isOwnDatabase();
  }

  @Override
  public boolean runsAlone(Fault fault) {
    return hasProcedure(fault) && FaultProcedure.runsAlone(fault.kind());
  }

  @Override
  public boolean hasTimeFor(Fault fault) {
    int seconds = Math.max(MIN_STALL_SECONDS, plan.timeLimitSeconds());
    return !hasProcedure(fault) || stalledNanos() < TimeUnit.SECONDS.toNanos(seconds);
  }

  @Override
  public boolean isBusy(NemesisEvent start, boolean isAlone) {
    return procedures.containsKey(start) && procedures.get(start).isBusy(isAlone);
  }

  @Override
  public boolean isWorking(NemesisEvent start) {
    return hasProcedure(start.fault())
        && procedures.containsKey(start)
        && procedures.get(start).isWorking();
  }

  /** Whether a fault is active that should not be cut short. */
  synchronized boolean isInProcedure() {
    return runner.failure().isEmpty()
        && active.stream().anyMatch(event -> hasProcedure(event.fault()));
  }

  /** How long the schedule has waited for procedures. */
  long stalledNanos() {
    return runner.stalledNanos(System.nanoTime());
  }

  @Override
  public synchronized boolean isRecovering() {
    OptionalLong lastEnd = ended.isEmpty() ? OptionalLong.empty() : ended.getLast().endNanos();
    return pause.isDue(nowNanos(), lastEnd, !active.isEmpty());
  }

  @Override
  public void onFaultStart(NemesisEvent event) {
    List<Lock> locks =
        lab.nodes().stream()
            .filter(node -> keepsDown(event.fault(), node))
            .map(this::lockOf)
            .toList();
    locks.forEach(Lock::lock);
    try {
      recordStart(event);
    } finally {
      locks.forEach(Lock::unlock);
    }
  }

  private synchronized void recordStart(NemesisEvent event) {
    active.add(event);
    unfinished.put(event, new FaultMeter(lab, event.fault()));
    long start = event.startNanos() + offsetNanos;
    journal.add(new FaultStart(unfinished.get(event).evidence(start, start)));
    eventListener.accept(
        (event.cause().isEmpty() ? "" : event.cause() + ": ")
            + shortText(event.fault())
            + downNodes(event.fault()));
    if (event.fault().kind() == FaultKind.MEMBERSHIP && plan.isOwnDatabase()) {
      event.fault().nodes().forEach(cluster::replace);
    }
    recorder.add(
        Op.nemesis("start-" + event.fault().kind().label(), event.fault().description(), start));
  }

  /** Drawn faults are only counted: the user has never seen them. */
  @Override
  public synchronized void onFaultSkipped(FaultGenerator.DueFault due, String why) {
    boolean isWritten = !plan.schedule().isEmpty();
    journal.add(new SkippedFault(due.fault().text(), due.startNanos(), why, isWritten));
    if (due.origin() == FaultGenerator.FaultOrigin.WRITTEN || !hasTimeFor(due.fault())) {
      eventListener.accept(shortText(due.fault()) + " was skipped: " + why);
    }
  }

  @Override
  public void onFaultCaused(NemesisEvent event, long effectNanos, String idleBecause) {
    synchronized (this) {
      unfinished.get(event).injectedAt(effectNanos + offsetNanos);
    }
    if (idleBecause.isEmpty()) {
      if (hasProcedure(event.fault())) {
        procedures.put(event, new FaultProcedure(operator, event.fault()));
      }
      look(List.of(), List.of(event));
    } else {
      notReal(event, shortText(event.fault()) + " had no effect: " + idleBecause);
    }
  }

  /**
   * Looks whether these faults are real once the nodes listen. That is on another thread: the next
   * fault must not come late for it.
   */
  private void look(List<String> startingNodes, List<NemesisEvent> events) {
    Runnable look =
        () -> {
          try {
            startingNodes.forEach(node -> lab.awaitReady(node, plan.startSeconds() * 1000L));
            events.stream().filter(this::lasts).forEach(this::lookForLeaks);
          } catch (LabException e) {
            LOG.debug("can't verify that a fault took effect: {}", e.getMessage());
          }
        };
    Thread.ofPlatform().daemon().name("look at a fault").start(look);
  }

  private void lookForLeaks(NemesisEvent start) {
    if (lab instanceof FaultWitness witness) {
      noteLeaks(start, FaultProbe.leaks(witness, lab.nodes(), start.fault(), this::nowNanos));
    } else {
      notReal(start, "the lab \"" + lab.name() + "\" can't verify that a fault took effect");
    }
  }

  /** A paused node may have been restarted meanwhile, which is known only when the pause ends. */
  private synchronized void noteLeaks(NemesisEvent start, List<FaultLeak> seen) {
    FaultKind kind = start.fault().kind();
    if (!seen.isEmpty() && lasts(start)) {
      if (!leaks.containsKey(start) && kind != FaultKind.PAUSE) {
        eventListener.accept(seen.getFirst().sentence(kind));
      }
      leaks.computeIfAbsent(start, event -> new ArrayList<>()).addAll(seen);
    }
  }

  private synchronized boolean lasts(NemesisEvent start) {
    return active.contains(start);
  }

  /** Tells it and notes it, once. What was seen after the end of the fault says nothing. */
  private synchronized void notReal(NemesisEvent start, String why) {
    if (!why.isEmpty() && lasts(start) && notReal.putIfAbsent(start, why) == null) {
      eventListener.accept(why);
    }
  }

  @Override
  public synchronized void onFaultEnding(NemesisEvent start) {
    FaultProcedure procedure = procedures.remove(start);
    String idleBecause = procedure == null ? "" : procedure.finish();
    if (procedure != null && procedure.mayBeOut()) {
      // Such a node owes nothing, like one whose replacement has begun.
      Fault fault = start.fault();
      unfinished.put(
          start, new FaultMeter(lab, new ReplacementFault(fault.shape(), fault.nodes())));
    }
    if (!idleBecause.isEmpty()) {
      notReal(start, shortText(start.fault()) + " had no effect: " + idleBecause);
    }
    if (start.fault() instanceof PowerFault power
        && !power.file().isEmpty()
        && power.nodes().stream().allMatch(lab::isRunning)) {
      notReal(start, shortText(power) + " had no effect: no matching file was written");
    }
    if (start.fault() instanceof ClientFault clients
        && lab instanceof ClientBreaker breaker
        && clients.nodes().stream().allMatch(node -> breaker.isIdle(node, clients.trouble()))) {
      notReal(start, shortText(clients) + " had no effect: no request used those connections");
    }
    active.remove(start);
  }

  @Override
  public synchronized void onFaultEnd(NemesisEvent event) {
    Fault fault = event.fault();
    long end = event.endNanos().orElseThrow() + offsetNanos;
    recorder.add(Op.nemesis("stop-" + fault.kind().label(), Keyword.of("healed"), end));
    long start = event.startNanos() + offsetNanos;
    FaultMeter meter = unfinished.remove(event.asStarted());
    String idleBecause = Objects.requireNonNullElse(notReal.remove(event.asStarted()), "");
    if (idleBecause.isEmpty() && meter != null && meter.affectedNoCall()) {
      idleBecause = shortText(fault) + " had no effect: no node made an affected call";
      eventListener.accept(idleBecause);
    }
    // A cut or a kill that another fault has anticipated still lasts as long as it was planned.
    boolean isEvidence =
        idleBecause.isEmpty()
            || EnumSet.of(FaultKind.PARTITION, FaultKind.LAG, FaultKind.KILL, FaultKind.LEAVE)
                .contains(fault.kind());
    if (idleBecause.isEmpty() && fault instanceof PowerFault power) { // It was a kill in any case.
      idleBecause = unusedDisks(power);
    }
    ended.add(
        new NemesisEvent(
            fault, event.mechanism(), start, OptionalLong.of(end), idleBecause, event.cause()));
    InjectedFault seen = (meter == null ? new FaultMeter(lab, fault) : meter).evidence(start, end);
    List<FaultLeak> leaked = Objects.requireNonNullElse(leaks.remove(event.asStarted()), List.of());
    OccurredFault occurred =
        OccurredFault.of(ended.getLast(), seen, isEvidence && meter != null, roles(fault), leaked);
    journal.add(occurred);
    if (fault.kind() == FaultKind.PAUSE) {
      reportPauseLeaks(occurred);
    } else if (fault.kind().traits().restartsNodes()) {
      lookAtCutsOf(fault.nodes());
    }
  }

  private void reportPauseLeaks(OccurredFault pause) {
    List<NodeRun> runs =
        pause.leaks().stream()
            .flatMap(leak -> lab.runs(leak.node()).stream())
            .map(run -> run.shifted(offsetNanos))
            .toList();
    new FaultEffects(runs, LinkEffects.UNOBSERVED)
        .leaks(pause)
        .forEach(leak -> eventListener.accept(leak.sentence(FaultKind.PAUSE)));
  }

  /** Names the nodes that a pause misses, because another fault keeps them down. */
  private String downNodes(Fault fault) {
    List<Fault> kills =
        active.stream().map(NemesisEvent::fault).filter(Fault::killsAtOnce).toList();
    List<String> down =
        fault.nodes().stream()
            .filter(node -> kills.stream().anyMatch(it -> it.nodes().contains(node)))
            .toList();
    return fault.kind() != FaultKind.PAUSE || down.isEmpty() || down.size() == fault.nodes().size()
        ? ""
        : "; " + ReportFormatter.listed(down) + (down.size() == 1 ? " is down" : " are down");
  }

  /** Why a power cut could lose nothing; empty if it could. */
  private String unusedDisks(PowerFault power) {
    List<Optional<String>> reasons =
        lab instanceof FaultyDisks disks
            ? power.nodes().stream()
                .map(it -> disks.unusedDisk(it, power.loss() == PowerLoss.YOUNG))
                .toList()
            : List.of();
    if (reasons.isEmpty() || reasons.stream().anyMatch(Optional::isEmpty)) {
      return "";
    }
    String beyond = " had no effect beyond a " + (power.isSilent() ? "silent kill: " : "kill: ");
    String reason = FindingText.plain(shortText(power) + beyond + reasons.getFirst().orElseThrow());
    eventListener.accept(reason);
    return reason;
  }

  /** A node that starts opens new connections, which a cut must stop, too. */
  private void lookAtCutsOf(List<String> startingNodes) {
    List<NemesisEvent> cuts =
        active.stream().filter(event -> event.fault().kind() == FaultKind.PARTITION).toList();
    if (!cuts.isEmpty()) {
      look(startingNodes, cuts);
    }
  }

  /** The kind and the description, or the name of the shape if the description is long. */
  private String shortText(Fault fault) {
    boolean fits = fault.description().length() <= MAX_DESCRIPTION_CHARS;
    return fault.kind().label() + " " + (fits ? fault.description() : fault.shape()) + roles(fault);
  }

  /** The roles that a fault hits; empty if it hits all nodes. */
  private String roles(Fault fault) {
    return fault.nodes().containsAll(lab.nodes()) ? "" : lab.roles().remark(fault.nodes());
  }

  /** The faults that are active now, a short text each. */
  synchronized List<String> activeFaults() {
    return active.stream().map(event -> shortText(event.fault())).toList();
  }

  /**
   * The text of a schedule file that causes the same faults again. Those of the same millisecond
   * start in the order of its lines, and of two delays the later one holds. What waited for an
   * event does so again, also if none came. The faults of steps are only comments after the steps.
   */
  String schedule() {
    StringBuilder text = new StringBuilder(FaultSchedule.FIRST_LINE).append('\n');
    StringBuilder named = new StringBuilder();
    planned.awaited().forEach(fault -> text.append(fault.line(lab.nodes(), List.of())));
    for (NemesisEvent event : endedByStart()) {
      if (!event.cause().isEmpty()) {
        continue;
      }
      if (event.startNanos() >= healedNanos
          || failover.filter(it -> it.includes(event.fault())).isPresent()) {
        named.append("# ").append(line(event));
      } else {
        text.append(line(event));
      }
    }
    return text
        + steps.map(TestSteps::lines).orElse("")
        + (named.isEmpty() ? "" : "\n# The steps and the final reads had these faults:\n" + named);
  }

  /** A line needs a length, even if its fault takes no time on the schedule's clock. */
  private String line(NemesisEvent event) {
    long start = scheduleMillis(event.startNanos());
    long end = event.endNanos().orElseThrow();
    long millis = Math.max(1, end / 1_000_000 - event.startNanos() / 1_000_000);
    long until = hasProcedure(event.fault()) ? scheduleMillis(end) : start + millis;
    return ScheduledFault.lineOf(
        start, runsAlone(event.fault()) ? start + 1000 : until, event.fault());
  }

  private long scheduleMillis(long nanos) {
    return (nanos - runner.stalledNanos(nanos - offsetNanos)) / 1_000_000;
  }
}
