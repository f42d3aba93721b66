package ariadne.chaos.maelstrom;

import ariadne.command.BadInput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Which neighbours the nodes of the workload broadcast are told to have. */
final class Topology {
  private static final List<String> NAMES =
      List.of("line", "grid", "tree", "tree2", "tree3", "tree4", "total");

  private Topology() {}

  /**
   * The neighbours of each node.
   *
   * @throws BadInput if no topology has that name
   */
  static Map<String, List<String>> of(String topology, List<String> nodes) {
    Map<String, List<String>> neighbours = new LinkedHashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      List<String> own = new ArrayList<>();
      for (int j = 0; j < nodes.size(); j++) {
        if (areLinked(topology, Math.min(i, j), Math.max(i, j), nodes.size()) && i != j) {
          own.add(nodes.get(j));
        }
      }
      neighbours.put(nodes.get(i), own);
    }
    return neighbours;
  }

  private static boolean areLinked(String topology, int low, int high, int nodes) {
    int width = (int) Math.ceil(Math.sqrt(nodes));
    return switch (topology) {
      case "line" -> high == low + 1;
      case "grid" -> high == low + width || high == low + 1 && high % width != 0;
      case "tree", "tree2" -> low == (high - 1) / 2;
      case "tree3" -> low == (high - 1) / 3;
      case "tree4" -> low == (high - 1) / 4;
      case "total" -> true;
      default -> throw BadInput.unknown("topology", topology, NAMES);
    };
  }
}
