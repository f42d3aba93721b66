package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** What starts etcd starts a node here, or says why not. */
class KnownFlagsTest {
  /** All flags of etcd 3.4 to 3.7. */
  private static final String OF_ETCD =
      """
      advertise-client-urls auth-token auth-token-ttl auto-compaction-mode
      auto-compaction-retention auto-tls backend-batch-interval backend-batch-limit
      backend-bbolt-freelist-type bcrypt-cost bootstrap-defrag-threshold-megabytes cert-file
      cipher-suites client-cert-allowed-hostname client-cert-auth client-cert-file
      client-crl-file client-key-file compact-hash-check-time compaction-batch-limit
      compaction-sleep-interval config-file corrupt-check-time cors data-dir debug discovery
      discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints
      discovery-fallback discovery-insecure-skip-tls-verify discovery-insecure-transport
      discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password
      discovery-proxy discovery-request-timeout discovery-srv discovery-srv-name
      discovery-token discovery-user distributed-tracing-address
      distributed-tracing-instance-id distributed-tracing-sampling-rate
      distributed-tracing-service-name downgrade-check-time election-timeout
      enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof
      enable-v2 experimental-backend-bbolt-freelist-type
      experimental-bootstrap-defrag-threshold-megabytes
      experimental-compact-hash-check-enabled experimental-compact-hash-check-time
      experimental-compaction-batch-limit experimental-compaction-sleep-interval
      experimental-corrupt-check-time experimental-distributed-tracing-address
      experimental-distributed-tracing-instance-id
      experimental-distributed-tracing-sampling-rate
      experimental-distributed-tracing-service-name experimental-downgrade-check-time
      experimental-enable-distributed-tracing experimental-enable-lease-checkpoint
      experimental-enable-lease-checkpoint-persist experimental-enable-v2v3
      experimental-initial-corrupt-check experimental-memory-mlock
      experimental-peer-skip-client-san-verification experimental-snapshot-catchup-entries
      experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer
      experimental-warning-apply-duration experimental-warning-unary-request-duration
      experimental-watch-progress-notify-interval feature-gates force-new-cluster
      grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout
      heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster
      initial-cluster-state initial-cluster-token initial-election-tick-advance key-file
      listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls
      log-format log-level log-output log-outputs log-package-levels log-rotation-config-json
      logger max-concurrent-streams max-learners max-request-bytes max-snapshots max-txn-ops
      max-wals memory-mlock metrics name next-cluster-version-compatible peer-auto-tls
      peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file peer-client-cert-auth
      peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file
      peer-skip-client-san-verification peer-trusted-ca-file pre-vote proxy proxy-dial-timeout
      proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout
      quota-backend-bytes raft-read-timeout raft-write-timeout self-signed-cert-validity
      snapshot-catchup-entries snapshot-count socket-reuse-address socket-reuse-port
      strict-reconfig-check tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync
      v2-deprecation version wal-dir warning-apply-duration warning-unary-request-duration
      watch-progress-notify-interval
      """;

  /** As kubeadm starts etcd. */
  private static final List<String> OF_KUBEADM =
      List.of(
          "--name=control-plane",
          "--listen-client-urls=https://127.0.0.1:2379,https://localhost:2379",
          "--advertise-client-urls=https://localhost:2379",
          "--listen-peer-urls=https://localhost:2380",
          "--initial-advertise-peer-urls=https://localhost:2380",
          "--data-dir=/var/lib/etcd",
          "--cert-file=/etc/kubernetes/pki/etcd/server.crt",
          "--key-file=/etc/kubernetes/pki/etcd/server.key",
          "--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt",
          "--client-cert-auth=true",
          "--peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt",
          "--peer-key-file=/etc/kubernetes/pki/etcd/peer.key",
          "--peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt",
          "--peer-client-cert-auth=true",
          "--snapshot-count=10000",
          "--listen-metrics-urls=http://127.0.0.1:2381",
          "--experimental-initial-corrupt-check=true",
          "--experimental-watch-progress-notify-interval=5s",
          "--feature-gates=InitialCorruptCheck=true",
          "--watch-progress-notify-interval=5s",
          "--initial-cluster=control-plane=https://localhost:2380",
          "--initial-cluster-state=new");

