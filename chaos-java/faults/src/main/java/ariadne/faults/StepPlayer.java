package ariadne.faults;

import ariadne.faults.ScenarioResult.ScenarioOutcome;
import ariadne.faults.StepEnd.StepTrigger;
import ariadne.faults.StepScript.FaultScenario;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.function.LongFunction;

/**
 * Plays scenarios, one step after another. Before each scenario the cluster rests without faults,
 * until it acknowledges writes and has been available for enough of the test. A step whose event
 * does not come in time ends its scenario, unless a test has recorded the steps.
 */
public final class StepPlayer implements StepSource {
  /** The nodes that were isolated catch up in this time. */
  private static final long REST_MILLIS = 500;

  /** The last isolation of a scenario that stalls no write lasts this long, to test something. */
  private static final long MIN_ISOLATION_MILLIS = 1_000;

  private static final long MIN_TIMEOUT_MILLIS = 10_000;

  /** After so many timeouts and no failover, the store is presumed to wait for all its nodes. */
  private static final int MAX_FULL_TIMEOUTS = 1;

  private static final long SHORT_TIMEOUT_MILLIS = 2_000;

  /** By this turn a winner has replicated an entry, so a write may come before any later turn. */
  private static final int COMMIT_TURN = 5;

  /** The deadline of a schedule file, whose scenarios need only their events to count. */
  private static final long NO_DEADLINE = Long.MAX_VALUE;

  private final List<String> nodes;
  private final Random random;
  private final LongFunction<Optional<FaultScenario>> scenarios;
  private final boolean isScripted;
  private final long timeoutMillis;
  private final long deadlineMillis;
  private final StepMeter meter;
  private final RoleTracker tracker;
  private final Deque<WrittenStep> coming = new ArrayDeque<>();
  private final List<ScenarioResult> results = new ArrayList<>();
  private final Set<WrittenStep> fired = new HashSet<>();

  /** The scenario that is being played, with its outcome so far; empty during a rest. */
  private Optional<ScenarioResult> playing = Optional.empty();

  private WrittenStep written = rest(FailoverPacer.WARM_UP_MILLIS);
  private FailoverStep step = FailoverStep.REST;
  private StepEnd lastEnd = written.end();
  private ElectionDetector election = new ElectionDetector(0, 0);
  private boolean isChanging;
  private boolean isWaiting = true;
  private boolean isFinished;
  private boolean seesTraffic;
  private int timeouts;
  private long beganMillis;
  private long dueMillis;

  /**
   * @param scenarios gets the time after each rest, and returns what to play; empty ends the play
   * @param deadlineMillis when a scenario stops waiting for a store that has never failed over
   * @param timing its longest fault extends the wait for an event
   * @param labDelayMillis for how long the lab itself stalled between two times
   */
  StepPlayer(
      long seed,
      List<String> nodes,
      LongFunction<Optional<FaultScenario>> scenarios,
      long deadlineMillis,
      FaultTiming timing,
      LongBinaryOperator labDelayMillis) {
    this.isScripted = deadlineMillis == NO_DEADLINE;
    this.nodes = nodes;
    this.scenarios = scenarios;
    this.deadlineMillis = deadlineMillis;
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    meter = new StepMeter(labDelayMillis);
    timeoutMillis = Math.max(MIN_TIMEOUT_MILLIS, 2 * timing.activeMaxMillis());
    dueMillis = timeoutOf(written.end());
    List<String> order = new ArrayList<>(nodes);
    Collections.shuffle(order, random);
    tracker = new RoleTracker(order);
  }

  /** Plays the steps of a schedule file. */
  public static StepPlayer of(
      StepScript script,
      long seed,
      List<String> nodes,
      FaultTiming timing,
      LongBinaryOperator labDelayMillis) {
    Deque<FaultScenario> left = new ArrayDeque<>(script.scenarios());
    LongFunction<Optional<FaultScenario>> next =
        now -> {
          if (left.isEmpty() && script.repeats()) {
            left.addAll(script.scenarios());
          }
          return Optional.ofNullable(left.poll());
        };
    return new StepPlayer(seed, nodes, next, NO_DEADLINE, timing, labDelayMillis);
  }

