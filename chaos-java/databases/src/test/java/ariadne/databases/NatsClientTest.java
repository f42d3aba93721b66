package ariadne.databases;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ProgramDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatsClientTest {
  @ParameterizedTest
  @CsvSource({"MSG a 3 0||, OK", "HMSG a 3 16 16|NATS/1.0 503|||, INDETERMINATE"})
  void aDequeueNeedsItsAcknowledgementConfirmed(
      String confirmation, ReplyStatus expected, @TempDir Path directory) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no Python");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual()
          .start(() -> answer(server, "MSG a 1 2|{}|MSG a 2 ack 1|7|" + confirmation));
      Map<String, String> node =
          Map.of(
              "LAB_ADDRESS",
              "127.0.0.1:" + server.getLocalPort(),
              "LAB_IPS",
              "127.0.0.1",
              "PYTHONPATH",
              "python");
      try (ProgramDatabase client =
          new ProgramDatabase(
              "/usr/bin/python3 -B nats/client",
              node,
              directory.resolve("log"),
              "n1",
              ProgramDatabase.ANSWER_MILLIS)) {
        assertThat(client.call("dequeue", "q", null).status()).isEqualTo(expected);
      }
    }
  }

  private static void answer(ServerSocket server, String lines) {
    try (Socket client = server.accept()) {
      client.getOutputStream().write(lines.replace("|", "\r\n").getBytes(US_ASCII));
      client.getInputStream().readAllBytes();
    } catch (IOException e) {
      // The client has gone.
    }
  }
}
