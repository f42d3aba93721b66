package ariadne.chaos.lab;

import static ariadne.command.BadInput.require;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fixed ports of nodes that expect to share one localhost, as {@code --ports} lists them.
 *
 * @param byNode the ports of n1, n2 and so on. Clients use the first port of each node
 */
public record LocalhostPorts(List<List<Integer>> byNode) {
  /** For nodes that listen where the lab tells them to. */
  public static final LocalhostPorts NONE = new LocalhostPorts(List.of());

  /** The highest port that a routing rule of Linux can match. */
  public static final int MAX_PORT = 65_534;

  /** Linux chooses a port from here on for a socket that names none. */
  public static final int FIRST_EPHEMERAL = 32_768;

  /** Parses a list such as {@code 8001,8002} or {@code 8001+9001,8002+9002}. */
  public static LocalhostPorts parse(String text) {
    String option = "--ports " + text + ": ";
    List<List<Integer>> byNode = new ArrayList<>();
    Set<Integer> seen = new HashSet<>();
    for (String entry : text.split(",", -1)) {
      List<Integer> ports = new ArrayList<>();
      for (String word : entry.split("\\+", -1)) {
        require(
            word.strip().matches("\\d{1,9}"),
            option + "expected each node's ports, such as 8001,8002 or 8001+9001,8002+9002");
        int port = Integer.parseInt(word.strip());
        require(port >= 1 && port <= MAX_PORT, option + "a port is 1 to " + MAX_PORT);
        require(seen.add(port), option + port + " is listed twice");
        ports.add(port);
      }
      byNode.add(List.copyOf(ports));
    }
    require(byNode.size() <= 9, option + "a lab has at most 9 nodes");
    return new LocalhostPorts(List.copyOf(byNode));
  }

  public boolean isEmpty() {
    return byNode.isEmpty();
  }

  public List<Integer> of(String node) {
    return byNode.get(Integer.parseInt(node.substring(1)) - 1);
  }

  /** The number of nodes in the list, or the given number if there is no list. */
  public int nodesOr(int otherwise) {
    return isEmpty() ? otherwise : byNode.size();
  }

  /** Rejects a number of nodes other than that of the list, or 1 for the first node alone. */
  public void requireNodes(int nodes) {
    require(
        nodes == 1 || nodes == nodesOr(nodes),
        "--nodes " + nodes + ": --ports " + this + " describes " + byNode.size() + " nodes");
  }

  @Override
  public String toString() {
    return byNode.stream()
        .map(ports -> ports.stream().map(String::valueOf).collect(Collectors.joining("+")))
        .collect(Collectors.joining(","));
  }
}
