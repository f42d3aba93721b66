package ariadne.faults;

import ariadne.faults.FailoverStep.StepFault;
import ariadne.faults.NemesisChoice.FaultShape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** Draws the faults of each step of the failover pace. {@link FailoverPacer} decides when. */
public final class FailoverDraw {
  /** The kinds of faults that the pace times. */
  public static final List<FaultKind> KINDS =
      List.of(
          FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE, FaultKind.CLOCK, FaultKind.POWER);

  /** The first of these kinds that a test has isolates the minority. */
  public static final List<FaultKind> ISOLATING =
      List.of(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.KILL, FaultKind.POWER);

  private static final double AIM_CHANCE = 0.85;
  private static final double ONE_WAY_CHANCE = 0.15;
  private static final double VOTER_CRASH_CHANCE = 0.7;
  private static final double ELECTION_CRASH_CHANCE = 0.1;
  private static final double WHOLE_QUORUM_CHANCE = 0.85;
  private static final double MINORITY_CRASH_CHANCE = 0.08;
  private static final double PAUSE_CHANCE = 0.2;
  private static final double CLOCK_CHANCE = 0.6;
  private static final double CLOCK_BACK_CHANCE = 0.85;
  private static final long MIN_CLOCK_STEP_MILLIS = 10_000;

  /** Every so many recoveries, the nodes that have just acknowledged writes crash. */
  private static final int RECOVERIES_PER_CRASH = 8;

  private final Map<FaultKind, List<FaultShape>> shapes = new EnumMap<>(FaultKind.class);
  private final FaultLimits limits;
  private final Random random;
  private final FaultKind isolating;

  /** All nodes: the presumed leader, then the others by how long they have been connected. */
  private final List<String> nodes;

  private List<String> minority = List.of();
  private int recoveriesUntilCrash;

  FailoverDraw(FaultLimits limits, List<String> nodes, Random random) {
    limits.choices().forEach(choice -> shapes.put(choice.kind(), choice.shapes()));
    this.nodes = new ArrayList<>(nodes);
    this.limits = limits;
    this.random = random;
    isolating = ISOLATING.stream().filter(shapes::containsKey).findFirst().orElseThrow();
    recoveriesUntilCrash = 3 + random.nextInt(RECOVERIES_PER_CRASH / 2);
    Collections.shuffle(this.nodes, random);
  }

  /**
   * Whether the next recovery ends in a crash, whose loss a minority that is current would hide.
   */
  boolean isQuorumCrashDue() {
    return recoveriesUntilCrash <= 1;
  }

  /** Aims the next step at this node, instead of the one that has been connected for longest. */
  void presumeLeader(String node) {
    if (nodes.remove(node)) {
      nodes.addFirst(node);
    }
  }

  /** A step while the cluster acknowledges writes. A crash tests whether they are durable. */
  FailoverStep afterRecovery(boolean mayCrash, long failoverMillis) {
    List<String> quorum = majority();
    rotate(chance(AIM_CHANCE));
    Optional<Fault> crash = Optional.empty();
    boolean crashesQuorum = mayCrash && isQuorumCrashDue();
    recoveriesUntilCrash--;
    if (crashesQuorum) {
      recoveriesUntilCrash = RECOVERIES_PER_CRASH;
      crash = crash(FaultKind.POWER, quorum);
    } else if (mayCrash && chance(MINORITY_CRASH_CHANCE)) {
      crash = crash(FaultKind.KILL, minority);
    }
    return step(crash, crash.isEmpty(), failoverMillis);
  }

  /**
   * A step that interrupts an election. A crash tests whether the voters remember it.
   *
   * @param isJustWon whether the leader has probably just won, and no other node knows that yet
   */
  FailoverStep inElection(boolean isJustWon, boolean mayCrash, long failoverMillis) {
    rotate(chance(AIM_CHANCE));
    Optional<Fault> crash = Optional.empty();
    if (mayCrash && chance(isJustWon ? VOTER_CRASH_CHANCE : ELECTION_CRASH_CHANCE)) {
      crash =
          crash(
              random.nextBoolean() ? FaultKind.KILL : FaultKind.POWER,
              chance(WHOLE_QUORUM_CHANCE) ? majority() : List.of(oneOf(majority())));
    }
    return step(crash, crash.isEmpty(), failoverMillis);
  }

  /** A step that isolates the presumed leader, and neither crashes nor pauses a node besides. */
  FailoverStep inDuel(boolean hasRecovered, long failoverMillis) {
    rotate(true);
    recoveriesUntilCrash -= hasRecovered ? 1 : 0;
    return step(Optional.empty(), false, failoverMillis);
  }

  private List<String> majority() {
    return nodes.stream().filter(node -> !minority.contains(node)).sorted().toList();
  }

  /** Takes the next minority from the connected nodes, with or without the leader. */
  private void rotate(boolean isolatesLeader) {
    String leader = nodes.getFirst();
    List<String> candidates = new ArrayList<>(majority());
    Collections.shuffle(candidates, random);
    candidates.remove(leader);
    candidates.add(isolatesLeader ? 0 : candidates.size(), leader);
    boolean isSingle = hasOnlyShape(isolating, FaultTargets.ONE);
    minority = candidates.stream().limit(isSingle ? 1 : (nodes.size() - 1) / 2).sorted().toList();
    nodes.removeAll(minority);
    nodes.addAll(minority);
  }

