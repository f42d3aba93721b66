package ariadne.chaos.nemesis;

import ariadne.chaos.lab.JvmExit;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.NoEffectException;
import ariadne.faults.CorruptionFault;
import ariadne.faults.DrawnFault;
import ariadne.faults.FailoverStep;
import ariadne.faults.Fault;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultSchedule;
import ariadne.faults.Majority;
import ariadne.faults.OverlappingFaults;
import ariadne.faults.PauseFault;
import ariadne.faults.ScheduledFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Causes the faults of a schedule, on its own thread. Nodes are killed and restarted in the
 * background, so only faults on those same nodes wait for that.
 *
 * <p>In the end all faults are over, and the nodes that they had stopped are started. This also
 * holds after {@link #stop}, and after an error, which ends the schedule.
 */
public final class NemesisRunner {
  private static final Logger LOG = LogManager.getLogger(NemesisRunner.class);

  private static final long BUSY_POLL_NANOS = 20_000_000;
  private static final long POLL_NANOS = 4_000_000;

  /** Faults with the same start keep their order, unless a kill takes longer than this. */
  private static final long KILL_WAIT_MILLIS = 100;

  private static final Set<FaultKind> IN_BACKGROUND =
      Set.of(FaultKind.KILL, FaultKind.POWER, FaultKind.CORRUPTION);
  private static final Set<FaultKind> OF_LINKS =
      Set.of(FaultKind.PARTITION, FaultKind.DELAY, FaultKind.LOSS);

  private final Lab lab;

  /** Also those whose event has come. */
  private final List<ScheduledFault> faults;

  private final EventWatch events;
  private final Supplier<List<String>> leaders;
  private final NemesisListener listener;
  private final NemesisClock clock;
  private final Thread thread = new Thread(this::run, "nemesis");
  private final CountDownLatch finished = new CountDownLatch(1);
  private final List<ActiveFault> activeFaults = new ArrayList<>();
  private final StartingNodes starting;
  private final IdleFaults idle;
  private final int maxNodes;

  /** Nodes whose disks are damaged for good. */
  private final Set<String> damaged = new HashSet<>();

  private int nextFault;

  /** Faults that are due, in order. They stay here while the lab works on one of their nodes. */
  private final List<DueFault> waiting = new ArrayList<>();

  private final AtomicInteger skipped = new AtomicInteger();
  private Optional<FailoverWatch> failover = Optional.empty();

  /** The faults of the current step of the failover pace. */
  private final List<ActiveFault> stepFaults = new ArrayList<>();

  /** The times during which the schedule waited for a busy fault: the end of each, by its start. */
  private final Map<Long, Long> stalls = new ConcurrentHashMap<>();

  private volatile boolean stopped;
  private volatile Throwable failure;

  private record DueFault(Fault fault, String cause, boolean isDrawn, long endNanos) {}

  private static final class ActiveFault {
    final Fault fault;

    /** The event that it waited for, if any. */
    final String cause;

    /** Of a pause, only the nodes that it still holds: a killed one restarts unpaused. */
    Fault lasting;

    final String mechanism;
    final long startNanos;
    long endNanos;
    long ticks;
    boolean isEnding;

    /** Its start or end in the background, with what to do afterwards; null if there is none. */
    CompletableFuture<Runnable> work;

    ActiveFault(Fault fault, String cause, String mechanism, long startNanos, long endNanos) {
      this.fault = fault;
      this.cause = cause;
      this.lasting = fault;
      this.mechanism = mechanism;
      this.startNanos = startNanos;
      this.endNanos = endNanos;
    }

    /** Makes a pause hold no other nodes than these. */
    void keepPaused(Predicate<String> nodes) {
      if (lasting instanceof PauseFault pause) {
        lasting = new PauseFault(pause.shape(), pause.nodes().stream().filter(nodes).toList());
      }
    }

    NemesisEvent event(OptionalLong end) {
      return new NemesisEvent(fault, mechanism, startNanos, end, "", cause);
    }

    long dueNanos() {
      return fault.tickMillis() == 0
          ? endNanos
          : Math.min(endNanos, startNanos + (ticks + 1) * fault.tickMillis() * 1_000_000);
    }
  }

  /**
   * Does nothing before {@link #start}.
   *
   * @param maxNodes a fault is skipped if more nodes than this would be hit at the same time
   * @param leaders says who leads, each time a fault starts; must return quickly and may throw
   * @throws ariadne.command.BadInput if the lab does not support one of the faults
   */
  public NemesisRunner(
      Lab lab,
      FaultSchedule schedule,
      int maxNodes,
      Supplier<List<String>> leaders,
      NemesisListener listener,
      NemesisClock clock) {
    this.lab = lab;
    this.starting = new StartingNodes(lab);
    this.idle = new IdleFaults(lab);
    this.maxNodes = maxNodes;
    this.leaders = leaders;
    this.listener = listener;
    this.clock = clock;

    faults = new ArrayList<>(schedule.faults());
    faults.forEach(scheduled -> lab.mechanism(scheduled.kind()));
    faults.removeAll(schedule.awaited());
    events = new EventWatch(lab, schedule.awaited(), this::knownLeaders);
    thread.setDaemon(true);
    if (!schedule.awaited().isEmpty()) {
      FaultRehearsal.run(schedule.awaited(), lab.nodes());
    }
  }

  /** Starts the schedule; its times count from now. */
  public void start() {
    thread.start();
  }

  /** Starts the schedule, and beside it the steps of the failover pace. */
  public void start(FailoverWatch watch) {
    failover = Optional.of(watch);
    start();
  }

  /** How many faults were due, but were not injected. Any thread may ask. */
  public int skippedCount() {
    return skipped.get();
  }

  /**
   * Skips the rest of the schedule, and returns when all faults have ended. After the end of the
   * schedule it does nothing.
   */
  public void stop() {
    stopped = true;
    clock.wake();
    if (thread.getState() != Thread.State.NEW) {
      await();
    }
  }

  /** Waits until the schedule and all its faults have ended. */
  public void await() {
    try {
      finished.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A sentence for each line of the schedule whose event never came. To be called in the end. */
  public List<String> missedEvents() {
    return events.missed();
  }

  /** The first error; empty if there was none. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  private void run() {
    long originNanos = clock.nanos();
    try {
      for (long due = dueNanos(originNanos);
          !stopped && due < Long.MAX_VALUE;
          due = dueNanos(originNanos)) {
        clock.waitUntil(due);
        originNanos += awaitBusyFaults();
        if (!stopped) {
          events.look((clock.nanos() - originNanos) / 1_000_000).forEach(this::insert);
          runDue(originNanos);
          failover.ifPresent(watch -> watch.runDue(this::startStep));
        }
      }
    } catch (RuntimeException | Error e) {
      recordFailure(e);
    } finally {
      healAll();
      finished.countDown();
    }
  }

  /** How long the schedule's clock had been stopped up to this time. Any thread may ask. */
  public long stalledNanos(long untilNanos) {
    return stalls.entrySet().stream()
        .mapToLong(stall -> Math.max(0, Math.min(stall.getValue(), untilNanos) - stall.getKey()))
        .sum();
  }

  /** Returns how long it waited. */
  private long awaitBusyFaults() {
    long since = clock.nanos();
    if (activeFaults.stream().noneMatch(this::isOverdue)) {
      return 0;
    }
    stalls.put(since, Long.MAX_VALUE);
    try {
      while (!stopped && activeFaults.stream().anyMatch(this::isOverdue)) {
        endAndTick();
        clock.waitUntil(clock.nanos() + BUSY_POLL_NANOS);
      }
    } finally {
      stalls.put(since, clock.nanos());
    }
    return stalls.get(since) - since;
  }

  private boolean isOverdue(ActiveFault fault) {
    return clock.nanos() >= fault.endNanos
        && listener.isBusy(fault.event(OptionalLong.empty()), activeFaults.size() == 1);
  }

  /** Puts a fault among those that are still to come. */
  private void insert(ScheduledFault caused) {
    int place = nextFault;
    while (place < faults.size() && faults.get(place).startMillis() <= caused.startMillis()) {
      place++;
    }
    faults.add(place, caused);
  }

  /** The greatest number if nothing is left to do. */
  private long dueNanos(long originNanos) {
    long due = nextFault < faults.size() ? startNanos(originNanos) : Long.MAX_VALUE;
    long lookMillis = events.nextLookMillis((clock.nanos() - originNanos) / 1_000_000);
    if (lookMillis < Long.MAX_VALUE) {
      due = Math.min(due, originNanos + lookMillis * 1_000_000);
    }
    long pollNanos = clock.nanos() + POLL_NANOS;
    for (ActiveFault activeFault : activeFaults) {
      due = Math.min(due, isBlocked(activeFault.fault) ? pollNanos : activeFault.dueNanos());
    }
    boolean isPacing = failover.filter(watch -> watch.remainingNanos() > 0).isPresent();
    return isPacing || !waiting.isEmpty() ? Math.min(due, pollNanos) : due;
  }

  private long startNanos(long originNanos) {
    return originNanos + faults.get(nextFault).startMillis() * 1_000_000;
  }

  /**
   * Executes what is due, in the order of time: each end and each tick before the next fault
   * starts. When the lab is slow, a fault whose end has passed is skipped. Else all that is late
   * would start at once.
   */
  private void runDue(long originNanos) {
    endAndTick();
    if (nextFault < faults.size() && clock.nanos() >= startNanos(originNanos)) {
      ScheduledFault scheduled = faults.get(nextFault++);
      long endNanos = originNanos + scheduled.endMillis() * 1_000_000;
      if (scheduled.startMillis() < scheduled.endMillis()) {
        Fault fault = scheduled.resolve(lab.nodes(), knownLeaders());
        waiting.add(
            new DueFault(fault, scheduled.cause(), scheduled instanceof DrawnFault, endNanos));
      }
    }
    List<Fault> ahead = new ArrayList<>();
    for (DueFault due : List.copyOf(waiting)) {
      if (clock.nanos() >= due.endNanos) {
        waiting.remove(due);
        skip(due, "the lab was busy until its end");
      } else if (isBlocked(due.fault)
          || ahead.stream().anyMatch(it -> needsNodeOf(due.fault, it))) {
        ahead.add(due.fault);
      } else {
        waiting.remove(due);
        startFault(due);
      }
    }
  }

  /** The old cut ends after the new one has started, so that nothing passes in between. */
  private void startStep(FailoverStep step) {
    stepFaults.forEach(old -> old.endNanos = Math.min(old.endNanos, clock.nanos()));
    stepFaults.clear();
    if (maxNodes < lab.nodes().size()) {
      endAndTick(); // Two minorities would be too many nodes.
    }
    for (FailoverStep.StepFault next : step.faults()) {
      long lengthNanos =
          Math.min(next.lengthMillis() * 1_000_000, failover.orElseThrow().remainingNanos());
      DueFault due = new DueFault(next.fault(), "", false, clock.nanos() + lengthNanos);
      if (isBlocked(due.fault)) {
        skip(due, "the lab was still restarting a node");
      } else {
        startFault(due).ifPresent(stepFaults::add);
      }
    }
    endAndTick();
  }

  /** Whether the lab is killing or restarting a node that the fault needs. */
  private boolean isBlocked(Fault fault) {
    return activeFaults.stream().anyMatch(it -> it.work != null && needsNodeOf(fault, it.fault));
  }

  private static boolean needsNodeOf(Fault fault, Fault other) {
    return !OF_LINKS.contains(fault.kind()) && !Collections.disjoint(fault.nodes(), other.nodes());
  }

  /** Starts or ends a fault. The action that the work returns runs on this thread afterwards. */
  private void perform(ActiveFault activeFault, long waitMillis, Supplier<Runnable> work) {
    if (IN_BACKGROUND.contains(activeFault.fault.kind())) {
      activeFault.work = clock.runInBackground(work, waitMillis);
      collectIfDone(activeFault);
    } else {
      work.get().run();
    }
  }

  private void collectIfDone(ActiveFault activeFault) {
    if (activeFault.work != null && activeFault.work.isDone()) {
      collect(activeFault);
    }
  }

  /** Waits for the background work of a fault. */
  private void collect(ActiveFault activeFault) {
    CompletableFuture<Runnable> work = activeFault.work;
    activeFault.work = null;
    work.join().run();
  }

  private void endAndTick() {
    List.copyOf(activeFaults).forEach(this::collectIfDone);
    for (ActiveFault activeFault : List.copyOf(activeFaults)) {
      Fault fault = activeFault.fault;
      if (clock.nanos() < activeFault.dueNanos() || isBlocked(fault)) {
        continue;
      }
      int place = activeFaults.indexOf(activeFault);
      List<Fault> earlier = active(each -> activeFaults.indexOf(each) < place);
      List<Fault> later = active(each -> activeFaults.indexOf(each) > place);
      if (clock.nanos() >= activeFault.endNanos) {
        if (isOverdue(activeFault)) {
          continue;
        }
        listener.onFaultEnding(activeFault.event(OptionalLong.empty()));
        activeFault.isEnding = true;
        starting.add(fault);
        perform(
            activeFault,
            0,
            () -> {
              OverlappingFaults.end(fault, earlier, later, lab);
              return () -> finishFault(activeFault);
            });
      } else {
        OverlappingFaults.tick(fault, ++activeFault.ticks, later, lab);
        // Ticks that come too late are skipped.
        long passed = (clock.nanos() - activeFault.startNanos) / (fault.tickMillis() * 1_000_000);
        activeFault.ticks = Math.max(activeFault.ticks, passed);
      }
    }
  }

  /** Drawn faults are only counted: the user has never seen them. */
  private void skip(DueFault due, String why) {
    skipped.incrementAndGet();
    LOG.debug("nemesis {} is skipped: {}", due.fault.description(), why);
    if (!due.isDrawn || !listener.hasTimeFor(due.fault)) {
      listener.onFaultSkipped(due.fault, why);
    }
  }

  /** Why the fault must not start now; empty if it may. */
  private String obstacle(DueFault due) {
    Set<String> hit = new HashSet<>(due.fault.nodes());
    activeFaults.stream().filter(it -> !it.isEnding).forEach(it -> hit.addAll(it.fault.nodes()));
    if (hit.size() > maxNodes) {
      return "it would hit " + hit.size() + " nodes at a time";
    } else if (!listener.hasTimeFor(due.fault)) {
      return "earlier faults have prolonged the test too much";
    }
    // Those of a file come as they are written.
    return due.isDrawn && isTooEarly(due.fault) ? "the nodes still recover" : "";
  }

  /** Returns nothing if the fault is skipped. */
  private Optional<ActiveFault> startFault(DueFault due) {
    String obstacle = obstacle(due);
    if (!obstacle.isEmpty()) {
      skip(due, obstacle);
      return Optional.empty();
    }
    Fault fault = due.fault;
    long endNanos = due.endNanos;
    ActiveFault activeFault =
        new ActiveFault(
            fault,
            due.cause,
            lab.mechanism(fault.kind()),
            clock.nanos(),
            listener.runsAlone(fault) ? clock.nanos() : endNanos);
    String idleBecause =
        idle.reason(
            fault,
            active(other -> other.endNanos < endNanos),
            active(other -> other.endNanos >= endNanos));
    activeFault.keepPaused(lab::isRunning);
    if (fault.killsAtOnce()) {
      activeFaults.forEach(other -> other.keepPaused(node -> !fault.nodes().contains(node)));
    }
    // Added before it starts: a fault that fails halfway must also be ended.
    activeFaults.add(activeFault);
    LOG.debug("nemesis {}: {}", fault.kind().label(), fault.description());
    NemesisEvent event = activeFault.event(OptionalLong.empty());
    listener.onFaultStart(event);
    if (leavesMostWhole(fault)) {
      perform(
          activeFault,
          KILL_WAIT_MILLIS,
          () -> {
            String noEffect = cause(fault, idleBecause);
            return () -> listener.onFaultCaused(event, noEffect);
          });
    } else {
      listener.onFaultCaused(event, "a quorum must keep intact disks");
    }
    return Optional.of(activeFault);
  }

  /** Returns why it changes nothing; empty if it does. */
  private String cause(Fault fault, String idleBecause) {
    try {
      fault.start(lab);
      return idleBecause;
    } catch (NoEffectException e) {
      return e.getMessage();
    }
  }

  /** Whether a majority has undamaged disks with this fault. No database promises more. */
  private boolean leavesMostWhole(Fault fault) {
    if (!(fault instanceof CorruptionFault)) {
      return true;
    }
    Set<String> all = new HashSet<>(damaged);
    all.addAll(fault.nodes());
    return all.size() <= CorruptionFault.mostNodes(lab.nodes().size())
        && (damaged.containsAll(all) || damaged.addAll(all));
  }

  /** Whether there should be a majority, and the faults before this one still keep it away. */
  private boolean isTooEarly(Fault fault) {
    List<Fault> active = active(each -> true);
    return starting.makeTooEarly(fault, active)
        || listener.isRecovering() && Majority.isConnected(lab.nodes(), active);
  }

  /** Those of the active faults, in the order of their starts. */
  private List<Fault> active(Predicate<ActiveFault> which) {
    return activeFaults.stream()
        .filter(each -> !each.isEnding)
        .filter(which)
        .map(each -> each.lasting)
        .toList();
  }

  private List<String> knownLeaders() {
    try {
      return leaders.get();
    } catch (RuntimeException e) {
      LOG.debug("the leaders are unknown: {}", e.toString());
      return List.of();
    }
  }

  private void finishFault(ActiveFault activeFault) {
    activeFaults.remove(activeFault);

    LOG.debug(
        "nemesis {} ends: {}", activeFault.fault.kind().label(), activeFault.fault.description());
    listener.onFaultEnd(activeFault.event(OptionalLong.of(clock.nanos())));
  }

  // Not by the end method of each fault: that may be the method that failed.
  private void healAll() {
    failover.ifPresent(FailoverWatch::close);
    for (ActiveFault activeFault : List.copyOf(activeFaults)) {
      if (activeFault.work != null) {
        tryTo(() -> collect(activeFault));
      }
    }
    activeFaults.forEach(
        active -> tryTo(() -> listener.onFaultEnding(active.event(OptionalLong.empty()))));
    tryTo(lab::healAll);
    for (String node : lab.nodes()) {
      tryTo(() -> lab.resetClock(node));
      tryTo(() -> lab.resume(node));
      if (activeFaults.stream().anyMatch(active -> holdsDown(active.fault, node))) {
        tryTo(() -> lab.start(node));
      }
    }
    for (ActiveFault activeFault : List.copyOf(activeFaults)) {
      tryTo(() -> finishFault(activeFault));
    }
  }

  /** Whether the node may be down during this fault, and is started when the fault ends. */
  public static boolean holdsDown(Fault fault, String node) {
    return fault.kind().traits().restartsNodes() && fault.nodes().contains(node);
  }

  private void tryTo(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      recordFailure(e);
    }
  }

  private void recordFailure(Throwable thrown) {
    Throwable e = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (!JvmExit.hasBegun()) {
      LOG.error("nemesis: {}", e.toString());
    }
    LOG.debug("nemesis", e);
    if (failure == null) {
      failure = e;
    } else if (failure != e) {
      failure.addSuppressed(e);
    }
  }
}
