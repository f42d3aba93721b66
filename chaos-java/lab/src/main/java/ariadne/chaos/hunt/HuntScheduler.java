package ariadne.chaos.hunt;

import ariadne.chaos.hunt.HuntLab.HuntedCluster;
import ariadne.chaos.workload.Workloads;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultPace;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides the pace, faults and load of each cluster. Failovers come first, and get at least a third
 * of the clusters' time. In the rest, aimed sequences alternate with a survey of all faults, and
 * later with subsets of them. Not thread-safe.
 */
final class HuntScheduler {
  /** Clusters live for some minutes, so that their start costs little. */
  private static final int ROUNDS = 4;

  /** An aimed round takes about twice as long as another. */
  private static final int AIMED_ROUNDS = 2;

  /** Each cluster has so many seeds. */
  private static final long SEEDS = 1_000;

  /** The survey has so many faults for each kind; a disk can fail in five ways. */
  private static final int SURVEY_FAULTS_PER_KIND = 4;

  /** About how long a fault of the survey takes, with the quiet time after it. */
  private static final int SURVEY_FAULT_SECONDS = 6;

  /** The third cluster without failovers runs at full speed, and then every eighth. */
  private static final int FULL_SPEED_OFFSET = 2;

  private static final int FULL_SPEED_PERIOD = 8;

  private final Hunt.HuntPlan plan;
  private final HuntRecord record;
  private final LongSupplier clockNanos;
  private final HuntDraw draw;
  private final RoundLoads loads;
  private final Map<HuntedCluster, Long> runningSince = new HashMap<>();
  private int failoverClusters;
  private int otherClusters;
  private boolean isAimedTurn = true;

  /** Twice the time of the finished failover clusters, minus that of the other finished ones. */
  private long creditNanos;

  private final int surveyRounds;
  private int surveyedRounds;

  private record ClusterRecipe(
      FaultPace pace, List<String> faults, int maxRounds, boolean isFullSpeed) {}

  HuntScheduler(Hunt.HuntPlan plan, HuntRecord record, LongSupplier clockNanos) {
    this.plan = plan;
    this.record = record;
    this.clockNanos = clockNanos;
    this.draw = new HuntDraw(plan.faults());
    this.loads = new RoundLoads(plan);
    this.surveyRounds =
        Math.ceilDiv(
            SURVEY_FAULTS_PER_KIND * Math.min(5, plan.faults().size()),
            Math.max(1, plan.seconds() / SURVEY_FAULT_SECONDS));
  }

  boolean hasSurveyed() {
    return surveyedRounds >= surveyRounds;
  }

  /**
   * Plans a cluster, which counts as running until {@link #ended}.
   *
   * @param planned the workloads that running clusters are about to use
   */
  HuntedCluster next(
      long number, long leftSeconds, List<String> planned, Path store, int startFactor) {
    long seed = plan.seed() + (number * plan.parts() + plan.part() - 1) * SEEDS;
    ClusterRecipe recipe =
        isFailoverDue(leftSeconds)
            ? new ClusterRecipe(FaultPace.FAILOVER, plan.variety().failoverFaults(), ROUNDS, false)
            : other(new Random(seed));
    // Corruption stays on the disk, so such a cluster has one round and loses no second disk.
    boolean corrupts = !without(FaultKind.CORRUPTION, recipe.faults()).equals(recipe.faults());
    int rounds = corrupts ? 1 : Math.clamp(leftSeconds / plan.seconds(), 1, recipe.maxRounds());
    List<String> order =
        recipe.pace() == FaultPace.FAILOVER
            ? loads.failover(failoverClusters++)
            : recipe.isFullSpeed()
                ? loads.fullSpeed(otherClusters / FULL_SPEED_PERIOD)
                : loads.regular(record, planned, rounds);
    HuntedCluster cluster =
        new HuntedCluster(
            order.stream().allMatch(order.getFirst()::equals)
                ? order.getFirst()
                : Workloads.EACH + String.join(",", order),
            corrupts ? without(FaultKind.MEMBERSHIP, recipe.faults()) : recipe.faults(),
            recipe.pace(),
            recipe.isFullSpeed(),
            recipe.pace() == FaultPace.SERIAL
                ? seed - seed % FaultPace.SERIAL_SEEDS + surveyedRounds
                : seed,
            rounds,
            store,
            startFactor);
    runningSince.put(cluster, clockNanos.getAsLong());
    return cluster;
  }

  void ended(HuntedCluster cluster, int finishedRounds) {
    long nanos = clockNanos.getAsLong() - runningSince.remove(cluster);
    if (cluster.pace() != FaultPace.FAILOVER) {
      creditNanos -= nanos;
    } else if (finishedRounds > 0) {
      creditNanos += 2 * nanos;
    } else { // A database that can't run at this pace must still get the others.
      creditNanos = Math.max(0, creditNanos) + 2 * Math.max(nanos, roundNanos(ROUNDS));
    }
    surveyedRounds += cluster.pace() == FaultPace.SERIAL ? Math.max(1, finishedRounds) : 0;
  }

  /** Whether one more cluster of another pace could leave failovers with less than a third. */
  private boolean isFailoverDue(long leftSeconds) {
    long leftNanos = TimeUnit.SECONDS.toNanos(Math.max(1, leftSeconds));
    long otherNanos = roundNanos(ROUNDS) * 3 / 2; // With its start and its recoveries.
    long credit = creditNanos;
    for (var running : runningSince.entrySet()) {
      boolean isFailover = running.getKey().pace() == FaultPace.FAILOVER;
      long age = clockNanos.getAsLong() - running.getValue();
      long expected = isFailover ? roundNanos(running.getKey().rounds()) : otherNanos;
      credit += (isFailover ? 2 : -1) * Math.clamp(expected, age, age + leftNanos);
    }
    return !plan.variety().failoverFaults().isEmpty() && credit < Math.min(otherNanos, leftNanos);
  }

  private long roundNanos(long rounds) {
    return TimeUnit.SECONDS.toNanos(rounds * plan.seconds());
  }

  private ClusterRecipe other(Random random) {
    if (otherClusters++ % FULL_SPEED_PERIOD == FULL_SPEED_OFFSET && plan.variety().fullSpeed()) {
      return new ClusterRecipe(FaultPace.DENSE, List.of(), ROUNDS, true);
    }
    boolean isAimed = isAimedTurn && draw.canAim();
    isAimedTurn = !isAimed;
    if (isAimed) {
      return new ClusterRecipe(FaultPace.AIMED, draw.aimed(random), AIMED_ROUNDS, false);
    }
    boolean isSurveying =
        runningSince.keySet().stream().anyMatch(it -> it.pace() == FaultPace.SERIAL);
    if (!hasSurveyed() && !isSurveying) {
      List<String> faults = without(FaultKind.CORRUPTION, plan.faults());
      return new ClusterRecipe(
          FaultPace.SERIAL,
          faults.isEmpty() ? plan.faults() : faults,
          Math.min(ROUNDS, surveyRounds - surveyedRounds),
          false);
    }
    List<String> missing = isSurveying ? List.of() : record.coverage().missing();
    HuntDraw.Choice choice = draw.draw(random, record.causes(), missing, record.regularFaults());
    return new ClusterRecipe(
        FaultPace.DENSE, choice.faults(), Math.min(ROUNDS, choice.maxRounds()), false);
  }

  private static List<String> without(FaultKind kind, List<String> faults) {
    return faults.stream().filter(it -> !FaultCoverage.kind(it).equals(kind.label())).toList();
  }
}