  /**
   * @param mayVary whether the cut may be one-way, and the minority paused behind it
   */
  private FailoverStep step(Optional<Fault> crash, boolean mayVary, long failoverMillis) {
    CutDirection direction = direction(mayVary && chance(ONE_WAY_CHANCE));
    List<StepFault> faults = new ArrayList<>();
    Fault isolation =
        isolating == FaultKind.PARTITION ? partition(direction) : stop(isolating, minority);
    faults.add(new StepFault(isolation, StepFault.WHOLE_STEP));
    crash.ifPresent(it -> faults.add(new StepFault(it, 0)));
    boolean hitsMinority =
        crash.filter(it -> !Collections.disjoint(it.nodes(), minority)).isPresent();
    if (shapes.containsKey(FaultKind.CLOCK) && !hitsMinority && chance(CLOCK_CHANCE)) {
      // A clock must be set before its node is stopped.
      faults.add(
          isolating == FaultKind.PARTITION ? faults.size() : 0,
          new StepFault(clockStep(failoverMillis), StepFault.WHOLE_STEP));
    }
    if (mayVary
        && isolating == FaultKind.PARTITION
        && shapes.containsKey(FaultKind.PAUSE)
        && chance(PAUSE_CHANCE)) {
      List<String> paused = minority.stream().limit(limits.maxDown(FaultKind.PAUSE)).toList();
      faults.add(new StepFault(stop(FaultKind.PAUSE, paused), StepFault.WHOLE_STEP));
    }
    return new FailoverStep(minority, direction != CutDirection.SYMMETRIC, faults);
  }

  private CutDirection direction(boolean prefersOneWay) {
    List<CutDirection> allowed =
        shapes.get(isolating).stream().map(FaultShape::direction).distinct().toList();
    List<CutDirection> preferred =
        allowed.stream().filter(it -> (it != CutDirection.SYMMETRIC) == prefersOneWay).toList();
    return oneOf(preferred.isEmpty() ? allowed : preferred);
  }

  private Fault partition(CutDirection direction) {
    String shape = (minority.size() == 1 ? PartitionShape.ONE : PartitionShape.MAJORITY).label();
    String name = direction == CutDirection.SYMMETRIC ? shape : shape + ", " + direction.label();
    return PartitionFault.splitGroups(name, direction, minority, majority(), random).held();
  }

  /** Crashes as many of these nodes as the test allows, by the preferred kind if it has that. */
  private Optional<Fault> crash(FaultKind preferred, List<String> wanted) {
    FaultKind other = preferred == FaultKind.KILL ? FaultKind.POWER : FaultKind.KILL;
    FaultKind kind = shapes.containsKey(preferred) ? preferred : other;
    List<String> victims =
        (limits.sparesMajority() ? minority : wanted)
            .stream()
                .filter(node -> isolating == FaultKind.PARTITION || !minority.contains(node))
                .toList();
    boolean isAtLimit = kind == isolating && minority.size() >= limits.maxDown(kind);
    if (!shapes.containsKey(kind) || victims.isEmpty() || isAtLimit) {
      return Optional.empty();
    }
    boolean isSingle =
        shapes.get(kind).stream()
            .map(FaultShape::name)
            .allMatch(
                shape ->
                    kind.traits().sparesMajority(shape)
                        || shape.equals(FaultTargets.PRIMARIES.label()));
    return Optional.of(stop(kind, isSingle ? List.of(oneOf(victims)) : victims));
  }

  private Fault stop(FaultKind kind, List<String> victims) {
    FaultTargets group =
        2 * victims.size() > nodes.size() ? FaultTargets.MAJORITY : FaultTargets.MINORITY;
    String shape = (victims.size() == 1 ? FaultTargets.ONE : group).label();
    return switch (kind) {
      case PAUSE -> new PauseFault(shape, victims);
      case KILL -> new KillFault(shape, victims);
      default -> new PowerFault(shape, victims, powerLoss(), "");
    };
  }

  /** Only a test that names nothing but kinds of loss, as {@code power:torn}, gets those. */
  private PowerLoss powerLoss() {
    List<String> names = shapes.get(FaultKind.POWER).stream().map(FaultShape::name).toList();
    return NamedOption.labels(PowerLoss.class).containsAll(names)
        ? NamedOption.of(PowerLoss.class, "power shape", oneOf(names))
        : PowerLoss.UNFORCED;
  }

  /** A step back makes a lease that the wall clock measures outlast the failover. */
  private Fault clockStep(long failoverMillis) {
    List<FaultShape> allowed = shapes.get(FaultKind.CLOCK);
    boolean namesShapes = !allowed.equals(NemesisChoice.of(FaultKind.CLOCK, List.of()).shapes());
    if (namesShapes && !allowed.contains(new FaultShape(ClockShape.JUMP.label()))) {
      return FaultKind.CLOCK.traits().draw(oneOf(allowed), minority, List.of(), random);
    }
    long millis = Math.max(MIN_CLOCK_STEP_MILLIS, 4 * failoverMillis);
    ClockSetting setting = ClockSetting.bump(chance(CLOCK_BACK_CHANCE) ? -millis : millis);
    SortedMap<String, ClockSetting> settings = new TreeMap<>();
    minority.forEach(node -> settings.put(node, setting));
    return new ClockSkewFault(ClockShape.JUMP.label(), settings);
  }

  private boolean hasOnlyShape(FaultKind kind, NamedOption shape) {
    return shapes.get(kind).stream().allMatch(it -> it.name().equals(shape.label()));
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
