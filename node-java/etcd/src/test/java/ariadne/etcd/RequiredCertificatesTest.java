package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.FreePorts;
import ariadne.command.Main;
import ariadne.etcd.api.EtcdApi.PutRequest;
import ariadne.etcd.api.KVGrpc;
import ariadne.settings.ClusterSecret;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that requires client certificates has no other way to its data. */
@Tag("slow")
class RequiredCertificatesTest {
  @TempDir static Path dir;
  private static EtcdProcesses node;
  private static String clearUrl;
  private static String console;
  private static String clusterFile;

  @BeforeAll
  static void start() throws Exception {
    clearUrl = "http://127.0.0.1:" + FreePorts.next();
    node = startNode(dir, clearUrl, "--client-cert-auth");
    int peerPort = node.peerPorts.getFirst();
    Matcher moved =
        Pattern.compile("console is at port (\\d+)").matcher(Files.readString(node.log(1)));
    console = "127.0.0.1:" + (moved.find() ? Integer.parseInt(moved.group(1)) : peerPort + 100);
    clusterFile =
        "--cluster-file="
            + Files.write(
                dir.resolve("cluster.properties"),
                List.of("cluster=etcd", "member.n1=127.0.0.1:" + peerPort, "admin.n1=" + console));
  }

  private static EtcdProcesses startNode(Path home, String httpUrl, String option)
      throws Exception {
    return new EtcdProcesses(
        home,
        1,
        "--listen-client-urls=" + httpUrl + ",https://127.0.0.1:" + FreePorts.next(),
        option,
        "--initial-cluster-token=of-this-test",
        "--cert-file=" + NamedClientsTest.file("alice.pem"),
        "--key-file=" + NamedClientsTest.file("alice-key.pem"),
        "--trusted-ca-file=" + NamedClientsTest.file("authority.pem"));
  }

  private static long put(String url) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", URI.create(url).getPort())
            .usePlaintext()
            .build();
    try {
      PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
      return KVGrpc.newBlockingStub(channel)
          .withDeadlineAfter(60, TimeUnit.SECONDS)
          .put(put)
          .getHeader()
          .getRevision();
    } finally {
      channel.shutdownNow();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static int statusCode(String method, String url, String body) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
              HttpRequest.newBuilder(URI.create(url))
                  .method(method, HttpRequest.BodyPublishers.ofString(body))
                  .build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static int run(String... words) {
    return Main.run(words);
  }

  @Test
  void thePeerPortRefusesData() {
    assertThat(run("put", clusterFile, "key", "value")).isEqualTo(Main.NOT_DONE);
    assertThat(run("get", clusterFile, "key")).isEqualTo(Main.UNKNOWN);
    assertThat(run("status", clusterFile, "--check")).isZero();
  }

  @Test
  void theConsoleNeedsASecretThatItsCommandFinds() throws Exception {
    assertThat(statusCode("GET", "http://" + console + "/print/kvstore", "")).isEqualTo(401);
    assertThat(run("console", clusterFile, "n1", "print", "kvstore")).isZero();
    Path secret = dir.resolve("n1/console.secret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
        .isEqualTo("rw-------");
    Files.delete(secret);
    ClusterSecret.readOrCreate(secret);
    assertThat(run("console", clusterFile, "n1", "print", "kvstore")).isEqualTo(Main.BAD_INPUT);
  }

  @Test
  void aClientUrlWithoutTlsServesOnlyMonitoring() throws Exception {
    assertThat(statusCode("POST", clearUrl + "/v3/kv/range", "{\"key\":\"YQ==\"}")).isEqualTo(404);
    assertThat(statusCode("GET", clearUrl + "/livez", "")).isEqualTo(200);
    assertThatThrownBy(() -> put(clearUrl)).hasMessageContaining("--allow-http-clients");
    assertThat(node.log(1)).content().containsPattern("WARN .*only health.*--allow-http-clients");
  }

  @Test
  void anOptionOpensTheClientUrlWithoutTlsButNotThePeerPort(@TempDir Path home) throws Exception {
    String url = "http://127.0.0.1:" + FreePorts.next();
    try (EtcdProcesses open = startNode(home, url, "--allow-http-clients")) {
      assertThat(put(url)).isPositive();
      assertThat(open.log(1)).content().containsPattern("WARN .*without a certificate");
      Path file =
          Files.write(
              home.resolve("cluster.properties"),
              List.of("cluster=etcd", "member.n1=127.0.0.1:" + open.peerPorts.getFirst()));
      assertThat(run("put", "--cluster-file=" + file, "key", "value")).isEqualTo(Main.NOT_DONE);
    }
  }

  @Test
  void aMetricHasTheExpiryOfTheCertificate() throws Exception {
    try (InputStream page = URI.create(clearUrl + "/metrics").toURL().openStream()) {
      long expiry = Instant.parse("2120-01-01T00:00:00Z").getEpochSecond();
      assertThat(page)
          .asString(StandardCharsets.UTF_8)
          .contains("\nariadne_tls_expiry_timestamp_seconds " + expiry + "\n");
    }
  }
}
