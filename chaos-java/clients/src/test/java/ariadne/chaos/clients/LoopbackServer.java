package ariadne.chaos.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Serves each connection in a thread of its own. */
final class LoopbackServer implements AutoCloseable {
  interface ConnectionHandler {
    void serve(Socket client, LoopbackServer server) throws Exception;
  }

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  LoopbackServer(ConnectionHandler handler) throws IOException {
    Thread.ofVirtual().start(() -> accept(handler));
  }

  /** A Redis server. The function gets a command with spaces between its words. */
  static LoopbackServer ofRedis(UnaryOperator<String> answers) throws IOException {
    return new LoopbackServer((client, server) -> {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      for (String head = in.readLine(); head != null; head = in.readLine()) {
        String command =
            in.lines()
                .limit(2 * Long.parseLong(head.substring(1)))
                .filter(line -> !line.startsWith("$"))
                .collect(Collectors.joining(" "));
        client.getOutputStream().write((answers.apply(command) + "\r\n").getBytes(UTF_8));
      }
    });
  }

  private void accept(ConnectionHandler handler) {
    try (Socket client = listener.accept()) {
      Thread.ofVirtual().start(() -> accept(handler));
      client.setTcpNoDelay(true);
      handler.serve(client, this);
    } catch (IOException e) {
      // The client has gone, or the test has ended.
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  static ClientSite site(String address, Map<String, String> nodes) {
    return SingleNodeSite.of(
        "n1",
        address,
        Map.of("LAB_ADDRESS", address),
        Path.of(""),
        20_000,
        nodes,
        () -> 0,
        remark -> {});
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
