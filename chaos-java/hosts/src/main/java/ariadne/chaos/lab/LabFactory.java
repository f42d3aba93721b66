package ariadne.chaos.lab;

import java.nio.file.Path;
import java.util.List;

/**
 * Opens the lab that was chosen for a test.
 *
 * @param name the name that {@code --lab} takes
 * @param reason why this lab was chosen, a phrase for the user
 */
public record LabFactory(String name, String reason, LabOpener opener) {

  @FunctionalInterface
  public interface LabOpener {
    /**
     * Opens a lab and starts no node.
     *
     * @param clusterId for nodes that the lab formats; deployed nodes have one already
     * @param directory gets one directory per node
     * @param snapshotBlocks how many blocks a node applies between two snapshots; 0 for its default
     */
    Lab open(List<String> nodes, String clusterId, Path directory, int snapshotBlocks);

    /** What so many nodes are called. */
    default List<String> names(int nodes) {
      return LabSettings.nodeNames(nodes);
    }
  }
}
