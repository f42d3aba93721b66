package ariadne.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients of a node that answers each byte by ten. */
@Tag("slow")
@Timeout(60)
class ClientCutsTest {
  private static final int ANSWER_BYTES = 10;
  private static final int RESET = -1;

  private final ClientCuts cuts = new ClientCuts();
  private final AtomicInteger received = new AtomicInteger();
  private ServerSocket node;
  private LinkProxy proxy;
  private int port;
  private Socket client;

  @BeforeEach
  void open() throws IOException {
    node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serve);
    proxy = new LinkProxy();
    port = proxy.open("clients", "n1", (InetSocketAddress) node.getLocalSocketAddress());
    proxy.setPassing("clients", "n1", cuts::ofRequest);
    proxy.setPassing("n1", "clients", cuts::ofAnswer);
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    node.close();
  }

  private void serve() {
    while (!node.isClosed()) {
      try {
        Socket connection = node.accept();
        Thread.ofVirtual().start(() -> answer(connection));
      } catch (IOException e) {
        return; // The test is over.
      }
    }
  }

  private void answer(Socket connection) {
    try (connection) {
      while (connection.getInputStream().read() >= 0) {
        received.incrementAndGet();
        connection.getOutputStream().write(new byte[ANSWER_BYTES]);
      }
    } catch (IOException e) {
      // A reset, as it should be.
    }
  }

  /** Sends one request, on a new connection after a break. Returns how many bytes came back. */
  private int ask() throws IOException {
    if (client == null) {
      client = new Socket(InetAddress.getLoopbackAddress(), port);
    }
    int count = RESET;
    try {
      client.getOutputStream().write(1);
      count = client.getInputStream().readNBytes(ANSWER_BYTES).length;
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
    if (count < ANSWER_BYTES) {
      client.close();
      client = null;
    }
    return count;
  }

  /** What came back for a while, besides whole answers. */
  private Set<Integer> broken(int atLeast) throws IOException {
    Set<Integer> found = new HashSet<>();
    int breaks = 0;
    int wholeSince = 0;
    while (breaks < atLeast) {
      int count = ask();
      if (count == ANSWER_BYTES) {
        wholeSince++;
        continue;
      }
      assertThat(breaks == 0 || wholeSince > 0).as("a repeated request is answered").isTrue();
      found.add(count);
      breaks++;
      wholeSince = 0;
    }
    return found;
  }

  @Test
  void withoutAFaultAllPasses() throws IOException {
    for (int i = 0; i < 200; i++) {
      assertThat(ask()).isEqualTo(ANSWER_BYTES);
    }
  }

  @Test
  void resetsMeetRequestsBeforeAndAfterTheNodeHasThem() throws IOException {
    cuts.setResetting(true);
    int sent = 0;
    int resets = 0;
    while (resets < 4) {
      sent++;
      resets += ask() == RESET ? 1 : 0;
    }
    assertThat(received).hasValue(sent - 2);
    assertThat(cuts.resets()).isEqualTo(4);
    cuts.setResetting(false);
    withoutAFaultAllPasses();
  }

  @Test
  void answersEndWithinThemselves() throws IOException {
    cuts.setHalving(true);
    assertThat(broken(3)).containsExactlyInAnyOrder(1, ANSWER_BYTES / 2, ANSWER_BYTES - 1);
    cuts.setHalving(false);
    withoutAFaultAllPasses();
  }

  @Test
  void bothHappenInTurns() throws IOException {
    cuts.setResetting(true);
    cuts.setHalving(true);
    assertThat(broken(6)).contains(RESET, ANSWER_BYTES / 2);
    assertThat(cuts.resets()).isEqualTo(4);
    assertThat(cuts.halves()).isEqualTo(2);
  }
}
