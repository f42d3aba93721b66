package ariadne.etcd;

import ariadne.server.Histogram;
import ariadne.server.NodeMetrics;
import ariadne.server.NodeMetrics.PeerMetrics;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The page /metrics, under etcd's names, so that dashboards and alerts for etcd work. */
final class Metrics {
  /** Its second number is the resident memory in pages, its first the virtual memory. */
  private static final Path MEMORY = Path.of("/proc/self/statm");

  private static final int PAGE_BYTES = 4096;

  private final ResponseHeaders headers;
  private final NodeMetrics node;
  private final Histogram forces;
  private final CallMetrics calls;

  /**
   * @param forces how long the disk took for each force
   */
  Metrics(ResponseHeaders headers, NodeMetrics node, Histogram forces, CallMetrics calls) {
    this.headers = headers;
    this.node = node;
    this.forces = forces;
    this.calls = calls;
  }

  String text(NodeStatus status) {
    MetricsText text = new MetricsText();
    addServer(text, status);
    addStorage(text, status);
    status.history().addTo(text);
    if (status.tlsExpiryMillis() > 0) {
      text.gauge(
          "ariadne_tls_expiry_timestamp_seconds",
          "When the first of this member's certificates or their CAs expires.",
          status.tlsExpiryMillis() / 1e3);
    }
    addPeers(text);
    calls.addTo(text);
    addProcess(text);
    return text.toString();
  }

  private void addServer(MetricsText text, NodeStatus status) {
    text.gauge(
        "etcd_server_has_leader", "Whether a leader is known.", status.leader() == 0 ? 0 : 1);
    text.gauge(
        "etcd_server_is_leader",
        "Whether this member leads.",
        headers.isSelf(status.leader()) ? 1 : 0);
    text.counter(
        "etcd_server_leader_changes_seen_total",
        "How often this member has seen a new leader.",
        node.leaderChanges());
    text.counter(
        "etcd_server_proposals_committed_total", "Blocks that are decided.", status.decided());
    text.counter(
        "etcd_server_proposals_applied_total", "Blocks that are applied.", status.applied());
    text.gauge(
        "etcd_server_proposals_pending",
        "Writes of this member's clients that wait for a decision.",
        status.pendingWrites());
    text.counter(
        "etcd_server_proposals_failed_total",
        "Writes that were refused or not decided in time.",
        node.failedWrites());
    text.label(
        "etcd_server_id",
        "Id of this member.",
        "server_id=\"" + Long.toHexString(headers.memberId()) + "\"");
    text.label(
        "etcd_server_version",
        "Version of the API.",
        "server_version=\"" + EtcdVersion.SERVER + "\"");
    text.label(
        "etcd_cluster_version",
        "Version of the API that all members speak.",
        "cluster_version=\"" + EtcdVersion.CLUSTER.replaceFirst("\\.\\d+$", "") + "\"");
  }

  private void addStorage(MetricsText text, NodeStatus status) {
    text.gauge(
        "etcd_server_quota_backend_bytes",
        "Most memory that keys and values may take.",
        status.quotaBytes());
    text.gauge(
        "etcd_mvcc_db_total_size_in_bytes",
        "Memory of all versions of keys and values.",
        status.usedBytes());
    text.gauge(
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "The same: nothing is free and not used.",
        status.usedBytes());
    text.untyped("etcd_debugging_mvcc_keys_total", "Number of keys.", status.keys());
    text.gauge("etcd_debugging_mvcc_current_revision", "Revision of the state.", status.revision());
    text.histograms(
        "etcd_disk_wal_fsync_duration_seconds",
        "How long the disk took to have the log.",
        Map.of("", forces));
    text.histograms(
        "etcd_disk_backend_commit_duration_seconds",
        "The same: there is no other file that a write waits for.",
        Map.of("", forces));
  }

  private void addPeers(MetricsText text) {
    text.counters(
        "etcd_network_peer_sent_bytes_total",
        "Bytes to other members.",
        peers("To", PeerMetrics::sentBytes));
    text.counters(
        "etcd_network_peer_received_bytes_total",
        "Bytes from other members.",
        peers("From", PeerMetrics::receivedBytes));
    text.counters(
        "etcd_network_peer_sent_failures_total",
        "Messages to other members that were lost for lack of a connection.",
        peers("To", PeerMetrics::lostMessages));
    text.histograms(
        "etcd_network_peer_round_trip_time_seconds",
        "From a heartbeat to its answer.",
        peers("To", PeerMetrics::roundTrips));
  }

  /** Values by their label, which has the id that clients see. */
  private <T> Map<String, T> peers(String label, Function<PeerMetrics, T> value) {
    Map<String, T> values = new TreeMap<>();
    node.peers()
        .forEach((id, peer) ->
            values.put(
                label + "=\"" + Long.toHexString(headers.memberId(id)) + "\"", value.apply(peer)));
    return values;
  }

  private static void addProcess(MetricsText text) {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      text.counter(
          "process_cpu_seconds_total",
          "Processor time of this process.",
          system.getProcessCpuTime() / 1e9);
      text.gauge("process_open_fds", "Open files.", system.getOpenFileDescriptorCount());
      text.gauge("process_max_fds", "Most open files.", system.getMaxFileDescriptorCount());
    }
    text.gauge(
        "process_start_time_seconds",
        "When this process started.",
        ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
    try {
      String[] pages = Files.readString(MEMORY).split(" ", -1);
      text.gauge(
          "process_virtual_memory_bytes",
          "Virtual memory.",
          (double) PAGE_BYTES * Long.parseLong(pages[0]));
      text.gauge(
          "process_resident_memory_bytes",
          "Memory that this process takes.",
          (double) PAGE_BYTES * Long.parseLong(pages[1]));
    } catch (IOException e) {
      // Only Linux tells it.
    }
  }
}
