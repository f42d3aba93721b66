package ariadne.cli;

import ariadne.command.Main;
import ariadne.server.HistoryReplication;
import ariadne.server.NodeHealth;
import ariadne.wire.ClientResponse.StatusReport;
import ariadne.wire.MemberRole;
import ariadne.wire.StatusField;
import ariadne.wire.StorageStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The status and health of each node, and whether a quorum responds. */
final class ClusterStatus {
  private static final int HASH_CHARS = 12;

  private final Map<String, String> addresses;
  private final Map<String, StatusReport> states;
  private final HistoryReplication history;
  private final boolean scrubbed;

  /** Asks all nodes, and blocks until each has responded or timed out. */
  ClusterStatus(ClusterSession session) {
    this(session, session.nodeStates(), true);
  }

  /**
   * @param scrubbed false while the command waits for a node to verify its history
   */
  ClusterStatus(ClusterSession session, Map<String, StatusReport> states, boolean scrubbed) {
    addresses = session.nodes();
    this.states = states;
    this.scrubbed = scrubbed;
    history = new HistoryReplication(states);
  }

  boolean isHealthy() {
    return states.values().stream().map(NodeHealth::of).allMatch(NodeHealth::isHealthy);
  }

  boolean isHistoryCopied() {
    return scrubbed && isHealthy() && history.isComplete();
  }

  /** Returns exit code 1 when a node does not respond. */
  int print(ResultPrinter output) {
    int unreachable = (int) states.values().stream().filter(StatusReport::isEmpty).count();
    boolean hasMajority = 2 * (states.size() - unreachable) > states.size();
    if (output.json()) {
      List<Map<String, Object>> nodes = new ArrayList<>();
      states.forEach((name, state) -> nodes.add(fields(name, addresses.get(name), state)));
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("nodes", nodes);
      if (!history.summary().isEmpty()) {
        fields.put("historyCopied", isHistoryCopied());
      }
      fields.put("majority", hasMajority);
      fields.put("healthy", isHealthy());
      output.printJson(fields);
    } else {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("node", "address", "role", "height", "ballot", "tip", "keys", "healthy"));
      states.forEach((name, state) -> rows.add(row(name, addresses.get(name), state)));
      output.printTable(rows);
      history.summary().forEach(output.out()::println);
      states.forEach((name, state) ->
          remarks(name, state).forEach(line -> output.out().println(name + ": " + line)));
      if (unreachable > 0) {
        output
            .out()
            .printf(
                "%d of %d nodes %s not answer: %s%n",
                unreachable,
                states.size(),
                unreachable == 1 ? "does" : "do",
                hasMajority
                    ? "the others form a quorum"
                    : "no quorum, so the cluster is unavailable");
      }
    }
    return unreachable == 0 ? Main.DONE : Main.NOT_DONE;
  }

  private List<String> remarks(String name, StatusReport state) {
    if (state.isEmpty()) {
      return List.of();
    }
    List<String> remarks = new ArrayList<>(NodeHealth.of(state).problems());
    if (!state.get(StatusField.WARNING).isEmpty()) {
      remarks.add(state.get(StatusField.WARNING));
    }
    remarks.addAll(history.remarks(name));
    return remarks;
  }

  private static List<String> row(String name, String address, StatusReport state) {
    return state.isEmpty()
        ? List.of(name, address, "does not answer")
        : List.of(
            name,
            address,
            role(state),
            state.get(StatusField.APPLIED).toString(),
            state.get(StatusField.PROMISED).toString(),
            state.get(StatusField.TIP_HASH).substring(0, HASH_CHARS),
            state.get(StatusField.KEYS).toString(),
            NodeHealth.of(state).isHealthy() ? "yes" : "no");
  }

  private static String role(StatusReport state) {
    MemberRole role = state.get(StatusField.ROLE);
    if (role != MemberRole.MEMBER) {
      return role.word();
    }
    return state.isLeader() ? "leader" : "follower";
  }

  private Map<String, Object> fields(String name, String address, StatusReport state) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("address", address);
    fields.put("answers", !state.isEmpty());
    NodeHealth health = NodeHealth.of(state);
    if (!state.isEmpty()) {
      fields.put("role", role(state));
      fields.put("height", state.get(StatusField.APPLIED));
      fields.put("ballot", state.get(StatusField.PROMISED).toString());
      fields.put("tipHash", state.get(StatusField.TIP_HASH));
      fields.put("stateHash", state.get(StatusField.STATE_HASH));
      fields.put("keys", state.get(StatusField.KEYS));
      fields.put("warning", state.get(StatusField.WARNING));
      fields.put("follows", health.leader());
      fields.put("votes", health.isVoting());
      fields.put("alarm", health.alarm());
      fields.put("problems", health.problems());
    }
    if (state.has(StatusField.LOG_START)) {
      fields.put("history", history.of(name).stored().toString());
      StorageStatus.of(state)
          .ifPresent(storage -> fields.put("historyVerified", storage.verified().toString()));
      fields.put("historyPending", history.pending(name).toString());
      fields.put("onlyCopy", history.onlyCopy(name).toString());
    }
    fields.put("healthy", health.isHealthy());
    return fields;
  }
}
