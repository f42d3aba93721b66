package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import ariadne.faults.steps.StepEnd.StepTrigger;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/**
 * Plays scenarios, one step after another, and records them. Before each scenario the cluster rests
 * without faults, until it acknowledges writes and has been available for enough of the test. A
 * step whose event does not come in time ends its scenario, unless a test has recorded the steps.
 *
 * <p>The player injects nothing and reads no clock: times are milliseconds since the start of the
 * test. No method blocks, and it is not thread-safe.
 */
public final class StepPlayer {
  private static final long WARM_UP_MILLIS = 1_000;

  /** The nodes that were isolated catch up in this time. */
  private static final long REST_MILLIS = 500;

  /** The last isolation of a scenario that stalls no write lasts this long, to test something. */
  private static final long MIN_ISOLATION_MILLIS = 1_000;

  private static final long MIN_TIMEOUT_MILLIS = 10_000;

  /** By this turn a winner has replicated an entry, so a write may come before any later turn. */
  private static final int COMMIT_TURN = 5;

  /** After a write has ended an election, the next step waits so long to learn the winner. */
  private static final long REPORT_MILLIS = 500;

  private static final long MAX_HOLD_MILLIS = 6 * ElectionHold.FSYNC_MILLIS;

  private final List<String> nodes;
  private final Random random;
  private final ScenarioSource source;
  private final long timeoutMillis;
  private final StepMeter meter;
  private final LeaderEvidence leaders;
  private final ElectionHold hold;
  private final FollowerGossip gossip = new FollowerGossip();
  private final Deque<WrittenStep> coming = new ArrayDeque<>();
  private final List<ScenarioResult> results = new ArrayList<>();
  private final Set<WrittenStep> fired = new HashSet<>();
  private final Set<FaultKind> injected = EnumSet.noneOf(FaultKind.class);
  private final List<WrittenStep> played = new ArrayList<>();

  /** The scenario that is being played, with its outcome so far; empty during a rest. */
  private Optional<ScenarioResult> playing = Optional.empty();

  private WrittenStep written = rest(WARM_UP_MILLIS);
  private FailoverStep step = FailoverStep.REST;
  private StepRoles roles;

  /** The nodes of the latest isolation, which may have ended. */
  private List<String> lastIsolated = List.of();

  private ElectionDetector election = new ElectionDetector(0, 0, 0);
  private boolean isChanging;
  private boolean isWaiting = true;
  private boolean isFinished;
  private boolean isBusy;
  private boolean seesReplacements;
  private boolean seesTraffic;
  private boolean seesCandidates;

  /** Whether this step has slowed the fsyncs, and whether a campaign was then reported. */
  private boolean isSlowed;

  private boolean hasCandidate;
  private boolean isHoldDue;

  /** The turn passes at this time, unless the faults that a report has made due are in effect. */
  private long turnEndMillis = Long.MAX_VALUE;

  private long changeEndMillis;
  private long askedMillis;
  private long beganMillis;
  private long dueMillis;

  /** When a write ended the wait of this step; 0 if none has. */
  private long writeMillis;

  /**
   * @param labDelayMillis for how long the lab itself stalled between two times
   */
  public StepPlayer(
      PaceSettings settings, ScenarioSource source, LongBinaryOperator labDelayMillis) {
    this.source = source;
    nodes = settings.nodes();
    random = new Random(settings.seed() * 0x9E3779B97F4A7C15L);
    leaders = new LeaderEvidence(nodes);
    hold = new ElectionHold(new StepLimits(settings.limits(), nodes));
    meter = new StepMeter(leaders, labDelayMillis);
    timeoutMillis = Math.max(MIN_TIMEOUT_MILLIS, 2 * settings.timing().activeMaxMillis());
    dueMillis = timeoutOf(written.end());
    List<String> order = new ArrayList<>(nodes);
    Collections.shuffle(order, random);
    roles = StepRoles.of(order);
  }

  private static WrittenStep rest(long lingerMillis) {
    return new WrittenStep(0, true, List.of(), StepEnd.atWrite(lingerMillis));
  }

