package ariadne.chaos.maelstrom;

import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.plan.TestSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A program written for Maelstrom, and its network.
 *
 * @param command of one node
 * @param firstNode the number of the first node: its name is n0 or n1
 * @param latencyMillis how long a message between nodes takes on average
 * @param latencyDistribution {@code constant}, {@code uniform} or {@code exponential}
 * @param topology which neighbours the nodes get in the workload {@code broadcast}
 */
public record MaelstromProgram(
    List<String> command,
    int firstNode,
    double latencyMillis,
    String latencyDistribution,
    String topology) {

  /**
   * The lab that runs it.
   *
   * @param workload as the command line has it
   */
  public LabFactory lab(String workload, long seed) {
    Latency latency = new Latency(latencyMillis, Latency.Distribution.of(latencyDistribution));
    boolean hasTopology = workload.equals(MaelstromWorkload.BROADCAST.workload());
    return new LabFactory(
        "maelstrom",
        "programs with pipes; the lab carries their messages",
        new LabFactory.LabOpener() {
          @Override
          public Lab open(
              List<String> nodes, String clusterId, Path directory, int snapshotBlocks) {
            return new MaelstromLab(
                nodes,
                command,
                directory.toAbsolutePath(),
                latency,
                hasTopology ? Topology.of(topology, nodes) : Map.of(),
                seed);
          }

          @Override
          public List<String> names(int nodes) {
            return MaelstromProgram.names(firstNode == 0, nodes);
          }
        });
  }

  /** The names of so many nodes. */
  public static List<String> names(boolean fromZero, int nodes) {
    int first = fromZero ? 0 : 1;
    return IntStream.range(first, first + nodes).mapToObj(i -> "n" + i).toList();
  }

  /** As {@link ClusterUnderTest.Connector}. */
  public ClusterUnderTest connect(Lab lab, TestSpec plan, Consumer<String> eventListener) {
    return new MaelstromCluster(
        (MaelstromLab) lab, plan.program().answerMillis(), plan.concurrency(), eventListener);
  }
}
