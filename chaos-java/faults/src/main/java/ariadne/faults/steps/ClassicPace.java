package ariadne.faults.steps;

import ariadne.faults.kinds.FaultLimits;
import ariadne.faults.steps.LeaderFinding.Succession;
import ariadne.faults.steps.ScenarioResult.ScenarioOutcome;
import ariadne.faults.steps.StepEnd.StepTrigger;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The default pace. It supplies the scenarios of the resource {@code classic-scenarios.txt} that
 * the test allows, and then those of a sequel. The lab and the Jepsen suite both use it.
 */
public final class ClassicPace implements ScenarioSource {
  /** Fewer nodes have no minority that a quorum can do without. */
  public static final int MIN_NODES = 3;

  static final List<FaultScenario> ALL =
      StepScript.parse(StepScript.resource("classic-scenarios.txt")).scenarios();

  /** The scenarios of elections and replication, which any store with failovers can have. */
  static final Set<String> BASIC =
      ALL.stream()
          .filter(it -> it.steps().stream().allMatch(ClassicPace::isBasic))
          .map(FaultScenario::name)
          .collect(Collectors.toSet());

  /** A store that fails over gets so many attempts at a scenario that a pass does not need. */
  private static final int MAX_ATTEMPTS = 3;

  /** One with a procedure or a wait for a file takes long, and gets only so many. */
  private static final int MAX_SLOW_ATTEMPTS = 2;

  /** A test that runs on has at least this long for the failovers after the scenarios. */
  private static final long MIN_FAILOVERS_MILLIS = 15_000;

  /** A test runs on for up to this long, to finish the moves that the scenarios lack. */
  private static final long MAX_FAILOVERS_MILLIS = 22_000;

  /** After so many timeouts and no failover, the store is presumed to wait for all its nodes. */
  private static final int MAX_FULL_TIMEOUTS = 1;

  private static final long SHORT_TIMEOUT_MILLIS = 2_000;

  /** The first isolation of a known leader waits so long for its successor. */
  private static final long HOLD_MILLIS = 60_000;

  /** The needed scenarios get the time of so many failovers, if that is more than usual. */
  private static final int FAILOVERS_PER_TEST = 30;

  private static final double MIN_LOAD_SHARE = 1.0 / 16;

  private final TestLength length;
  private final StepLimits limits;
  private final List<FaultScenario> allowed;
  private final Set<LabAbility> abilities;
  private final Optional<FailoverMoves> sequel;
  private final long minSequelMillis;

  /**
   * After this time, only a needed scenario begins, or a first attempt at one that is not basic.
   */
  private final long lastStartMillis;

  private boolean isPlaying = true;
  private long playedMillis;
  private boolean mayHold;
  private boolean isHolding;
  private boolean wasStuck;
  private int timeouts;
  private volatile double loadShare = 1;

  /**
   * @param sequel empty if random faults follow the scenarios
   */
  public ClassicPace(PaceSettings settings, Optional<FailoverMoves> sequel) {
    this.sequel = sequel;
    sequel.ifPresent(FailoverMoves::followScenarios);
    length = settings.length();
    limits = new StepLimits(settings.limits(), settings.nodes());
    mayHold = !settings.hasFixedPrimary();
    allowed = allowed(settings.limits(), settings.nodes());
    abilities = settings.abilities();
    long limitMillis = length.endMillis();
    // Random faults leave the cluster alone for most of the time, so they need more of it.
    minSequelMillis = sequel.isPresent() ? MIN_FAILOVERS_MILLIS : limitMillis * 3 / 4;
    lastStartMillis =
        length.isOpenEnded() ? 2 * limitMillis : limitMillis / (sequel.isPresent() ? 2 : 3);
  }

  private static List<FaultScenario> allowed(FaultLimits limits, List<String> nodes) {
    return ALL.stream()
        .flatMap(it -> new StepLimits(limits, nodes).within(it.forEachOf(nodes.size())).stream())
        .toList();
  }

