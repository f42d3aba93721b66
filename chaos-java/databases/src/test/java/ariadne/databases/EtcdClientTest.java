package ariadne.databases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientSite;
import ariadne.chaos.http.EtcdClients;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lab's client of etcd and the bundled program behind it, against a gateway's answers. */
final class EtcdClientTest {
  @TempDir private Path directory;

  private final Map<String, String> variables = new HashMap<>(Map.of("PYTHONPATH", "python"));
  private final HttpServer gateway =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile String request;

  EtcdClientTest() throws IOException {}

  @AfterEach
  void stop() {
    gateway.stop(0);
  }

  private Database client(int status, String body) {
    gateway.createContext(
        "/",
        exchange -> {
          request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          exchange.sendResponseHeaders(status, body.length());
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    gateway.start();
    return connect(gateway.getAddress().getPort());
  }

  private Database connect(int port) {
    String address = "127.0.0.1:" + port;
    variables.put("LAB_ADDRESS", address);
    variables.putIfAbsent("TIMEOUT", "20");
    return new EtcdClients(Optional.of(ClientFactory.ofProgram("/usr/bin/python3 -B etcd/client")))
        .connect(
            new ClientSite(
                "n1",
                address,
                variables,
                directory,
                20_000,
                0,
                Map.of(),
                List.of(address),
                Map.of(address, "n1"),
                node -> variables,
                () -> 0,
                remark -> {},
                sent -> {}));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503 | {"error":"leader changed","message":"leader changed","code":14}
          503 | {"code":14,"message":"etcdserver: leader changed"}
          200 | {"error":{"code":14,"message":"etcdserver: leader changed"}}
          502 | <html>leader changed</html>
          """)
  void anErrorIsNoSuccess(int status, String body) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no Python");
    try (Database client = client(status, body)) {
      assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
      assertThat(
              List.of(
                  client.put("r1", "1"),
                  client.delete("r1"),
                  client.cas("r1", "1", "2"),
                  client.call("renew", "l1", "7"),
                  client.call("release", "l1", "7")))
          .allSatisfy(reply -> {
            assertThat(reply.status()).isEqualTo(ReplyStatus.INDETERMINATE);
            assertThat(reply.reason()).contains("leader changed");
          });
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "count":"0"                             |
          "kvs":[{"key":"aw=="}]                  | ''
          "kvs":[{"key":"aw==","value":"MTI="}]   | 12
          "kvs":[{"key":"aw==","value":"sTc="}]   | \uFFFD7
          "kvs":[{"key":"aw==","value":"no/pe!"}] | not base64: no/pe!
          """)
  void absentEmptyAndCorruptValuesDiffer(String range, String value) throws Exception {
    String body = "{\"header\":{},%1$s,\"responses\":[{\"response_range\":{%1$s}}]}";
    try (Database client = client(200, body.formatted(range))) {
      assertThat(client.get("k")).isEqualTo(new Reply(ReplyStatus.OK, value, ""));
      assertThat(client.cas("k", "1", "2")).isEqualTo(new Reply(ReplyStatus.MISMATCH, value, ""));
    }
  }

  @Test
  void registersNeedNoProgram() throws Exception {
    variables.put("READS", "serializable");
    try (Database client = client(200, "{\"header\":{},\"succeeded\":true}")) {
      client.get("k");
      assertThat(request).isEqualTo("{\"key\":\"aw==\",\"serializable\":true}");
      assertThat(client.cas("k", null, "2").status()).isEqualTo(ReplyStatus.OK);
      assertThat(request).contains("\"target\":\"VERSION\"");
      assertThat(client.cas("k", "1", "2").status()).isEqualTo(ReplyStatus.OK);
      assertThat(request).contains("\"target\":\"VALUE\",\"value\":\"MQ==\"");
    }
    assertThat(directory.resolve("client.log")).doesNotExist();
  }

  @Test
  void aTransactionWithAnInvalidStepFails() throws Exception {
    String errors = "future revision, lease not found, key not found";
    try (Database client = client(400, "{\"code\":3,\"message\":\"" + errors + "\"}")) {
      assertThat(client.call("reject", "k", "1").status()).isEqualTo(ReplyStatus.FAILED);
      assertThat(request).contains("{\"key\":\"aw==\",\"value\":\"MQ==\"}", "bGFiLWludmFsaWQ=");
      assertThat(client.put("k", "1").status()).isEqualTo(ReplyStatus.INDETERMINATE);
    }
  }

  @Test
  void aPausedNodeGetsNoBody() throws Exception {
    variables.put("TIMEOUT", "0.5");
    try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Database client = connect(paused.getLocalPort())) {
      assertThat(client.put("k", "1").reason()).isEqualTo("no answer within 500 ms");
      try (Socket late = paused.accept()) {
        assertThat(late.getInputStream()).asString(UTF_8).startsWith("POST").endsWith("\r\n\r\n");
      }
    }
  }
}
