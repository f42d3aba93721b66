package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ProgramDatabase;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bundled client of etcd takes no error for a success, in any form that a gateway gives it. */
final class EtcdClientTest {
  @TempDir private Path directory;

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
    HttpServer gateway =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(status, body.length());
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
          exchange.close();
        });
    gateway.start();
    Map<String, String> node =
        Map.of(
            "LAB_ADDRESS", "127.0.0.1:" + gateway.getAddress().getPort(), "PYTHONPATH", "python");
    try (ProgramDatabase client =
        new ProgramDatabase(
            "/usr/bin/python3 -B etcd/client",
            node,
            directory.resolve("log"),
            "n1",
            ProgramDatabase.ANSWER_MILLIS)) {
      assertThat(client.get("r1").status()).isEqualTo(ReplyStatus.FAILED);
      assertThat(
              List.of(
                  client.put("r1", "1"),
                  client.cas("r1", "1", "2"),
                  client.call("renew", "l1", "7"),
                  client.call("release", "l1", "7")))
          .allSatisfy(reply -> {
            assertThat(reply.status()).isEqualTo(ReplyStatus.INDETERMINATE);
            assertThat(reply.reason()).contains("leader changed");
          });
    } finally {
      gateway.stop(0);
    }
  }
}
