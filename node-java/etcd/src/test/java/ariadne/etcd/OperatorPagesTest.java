package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.etcd.api.EtcdApi.AlarmRequest;
import ariadne.etcd.api.EtcdApi.AlarmType;
import ariadne.etcd.api.EtcdApi.DowngradeRequest;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.EtcdApi.StatusRequest;
import ariadne.etcd.api.EtcdApi.StatusResponse;
import ariadne.etcd.api.KVGrpc;
import ariadne.etcd.api.MaintenanceGrpc;
import com.google.protobuf.ByteString;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What operators, probes and dashboards ask, of a member whose memory is full. */
class OperatorPagesTest {
  @TempDir static Path dir;
  private static ServedNode node;
  private static MaintenanceGrpc.MaintenanceBlockingStub maintenance;

  @BeforeAll
  static void start() throws Exception {
    node = new ServedNode(dir, "--quota-backend-bytes=1");
    maintenance = node.client(MaintenanceGrpc.MaintenanceBlockingStub.class);
    assertThatThrownBy(() ->
            node.client(KVGrpc.KVBlockingStub.class)
                .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build()))
        .hasMessageContaining("database space exceeded");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static void assertPage(String path, int status, String text) throws Exception {
    HttpResponse<String> page = node.get(path);
    assertThat(page.body()).as(path).isEqualTo(text);
    assertThat(page.statusCode()).as(path).isEqualTo(status);
  }

  /** Else nobody could reach it, and delete something. */
  @Test
  void aFullMemberIsReady() throws Exception {
    assertPage("/health", 503, "{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
    assertPage("/health?exclude=NOSPACE", 200, healthy());
    assertPage("/health?exclude=NOSPACE&serializable=true", 200, healthy());
    assertPage("/readyz", 200, "ok\n");
    assertPage("/livez", 200, "ok\n");
  }

  private static String healthy() {
    return "{\"health\":\"true\",\"reason\":\"\"}";
  }

  @Test
  void eachCheckHasAPage() throws Exception {
    assertPage(
        "/readyz?verbose",
        200,
        """
        [+]data_corruption ok
        [+]serializable_read ok
        [+]linearizable_read ok
        [+]non_learner ok
        ok
        """);
    assertPage(
        "/readyz?verbose&exclude=linearizable_read&exclude=non_learner&exclude=unknown",
        200,
        "[+]data_corruption ok\n[+]serializable_read ok\nok\n");
    assertPage("/livez?verbose", 200, "[+]serializable_read ok\nok\n");
    for (String check :
        List.of(
            "/readyz/data_corruption",
            "/readyz/serializable_read",
            "/readyz/linearizable_read",
            "/readyz/non_learner",
            "/livez/serializable_read")) {
      assertPage(check, 200, "ok\n");
    }
    assertThat(node.get("/livez/linearizable_read").statusCode()).isEqualTo(404);
    assertThat(node.send("POST", "/readyz").statusCode()).isEqualTo(405);
  }

  @Test
  void theStatusNamesTheAlarm() {
    StatusResponse status = maintenance.status(StatusRequest.getDefaultInstance());
    assertThat(status.getErrorsList())
        .containsExactly(
            "memberID:"
                + Long.toUnsignedString(status.getHeader().getMemberId())
                + " alarm:NOSPACE");
    assertThat(status.getIsLearner()).isFalse();
    assertThat(status.hasDowngradeInfo()).isTrue();
  }

  @Test
  void alarmsAreListedByTheirType() {
    assertThat(maintenance.alarm(AlarmRequest.getDefaultInstance()).getAlarmsCount()).isEqualTo(1);
    assertThat(alarms(AlarmType.NOSPACE)).isEqualTo(1);
    assertThat(alarms(AlarmType.CORRUPT)).isZero();
  }

  private static int alarms(AlarmType type) {
    return maintenance.alarm(AlarmRequest.newBuilder().setAlarm(type).build()).getAlarmsCount();
  }

  /** Tools for operators list them, and switch them off. */
  @Test
  void thereAreNoUsers() throws Exception {
    for (String none : List.of("user/list", "role/list", "disable")) {
      assertThat(node.ask("/v3/auth/" + none, "{}")).startsWith("{\"header\":{").endsWith("}}");
    }
    for (String more : List.of("user/add", "role/add", "enable")) {
      assertThat(node.ask("/v3/auth/" + more, "{\"name\":\"root\"}"))
          .contains("users and roles are not supported");
    }
  }

  @Test
  void thereIsNoOlderVersion() {
    assertThatThrownBy(() -> maintenance.downgrade(DowngradeRequest.getDefaultInstance()))
        .hasMessage("INVALID_ARGUMENT: etcdserver: invalid downgrade target version");
  }

  /** As grpc_health_probe and Kubernetes ask. */
  @Test
  void grpcHasItsOwnHealthCheck() {
    HealthGrpc.HealthBlockingStub health = node.client(HealthGrpc.HealthBlockingStub.class);
    assertThat(health.check(HealthCheckRequest.getDefaultInstance()).getStatus())
        .isEqualTo(ServingStatus.SERVING);
  }

  /** All that etcd's dashboard and its alerts ask for. */
  @Test
  void theMetricsOfTheDashboard() throws Exception {
    String text = node.get("/metrics").body();
    for (String name :
        List.of(
            "etcd_disk_backend_commit_duration_seconds_bucket",
            "etcd_disk_wal_fsync_duration_seconds_bucket",
            "etcd_mvcc_db_total_size_in_bytes",
            "etcd_mvcc_db_total_size_in_use_in_bytes",
            "etcd_network_client_grpc_received_bytes_total",
            "etcd_network_client_grpc_sent_bytes_total",
            "etcd_server_has_leader",
            "etcd_server_leader_changes_seen_total",
            "etcd_server_proposals_applied_total",
            "etcd_server_proposals_committed_total",
            "etcd_server_proposals_failed_total",
            "etcd_server_proposals_pending",
            "etcd_server_quota_backend_bytes",
            "grpc_server_handled_total",
            "ariadne_history_blocks",
            "ariadne_history_damaged_files",
            "ariadne_history_scrub_timestamp_seconds",
            "ariadne_disk_free_bytes",
            "grpc_server_handling_seconds_bucket",
            "grpc_server_started_total")) {
      assertThat(text).containsPattern("(?m)^" + name + "[ {]");
    }
    if (OS.LINUX.isCurrentOs()) { // The value comes from /proc.
      assertThat(text).contains("\nprocess_resident_memory_bytes ");
    }
    for (String ofPeers :
        List.of(
            "etcd_network_peer_received_bytes_total",
            "etcd_network_peer_round_trip_time_seconds",
            "etcd_network_peer_sent_bytes_total",
            "etcd_network_peer_sent_failures_total")) {
      assertThat(text).contains("# TYPE " + ofPeers + " ");
    }
  }
}
