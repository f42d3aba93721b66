package ariadne.etcd;

import ariadne.command.BadInput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags of etcd that no class here reads: some change nothing, others are refused with their
 * reason. Nothing that protects somebody is ignored.
 */
final class OtherFlags implements IModelTransformer {
  /** Most were called {@code --experimental-...} first. */
  private static final String FIRST_NAME = "experimental-";

  /** For etcd's own files, protocol and log, and for what is always so here. */
  private static final List<String> WITHOUT_EFFECT =
      List.of(
          """
          wal-dir snapshot-count snapshot-catchup-entries snapshot-catch-up-entries
          max-snapshots max-wals memory-mlock skip-client-san-verification
          backend-bbolt-freelist-type backend-batch-interval backend-batch-limit
          bootstrap-defrag-threshold-megabytes stop-grpc-service-on-defrag
          compaction-batch-limit compaction-sleep-interval txn-mode-write-with-shared-buffer
          heartbeat-interval election-timeout initial-election-tick-advance pre-vote
          raft-read-timeout raft-write-timeout strict-reconfig-check max-learners
          initial-corrupt-check corrupt-check-time compact-hash-check-enabled
          compact-hash-check-time downgrade-check-time next-cluster-version-compatible
          enable-lease-checkpoint enable-lease-checkpoint-persist feature-gates
          logger log-outputs log-output log-format log-package-levels debug enable-log-rotation
          log-rotation-config-json warning-apply-duration warning-unary-request-duration
          enable-pprof metrics enable-distributed-tracing distributed-tracing-address
          distributed-tracing-service-name distributed-tracing-instance-id
          distributed-tracing-sampling-rate
          socket-reuse-port socket-reuse-address
          grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout
          client-cert-file client-key-file self-signed-cert-validity
          peer-skip-client-san-verification bcrypt-cost auth-token-ttl v2-deprecation
          proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout
          proxy-read-timeout discovery-fallback discovery-proxy discovery-srv-name
          discovery-dial-timeout discovery-request-timeout discovery-keepalive-time
          discovery-keepalive-timeout discovery-insecure-transport
          discovery-insecure-skip-tls-verify discovery-cert discovery-key discovery-cacert
          discovery-user discovery-password
          """
              .strip()
              .split("\\s+"));

  private static final String NAME_MEMBERS = "name the members by --initial-cluster";
  private static final String NO_V2 = "there is no v2 API";
  private static final String ALL_CERTIFICATES =
      "each certificate of the trusted authority is accepted, until it ends";
  private static final String ONE_CERTIFICATE = "--peer-cert-file is also for dialing";

  private static final Map<String, String> REFUSED =
      Map.ofEntries(
          Map.entry(
              "force-new-cluster",
              "begin a new cluster with this member's keys by --restore DIR and a new --data-dir"),
          Map.entry("unsafe-no-fsync", "acknowledged writes would be lost"),
          Map.entry("discovery", NAME_MEMBERS),
          Map.entry("discovery-srv", NAME_MEMBERS),
          Map.entry("discovery-endpoints", NAME_MEMBERS),
          Map.entry("discovery-token", NAME_MEMBERS),
          Map.entry("proxy", NO_V2),
          Map.entry("enable-v2", NO_V2),
          Map.entry("enable-v2v3", NO_V2),
          Map.entry("client-crl-file", ALL_CERTIFICATES),
          Map.entry("client-cert-allowed-hostname", ALL_CERTIFICATES),
          Map.entry("peer-crl-file", ALL_CERTIFICATES),
          Map.entry("peer-cert-allowed-cn", ALL_CERTIFICATES),
          Map.entry("peer-cert-allowed-hostname", ALL_CERTIFICATES),
          Map.entry("peer-client-cert-file", ONE_CERTIFICATE),
          Map.entry("peer-client-key-file", ONE_CERTIFICATE),
          Map.entry("auth-token", "there are no users"));

  /** With these values a refused flag asks for nothing. */
  private static final Set<String> DEFAULTS = Set.of("", "off", "simple");

  @Override
  public CommandSpec transform(CommandSpec command) {
    Stream.concat(WITHOUT_EFFECT.stream(), REFUSED.keySet().stream())
        .forEach(name ->
            command.addOption(
                OptionSpec.builder("--" + name, "--" + FIRST_NAME + name)
                    .type(String.class)
                    .arity("0..1")
                    .fallbackValue("true")
                    .hidden(true)
                    .build()));
    return command;
  }

  /**
   * Refuses what can't be honoured.
   *
   * @return the flags that were given and change nothing
   */
  static List<String> check(CommandSpec command) {
    Map<String, OptionSpec> flags = command.optionsMap(); // To find them one by one takes longer.
    REFUSED.forEach((name, reason) -> {
      String value = flags.get("--" + name).getValue();
      if (value != null && !DEFAULTS.contains(value) && !value.matches(GoArguments.FALSE)) {
        throw new BadInput("--" + name + "=" + value + " is not supported: " + reason);
      }
    });
    return WITHOUT_EFFECT.stream()
        .map(name -> "--" + name)
        .filter(name -> flags.get(name).getValue() != null)
        .toList();
  }
}