  private static WrittenStep rest(long lingerMillis) {
    return new WrittenStep(0, true, List.of(), StepEnd.atWrite(lingerMillis));
  }

  @Override
  public Optional<FailoverStep> poll(long nowMillis) {
    if (isChanging || isFinished || nowMillis < dueMillis) {
      return Optional.empty();
    }
    lastEnd = written.end();
    if (isWaiting) {
      onTimeout(nowMillis);
    }
    if (coming.isEmpty() && playing.isPresent()) {
      endScenario(nowMillis);
    } else if (coming.isEmpty() && !beginScenario(nowMillis)) {
      isFinished = true;
      return Optional.empty();
    }
    written = coming.remove();
    if (!written.keepsRoles()) {
      tracker.assign();
    }
    WrittenStep playable = written.playableBy(tracker.roles(), nodes);
    if (!playable.equals(written)) {
      lower(ScenarioOutcome.MISSED);
    }
    written = playable; // A part of a step does not count as that step.
    step = written.resolve(tracker.roles(), nodes);
    isChanging = true;
    return Optional.of(step);
  }

  private void onTimeout(long nowMillis) {
    lastEnd = StepEnd.after(nowMillis - beganMillis);
    if (isEstimating()) {
      lower(ScenarioOutcome.ESTIMATED);
    } else {
      timeouts++;
      meter.onTimeout(nowMillis);
      lower(ScenarioOutcome.MISSED);
      coming.removeIf(it -> it.recordedMillis().isEmpty());
    }
  }

  private boolean beginScenario(long nowMillis) {
    Optional<FaultScenario> next = scenarios.apply(nowMillis);
    next.ifPresent(it -> coming.addAll(it.steps()));
    playing = next.map(it -> new ScenarioResult(it.name(), ScenarioOutcome.HAPPENED, nowMillis, 0));
    meter.beginScenario();
    return next.isPresent();
  }

  private void endScenario(long nowMillis) {
    if (!meter.wasDisrupted()) {
      tracker.onMiss();
      lower(isScripted ? ScenarioOutcome.HAPPENED : ScenarioOutcome.MISSED);
    }
    ScenarioResult result = playing.orElseThrow();
    results.add(
        new ScenarioResult(result.name(), result.outcome(), result.startMillis(), nowMillis));
    playing = Optional.empty();
    coming.add(rest(REST_MILLIS));
  }

  /** Makes the outcome of the current scenario no better than this. */
  private void lower(ScenarioOutcome outcome) {
    playing = playing.map(it -> it.outcome().compareTo(outcome) < 0 ? it.with(outcome) : it);
  }

  @Override
  public void began(long nowMillis) {
    isChanging = false;
    beganMillis = nowMillis;
    meter.beginStep(step, nowMillis);
    tracker.beginStep(step.minority());
    StepEnd end = written.end();
    isWaiting = end.trigger() != StepTrigger.TIME;
    if (!isWaiting) {
      fired.add(written);
    }
    dueMillis = nowMillis + (isWaiting ? timeoutOf(end) : end.lingerMillis());
    long failoverMillis = meter.failoverMillis();
    if (meter.isolatedMillis() == nowMillis) {
      election = new ElectionDetector(nowMillis, failoverMillis);
    }
    if (isEstimating()) {
      dueMillis = meter.isolatedMillis() + (long) (failoverMillis * random.nextDouble(0.8, 1));
    }
  }

  private boolean isEstimating() {
    return written.end().trigger() == StepTrigger.TURN && !seesTraffic;
  }

  private long timeoutOf(StepEnd end) {
    if (end.timeoutMillis() > 0) {
      return end.timeoutMillis();
    } else if (playing.isEmpty() || meter.isRestarting()) {
      return timeoutMillis + FailoverPacer.HANG_MILLIS;
    }
    long fullMillis = Math.max(timeoutMillis, 3 * meter.failoverMillis());
    if (meter.suggestsFailovers()) {
      return fullMillis;
    }
    return timeouts > MAX_FULL_TIMEOUTS
        ? SHORT_TIMEOUT_MILLIS
        : Math.clamp(deadlineMillis - beganMillis, SHORT_TIMEOUT_MILLIS, fullMillis);
  }

