package ariadne.faults.steps;

import ariadne.faults.kinds.FaultKind;
import ariadne.faults.schedule.FaultTiming;
import ariadne.faults.steps.StepEnd.StepTrigger;
import ariadne.faults.steps.StepScript.FaultScenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The failover pace. It deals the moves of the resource {@code failover-moves.txt} like cards, so
 * that each occurs before any repeats, and adds long cuts.
 */
public final class FailoverMoves implements ScenarioSource {
  static final List<String> ALL =
      List.of(StepScript.resource("failover-moves.txt").split("\n\n")).stream()
          .filter(it -> it.contains("\nstep "))
          .toList();

  private static final Pattern CHOICE = Pattern.compile("\\{([^}]*)}");

  /** So many moves follow each other without a rest, in which all logs would become equal. */
  private static final int JOINED_MOVES = 3;

  /** The classic scenarios lack the first moves of the file, so these precede any long cut. */
  private static final int LACKING_MOVES = 4;

  /** The first long cut is this much longer than any fault at the other paces. */
  private static final long LONG_EXTRA_MILLIS = 2_000;

  /** One first cut in four gets this on top of its usual 7 s, and outlasts a timeout of 10 s. */
  private static final long STRETCH_MILLIS = 5_000;

  private static final long MAX_CUT_MILLIS = 20_000;
  private static final long FIRST_CUT_DUE_MILLIS = 30_000;

  /** A long cut is followed by the next after this multiple of its length. */
  private static final int CUT_PERIOD = 9;

  /** A store that has not failed over gets at least this long for an event. */
  private static final long SHORT_TIMEOUT_MILLIS = 2_000;

  /** A longer time after a write fills the logs, which slow elections do not make harder. */
  private static final long MAX_SCALED_MILLIS = 2_000;

  private record DrawnMove(int position, List<WrittenStep> steps, Set<FaultKind> kinds) {
    long newKinds(Set<FaultKind> had) {
      return kinds.stream().filter(it -> !had.contains(it)).count();
    }
  }

  private final PaceSettings settings;
  private final StepLimits limits;
  private final Random random;
  private final List<String> moves = new ArrayList<>(ALL);
  private final List<DrawnMove> deck = new ArrayList<>();
  private long cutMillis;
  private long cutDueMillis;
  private boolean isSequel;
  private boolean hasMeasured;
  private boolean hasReshuffled;
  private boolean playsLackingMoves;
  private int dealt;
  private int sweeps;
  private int unnoticed;

  /**
   * @param hasSomeMoves whether to play only half of the moves, so that each occurs more often
   */
  public FailoverMoves(PaceSettings settings, boolean hasSomeMoves) {
    this.settings = settings;
    limits = new StepLimits(settings.limits(), settings.nodes());
    random = new Random(settings.seed() * 0xC2B2AE3D27D4EB4FL);
    Collections.shuffle(moves, random);
    moves.subList(hasSomeMoves ? moves.size() / 2 : moves.size(), moves.size()).clear();
    shuffle();
  }

  @Override
  public Optional<FaultScenario> next(long nowMillis, StepPlayer player) {
    return limits.control(player).or(() -> Optional.of(choose(nowMillis, player)));
  }

  private FaultScenario choose(long nowMillis, StepPlayer player) {
    StepMeter meter = player.meter();
    long spareMillis = meter.spareMillis(nowMillis, settings.length().endMillis());
    if (cutMillis == 0) {
      long leftMillis = settings.length().endMillis() - (isSequel ? nowMillis : 0);
      cutMillis = Math.min(settings.timing().activeMaxMillis() + LONG_EXTRA_MILLIS, leftMillis / 3);
      cutDueMillis = nowMillis + Math.min(FIRST_CUT_DUE_MILLIS, leftMillis - 3 * cutMillis);
      cutMillis += leftMillis >= 30_000 && random.nextInt(4) == 0 ? STRETCH_MILLIS : 0;
    }
    // A timeout may have cut the only move of a kind short.
    if (deck.isEmpty() || (meter.timeouts() > 0 && !hasReshuffled && dealt > 0)) {
      shuffle();
    }
    hasReshuffled = meter.timeouts() > 0;
    playsLackingMoves = isSequel && dealt < LACKING_MOVES && meter.suggestsFailovers();
    Set<FaultKind> had = player.injectedKinds();
    boolean isUrgent = deck.stream().anyMatch(it -> it.newKinds(had) > 0);
    unnoticed = meter.isDisturbable() ? 0 : unnoticed + 1;
    List<WrittenStep> steps = new ArrayList<>();
    if (spareMillis <= 0 && !isUrgent) {
      steps.addAll(StepScript.stepsOf("step heal for 1"));
    } else if (!meter.isDisturbable() && !hasMeasured) {
      hasMeasured = true; // The first failover is undisturbed, so that the waits can scale with it.
      steps.addAll(
          limits.adapt(StepScript.stepsOf("step isolate minority until write + 0.3"), random));
    } else if (nowMillis >= cutDueMillis && !isUrgent && !playsLackingMoves) {
      steps.addAll(
          cut("minority", meter.isBlockable() ? Math.min(cutMillis, spareMillis) : cutMillis));
      cutDueMillis = nowMillis + CUT_PERIOD * cutMillis;
      cutMillis = Math.max(cutMillis, Math.min(MAX_CUT_MILLIS, 2 * cutMillis));
    } else if (unnoticed > JOINED_MOVES && !isUrgent) {
      steps.addAll(sweep());
    } else {
      int joined = isSequel && dealt == 0 ? LACKING_MOVES : JOINED_MOVES;
      int count = meter.suggestsFailovers() ? joined : 1;
      for (int i = 0; i < count && !deck.isEmpty(); i++) {
        deal(had).forEach(step -> steps.add(scaled(step, meter)));
      }
    }
    return new FaultScenario(StepScript.UNNAMED, steps);
  }

