package ariadne.transport;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Connections that a server attributes to different clients, by their source addresses. */
public final class LoopbackClients {
  private LoopbackClients() {}

  /** Skips the test if the host lacks the source address: macOS has only 127.0.0.1. */
  public static Socket connect(String source, InetSocketAddress server) throws IOException {
    Socket socket = new Socket();
    try {
      socket.bind(new InetSocketAddress(source, 0));
    } catch (BindException e) {
      socket.close();
      abort("needs the loopback address " + source + ": " + e.getMessage());
    }
    socket.connect(server);
    return socket;
  }
}
