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
    return switch (topology) {
      case "line" -> grid(nodes, nodes.size());
      case "grid" -> grid(nodes, (int) Math.ceil(Math.sqrt(nodes.size())));
      case "tree", "tree2" -> tree(nodes, 2);
      case "tree3" -> tree(nodes, 3);
      case "tree4" -> tree(nodes, 4);
      case "total" -> total(nodes);
      default -> throw BadInput.unknown("topology", topology, NAMES);
    };
  }

  private static Map<String, List<String>> grid(List<String> nodes, int width) {
    Map<String, List<String>> neighbours = none(nodes);
    for (int i = 0; i < nodes.size(); i++) {
      if (i % width < width - 1 && i + 1 < nodes.size()) {
        connect(neighbours, nodes.get(i), nodes.get(i + 1));
      }
      if (i + width < nodes.size()) {
        connect(neighbours, nodes.get(i), nodes.get(i + width));
      }
    }
    return neighbours;
  }

  private static Map<String, List<String>> tree(List<String> nodes, int children) {
    Map<String, List<String>> neighbours = none(nodes);
    for (int i = 1; i < nodes.size(); i++) {
      connect(neighbours, nodes.get((i - 1) / children), nodes.get(i));
    }
    return neighbours;
  }

  private static Map<String, List<String>> total(List<String> nodes) {
    Map<String, List<String>> neighbours = none(nodes);
    neighbours.forEach((node, others) -> others.addAll(nodes));
    neighbours.forEach((node, others) -> others.remove(node));
    return neighbours;
  }

  private static Map<String, List<String>> none(List<String> nodes) {
    Map<String, List<String>> neighbours = new LinkedHashMap<>();
    nodes.forEach(node -> neighbours.put(node, new ArrayList<>()));
    return neighbours;
  }

  private static void connect(Map<String, List<String>> neighbours, String a, String b) {
    neighbours.get(a).add(b);
    neighbours.get(b).add(a);
  }
}
