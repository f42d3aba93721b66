package ariadne.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.FreePorts;
import ariadne.etcd.api.KVGrpc;
import com.linecorp.armeria.client.grpc.GrpcClients;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Web pages reach no listener of the front end, unless the flags list them. */
class BrowserAccessTest {
  private static final String PAGE = "Origin: https://localhost";
  private static final String PUT = "{\"key\":\"cGFnZQ==\"}";

  @TempDir static Path dir;
  private static ServedNode node;
  private static String metrics;

  @BeforeAll
  static void start() throws Exception {
    metrics = "127.0.0.1:" + FreePorts.next();
    node = new ServedNode(dir, "--listen-metrics-urls=http://" + metrics);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  /** Returns the status line and the headers. Java's HTTP client does not send every header. */
  private static String send(String address, String text) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", Integer.parseInt(address.split(":", 2)[1]))) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .collect(Collectors.joining("\n"));
    }
  }

  private static String send(String address, String request, String host, String... headers)
      throws IOException {
    String body = request.startsWith("POST") ? PUT : "";
    return send(
        address,
        "%s HTTP/1.1\r\nHost: %s\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(
                request,
                host,
                Stream.of(headers).map(line -> line + "\r\n").collect(Collectors.joining()),
                body.length(),
                body));
  }

  private static String openWebSocket(String address, String origin) throws IOException {
    return send(
        address,
        "GET /v3/watch",
        address,
        "Origin: " + origin,
        "Connection: Upgrade",
        "Upgrade: websocket",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /v3/kv/put",
        "POST /v3beta/kv/put",
        "OPTIONS /v3/kv/put",
        "GET /version",
        "GET /health",
        "GET /metrics"
      })
  void aForeignOriginOrHostIsRefusedOnEveryPath(String request) throws Exception {
    assertThat(send(node.address, request, node.address, PAGE))
        .startsWith("HTTP/1.1 403")
        .doesNotContain("access-control");
    assertThat(send(node.address, request, "page.example", "Content-Type: application/grpc"))
        .startsWith("HTTP/1.1 403");
    assertThat(node.ask("/v3/kv/range", PUT)).contains("revision").doesNotContain("kvs");
  }

  @Test
  void theMetricsListenerIsGuardedToo() throws IOException {
    assertThat(send(metrics, "GET /metrics", metrics, PAGE)).startsWith("HTTP/1.1 403");
    assertThat(send(metrics, "GET /metrics", "page.example")).startsWith("HTTP/1.1 403");
    assertThat(send(metrics, "GET /metrics", metrics)).startsWith("HTTP/1.1 200");
  }

  @Test
  void aHealthCheckNeedsNoHost() throws IOException {
    assertThat(send(node.address, "GET /livez HTTP/1.0\r\n\r\n")).contains(" 200 ");
  }

  @Test
  void aWebSocketNeedsTheListenersOwnOrigin() throws IOException {
    assertThat(openWebSocket(node.address, "http://" + metrics)).startsWith("HTTP/1.1 403");
    assertThat(openWebSocket(node.address, "http://" + node.address)).startsWith("HTTP/1.1 101");
  }

  @Test
  void grpcClientsMayNameAnyHostButPagesCannotImitateThem() throws IOException {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(node.address)
            .usePlaintext()
            .overrideAuthority("any.example")
            .build();
    try {
      assertThat(KVGrpc.newBlockingStub(channel).put(ServedNode.put("a", "b")).hasHeader())
          .isTrue();
    } finally {
      channel.shutdownNow();
    }
    KVGrpc.KVBlockingStub overHttp1 =
        GrpcClients.builder("gproto+h1c://" + node.address + "/")
            .setHeader("host", "any.example")
            .build(KVGrpc.KVBlockingStub.class);
    assertThat(overHttp1.put(ServedNode.put("a", "c")).hasHeader()).isTrue();
    String host = "page.example";
    String[] rebound = {"Origin: http://" + host, "Content-Type: application/grpc"};
    assertThat(send(node.address, "POST /etcdserverpb.KV/Put", host, rebound))
        .startsWith("HTTP/1.1 403");
  }

  @ParameterizedTest
  @CsvSource({"HTTPS://LocalHost:443/, https://localhost, 403", "*, *, 200"})
  void listedOriginsAndHostsAreServed(String cors, String allowed, int other, @TempDir Path home)
      throws Exception {
    try (ServedNode open =
        new ServedNode(home, "--cors=" + cors, "--host-whitelist=proxy.example")) {
      String at = open.address;
      assertThat(send(at, "POST /v3/kv/put", "proxy.example:80", PAGE))
          .startsWith("HTTP/1.1 200")
          .contains("access-control-allow-origin: " + allowed);
      String preflight = "Access-Control-Request-Method: POST";
      assertThat(send(at, "OPTIONS /v3/kv/put", at, PAGE, preflight)).contains("content-type");
      assertThat(openWebSocket(at, "https://localhost")).startsWith("HTTP/1.1 101");
      assertThat(send(at, "OPTIONS /v3/kv/put", at, "Origin: https://localhost:1", preflight))
          .startsWith("HTTP/1.1 " + other);
      assertThat(send(at, "POST /v3/kv/put", at, "Origin: https://localhost:1"))
          .startsWith("HTTP/1.1 " + other);
      assertThat(send(at, "POST /v3/kv/put", "other.example")).startsWith("HTTP/1.1 403");
    }
  }
}