  /** Whether a test with these limits may play any scenario. */
  public static boolean hasScenarios(FaultLimits limits) {
    return limits.nodes() >= MIN_NODES
        && allowed(limits, StepScript.nodes(limits.nodes())).stream()
            .anyMatch(it -> BASIC.contains(it.name()));
  }

  private static boolean isBasic(WrittenStep step) {
    return step.isPossibleWith(Set.of())
        && step.exampleFaults(StepScript.ANY_NODES).stream()
            .noneMatch(it -> FailoverFaults.PROCEDURES.contains(it.kind()));
  }

  private boolean isPossible(FaultScenario scenario) {
    return scenario.steps().stream().allMatch(it -> it.isPossibleWith(abilities));
  }

  /** Whether a pass needs this scenario. Those that wait for a turn assume plain Raft or Paxos. */
  static boolean isRequired(String name) {
    return ALL.stream()
        .filter(it -> it.name().equals(name) && BASIC.contains(name))
        .anyMatch(
            it -> it.steps().stream().noneMatch(step -> step.end().trigger() == StepTrigger.TURN));
  }

  @Override
  public Optional<FaultScenario> next(long nowMillis, StepPlayer player) {
    // The failovers of the sequel may yet show a leader, whose scenarios are then needed.
    Optional<FaultScenario> next =
        isPlaying || length.isOpenEnded() ? choose(nowMillis, player) : Optional.empty();
    isPlaying = next.isPresent();
    return next.or(() -> sequel.flatMap(it -> it.next(nowMillis, player)));
  }

  /** A store that can't keep up first gets half the load, and a longer rest. */
  private Optional<FaultScenario> choose(long nowMillis, StepPlayer player) {
    StepMeter meter = player.meter();
    boolean hasTimedOut = meter.timeouts() > timeouts;
    timeouts = meter.timeouts();
    mayHold &= !(isHolding && hasTimedOut);
    isHolding = false;
    Optional<FaultScenario> next = leastPlayed(nowMillis, player);
    boolean isStuck = player.isStuck();
    if (next.isEmpty() || (isStuck && (wasStuck || !length.isOpenEnded()))) {
      return Optional.empty();
    }
    wasStuck = isStuck;
    boolean isSlow = meter.gaps().isOverloaded() || (hasTimedOut && meter.suggestsFailovers());
    if (isStuck || (isSlow && length.isOpenEnded() && loadShare > MIN_LOAD_SHARE)) {
      loadShare = Math.max(MIN_LOAD_SHARE, loadShare / 2);
      meter.gaps().clear();
      return Optional.of(
          new FaultScenario(StepScript.UNNAMED, StepScript.stepsOf("step heal for 2")));
    }
    return limits.control(player).or(() -> next);
  }

  /** The scenario with the fewest attempts that is still worth one. */
  private Optional<FaultScenario> leastPlayed(long nowMillis, StepPlayer player) {
    boolean failsOver = player.leaders().finding().succession() == Succession.FAILS_OVER;
    long boundMillis =
        Math.max(length.usualBoundMillis(), FAILOVERS_PER_TEST * player.meter().failoverMillis());
    boolean hasTime = length.isOpenEnded() && nowMillis < boundMillis;
    boolean insists = failsOver && hasTime;
    int maxAttempts = nowMillis >= lastStartMillis ? 0 : failsOver ? MAX_ATTEMPTS : 1;
    return allowed.stream()
        .filter(this::isPossible)
        .filter(it -> BASIC.contains(it.name()) || attempts(it, player).size() < MAX_SLOW_ATTEMPTS)
        .filter(it ->
            attempts(it, player).size() < maxAttempts
                || (insists && isRequired(it.name()))
                || (hasTime && !BASIC.contains(it.name()) && attempts(it, player).isEmpty()))
        .filter(it -> attempts(it, player).stream().allMatch(one -> one.outcome().isCurable()))
        .min(Comparator.comparingInt(it -> rank(it, attempts(it, player).size())));
  }

