package ariadne.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TcpTransportTest {
  private static final TransportLimits LIMITS = new TransportLimits(1 << 20, 8 << 20, 16, 16 << 20);

  private final LoopbackTransports loopback = new LoopbackTransports();
  private final RecordingHandler server = new RecordingHandler();
  private final RecordingHandler client = new RecordingHandler();
  private TcpTransport serverNetwork;
  private TcpTransport clientNetwork;
  private InetSocketAddress address;

  @BeforeEach
  void open() throws IOException {
    serverNetwork = loopback.createTransport(LIMITS);
    clientNetwork = loopback.createTransport(LIMITS);
    address = serverNetwork.listen(LoopbackTransports.ANY, server);
  }

  @AfterEach
  void close() throws IOException {
    loopback.close();
  }

  @Test
  void framesOfAllSizesArriveInOrderBothWays() throws IOException {
    long seed = new Random().nextLong();
    System.out.println("TcpTransportTest frames: seed " + seed);
    Random random = new Random(seed);
    server.onFrame = (connection, payload) -> connection.send(payload);
    Connection connection = clientNetwork.dial(address, client);
    byte[][] sent = new byte[400][];
    for (int i = 0; i < sent.length; i++) {
      sent[i] = new byte[1 + random.nextInt(i % 50 == 0 ? 1 << 20 : 300)];
      random.nextBytes(sent[i]);
      connection.send(sent[i]);
    }
    loopback.pollUntil(() -> client.frames.size() == sent.length);
    assertThat(client.frames).containsExactly(sent);
    assertThat(client.connected).hasSize(1);
    assertThat(server.accepted).hasSize(1);
    assertThat(connection.queuedBytes()).isZero();
    assertThat(connection.isEstablished()).isTrue();
  }

  @Test
  void aFrameThatArrivesByteByByteIsOneFrame() throws IOException {
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setTcpNoDelay(true);
      OutputStream out = socket.getOutputStream();
      byte[] stream =
          ByteBuffer.allocate(14)
              .putInt(3)
              .put(new byte[] {1, 2, 3})
              .putInt(3)
              .put(new byte[] {4, 5, 6})
              .array();
      for (byte each : stream) {
        out.write(each);
        serverNetwork.poll(10);
      }
      loopback.pollUntil(() -> server.frames.size() == 2);
      assertThat(server.frames).containsExactly(new byte[] {1, 2, 3}, new byte[] {4, 5, 6});
    }
  }

  @Test
  void anOversizeFrameClosesTheConnection() throws IOException {
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(4).putInt(LIMITS.frameBytes() + 1).array());
      loopback.pollUntil(() -> !server.closed.isEmpty());
      assertThat(server.closed).containsExactly("a frame of 1048577 bytes, the limit is 1048576");
      assertThat(server.accepted.getFirst().isOpen()).isFalse();
    }
    Connection connection = clientNetwork.dial(address, client);
    assertThatThrownBy(() -> connection.send(new byte[LIMITS.frameBytes() + 1]))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> connection.send(new byte[0]))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aFullQueueClosesTheConnectionAndLaterFramesAreLost() throws IOException {
    Connection connection = clientNetwork.dial(address, client);
    for (int i = 0; i < 9; i++) {
      connection.send(new byte[1 << 20]);
    }
    assertThat(connection.isOpen()).isFalse();
    assertThat(client.closed).as("not from within send").isEmpty();
    connection.send(new byte[1]);
    loopback.pollUntil(() -> !client.closed.isEmpty());
    assertThat(client.closed).containsExactly("more than 8388608 bytes wait to be sent");
    assertThat(connection.queuedBytes()).isZero();
  }

  @Test
  void aReceiverThatDoesNotReadStopsTheWriteProgress() throws IOException {
    Connection connection = clientNetwork.dial(address, client);
    loopback.pollUntil(() -> !server.accepted.isEmpty() && !client.connected.isEmpty());
    connection.send(new byte[10]);
    loopback.pollUntil(() -> server.frames.size() == 1);
    for (int i = 0; i < 7; i++) {
      connection.send(new byte[1 << 20]);
    }
    loopback.millis(5);
    long before = -1;
    for (int quiet = 0; quiet < 20; ) {
      clientNetwork.poll(1);
      quiet = connection.queuedBytes() == before ? quiet + 1 : 0;
      before = connection.queuedBytes();
    }
    assertThat(before).isPositive();
    long stalledSince = connection.lastWriteProgressNanos();
    loopback.millis(50);
    clientNetwork.poll(1);
    assertThat(connection.lastWriteProgressNanos()).isEqualTo(stalledSince);
    loopback.pollUntil(() -> server.frames.size() == 8);
    assertThat(connection.lastWriteProgressNanos()).isEqualTo(loopback.nanos);
  }

  @Test
  void aShortFrameOvertakesLongOnesThatWait() throws IOException {
    Connection connection = clientNetwork.dial(address, client);
    loopback.pollUntil(() -> !server.accepted.isEmpty() && !client.connected.isEmpty());
    for (int i = 0; i < 7; i++) {
      connection.send(new byte[1 << 20]);
    }
    clientNetwork.flush();
    connection.sendFirst(new byte[] {1});
    connection.sendFirst(new byte[] {2});
    loopback.pollUntil(() -> server.frames.size() == 9);
    int first = server.frames.stream().map(frame -> frame.length).toList().indexOf(1);
    assertThat(first).isLessThan(7);
    assertThat(server.frames.get(first)).containsExactly(1);
    assertThat(server.frames.get(first + 1)).containsExactly(2);
  }

  @Test
  void aPingIsAnsweredByTheOtherTransportAlone() throws IOException {
    Connection connection = clientNetwork.dial(address, client);
    loopback.pollUntil(() -> !client.connected.isEmpty());
    long before = connection.lastReadNanos();
    loopback.millis(7);
    connection.ping();
    loopback.pollUntil(() -> connection.lastReadNanos() > before);
    assertThat(server.frames).isEmpty();
    assertThat(client.frames).isEmpty();
  }

  @Test
  void noFrameArrivesAfterTheHandlerClosed() throws IOException {
    server.onFrame = (connection, payload) -> connection.close("enough");
    Connection connection = clientNetwork.dial(address, client);
    connection.send(new byte[] {1});
    connection.send(new byte[] {2});
    loopback.pollUntil(() -> !server.closed.isEmpty() && !client.closed.isEmpty());
    assertThat(server.frames).hasSize(1);
    assertThat(server.closed).containsExactly("enough");
    connection.close("again");
    clientNetwork.poll(0);
    assertThat(client.closed).hasSize(1);
  }

  @Test
  void theLastFrameIsSentBeforeClosing() throws IOException {
    server.onFrame =
        (connection, payload) -> {
          connection.send(new byte[500_000]);
          connection.closeWhenSent("refused");
          connection.send(new byte[] {3});
        };
    clientNetwork.dial(address, client).send(new byte[] {1});
    loopback.pollUntil(() -> !server.closed.isEmpty() && !client.closed.isEmpty());
    assertThat(client.frames).hasSize(1);
    assertThat(client.frames.getFirst()).hasSize(500_000);
    assertThat(client.closed).containsExactly("closed by the other side");
  }

  @Test
  void failedDialsAreClosedWithAReason() throws IOException {
    loopback.close(serverNetwork);
    clientNetwork.dial(address, client);
    clientNetwork.dial(InetSocketAddress.createUnresolved("nowhere", 1), client);
    loopback.pollUntil(() -> client.closed.size() == 2);
    assertThat(client.closed)
        .anyMatch(reason -> reason.contains("refused"))
        .contains("unknown host nowhere");
    assertThat(client.connected).isEmpty();
  }

  @Test
  void aPortInUseIsAnError() {
    assertThatThrownBy(() -> clientNetwork.listen(address, client))
        .isInstanceOf(BindException.class);
  }

  @Test
  void aHandlerThatRedialsAtOnceDoesNotBlockThePoll() throws IOException {
    loopback.close(serverNetwork);
    int[] closings = {0};
    ConnectionHandler stubborn =
        new ConnectionHandler() {
          @Override
          public void onFrame(Connection connection, ByteBuffer payload) {}

          @Override
          public void onClosed(Connection connection, String reason) {
            closings[0]++;
            clientNetwork.dial(InetSocketAddress.createUnresolved("nowhere", 1), this);
          }
        };
    clientNetwork.dial(InetSocketAddress.createUnresolved("nowhere", 1), stubborn);
    clientNetwork.poll(-1);
    clientNetwork.poll(-1);
    assertThat(closings[0]).isBetween(2, 4);
  }

  @Test
  void newConnectionsAreAcceptedATenthOfTheTime() throws IOException {
    long[] nanos = {0};
    List<Socket> sockets = new ArrayList<>();
    try (TcpTransport slow = new TcpTransport(LIMITS, () -> nanos[0] += 100_000)) {
      InetSocketAddress its = slow.listen(LoopbackTransports.ANY, server);
      for (int i = 0; i < LIMITS.backlogConnections(); i++) {
        sockets.add(new Socket(its.getAddress(), its.getPort()));
      }
      slow.poll(0);
      int first = server.accepted.size();
      assertThat(first).isBetween(1, LIMITS.backlogConnections() / 2);
      slow.poll(0);
      assertThat(server.accepted).hasSize(first);
      nanos[0] += 9_000_000;
      slow.poll(0);
      assertThat(server.accepted).hasSizeGreaterThan(first);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /** No poll finds more than one connection, so none uses up its turn. */
  @Test
  void aSteadyStreamOfConnectionsGetsATenthOfTheTimeToo() throws IOException {
    long acceptNanos = 500_000;
    long[] nanos = {0};
    ConnectionHandler costly =
        new RecordingHandler() {
          @Override
          public void onAccepted(Connection connection) {
            nanos[0] += acceptNanos;
            server.onAccepted(connection);
          }
        };
    try (TcpTransport slow = new TcpTransport(LIMITS, () -> nanos[0])) {
      InetSocketAddress its = slow.listen(LoopbackTransports.ANY, costly);
      for (int i = 1; i <= 100; i++) {
        new Socket(its.getAddress(), its.getPort()).close();
        while (server.accepted.size() < i) {
          nanos[0] += 100_000;
          slow.poll(0);
        }
      }
    }
    assertThat(nanos[0]).isBetween(9 * 100 * acceptNanos, 11 * 100 * acceptNanos);
  }

  @Test
  void aWakeupEndsAPollThatWaits() throws IOException {
    clientNetwork.wakeup();
    assertThat(clientNetwork.poll(-1)).isZero();
  }
}
