package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.FreePorts;
import ariadne.settings.NodeConfig;
import ariadne.transport.Endpoint;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The port of the console when nobody chose one: it must not be missing elsewhere. */
class ConsolePortTest {
  private int port;

  @BeforeEach
  void chooseFreePort() {
    port = FreePorts.next();
  }

  private static NodeConfig config(int listen) {
    Properties lines = new Properties();
    lines.put("cluster", "c");
    lines.put("node", "n1");
    lines.put("data", "d");
    lines.put("member.n1", "127.0.0.1:" + listen);
    return NodeConfig.of(lines);
  }

  private int chosen(Endpoint... others) throws IOException {
    HttpServer server = ConsoleServer.listen(config(port - 100), List.of(others));
    server.stop(0);
    return server.getAddress().getPort();
  }

  @Test
  void itIs100AboveThatForOtherNodes() throws IOException {
    assertThat(chosen(new Endpoint("n2", "127.0.0.1", port + 100))).isEqualTo(port);
  }

  @Test
  void anotherNodeNeedsIt() throws IOException {
    assertThat(chosen(new Endpoint("n2", "127.0.0.1", port))).isPositive().isNotEqualTo(port);
    assertThat(chosen(new Endpoint("n2", "127.0.0.1", port + 1))).isPositive().isNotEqualTo(port);
  }

  @Test
  void anotherProgramHasIt() throws IOException {
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(chosen()).isPositive().isNotEqualTo(taken.getLocalPort());
    }
  }

  @Test
  void thereIsNoneSoFarAbove() throws IOException {
    HttpServer server = ConsoleServer.listen(config(65_500), List.of());
    server.stop(0);
    assertThat(server.getAddress().getPort()).isPositive();
  }
}
