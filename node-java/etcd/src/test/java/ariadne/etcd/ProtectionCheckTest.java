package ariadne.etcd;

import static ariadne.etcd.NamedClientsTest.file;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Only the flags are checked; nothing listens. Words in capitals stand for groups of flags. */
class ProtectionCheckTest {
  private static final String RANDOM_TOKEN = "--initial-cluster-token=Qm4v81xTz0pLk7Rw";

  private static final Map<String, List<String>> GROUPS =
      Map.of(
          "CLIENT_TLS", certificate("", "--listen-client-urls=https://127.0.0.1:1"),
          "CLIENT_CA", List.of("--trusted-ca-file=" + file("authority.pem")),
          "PEER_TLS", certificate("peer-", "--listen-peer-urls=https://127.0.0.1:2"),
          "PEER_CA", List.of("--peer-trusted-ca-file=" + file("authority.pem")),
          "OTHER_PEER_CA", List.of("--peer-trusted-ca-file=" + file("other-authority.pem")),
          "NAMES", List.of("--client-cert-allowed-cn=alice"),
          "REMOTE_CLIENTS", List.of("--listen-client-urls=https://[::]:1"),
          "REMOTE_PEERS", List.of("--listen-peer-urls=https://[::]:2"),
          "PLAIN_PEERS", List.of("--listen-peer-urls=http://[::]:2"),
          "RANDOM_TOKEN", List.of(RANDOM_TOKEN));

  @TempDir private Path dir;

  private static final class Flags {
    @Mixin private ClusterFlags cluster;
    @Mixin private ServiceFlags service;
    @Mixin private TlsFlags tls;
  }

  private static List<String> certificate(String prefix, String url) {
    return List.of(
        "--" + prefix + "cert-file=" + file("alice.pem"),
        "--" + prefix + "key-file=" + file("alice-key.pem"),
        url);
  }

  private Flags parse(String words) {
    Flags flags = new Flags();
    new CommandLine(flags)
        .setOverwrittenOptionsAllowed(true)
        .parseArgs(
            Stream.concat(Stream.of("--data-dir=" + dir), Stream.of(words.split(" ")))
                .flatMap(word -> GROUPS.getOrDefault(word, List.of(word)).stream())
                .toArray(String[]::new));
    return flags;
  }

  private void check(String words) {
    Flags flags = parse(words);
    ProtectionCheck.check(flags.cluster, flags.service, flags.tls);
  }

  @ParameterizedTest
  @CsvSource({
    "CLIENT_TLS CLIENT_CA, public or short",
    "CLIENT_TLS CLIENT_CA --allow-http-clients, public or short",
    "CLIENT_TLS CLIENT_CA --initial-cluster-token=, public or short",
    "CLIENT_TLS CLIENT_CA --initial-cluster-token=etcd-cluster-1, public or short",
    "CLIENT_TLS CLIENT_CA PLAIN_PEERS --initial-cluster-token=fifteen-letters, public or short",
    "CLIENT_TLS CLIENT_CA PLAIN_PEERS --initial-cluster-token=etcd-cluster-prod, public or short",
    "CLIENT_TLS CLIENT_CA PEER_TLS, public or short",
    "CLIENT_TLS CLIENT_CA REMOTE_PEERS --peer-auto-tls, public or short",
    "CLIENT_TLS CLIENT_CA NAMES PEER_TLS PEER_CA, that allowed-cn rejects",
    "CLIENT_TLS NAMES, needs trusted-ca-file",
    "REMOTE_PEERS --peer-auto-tls PEER_CA, needs --peer-cert-file",
    "CLIENT_TLS REMOTE_CLIENTS, --client-cert-auth=false",
    "REMOTE_CLIENTS --auto-tls PEER_TLS PEER_CA, --client-cert-auth=false",
    "'--auto-tls --listen-client-urls=https://[::]:1,http://127.0.0.1:3', -auth=false",
    "REMOTE_PEERS --peer-auto-tls, --peer-client-cert-auth=false",
    "--initial-advertise-peer-urls=HTTPS://localhost:2, would use no TLS"
  })
  void anEmptyPromiseIsRefused(String flags, String reason) {
    assertThatThrownBy(() -> check(flags))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PLAIN_PEERS --listen-client-urls=http://[::]:1",
        "CLIENT_TLS PEER_TLS",
        "CLIENT_TLS CLIENT_CA --initial-cluster-token=new",
        "CLIENT_TLS CLIENT_CA REMOTE_CLIENTS PLAIN_PEERS RANDOM_TOKEN",
        "CLIENT_TLS CLIENT_CA PEER_TLS PEER_CA REMOTE_CLIENTS REMOTE_PEERS",
        "CLIENT_TLS CLIENT_CA NAMES PEER_TLS OTHER_PEER_CA",
        "CLIENT_TLS CLIENT_CA NAMES PEER_TLS PEER_CA RANDOM_TOKEN",
        "REMOTE_CLIENTS REMOTE_PEERS --auto-tls --peer-auto-tls --client-cert-auth=false",
        "--auto-tls --listen-client-urls=https://[::]:1,http://[::]:3",
        "REMOTE_PEERS --peer-auto-tls --peer-client-cert-auth=false",
        "PEER_TLS PEER_CA REMOTE_PEERS"
      })
  void realProtectionAndExplicitChoicesAreAccepted(String flags) {
    assertThatCode(() -> check(flags)).doesNotThrowAnyException();
  }

  @Test
  void theStoredTokenCountsAndPeerCertificatesMakeUpForIt() {
    parse("--name=a").cluster.member(host -> "", null, false);
    assertThatThrownBy(() -> check("CLIENT_TLS CLIENT_CA RANDOM_TOKEN"))
        .hasMessageContaining("keeps the token of its first start");
    assertThatCode(() -> check("CLIENT_TLS CLIENT_CA PEER_TLS PEER_CA")).doesNotThrowAnyException();
  }
}
