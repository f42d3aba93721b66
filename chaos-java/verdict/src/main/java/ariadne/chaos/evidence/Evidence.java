package ariadne.chaos.evidence;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a verdict rests on.
 *
 * @param faults in the order in which they ended
 * @param runs the processes of all nodes, each node's in the order of their starts
 * @param loggedCrashes for each node, the first log line that the pattern {@code crash} matches
 * @param unsynced what the nodes had not synced at each power cut
 * @param obstacles those that the other components do not show; empty in the files of earlier
 *     releases
 * @param quorums in the order of time; empty in the files of earlier releases
 * @param followsFaults whether an earlier round had faults; empty in the files of earlier releases
 */
public record Evidence(
    List<String> nodes,
    List<InjectedFault> faults,
    List<NodeRun> runs,
    List<LoggedCrash> loggedCrashes,
    RecoveryEvidence recovery,
    HistoryEvidence history,
    List<UnsyncedFile> unsynced,
    Availability availability,
    HostState host,
    Optional<List<Obstacle>> obstacles,
    Optional<List<QuorumTrial>> quorums,
    Optional<Boolean> followsFaults) {

  /**
   * A log line that the target declares to be a crash.
   *
   * @param nanos by when it had been written; empty if the lab has no record of that
   */
  public record LoggedCrash(String node, String line, Optional<Long> nanos) {

    public LoggedCrash(String node, String line) {
      this(node, line, Optional.empty());
    }
  }

  /**
   * How available the database was.
   *
   * @param tooLow whether so few operations succeeded that correct answers prove nothing
   * @param shareWithQuorum of the time with an undisturbed majority; empty if there was none
   * @param longestSilence a description of it; empty if none was long
   * @param requests empty in the files of earlier releases
   * @param doubtfulShare by which the share may be too low; empty in the files of earlier releases
   */
  public record Availability(
      boolean tooLow,
      Optional<Double> shareWithQuorum,
      String longestSilence,
      Optional<RequestTally> requests,
      Optional<Double> doubtfulShare) {
    /** For a part of a test, which says nothing about the availability of the whole. */
    public static final Availability UNMEASURED = new Availability(false, Optional.empty(), "");

    public Availability(boolean tooLow, Optional<Double> shareWithQuorum, String longestSilence) {
      this(tooLow, shareWithQuorum, longestSilence, Optional.empty(), Optional.empty());
    }

    /** Whether the share may have reached this percentage, as far as the requests can tell. */
    public boolean mayReach(BigDecimal percent) {
      double doubt = doubtfulShare.orElse(0.0);
      return doubt > 0 && 100 * (shareWithQuorum.orElseThrow() + doubt) >= percent.doubleValue();
    }

    /** The figure that {@code --served} judges, rounded down to one decimal. */
    public Optional<BigDecimal> percentWithQuorum() {
      return shareWithQuorum.map(share ->
          BigDecimal.valueOf(share)
              .movePointRight(2)
              .setScale(1, RoundingMode.FLOOR)
              .stripTrailingZeros());
    }
  }

  /** How many of the clients' requests succeeded. */
  public record RequestTally(long ok, long total) {}

  public Evidence with(Obstacle obstacle) {
    List<Obstacle> all = new ArrayList<>(obstacles.orElse(List.of()));
    all.add(obstacle);
    return new Evidence(
        nodes,
        faults,
        runs,
        loggedCrashes,
        recovery,
        history,
        unsynced,
        availability,
        host,
        Optional.of(all),
        quorums,
        followsFaults);
  }

  /** The processes of one node, in the order of their starts. */
  public List<NodeRun> runsOf(String node) {
    return runs.stream().filter(run -> run.node().equals(node)).toList();
  }

  /** The last process of a node that had started by this time. */
  public Optional<NodeRun> runAt(String node, long nanos) {
    return runsOf(node).reversed().stream().filter(run -> run.startNanos() <= nanos).findFirst();
  }

  /** When a node last acknowledged a write. */
  public Optional<Long> lastWorkedNanos(String node) {
    return runsOf(node).stream().flatMap(run -> run.lastWorkedNanos().stream()).max(Long::compare);
  }
}
