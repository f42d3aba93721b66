package ariadne.faults.steps;

import ariadne.faults.kinds.FaultWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the roles that a step names, such as {@code minority}, to nodes.
 *
 * @param order the leader, then {@code follower1}, {@code follower2} and so on
 * @param candidate the node whose message ended the latest step that waited for a turn
 */
record StepRoles(List<String> order, String candidate) {
  static final String NAMES =
      "leader, follower1, follower2 and so on, followers, minority, majority, quorum, pivot,"
          + " candidate, each and all";

  /** A step with this role is repeated for every node before it is played. */
  static final String EACH = "each";

  StepRoles {
    order = List.copyOf(order);
  }

  /** The roles before anything is known about the nodes. */
  static StepRoles of(List<String> nodes) {
    return new StepRoles(nodes, nodes.getLast());
  }

  /**
   * The nodes of a role; empty if the word is no role.
   *
   * @throws IllegalArgumentException if the cluster is too small to have it
   */
  Optional<List<String>> nodesOf(String word) {
    int size = order.size();
    int minority = (size - 1) / 2;
    int quorum = size / 2 + 1;
    List<String> nodes =
        switch (word) {
          case "leader", EACH -> order.subList(0, 1);
          case "followers" -> order.subList(1, size);
          case "minority" -> order.subList(0, minority);
          case "majority" -> order.subList(minority, size);
          case "quorum" -> order.subList(0, quorum);
          case "pivot" -> order.subList(minority, quorum);
          case "candidate" -> List.of(candidate);
          case "all" -> order;
          default ->
              FaultWords.isRole(word)
                  ? order.stream().skip(word.charAt(word.length() - 1) - '0').limit(1).toList()
                  : null;
        };
    if (nodes != null && nodes.isEmpty()) {
      throw new IllegalArgumentException("there is no " + word + " of " + size + " nodes");
    }
    return Optional.ofNullable(nodes);
  }

  /** The role that means only this node. */
  String roleOf(String node) {
    return order.indexOf(node) == 0 ? "leader" : "follower" + order.indexOf(node);
  }

  /**
   * Assigns the roles anew. Isolated nodes come last, so that one {@code minority} after another
   * leaves quorums that share as few nodes as possible.
   *
   * @param leader the presumed one; empty to take the node that has been connected for longest
   */
  StepRoles next(Optional<String> leader, List<String> isolated) {
    List<String> next = new ArrayList<>(order);
    next.removeAll(isolated);
    order.stream().filter(isolated::contains).forEach(next::add);
    leader.filter(next::remove).ifPresent(next::addFirst);
    return new StepRoles(next, candidate);
  }

  StepRoles withCandidate(String node) {
    return new StepRoles(order, node);
  }
}
