package ariadne.etcd;

import static ariadne.etcd.NamedClientsTest.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.client.Outcome;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import ariadne.etcd.api.ClusterGrpc;
import ariadne.etcd.api.EtcdApi.MemberRemoveRequest;
import ariadne.process.ServerProcess;
import ariadne.settings.ClusterFile;
import ariadne.settings.ClusterSecret;
import ariadne.settings.NodeConfig;
import ariadne.settings.PortSettings;
import ariadne.transport.CertificateFiles;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import io.grpc.ManagedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with TLS and etcd's API. Alice is its administrator, and Bob an ordinary client. */
@Tag("slow")
@Timeout(60)
@Isolated("captures the standard streams")
class ServerEtcdApiTest {
  private static final String REFUSAL = "needs an administrator's certificate";

  @TempDir static Path dir;
  private static Process server;
  private static String cluster;
  private static String etcd;
  private static String console;

  @BeforeAll
  @Timeout(90)
  static void start() throws Exception {
    etcd = "127.0.0.1:" + FreePorts.next();
    console = "127.0.0.1:" + FreePorts.next();
    cluster =
        "cluster=c\nmember.n1=127.0.0.1:%d\nadmin.n1=%s\n".formatted(FreePorts.next(), console);
    Path config = dir.resolve("n1.properties");
    Files.writeString(
        config,
        cluster
            + tls("bob")
            + "node=n1\nadministrators=alice\ndata=%s/n1\netcd.listen=%s\n".formatted(dir, etcd));
    ServerProcess.format(config);
    // The server gets a relative path without a parent, as the manual suggests for one machine.
    Files.writeString(
        dir.resolve("relative.properties"), Files.readString(config).replace(dir + "/n1", "n1"));
    Path log = dir.resolve("log");
    server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "server",
                "--config=relative.properties")
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    while (!Files.readString(log).contains("ready to serve")) {
      assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
      Thread.sleep(100);
    }
  }

  @AfterAll
  static void stop() throws InterruptedException {
    server.destroyForcibly().waitFor();
  }

  private static String tls(String name) {
    return "tls.cert=%s\ntls.key=%s\ntls.ca=%s\n"
        .formatted(file(name + ".pem"), file(name + "-key.pem"), file("authority.pem"));
  }

  private static Path client(String settings) throws IOException {
    return Files.writeString(
        Files.createTempDirectory(dir, "client").resolve(ClusterFile.NAME), cluster + settings);
  }

  private static String ariadne(int exitCode, Path client, String... words) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
      System.setOut(both);
      System.setErr(both);
      int actual =
          Main.run(
              Stream.concat(Stream.of(words), Stream.of("--cluster-file=" + client))
                  .toArray(String[]::new));
      String text = printed.toString(StandardCharsets.UTF_8);
      assertThat(actual).as(text).isEqualTo(exitCode);
      return text;
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private static SSLContext context(String name) throws IOException {
    return ClusterFile.load(client(tls(name))).tls().context();
  }

  private static String https(SSLContext context, String url, String body) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().sslContext(context).build()) {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + url));
      if (body != null) {
        request.POST(HttpRequest.BodyPublishers.ofString(body));
      }
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  @Test
  void allPortsServeTheSameData() throws Exception {
    Path bob = client(tls("bob"));
    ariadne(0, bob, "put", "a", "b");
    assertThat(https(context("bob"), etcd + "/v3/kv/range", "{\"key\":\"YQ==\"}"))
        .contains("\"value\":\"Yg==\"");
    https(context("bob"), etcd + "/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"YmFy\"}");
    assertThat(ariadne(0, bob, "get", "foo")).startsWith("bar");
    assertThat(ariadne(0, bob, "console", "n1", "print", "kvstore")).contains("foo", "bar");
    assertThat(https(context("bob"), etcd + "/health", null)).contains("\"health\":\"true\"");
    assertThat(https(context("bob"), etcd + "/metrics", null)).contains("etcd_server_has_leader 1");
    assertThat(https(context("bob"), etcd + "/v3/cluster/member/list", ""))
        .contains("https://" + etcd);
  }

  @Test
  void noPortServesAClientWithoutACertificate() throws Exception {
    SSLContext anonymous = SSLContext.getInstance("TLS");
    anonymous.init(
        null,
        new CertificateFiles(null, null, file("authority.pem")).trusted().getTrustManagers(),
        null);
    for (String url : List.of(etcd + "/health", etcd + "/metrics", console + "/status")) {
      assertThatThrownBy(() -> https(anonymous, url, null), "%s", url)
          .isInstanceOf(IOException.class);
    }
    assertThat(ariadne(1, client(""), "status")).contains("does not answer");
    assertThat(status(anonymous)).isNotInstanceOf(Outcome.Ok.class);
    assertThat(status(context("bob"))).isInstanceOf(Outcome.Ok.class);
  }

  private static Outcome<?> status(SSLContext context) throws IOException {
    Endpoint node = Endpoint.parse("n1", ClusterFile.load(client("")).members().get("n1"));
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    try (ClientNetwork network = new ClientNetwork(codec, new TlsSettings(context, true, true))) {
      return AriadneClient.await(
          network.client(ClientSettings.standard("c", List.of(node)).withoutRetries()).status());
    }
  }

  /** Only a request that is permitted gets as far as the complaint about n9. */
  @Test
  void changingMembersNeedsAnAdministratorOrTheSecret() throws IOException {
    String[] remove = {"member", "remove", "n9"};
    assertThat(ariadne(1, client(tls("alice")), remove)).contains("n9").doesNotContain(REFUSAL);
    Path bob = client(tls("bob"));
    assertThat(ariadne(1, bob, remove)).contains(REFUSAL);
    Files.copy(dir.resolve(ClusterSecret.NAME), bob.resolveSibling(ClusterSecret.NAME));
    assertThat(ariadne(1, bob, remove)).contains("n9").doesNotContain(REFUSAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"add", "remove", "update", "promote"})
  void theGatewayChangesMembersOnlyForAnAdministrator(String change) throws Exception {
    String url = etcd + "/v3/cluster/member/" + change;
    assertThat(https(context("bob"), url, "")).contains("permission denied");
    assertThat(https(context("alice"), url, "")).containsAnyOf("not found", "URLs are invalid");
  }

  @ParameterizedTest
  @CsvSource({"alice, member not found", "bob, permission denied"})
  void soDoesGrpc(String name, String error) throws IOException {
    ManagedChannel channel = NamedClientsTest.channel(etcd, name);
    try {
      assertThatThrownBy(() ->
              ClusterGrpc.newBlockingStub(channel)
                  .memberRemove(MemberRemoveRequest.getDefaultInstance()))
          .hasMessageContaining(error);
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void aJoiningNodeInheritsTlsAndTheAdministrators(@TempDir Path joined) {
    Path node = dir.resolve("n1.properties");
    List<String> join =
        new ArrayList<>(
            List.of(
                "member", "join", "n2", "127.0.0.1:1", "--admin=127.0.0.1:2", "--dir=" + joined));
    assertThat(ariadne(254, node, join.toArray(String[]::new))).contains("needs --tls-cert");
    join.addAll(List.of("--tls-cert=" + file("alice.pem"), "--tls-key=" + file("alice-key.pem")));
    ariadne(0, node, join.toArray(String[]::new));
    PortSettings ports = NodeConfig.load(joined.resolve("n2.properties")).ports();
    assertThat(ports.administrators()).containsExactly("alice");
    assertThat(ports.certificates())
        .isEqualTo(
            new CertificateFiles(file("alice.pem"), file("alice-key.pem"), file("authority.pem")));
  }
}
