package ariadne.etcd;

import ariadne.etcd.api.EtcdApi.AlarmType;
import ariadne.server.NodeHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the front end needs to know of a node, from its status.
 *
 * @param id of the node in the chain
 * @param role member, learner, joining or removed
 * @param leader id of the member that it follows; 0 for none
 * @param epoch how often the members have changed
 * @param term grows with each leader
 * @param revision of the keys that it has applied
 * @param clientUrls where it serves clients
 * @param alarms why it is restricted
 */
record NodeStatus(
    int id,
    String name,
    String role,
    int leader,
    int epoch,
    long term,
    long revision,
    long decided,
    long applied,
    long usedBytes,
    long quotaBytes,
    long keys,
    long pendingWrites,
    List<String> clientUrls,
    List<AlarmType> alarms,
    NodeHealth health) {
  /** Of a node that does not answer. */
  static final NodeStatus UNKNOWN = of(Map.of());

  private static final int ROUND_BITS = 32;

  static NodeStatus of(Map<String, String> status) {
    List<AlarmType> alarms = new ArrayList<>();
    if (status.getOrDefault("full", "no").equals("yes")) {
      alarms.add(AlarmType.NOSPACE);
    }
    NodeHealth health = NodeHealth.of(status);
    if (health.hasAlarm()) {
      alarms.add(AlarmType.CORRUPT);
    }
    String urls = status.getOrDefault("client-urls", "");
    return new NodeStatus(
        (int) number(status, "id"),
        status.getOrDefault("node", ""),
        status.getOrDefault("role", ""),
        (int) number(status, "leader-id"),
        (int) number(status, "epoch"),
        term(status.getOrDefault("accepted", "0.0.0")),
        number(status, "revision"),
        number(status, "decided"),
        number(status, "applied"),
        number(status, "memory-bytes"),
        number(status, "quota-bytes"),
        number(status, "keys"),
        number(status, "pending-writes"),
        urls.isEmpty() ? List.of() : List.of(urls.split(",", -1)),
        List.copyOf(alarms),
        health);
  }

  boolean isLearner() {
    return role.equals("learner");
  }

  boolean isRemoved() {
    return role.equals("removed");
  }

  private static long number(Map<String, String> status, String name) {
    return Long.parseLong(status.getOrDefault(name, "0"));
  }

  /** A ballot's epoch and round as one number, which etcd's clients compare. */
  private static long term(String ballot) {
    String[] parts = ballot.split("\\.", -1);
    return (Long.parseLong(parts[0]) << ROUND_BITS) + Long.parseLong(parts[1]);
  }
}
