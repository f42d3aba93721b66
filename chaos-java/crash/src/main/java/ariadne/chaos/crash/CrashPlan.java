package ariadne.chaos.crash;

import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.LossAllowance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * What a crash test does.
 *
 * @param runsOn whether the groups that have no judged state after that time still get one
 * @param maxStates after so many states of all workers, no new job starts
 * @param writes of the recorded run; if empty, a database writes until its files roll over
 * @param startSeconds how long a start or a command may take
 * @param share of the work that this machine does
 * @param minCoveragePercent of the groups of crash points, for a pass
 */
public record CrashPlan(
    String name,
    CrashProgram program,
    Contract contract,
    int seconds,
    boolean runsOn,
    OptionalInt maxStates,
    OptionalInt writes,
    int startSeconds,
    WorkShare share,
    double minCoveragePercent) {

  /** What is tested. */
  public sealed interface CrashProgram {}

  /**
   * A database.
   *
   * @param reopens whether its client has the operations {@code close} and {@code open}
   * @param allowsFastClock whether all its timers follow the lab's clock, at any rate
   * @param repair the command that is meant to run if it refuses to start; may be empty
   * @param maintenance a command for each of its maintenance tasks
   */
  public record DatabaseProgram(
      TestedProgram program,
      LabFactory labs,
      DatabaseConnector connector,
      int nodes,
      boolean reopens,
      boolean allowsFastClock,
      String repair,
      List<String> maintenance)
      implements CrashProgram {}

  /** Connects to the nodes of a lab, which do not run yet. */
  public interface DatabaseConnector {
    ClusterUnderTest connect(Lab lab) throws IOException;
  }

  /** Commands for a shell, which run in the data directory. */
  public record FileCommands(
      String setup, String run, String check, Map<String, String> environment)
      implements CrashProgram {}

  /**
   * One of several parts of the work. Items go to parts by their names, which do not depend on the
   * recording, so the parts need not talk to each other.
   *
   * @param index from 0
   */
  public record WorkShare(long index, long count) {

    boolean has(String item) {
      return new SplittableRandom(item.hashCode()).nextLong(Long.MAX_VALUE) % count == index;
    }
  }

  /**
   * The nodes of a cluster, which are also their directories in a state; none for a single node.
   */
  public List<String> clusterNodes() {
    return program instanceof DatabaseProgram database && database.nodes() > 1
        ? LabSettings.nodeNames(database.nodes())
        : List.of();
  }

  /** What a power loss of these nodes of a cluster, or of the single node, may take. */
  LossAllowance mayLose(List<String> nodes) {
    return contract.mayLose().forCut(Math.max(1, nodes.size()), Math.max(1, clusterNodes().size()));
  }

  boolean isOfDatabase() {
    return program instanceof DatabaseProgram;
  }

  CrashSubject open(Workspace workspace) throws IOException {
    long millis = TimeUnit.SECONDS.toMillis(startSeconds);
    return switch (program) {
      case DatabaseProgram database ->
          database.nodes() == 1
              ? new DatabaseSubject(database, workspace, millis)
              : new ClusterSubject(database, workspace, millis, contract);
      case FileCommands commands -> new CommandSubject(commands, workspace, millis);
    };
  }
}
