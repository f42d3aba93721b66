package ariadne.faults;

import ariadne.faults.ScenarioResult.ScenarioOutcome;
import ariadne.faults.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.function.LongFunction;

/**
 * The default pace: plays the {@link ClassicScenarios} that the test allows, and spends the rest of
 * the time on failovers. The lab and the Jepsen suite both use it.
 */
public final class ClassicPace implements StepSource {
  /** Fewer nodes have no minority that a quorum can do without. */
  public static final int MIN_NODES = 3;

  /** A store that fails over gets so many attempts at each scenario. */
  private static final int MAX_ATTEMPTS = 3;

  /** A test that runs on has at least this long for the failovers after the scenarios. */
  private static final long MIN_FAILOVERS_MILLIS = 15_000;

  private final TestLength length;
  private final List<FaultScenario> allowed;
  private final StepPlayer player;

  /** No scenario begins after this time. */
  private final long lastStartMillis;

  private final long minSequelMillis;
  private final Optional<LongFunction<FailoverPacer>> sequel;

  /** The kinds of the test that a scenario could inject, and that none has injected yet. */
  private final Set<FaultKind> missing = EnumSet.noneOf(FaultKind.class);

  private Optional<String> leader = Optional.empty();

  /** The player, and then the pacer. Each has its own time 0. */
  private StepSource current;

  private long originMillis;

  /**
   * @param timing its longest fault extends the wait for a recovery
   * @param nodes at least three
   * @param thenFailovers whether failovers follow the scenarios; see {@link #suitsFailovers}
   * @param labDelayMillis for how long the lab itself stalled between two times
   */
  public ClassicPace(
      long seed,
      FaultLimits limits,
      FaultTiming timing,
      List<String> nodes,
      TestLength length,
      boolean thenFailovers,
      LongBinaryOperator labDelayMillis) {
    this.length = length;
    long limitMillis = length.endMillis();
    // Random faults leave the cluster alone for most of the time, so they need more of it.
    minSequelMillis = thenFailovers ? MIN_FAILOVERS_MILLIS : limitMillis * 3 / 4;
    lastStartMillis =
        length.isOpenEnded() ? 2 * limitMillis : limitMillis / (thenFailovers ? 2 : 3);
    allowed =
        ClassicScenarios.ALL.stream()
            .flatMap(it -> ClassicScenarios.within(limits, it, nodes).stream())
            .toList();
    player = new StepPlayer(seed, nodes, this::next, lastStartMillis, timing, labDelayMillis);
    current = player;
    limits.choices().forEach(choice -> missing.add(choice.kind()));
    missing.retainAll(FailoverDraw.KINDS);
    LongFunction<FailoverPacer> pacer =
        origin ->
            new FailoverPacer(
                seed,
                limits,
                timing,
                nodes,
                () -> length.endMillis() - origin,
                (from, to) -> labDelayMillis.applyAsLong(from + origin, to + origin));
    sequel = Optional.of(pacer).filter(it -> thenFailovers);
  }

  /**
   * Whether the failover pace injects all these faults as they are named, or runs them beside its
   * own. It chooses the shapes itself.
   */
  public static boolean suitsFailovers(List<NemesisChoice> choices) {
    return choices.stream().anyMatch(it -> FailoverDraw.ISOLATING.contains(it.kind()))
        && choices.stream()
            .allMatch(it ->
                FailoverDraw.times(it)
                    ? FailoverDraw.allowsSlowdown(it) || ClassicScenarios.namesNoShape(it)
                    : FailoverDraw.runsBeside(it.kind()));
  }

  /** Whether a test with these limits may play any scenario. */
  public static boolean hasScenarios(FaultLimits limits) {
    List<String> nodes = StepScript.nodes(limits.nodes());
    return nodes.size() >= MIN_NODES
        && ClassicScenarios.ALL.stream()
            .anyMatch(it -> ClassicScenarios.within(limits, it, nodes).isPresent());
  }