  /** A needed scenario gets its second attempt before those that no pass needs take the time. */
  private static int rank(FaultScenario scenario, int attempts) {
    boolean isFirstPass = attempts == 0 && BASIC.contains(scenario.name());
    return isFirstPass || isRequired(scenario.name()) ? attempts : attempts + 2;
  }

  private static List<ScenarioResult> attempts(FaultScenario scenario, StepPlayer player) {
    return player.results().stream().filter(it -> it.name().equals(scenario.name())).toList();
  }

  @Override
  public long timeoutMillis(long usualMillis, long nowMillis, StepPlayer player) {
    if (!isPlaying) {
      return sequel.orElseThrow().timeoutMillis(usualMillis, nowMillis, player);
    }
    LeaderEvidence leaders = player.leaders();
    long leftMillis = Math.max(SHORT_TIMEOUT_MILLIS, lastStartMillis - nowMillis);
    if (mayHold && player.isolatesLeader() && leaders.failovers() == 0 && !leaders.needsControl()) {
      isHolding = true;
      long holdMillis = Math.max(HOLD_MILLIS, usualMillis);
      return Math.min(holdMillis, length.isOpenEnded() ? length.boundMillis() / 2 : leftMillis);
    } else if (player.meter().suggestsFailovers()
        || (player.meter().isRestarting() && length.isOpenEnded())) {
      return usualMillis;
    }
    boolean isPatient = player.meter().timeouts() <= (mayHold ? MAX_FULL_TIMEOUTS : 0);
    return isPatient ? Math.min(leftMillis, usualMillis) : SHORT_TIMEOUT_MILLIS;
  }

  @Override
  public boolean isStrict() {
    return true;
  }

  @Override
  public boolean aimsAtLeader(String scenario) {
    return BASIC.contains(scenario);
  }

  /** The share of the planned requests that clients should send. Any thread may ask. */
  public double loadShare() {
    return loadShare;
  }

  @Override
  public void onPoll(long nowMillis) {
    if (isPlaying) {
      playedMillis = nowMillis;
      length.runOnUntil(nowMillis + minSequelMillis);
    } else if (sequel.filter(FailoverMoves::playsLackingMoves).isPresent()) {
      length.runOnUntil(
          Math.min(nowMillis + TestLength.NOTICE_MILLIS, playedMillis + MAX_FAILOVERS_MILLIS));
    }
  }

  /** Whether scenarios are still to come. */
  public boolean isPlaying() {
    return isPlaying;
  }

  /** Every attempt, and an entry for each scenario that had none, in the order of the list. */
  public List<ScenarioResult> results(StepPlayer player) {
    List<ScenarioResult> all = new ArrayList<>();
    Succession succession = player.leaders().finding().succession();
    for (FaultScenario scenario : ALL) {
      String name = scenario.name();
      attempts(scenario, player).forEach(it -> all.add(judged(it, succession)));
      if (attempts(scenario, player).isEmpty()) {
        boolean isAllowed = allowed.stream().anyMatch(it -> it.name().equals(name));
        ScenarioOutcome outcome =
            isPossible(scenario) ? ScenarioOutcome.UNFINISHED : ScenarioOutcome.IMPOSSIBLE;
        all.add(new ScenarioResult(name, isAllowed ? outcome : ScenarioOutcome.OMITTED, 0, 0));
      }
    }
    return all;
  }

  /** A scenario is about a leader and its successor, so it needs a store that has both. */
  private static ScenarioResult judged(ScenarioResult attempt, Succession succession) {
    if (attempt.outcome() == ScenarioOutcome.NO_REPLACEMENT) {
      return attempt;
    }
    return switch (succession) {
      case FAILS_OVER -> attempt;
      case NEVER_REPLACED -> attempt.with(ScenarioOutcome.NO_FAILOVER);
      case UNKNOWN -> attempt.with(ScenarioOutcome.NO_LEADER);
    };
  }
}