  /** Returns the next step if it is due. The caller injects it, and then calls {@link #began}. */
  public Optional<FailoverStep> poll(long nowMillis) {
    source.onPoll(nowMillis);
    if (isChanging || isFinished || isBusy || (nowMillis < dueMillis && !isHoldDue)) {
      return Optional.empty();
    } else if (isHoldDue) {
      return change(hold.of(written, roles, true).orElse(written));
    }
    played.add(written.recorded(beganMillis, actualEnd(nowMillis)));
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
      List<String> order = roles.next(Optional.empty(), lastIsolated).order();
      roles = roles.next(leaders.leader(order), lastIsolated);
    }
    WrittenStep playable = written.playableBy(roles, nodes);
    if (!playable.equals(written)) {
      lower(ScenarioOutcome.MISSED);
    }
    written = playable; // A part of a step does not count as that step.
    askedMillis = nowMillis;
    hasCandidate = false;
    Optional<WrittenStep> slowed =
        awaitsReport() ? hold.of(written, roles, false) : Optional.empty();
    isSlowed = slowed.isPresent();
    return change(slowed.orElse(written));
  }

  private Optional<FailoverStep> change(WrittenStep next) {
    step = next.resolve(roles, nodes);
    isChanging = true;
    isHoldDue = false;
    changeEndMillis = turnEndMillis;
    turnEndMillis = Long.MAX_VALUE;
    return Optional.of(step);
  }

  /** An event that did not come is recorded as a time, since a correct store may lack it. */
  private StepEnd actualEnd(long nowMillis) {
    if (isWaiting) {
      return StepEnd.after(nowMillis - beganMillis);
    }
    return writeMillis > 0 ? StepEnd.atWrite(nowMillis - writeMillis) : written.end();
  }

  private void onTimeout(long nowMillis) {
    if (written.end().trigger() == StepTrigger.REPLACE) {
      lower(seesReplacements ? ScenarioOutcome.INEFFECTIVE : ScenarioOutcome.NO_REPLACEMENT);
      coming.removeIf(it -> !seesReplacements && it.recordedMillis().isEmpty());
    } else if (isEstimating()) {
      lower(ScenarioOutcome.ESTIMATED);
    } else if (hasCandidate) {
      lower(ScenarioOutcome.MISSED); // The hold may have cost the candidate its election.
    } else {
      meter.onTimeout(nowMillis);
      lower(ScenarioOutcome.MISSED);
      coming.removeIf(it -> it.recordedMillis().isEmpty());
    }
  }

  private boolean beginScenario(long nowMillis) {
    leaders.leader(nodes).ifPresent(gossip::endRest);
    Optional<FaultScenario> next = source.next(nowMillis, this);
    next.ifPresent(it -> coming.addAll(it.steps()));
    playing = next.map(it -> new ScenarioResult(it.name(), ScenarioOutcome.HAPPENED, nowMillis, 0));
    meter.beginScenario();
    return next.isPresent();
  }

  private void endScenario(long nowMillis) {
    if (source.aimsAtLeader(playing.orElseThrow().name()) && !leaders.wasHit()) {
      lower(ScenarioOutcome.MISSED_LEADER);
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

  /** The faults of the step are in effect. */
  public void began(long nowMillis) {
    isChanging = false;
    if (nowMillis > changeEndMillis) {
      lower(ScenarioOutcome.MISSED);
    }
    if (hasCandidate) {
      return; // The step goes on, with other faults that hold its election.
    }
    writeMillis = 0;
    step.certainKinds().forEach(injected::add);
    beganMillis = nowMillis;
    meter.beginStep(step, roles.order().getFirst(), askedMillis, nowMillis);
    lastIsolated = step.minority().isEmpty() ? lastIsolated : step.minority();
    StepEnd end = written.end();
    isWaiting = end.trigger() != StepTrigger.TIME;
    if (!isWaiting) {
      fired.add(written);
    }
    dueMillis = nowMillis + (isWaiting ? timeoutOf(end) : end.lingerMillis());
    long failoverMillis = meter.failoverMillis();
    if (meter.isolatedMillis() == nowMillis) {
      election = new ElectionDetector(nowMillis, failoverMillis, nodes.size() / 2);
    }
    if (isEstimating()) {
      dueMillis = meter.isolatedMillis() + (long) (failoverMillis * random.nextDouble(0.8, 1));
    }
  }

  private boolean isEstimating() {
    return written.end().trigger() == StepTrigger.TURN && !seesTraffic && !seesCandidates;
  }

  private boolean awaitsReport() {
    return written.end().trigger() == StepTrigger.TURN && !seesTraffic && seesCandidates;
  }

  private long timeoutOf(StepEnd end) {
    if (end.timeoutMillis() > 0) {
      return end.timeoutMillis();
    }
    long usualMillis = Math.max(timeoutMillis, 3 * meter.failoverMillis());
    usualMillis += playing.isEmpty() || meter.isRestarting() ? StepMeter.HANG_MILLIS : 0;
    return playing.isEmpty() ? usualMillis : source.timeoutMillis(usualMillis, beganMillis, this);
  }

  /**
   * A client's write was acknowledged.
   *
   * @param node that answered, or else the one that the client asked; empty if that is unknown
   */
  public void onWrite(String node, long invokedMillis, long nowMillis) {
    boolean isNew = !isChanging && invokedMillis > beganMillis && !step.minority().contains(node);
    boolean endsStall = meter.onWrite(node, invokedMillis, nowMillis, isNew);
    if (endsStall && playing.isEmpty() && nowMillis < writeMillis + 3 * REST_MILLIS) {
      dueMillis =
          Math.max(
              dueMillis,
              nowMillis + REST_MILLIS); // The nodes that returned may have forced an election.
    }
    if (!isNew || !isWaiting || written.end().trigger() == StepTrigger.REPLACE) {
      return;
    }
    isWaiting = false;
    writeMillis = nowMillis;
    dueMillis = nowMillis + written.end().lingerMillis();
    isHoldDue = false;
    if (awaitsReport() && !hasCandidate) {
      lower(isSlowed ? ScenarioOutcome.MISSED : ScenarioOutcome.ESTIMATED);
      dueMillis += REPORT_MILLIS;
    } else if (written.end().trigger() == StepTrigger.TURN && written.end().turn() <= COMMIT_TURN) {
      lower(isEstimating() ? ScenarioOutcome.ESTIMATED : ScenarioOutcome.MISSED);
    } else {
      fired.add(written);
    }
    if (playing.isEmpty()) {
      dueMillis += meter.owedMillis(nowMillis);
    } else if (coming.isEmpty()
        && isolatesLeader()
        && nowMillis - meter.isolatedMillis() < WriteGaps.MIN_FAILOVER_MILLIS) {
      dueMillis = Math.max(dueMillis, meter.isolatedMillis() + MIN_ISOLATION_MILLIS);
    }
  }

  /** The nodes whose files the step waits for, from the moment at which {@link #poll} gave it. */
  public List<String> watchedNodes() {
    return isWaiting || isChanging ? written.watchedNodes(roles, nodes) : List.of();
  }

  /** One of the {@link #watchedNodes} has replaced a file. Call it once the step has begun. */
  public void onReplacement(long nowMillis) {
    seesReplacements = true;
    fired.add(written);
    isWaiting = false;
    dueMillis = nowMillis + written.end().lingerMillis();
  }

  /** No step ends while the lab is busy with a procedure, such as the removal of a member. */
  public void setBusy(boolean isBusyNow) {
    isBusy = isBusyNow;
  }

  /** The target reports a new leader. */
  public void onLeader(String node) {
    leaders.onReport(node);
  }

  /** The target reports several leaders at once, before the first step. */
  public void onSeveralLeaders() {
    leaders.onSeveralLeaders();
  }

  /**
   * The target reports that a node campaigns with the highest ballot so far, or has won with it. A
   * lab that sees the traffic needs no such report. See {@link ElectionHold}.
   */
  public void onCandidate(String node, boolean hasWon, long nowMillis) {
    seesCandidates = true;
    if (!awaitsReport() || (isChanging && !hasCandidate) || step.minority().contains(node)) {
      return;
    }
    boolean isInTime = !hasWon || (hasCandidate && roles.candidate().equals(node));
    int turn = written.end().turn();
    leaders.onCandidate(node);
    roles = roles.withCandidate(node);
    if (!isWaiting) {
      dueMillis = nowMillis;
      return;
    }
    boolean isHeld = isSlowed && isInTime;
    hasCandidate |= isHeld;
    isHoldDue = isHeld && !hasWon && turn > 2 && turn <= COMMIT_TURN;
    if (isHeld && turn > COMMIT_TURN) {
      return; // As in a lab that sees the traffic, the first write ends such a step.
    } else if (isHeld && !(hasWon && turn == 3)) {
      turnEndMillis = nowMillis + ElectionHold.FSYNC_MILLIS;
    }
    isWaiting = isHoldDue;
    dueMillis = nowMillis + (isHoldDue ? MAX_HOLD_MILLIS : 0);
    if (!isHeld || turn == 1 || turn == COMMIT_TURN) {
      lower(isSlowed && !isInTime ? ScenarioOutcome.MISSED : ScenarioOutcome.ESTIMATED);
    } else if (!isHoldDue) {
      fired.add(written);
    }
  }

  /** The lab could not inject a fault of the current step. */
  public void onSkipped() {
    if (source.isStrict()) {
      lower(ScenarioOutcome.SKIPPED);
    }
  }

  /** Data is about to pass a link. Returns whether it must wait for the next step, now due. */
  public boolean onData(DirectedLink link, int bytes, boolean isDatagram, long nowMillis) {
    seesTraffic = true;
    if (isChanging
        || step.minority().contains(link.from())
        || step.minority().contains(link.to())) {
      return false;
    }
    leaders.onData(link, bytes);
    if (playing.isEmpty() && meter.isCalm(nowMillis)) {
      gossip.add(link, bytes, isDatagram);
    }
    if (playing.isEmpty() || gossip.includes(bytes, isDatagram)) {
      return false;
    }
    int turn = election.turnOf(link, bytes, nowMillis);
    if (!isWaiting || turn == 0 || turn != written.end().turn()) {
      return false;
    }
    String candidate = turn % 2 == 1 ? link.from() : link.to();
    leaders.onCandidate(candidate);
    roles = roles.withCandidate(candidate);
    fired.add(written);
    isWaiting = false;
    dueMillis = nowMillis;
    return true;
  }

  /**
   * Whether the lab must see the messages now: to learn the gossip of a rest, to guess the leader,
   * or for a step of this scenario. A step that ends at once with a replaced file needs them too,
   * since the next one has no time to intercept them.
   */
  public boolean needsTraffic() {
    return !isFinished
        && (playing.isEmpty()
            || !leaders.knowsLeader()
            || written.dependsOnTraffic()
            || coming.stream().anyMatch(WrittenStep::dependsOnTraffic)
            || (written.end().trigger() == StepTrigger.REPLACE
                && written.end().lingerMillis() == 0));
  }

  /** Whether the next message may make a step due. */
  public boolean awaitsElection() {
    return !isFinished && written.end().trigger() == StepTrigger.TURN;
  }

  /** The steps so far, with the one that is still running, as they can be played again. */
  public List<WrittenStep> recording() {
    List<WrittenStep> all = new ArrayList<>(played);
    if (!isFinished) {
      all.add(written.recorded(beganMillis, written.end()));
    }
    return all;
  }

  public FailoverCounts counts(long nowMillis) {
    return meter.counts(nowMillis);
  }

  /** The attempts so far. One that still waits for a step or an event is unfinished. */
  public List<ScenarioResult> results() {
    List<ScenarioResult> all = new ArrayList<>(results);
    boolean isComplete = !source.isStrict() && coming.isEmpty() && !isWaiting && !isChanging;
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

  /** A copy, which the caller may change. */
  Set<FaultKind> injectedKinds() {
    return new HashSet<>(injected);
  }

  /** The name of the scenario that is being played; empty if there is none, or it has no name. */
  public Optional<String> scenario() {
    return playing.map(ScenarioResult::name).filter(it -> !it.equals(StepScript.UNNAMED));
  }

  /** Whether the current step isolates the node that has the role of the leader. */
  boolean isolatesLeader() {
    return step.minority().contains(roles.order().getFirst());
  }

  LeaderEvidence leaders() {
    return leaders;
  }

  StepMeter meter() {
    return meter;
  }

  /** Whether the last rest ended without a write. */
  boolean isStuck() {
    return isWaiting && playing.isEmpty();
  }
}