  private static CommandSpec parse(String... arguments) {
    CommandLine command = new CommandLine(new EtcdCommand());
    command.parseArgs(arguments);
    return command.getCommandSpec();
  }

  private static void assertKnown(List<String> names) {
    CommandSpec command = parse();
    assertThat(names)
        .hasSizeGreaterThan(60)
        .filteredOn(name -> command.findOption("--" + name) == null)
        .isEmpty();
  }

  @Test
  void eachFlagOfEtcdIsKnown() {
    assertKnown(List.of(OF_ETCD.strip().split("\\s+")));
  }

  @Test
  void eachFlagOfDebiansEtcdIsKnown() throws IOException {
    Process help;
    try {
      help = new ProcessBuilder("etcd", "--help").redirectErrorStream(true).start();
    } catch (IOException e) {
      abort("etcd-server is not installed");
      return;
    }
    String text = new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertKnown(
        Pattern.compile("(?m)^ +--([a-z0-9-]+)")
            .matcher(text)
            .results()
            .map((MatchResult found) -> found.group(1))
            .toList());
  }

  @Test
  void asKubeadmStartsIt() {
    CommandSpec command = parse(OF_KUBEADM.toArray(new String[0]));
    assertThat(OtherFlags.check(command))
        .containsExactlyInAnyOrder(
            "--snapshot-count", "--initial-corrupt-check", "--feature-gates");
  }

  @Test
  void flagsAreReadAsGoDoes() {
    CommandSpec command =
        parse(
            "-name", "a", "-data-dir=d", "--name", "b", "-pre-vote", "-quota-backend-bytes", "-1");
    assertThat(command.findOption("--name").<String>getValue()).isEqualTo("b");
    assertThat(command.findOption("--data-dir").<Object>getValue()).hasToString("d");
    assertThat(command.findOption("--quota-backend-bytes").<Long>getValue()).isEqualTo(-1);
    assertThat(OtherFlags.check(command)).containsExactly("--pre-vote");
  }

  @ParameterizedTest
  @CsvSource({"0x10, 16", "1_000, 1000", "+5, 5", "0o17, 15", "017, 15", "0, 0", "-1, -1"})
  void numbersAreWrittenAsInGo(String text, long number) {
    CommandSpec command = parse("--quota-backend-bytes=" + text, "--max-txn-ops", text);
    assertThat(command.findOption("--quota-backend-bytes").<Long>getValue()).isEqualTo(number);
    assertThat(command.findOption("--max-txn-ops").<Integer>getValue()).isEqualTo((int) number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "8G", "1.5", "#5", "--5", "1e9", "3000000000"})
  void otherTextsAreNoNumbers(String text) {
    assertThatThrownBy(() -> parse("--max-txn-ops=" + text)).hasMessageContaining("whole number");
  }

  @Test
  void truthHasManyNames() {
    CommandSpec command = parse("--client-cert-auth=1", "--auto-tls=F", "--peer-auto-tls");
    assertThat(command.findOption("--client-cert-auth").<Boolean>getValue()).isTrue();
    assertThat(command.findOption("--auto-tls").<Boolean>getValue()).isFalse();
    assertThat(command.findOption("--peer-auto-tls").<Boolean>getValue()).isTrue();
    assertThatThrownBy(() -> parse("--auto-tls=yes")).hasMessageContaining("neither true nor");
  }

  @Test
  void variablesCountUnlessTheyAreEmpty() {
    Map<String, String> environment =
        Map.of("ETCD_NAME", "n1", "ETCD_QUOTA_BACKEND_BYTES", "", "ETCD_VERSION", "3.5.9");
    assertThat(value(environment, "--name")).isEqualTo("n1");
    assertThat(value(environment, "--quota-backend-bytes")).isNull();
    assertThat(value(environment, "--data-dir")).isNull();
    assertThat(value(environment, "--version")).as("images of etcd have it").isNull();
    assertThat(value(environment, "-h", "--help")).isNull();
  }

  private static String value(Map<String, String> environment, String... names) {
    return EtcdCommand.Variables.value(names, environment);
  }

  @Test
  void theDefaultOfARefusedFlagAsksForNothing() {
    assertThat(
            OtherFlags.check(
                parse(
                    "--proxy=off",
                    "--enable-v2=false",
                    "--auth-token=simple",
                    "--unsafe-no-fsync=false")))
        .isEmpty();
  }
}
