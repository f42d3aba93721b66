package ariadne.etcd;

import ariadne.etcd.api.EtcdApi.AlarmType;
import ariadne.paxos.Ballot;
import ariadne.server.NodeHealth;
import ariadne.wire.ClientResponse.StatusReport;
import ariadne.wire.MemberRole;
import ariadne.wire.StatusField;
import java.util.ArrayList;
import java.util.List;

/**
 * What the front end needs to know of a node, from its status.
 *
 * @param id of the node in the chain
 * @param leader id of the member that it follows; 0 for none
 * @param epoch how often the members have changed
 * @param term grows with each leader
 * @param revision of the keys that it has applied
 * @param tlsExpiryMillis 0 without certificates
 * @param clientUrls where it serves clients
 * @param alarms why it is restricted
 */
record NodeStatus(
    int id,
    String name,
    MemberRole role,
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
    long tlsExpiryMillis,
    List<String> clientUrls,
    List<AlarmType> alarms,
    NodeHealth health,
    HistoryMetrics history) {
  /** Of a node that does not answer. */
  static final NodeStatus UNKNOWN = of(StatusReport.EMPTY);

  private static final int ROUND_BITS = 32;

  static NodeStatus of(StatusReport status) {
    List<AlarmType> alarms = new ArrayList<>();
    if (status.get(StatusField.FULL)) {
      alarms.add(AlarmType.NOSPACE);
    }
    NodeHealth health = NodeHealth.of(status);
    if (health.hasAlarm()) {
      alarms.add(AlarmType.CORRUPT);
    }
    return new NodeStatus(
        status.get(StatusField.ID),
        status.get(StatusField.NODE),
        status.get(StatusField.ROLE),
        status.get(StatusField.LEADER_ID),
        status.get(StatusField.EPOCH),
        term(status.get(StatusField.ACCEPTED)),
        status.get(StatusField.REVISION),
        status.get(StatusField.DECIDED),
        status.get(StatusField.APPLIED),
        status.get(StatusField.MEMORY_BYTES),
        status.get(StatusField.QUOTA_BYTES),
        status.get(StatusField.KEYS),
        status.get(StatusField.PENDING_WRITES),
        status.get(StatusField.TLS_EXPIRY_MILLIS),
        status.get(StatusField.CLIENT_URLS),
        List.copyOf(alarms),
        health,
        new HistoryMetrics(status));
  }

  boolean isLearner() {
    return role == MemberRole.LEARNER;
  }

  boolean isRemoved() {
    return role == MemberRole.REMOVED;
  }

  /** A ballot's epoch and round as one number, which etcd's clients compare. */
  private static long term(Ballot ballot) {
    return ((long) ballot.epoch() << ROUND_BITS) + ballot.round();
  }
}