  @Override
  public void onWrite(String node, long invokedMillis, long nowMillis) {
    boolean isNew = !isChanging && invokedMillis > beganMillis && !step.minority().contains(node);
    meter.onWrite(node, invokedMillis, nowMillis, isNew);
    if (!isNew || !isWaiting) {
      return;
    }
    isWaiting = false;
    dueMillis = nowMillis + written.end().lingerMillis();
    if (written.end().trigger() == StepTrigger.TURN && written.end().turn() <= COMMIT_TURN) {
      lower(isEstimating() ? ScenarioOutcome.ESTIMATED : ScenarioOutcome.MISSED);
    } else {
      fired.add(written);
    }
    if (playing.isEmpty()) {
      dueMillis += meter.owedMillis(nowMillis);
    } else if (coming.isEmpty() && !meter.wasDisrupted() && !step.minority().isEmpty()) {
      dueMillis = Math.max(dueMillis, meter.isolatedMillis() + MIN_ISOLATION_MILLIS);
    }
  }

  @Override
  public void onLeader(String node) {
    meter.onLeader(node);
    tracker.onLeader(node);
  }

  @Override
  public boolean onData(DirectedLink link, int bytes, long nowMillis) {
    seesTraffic = true;
    if (isChanging || !tracker.onData(link, bytes) || playing.isEmpty()) {
      return false;
    }
    int turn = election.turnOf(link, bytes, nowMillis);
    if (!isWaiting || turn == 0 || turn != written.end().turn()) {
      return false;
    }
    tracker.onTurn(turn, link);
    fired.add(written);
    isWaiting = false;
    dueMillis = nowMillis;
    return true;
  }

  @Override
  public boolean awaitsElection() {
    return !isFinished && written.end().trigger() == StepTrigger.TURN;
  }

  @Override
  public StepEnd lastEnd() {
    return lastEnd;
  }

  @Override
  public FailoverCounts counts(long nowMillis) {
    return meter.counts(nowMillis);
  }

  /** The attempts so far. One that still waits for a step or an event is unfinished. */
  public List<ScenarioResult> results() {
    List<ScenarioResult> all = new ArrayList<>(results);
    boolean isComplete = isScripted && coming.isEmpty() && !isWaiting && !isChanging;
    playing.ifPresent(it -> all.add(isComplete ? it : it.with(ScenarioOutcome.UNFINISHED)));
    return all;
  }

  /**
   * The reasons why the play of a schedule file proves too little, a sentence each. Written steps
   * must all reach their events in one pass. Of a test's recorded steps, half must do so.
   */
  public List<String> shortfalls(StepScript script) {
    List<WrittenStep> missed = script.steps().stream().filter(it -> !hasFired(it)).toList();
    int all = script.steps().size();
    if (script.isRecorded()) {
      return 2 * missed.size() <= all
          ? List.of()
          : List.of("only %d of %d recorded steps happened".formatted(all - missed.size(), all));
    } else if (!missed.isEmpty()) {
      return missed.stream()
          .map(step -> "the step of line " + step.line() + " never happened: " + step.text())
          .toList();
    }
    return ScenarioResult.best(results()).stream()
        .filter(it -> it.outcome() != ScenarioOutcome.HAPPENED)
        .map(it -> it.name().equals(StepScript.UNNAMED) ? "the loop" : "the scenario " + it.name())
        .map(name -> "no pass of " + name + " reached the events of all its steps")
        .toList();
  }

  /** Whether this step was played, and any event that it waits for has come, at least once. */
  boolean hasFired(WrittenStep one) {
    return fired.contains(one);
  }

  Optional<String> scenario() {
    return playing.map(ScenarioResult::name);
  }

  boolean isFinished() {
    return isFinished;
  }

  /** Whether the last rest ended without a write. */
  boolean isStuck() {
    return isWaiting && playing.isEmpty();
  }
}