  /** The scenario with the fewest attempts that is still worth one. */
  private Optional<FaultScenario> next(long nowMillis) {
    if (nowMillis >= lastStartMillis || player.isStuck()) {
      return Optional.empty();
    }
    int maxAttempts = player.counts(nowMillis).suggestFailovers() ? MAX_ATTEMPTS : 1;
    return allowed.stream()
        .filter(it -> attempts(it).size() < maxAttempts)
        .filter(it -> attempts(it).stream().allMatch(each -> each == ScenarioOutcome.MISSED))
        .min(Comparator.comparingInt(it -> attempts(it).size()));
  }

  private List<ScenarioOutcome> attempts(FaultScenario scenario) {
    return player.results().stream()
        .filter(it -> it.name().equals(scenario.name()))
        .map(ScenarioResult::outcome)
        .toList();
  }

  @Override
  public Optional<FailoverStep> poll(long nowMillis) {
    if (nowMillis >= length.endMillis()) {
      return Optional.empty();
    }
    boolean wasPlaying = isPlaying();
    if (wasPlaying) {
      length.runOnUntil(nowMillis + minSequelMillis);
    }
    Optional<FailoverStep> step = current.poll(nowMillis - offsetMillis());
    if (wasPlaying && !isPlaying()) {
      originMillis = nowMillis;
      sequel.ifPresent(it -> beginFailovers(it.apply(nowMillis)));
      leader.ifPresent(current::onLeader);
    }
    step.ifPresent(it -> it.faults().forEach(each -> missing.remove(each.fault().kind())));
    return step;
  }

  private void beginFailovers(FailoverPacer pacer) {
    if (!missing.isEmpty()) {
      pacer.hurry();
    }
    current = pacer;
  }

  private long offsetMillis() {
    return current == player ? 0 : originMillis;
  }

  /** Whether scenarios are still to come. */
  public boolean isPlaying() {
    return !player.isFinished();
  }

  /** The name of the scenario that is being played; empty between and after the scenarios. */
  public Optional<String> scenario() {
    return player.scenario();
  }

  /** Every attempt, and an entry for each scenario that had none, in the order of the list. */
  public List<ScenarioResult> results() {
    List<ScenarioResult> all = new ArrayList<>();
    for (FaultScenario scenario : ClassicScenarios.ALL) {
      String name = scenario.name();
      player.results().stream().filter(it -> it.name().equals(name)).forEach(all::add);
      if (attempts(scenario).isEmpty()) {
        boolean isAllowed = allowed.stream().anyMatch(it -> it.name().equals(name));
        all.add(
            new ScenarioResult(
                name, isAllowed ? ScenarioOutcome.UNFINISHED : ScenarioOutcome.OMITTED, 0, 0));
      }
    }
    return all;
  }

  @Override
  public void began(long nowMillis) {
    current.began(nowMillis - offsetMillis());
  }

  @Override
  public void onWrite(String node, long invokedMillis, long nowMillis) {
    current.onWrite(node, invokedMillis - offsetMillis(), nowMillis - offsetMillis());
  }

  @Override
  public void onLeader(String node) {
    leader = Optional.of(node);
    current.onLeader(node);
  }

  @Override
  public boolean onData(DirectedLink link, int bytes, long nowMillis) {
    return current.onData(link, bytes, nowMillis - offsetMillis());
  }

  @Override
  public Optional<LateFault> keep(
      DirectedLink link, int bytes, boolean isFromDialer, long nowMillis) {
    return current.keep(link, bytes, isFromDialer, nowMillis - offsetMillis());
  }

  @Override
  public boolean awaitsElection() {
    return current.awaitsElection();
  }

  @Override
  public StepEnd lastEnd() {
    return current.lastEnd();
  }

  @Override
  public FailoverCounts counts(long nowMillis) {
    FailoverCounts played = player.counts(nowMillis);
    return current == player ? played : played.plus(current.counts(nowMillis - originMillis));
  }
}