  /** Deals the first deck in the order of the file. */
  void followScenarios() {
    isSequel = true;
    deck.sort(Comparator.comparingInt(DrawnMove::position));
  }

  /** Whether the moves that the scenarios lack are being played, on a store that fails over. */
  boolean playsLackingMoves() {
    return playsLackingMoves;
  }

  private void shuffle() {
    deck.clear();
    for (String move : moves) {
      String text = CHOICE.matcher(move).replaceAll(it -> oneOf(it.group(1).split("\\|", -1)));
      List<WrittenStep> steps = limits.adapt(StepScript.stepsOf(text), random);
      deck.add(
          new DrawnMove(
              ALL.indexOf(move),
              steps,
              steps.stream()
                  .flatMap(it -> example(it).certainKinds())
                  .collect(Collectors.toSet())));
    }
    Collections.shuffle(deck, random);
  }

  private FailoverStep example(WrittenStep step) {
    return step.resolve(StepRoles.of(settings.nodes()), settings.nodes());
  }

  private String oneOf(String[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Moves with new kinds of faults come first, since a slow test may not finish the deck. */
  private List<WrittenStep> deal(Set<FaultKind> had) {
    DrawnMove move = Collections.max(deck, Comparator.comparingLong(it -> it.newKinds(had)));
    deck.remove(move);
    dealt++;
    had.addAll(move.kinds);
    return move.steps;
  }

  /** Scales the step's time, and lets it wait only for events that this store can produce. */
  private WrittenStep scaled(WrittenStep step, StepMeter meter) {
    FailoverStep faults = example(step);
    StepEnd end = step.end();
    if (end.trigger() != StepTrigger.TIME && !faults.minority().isEmpty() && meter.isBlockable()) {
      return step.withEnd(StepEnd.after(meter.failoverMillis()));
    } else if (end.trigger() == StepTrigger.WRITE && faults.isOneWay()) {
      return step.withEnd(StepEnd.after(2 * meter.failoverMillis()));
    } else if (end.trigger() == StepTrigger.WRITE && end.lingerMillis() > MAX_SCALED_MILLIS) {
      return step;
    }
    return step.withEnd(
        end.scaled((double) meter.failoverMillis() / StepMeter.USUAL_FAILOVER_MILLIS));
  }

  /** Isolates each node in turn, since an isolated leader may keep acknowledging for a while. */
  private List<WrittenStep> sweep() {
    FaultTiming timing = settings.timing();
    long firstMillis = (2 * timing.activeMinMillis() + timing.activeMaxMillis()) / 3;
    long millis =
        Math.min(Math.max(MAX_CUT_MILLIS, firstMillis), firstMillis << Math.min(sweeps++, 8));
    unnoticed = 0;
    return limits.singleRoles().stream()
        .flatMap(role -> cut(role, millis).stream())
        .map(step -> step.actions().getFirst().contains("leader") ? step : step.withSameRoles())
        .toList();
  }

  private List<WrittenStep> cut(String role, long millis) {
    String line = "step isolate " + role + " " + StepEnd.after(millis).text();
    return limits.adapt(StepScript.stepsOf(line), random);
  }

  /** An outage must end while the rest of the test can still provide enough availability. */
  @Override
  public long timeoutMillis(long usualMillis, long nowMillis, StepPlayer player) {
    StepMeter meter = player.meter();
    long spareMillis = meter.spareMillis(nowMillis, settings.length().endMillis());
    return meter.suggestsFailovers()
        ? Math.clamp(spareMillis, SHORT_TIMEOUT_MILLIS, usualMillis)
        : Math.clamp(spareMillis / 2, SHORT_TIMEOUT_MILLIS, 2 * usualMillis);
  }
}
