package ariadne.chaos.crash;

import java.io.IOException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Shares the time among kinds of jobs, so that a short test has some of each. Within a lane, the
 * jobs of the lowest tier take turns. A long test first completes its coverage, since the other
 * jobs could take hours.
 */
final class JobLanes {
  /** Jobs of this tier and below give groups their first state. No group gets a second before. */
  static final int SURVEY = -1;

  /** Jobs of this tier and above only try more of what has been tried. */
  static final int REPETITION = 4;

  /** After this time, only jobs that add coverage run, until none is left. */
  static final long SAMPLING_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** A kind of job, and its share of the time. */
  enum JobLane {
    /** Of a cluster. They are few, and are what replication adds to the crashes of one node. */
    ELECTIONS(150),
    /** The first state of each group of the runs without faults. */
    FIRST_STATES(90),
    /** Kills, and power losses that drop all unsynced data. */
    CRASHES(16),
    /** Power losses that keep some of it; there are many for each moment. */
    PARTIAL_CRASHES(18),
    FAILED_CALLS(30),
    RECOVERIES(18),
    FAILED_CALLS_IN_RECOVERIES(12),
    /** Failures here do not fail the test. */
    NOTES(6);

    private final int share;

    JobLane(int share) {
      this.share = share;
    }
  }

  private record QueuedJob(
      JobLane lane, int tier, long turn, boolean addsCoverage, ExplorerJob job) {}

  private final Map<JobLane, TreeSet<QueuedJob>> queues = new EnumMap<>(JobLane.class);
  private final Map<JobLane, Double> spent = new EnumMap<>(JobLane.class);
  private final LongSupplier nanoClock;
  private final long beganNanos;
  private final boolean isCluster;
  private long turns;

  JobLanes(LongSupplier nanoClock, boolean isCluster) {
    this.isCluster = isCluster;
    this.nanoClock = nanoClock;
    beganNanos = nanoClock.getAsLong();
  }

  /**
   * @param addsCoverage whether it tries a group of moments or calls for the first time
   */
  void add(JobLane lane, int tier, boolean addsCoverage, ExplorerJob job) {
    queues
        .computeIfAbsent(
            lane,
            it ->
                new TreeSet<>(
                    Comparator.comparingInt(QueuedJob::tier).thenComparingLong(QueuedJob::turn)))
        .add(new QueuedJob(lane, tier, turns++, addsCoverage, job));
  }

  private boolean isSurveying() {
    return queues.values().stream().anyMatch(it -> !it.isEmpty() && it.first().tier <= SURVEY);
  }

  /** A cluster's survey must not wait for all elections, and leaves failed calls about a sixth. */
  private double price(QueuedJob job) {
    if (job.tier >= REPETITION) {
      return 4;
    } else if (isCluster && job.tier <= SURVEY) {
      return 0.2;
    }
    return isCluster && job.lane == JobLane.FAILED_CALLS && isSurveying() ? 0.3 : 1;
  }

  /** Takes one step of the job whose turn it is. Returns false if all jobs are done. */
  boolean step() throws IOException, InterruptedException {
    boolean isLong = nanoClock.getAsLong() - beganNanos > SAMPLING_NANOS;
    if (isSurveying()) {
      return step(job ->
          job.tier <= SURVEY || job.lane == JobLane.ELECTIONS || job.lane == JobLane.FAILED_CALLS);
    }
    return (isLong && step(QueuedJob::addsCoverage)) || step(job -> true);
  }

  /** The same with only those jobs that give groups their first state. */
  boolean survey() throws IOException, InterruptedException {
    return step(job -> job.tier <= SURVEY);
  }

  private boolean step(Predicate<QueuedJob> mayRun) throws IOException, InterruptedException {
    Optional<JobLane> next =
        queues.keySet().stream()
            .filter(lane -> queues.get(lane).stream().anyMatch(mayRun))
            .min(Comparator.comparingDouble(lane -> spent.getOrDefault(lane, 0.0)));
    if (next.isEmpty()) {
      return false;
    }
    JobLane lane = next.get();
    QueuedJob queued = queues.get(lane).stream().filter(mayRun).findFirst().orElseThrow();
    queues.get(lane).remove(queued);
    long began = nanoClock.getAsLong();
    if (queued.job.step()) {
      add(lane, queued.tier, queued.addsCoverage, queued.job);
    }

    spent.merge(lane, (nanoClock.getAsLong() - began) * price(queued) / lane.share, Double::sum);
    return true;
  }
}
