package ariadne.chaos.maelstrom;

import ariadne.chaos.cluster.ClusterListener;
import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabFactory;
import ariadne.chaos.plan.Target.MaelstromTarget;
import ariadne.chaos.plan.TestSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Runs a program written for Maelstrom. */
public record MaelstromProgram(MaelstromTarget target) {

  /**
   * The lab that runs it.
   *
   * @param workload as the command line has it
   */
  public LabFactory lab(String workload, long seed) {
    Latency latency = Latency.of(target.latencyMillis(), target.latencyDistribution());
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
                target.command(),
                directory.toAbsolutePath(),
                latency,
                hasTopology ? Topology.of(target.topology(), nodes) : Map.of(),
                seed);
          }

          @Override
          public List<String> names(int nodes) {
            return MaelstromProgram.names(target.firstNode() == 0, nodes);
          }
        });
  }

  /** The names of so many nodes. */
  public static List<String> names(boolean fromZero, int nodes) {
    int first = fromZero ? 0 : 1;
    return IntStream.range(first, first + nodes).mapToObj(i -> "n" + i).toList();
  }

  /** As {@link ClusterUnderTest.Connector}. */
  public ClusterUnderTest connect(Lab lab, TestSpec plan, ClusterListener eventListener) {
    return new MaelstromCluster((MaelstromLab) lab, plan.program().answerMillis(), eventListener);
  }
}
