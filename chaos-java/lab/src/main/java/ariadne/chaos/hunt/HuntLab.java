package ariadne.chaos.hunt;

import ariadne.chaos.replay.MinimalFaults;
import ariadne.faults.schedule.FaultPace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What a hunt needs of the lab. Threads call it at the same time, and may be interrupted. */
public interface HuntLab {
  /**
   * A cluster that is to be broken.
   *
   * @param workload a name, several with commas, or {@code any}
   * @param faults as {@code --nemesis} takes them
   * @param seed of its first round
   * @param rounds how many at most
   * @param store where its results go
   * @param startFactor how many times the usual time its nodes may take to start
   */
  record HuntedCluster(
      String workload,
      List<String> faults,
      FaultPace pace,
      ClusterRole role,
      long seed,
      int rounds,
      Path store,
      int startFactor) {
    public boolean isFailover() {
      return pace.isReactive();
    }

    public boolean isFullSpeed() {
      return role == ClusterRole.FULL_SPEED;
    }
  }

  /** Distinguishes clusters of the same pace. */
  enum ClusterRole {
    REGULAR,
    /** Short rounds without faults or a rate limit. */
    FULL_SPEED,
    /** One round of faults that have had no effect yet, or half of those of a failed such round. */
    COVERAGE,
    /** Failovers with the variables of {@code --failover-env}. */
    FAILOVER_ENV
  }

  /** Runs rounds until one is not valid. Returns the folder of the results. */
  Path run(HuntedCluster cluster) throws IOException, InterruptedException;

  /**
   * Looks for the fewest faults with which a test fails again as it did.
   *
   * @param directory of the test
   * @param finding the index of the failure to reproduce, among those of the test
   * @param output gets a program that repeats it
   * @param turns each of its tests waits for one
   * @return the lines of the faults, and how often it failed with them and without
   */
  MinimalFaults shrink(Path directory, int finding, Path output, ShrinkingTurns turns)
      throws IOException, InterruptedException;

  /** A test that shrinks is a cluster, too, and the machine carries only so many. */
  interface ShrinkingTurns {
    /** Waits until a test may run. */
    void begin() throws InterruptedException;

    /** It is over. */
    void end();
  }
}
