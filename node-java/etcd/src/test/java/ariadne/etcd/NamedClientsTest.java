package ariadne.etcd;

import static ariadne.etcd.ServedNode.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.FreePorts;
import ariadne.etcd.api.KVGrpc;
import ariadne.transport.CommonName;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One authority has certified alice and bob, and alice alone may come in. */
@Tag("slow")
class NamedClientsTest {
  @TempDir static Path dir;
  private static ServedNode node;
  private static String metrics;

  @BeforeAll
  static void start() throws Exception {
    metrics = "127.0.0.1:" + FreePorts.next();
    node =
        new ServedNode(
            dir,
            "--cert-file=" + file("alice.pem"),
            "--key-file=" + file("alice-key.pem"),
            "--trusted-ca-file=" + file("authority.pem"),
            "--client-cert-allowed-cn=carol",
            "--client-cert-allowed-cn=alice",
            "--listen-metrics-urls=https://" + metrics);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  static Path file(String name) {
    try {
      return Path.of(NamedClientsTest.class.getResource("certificates/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  static ManagedChannel channel(String address, String client) throws IOException {
    return NettyChannelBuilder.forTarget(address)
        .sslContext(
            GrpcSslContexts.forClient()
                .trustManager(file("authority.pem").toFile())
                .keyManager(file(client + ".pem").toFile(), file(client + "-key.pem").toFile())
                .build())
        .build();
  }

  private static long revisionOfPut(String client) throws IOException {
    ManagedChannel channel = channel(node.address, client);
    try {
      return KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(20, TimeUnit.SECONDS)
          .put(put("a", client))
          .getHeader()
          .getRevision();
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void overGrpc() throws IOException {
    assertThat(revisionOfPut("alice")).isPositive();
    assertThatThrownBy(() -> revisionOfPut("bob")).isInstanceOf(StatusRuntimeException.class);
  }

  private static HttpResponse<String> ask(String client, String url, String body)
      throws IOException, InterruptedException {
    PemFiles files =
        new PemFiles(
            file(client + ".pem"), file(client + "-key.pem"), file("authority.pem"), false);
    try (HttpClient http =
        HttpClient.newBuilder().sslContext(files.betweenNodes().context()).build()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://" + url))
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void overJson() throws Exception {
    String url = node.address + "/v3/kv/put";
    String put = "{\"key\":\"YQ==\"}";
    assertThat(ask("alice", url, put).body()).contains("revision");
    assertThatThrownBy(() -> ask("bob", url, put)).isInstanceOf(IOException.class);
  }

  @Test
  void forMetrics() throws Exception {
    String url = metrics + "/health";
    assertThat(ask("alice", url, "").statusCode()).isPositive();
    assertThatThrownBy(() -> ask("bob", url, "")).isInstanceOf(IOException.class);
  }

  /** Bundles have the old authority and the new one while certificates are replaced. */
  @ParameterizedTest
  @ValueSource(strings = {"authority other-authority", "other-authority authority"})
  void eachAuthorityOfAFileCounts(String order) throws Exception {
    StringBuilder all = new StringBuilder();
    for (String name : order.split(" ")) {
      all.append(Files.readString(file(name + ".pem")));
    }
    Path bundle = Files.writeString(dir.resolve("bundle.pem"), all);
    X509ExtendedTrustManager clients = clients(bundle);
    for (String name : List.of("alice", "bob", "carol")) {
      assertThatCode(() -> clients.checkClientTrusted(chain(name), "EC"))
          .doesNotThrowAnyException();
    }
  }

  private static X509ExtendedTrustManager clients(Path authorities, String... names) {
    return new PemFiles(
            file("alice.pem"),
            file("alice-key.pem"),
            authorities,
            false,
            TlsLimits.NONE,
            List.of(names))
        .forClients()
        .trusted();
  }

  @Test
  void aNameAloneIsNotEnough() {
    X509ExtendedTrustManager clients = clients(file("authority.pem"), "carol", "mallory");
    assertThatThrownBy(() -> clients.checkClientTrusted(chain("carol"), "EC"))
        .isInstanceOf(CertificateException.class);
    assertThatThrownBy(() -> clients.checkClientTrusted(chain("alice"), "EC"))
        .hasMessageContaining("'alice'");
    assertThatCode(() -> clients.checkClientTrusted(chain("two"), "EC")).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "'CN=Smith\\, Bob,O=x', 'Smith, Bob'",
    "'O=x', ''",
    "'CN=b+OU=x,O=x', b",
    "'OU=alice,CN=bob', bob"
  })
  void theCommonNameOfASubject(String subject, String name) throws Exception {
    assertThat(CommonName.of(new X500Principal(subject))).isEqualTo(name);
  }

  private static X509Certificate[] chain(String name) throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(file(name + ".pem"))) {
      return new X509Certificate[] {
        (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in)
      };
    }
  }
}
