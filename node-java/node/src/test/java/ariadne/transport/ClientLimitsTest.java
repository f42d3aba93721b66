package ariadne.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Limits for the memory that unauthenticated clients can use. */
class ClientLimitsTest {
  private static final int MIB = 1 << 20;

  private final LoopbackTransports loopback = new LoopbackTransports();
  private final RecordingHandler server = new RecordingHandler();
  private InetSocketAddress address;

  @BeforeEach
  void open() throws IOException {
    address =
        loopback
            .createTransport(new TransportLimits(MIB, 2 * MIB, 16, MIB))
            .listen(LoopbackTransports.ANY, server);
  }

  @AfterEach
  void close() throws IOException {
    loopback.close();
  }

  private Socket dial() throws IOException {
    return new Socket(address.getAddress(), address.getPort());
  }

  private Socket dialFrom(String client) throws IOException {
    return LoopbackClients.connect(client, address);
  }

  private static long bufferedBytes(Connection connection) {
    return ((SocketConnection) connection).countedBytes();
  }

  /** The first bytes of a frame that never ends. */
  private static byte[] frameStart(int bytes) {
    return ByteBuffer.allocate(4 + bytes).putInt(MIB).array();
  }

  /** Each attempt would copy up to 256 KiB, while all other clients wait. */
  @Test
  void nothingIsWrittenToAFullSocketUntilTheClientReads() throws IOException {
    int[] attempts = {0};
    Function<TransportLimits, FrameQueue> counting =
        limits ->
            new FrameQueue(limits) {
              @Override
              void offer(ByteBuffer to) {
                attempts[0]++;
                super.offer(to);
              }
            };
    TransportLimits limits = new TransportLimits(MIB, 8 * MIB, 16, 64 * MIB);
    PendingConnections pending = new PendingConnections(limits, System::nanoTime, counting);
    try (TcpTransport node = new TcpTransport(pending, null);
        SocketChannel client = SocketChannel.open(node.listen(LoopbackTransports.ANY, server))) {
      node.poll(10_000);
      Connection connection = server.accepted.getFirst();
      long unread = 0;
      while (connection.isOpen() && connection.queuedBytes() < MIB) {
        connection.send(new byte[100_000]);
        unread += 100_004;
        node.poll(0);
      }

      attempts[0] = 0;
      for (int i = 0; i < 100; i++) {
        connection.send(new byte[1]);
        unread += 5;
        node.flush();
      }
      assertThat(attempts[0]).isZero();

      client.configureBlocking(false);
      ByteBuffer buffer = ByteBuffer.allocate(MIB);
      for (int polls = 0; unread > 0 && polls < 10_000; polls++) {
        node.poll(1);
        unread -= client.read(buffer.clear());
      }
      assertThat(unread).isZero();
    }
  }

  @Test
  void manyPingsGetFewPongs() throws IOException {
    long[] queued = {-1};
    server.onFrame = (connection, payload) -> queued[0] = connection.queuedBytes();
    try (Socket socket = dial()) {
      socket.getOutputStream().write(ByteBuffer.allocate(4000 + 5).putInt(4000, 1).array());
      loopback.pollUntil(() -> !server.frames.isEmpty());
    }
    assertThat(queued[0]).isBetween(0L, 40L);
  }

  @Test
  void theLengthOfAFrameAloneTakesNoMemory() throws IOException {
    try (Socket first = dial();
        Socket second = dial();
        Socket third = dial()) {
      for (Socket each : new Socket[] {first, second, third}) {
        each.getOutputStream().write(frameStart(1));
      }
      loopback.pollUntil(() ->
          server.accepted.size() == 3
              && server.accepted.stream().allMatch(c -> bufferedBytes(c) > 0));
      assertThat(server.accepted).allMatch(c -> bufferedBytes(c) <= 8 << 10);
      assertThat(server.closed).isEmpty();
    }
  }

  @Test
  void overTheLimitForAllClientsTheLargestConnectionIsClosed() throws IOException {
    try (Socket small = dial();
        Socket large = dial()) {
      small.getOutputStream().write(frameStart(200_000));
      loopback.pollUntil(() ->
          server.accepted.size() == 2
              && server.accepted.stream().anyMatch(c -> bufferedBytes(c) >= 200_000));
      large.getOutputStream().write(frameStart(MIB - 10));
      loopback.pollUntil(() -> !server.closed.isEmpty());
      assertThat(server.closed).hasSize(1);
      assertThat(server.closed.getFirst()).contains("most of them for this connection");
      assertThat(server.accepted.stream().filter(Connection::isOpen))
          .singleElement()
          .matches(c -> bufferedBytes(c) >= 200_000 && bufferedBytes(c) < MIB / 2);
    }
  }

  /** Each of its connections uses less memory than that of the other client. */
  @Test
  void theConnectionsOfAClientCountTogether() throws IOException {
    List<Socket> many = new ArrayList<>();
    try (Socket other = dial()) {
      other.getOutputStream().write(frameStart(200_000));
      loopback.pollUntil(
          () -> !server.accepted.isEmpty() && bufferedBytes(server.accepted.getFirst()) >= 200_000);
      for (int i = 0; i < 20 && server.closed.isEmpty(); i++) {
        many.add(dialFrom("127.0.0.2"));
        many.getLast().getOutputStream().write(frameStart(100_000));
        int count = i + 2;
        loopback.pollUntil(() ->
            !server.closed.isEmpty()
                || server.accepted.size() == count
                    && bufferedBytes(server.accepted.getLast()) >= 100_000);
      }
      assertThat(server.closed).hasSize(1);
      assertThat(server.accepted.getFirst().isOpen()).isTrue();
      assertThat(server.accepted.getFirst().clientBytes())
          .isEqualTo(bufferedBytes(server.accepted.getFirst()));
      assertThat(server.accepted.getLast().clientId()).isEqualTo(0x7f000002L);
    } finally {
      for (Socket each : many) {
        each.close();
      }
    }
  }

  /** Its requests fill the kernel's buffers, and then it can't send more. */
  @Test
  void aClientThatReadsNoResponsesIsNotRead() throws IOException {
    int unread = 100_000;
    RecordingHandler recorder = new RecordingHandler();
    InetSocketAddress at =
        loopback
            .createTransport(new TransportLimits(MIB, 64 * MIB, 16, 64 * MIB, 64 * MIB, unread))
            .listen(LoopbackTransports.ANY, recorder);
    byte[] answer = new byte[100];
    recorder.onFrame = (connection, payload) -> connection.send(answer);
    ByteBuffer requests = ByteBuffer.allocate(50_000);
    while (requests.hasRemaining()) {
      requests.putInt(1).put((byte) 7);
    }
    try (SocketChannel channel = SocketChannel.open(at)) {
      channel.configureBlocking(false);
      int[] refused = {0};
      loopback.pollUntil(
          () -> refused[0] > 50,
          () -> {
            try {
              refused[0] = channel.write(requests.rewind()) == 0 ? refused[0] + 1 : 0;
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          });
      assertThat(recorder.accepted.getFirst().queuedBytes())
          .isBetween((long) unread, unread + 104L);
      assertThat(recorder.closed).isEmpty();
    }
  }

  /**
   * All its requests arrive in one read, and the responses are larger than the kernel's buffers.
   */
  @Test
  void aClientThatReadsItsResponsesGetsAll() throws IOException {
    int requests = 2000;
    byte[] response = new byte[10_000];
    RecordingHandler responder = new RecordingHandler();
    InetSocketAddress at =
        loopback
            .createTransport(new TransportLimits(MIB, 64 * MIB, 16, 64 * MIB, 64 * MIB, 100_000))
            .listen(LoopbackTransports.ANY, responder);
    responder.onFrame = (connection, payload) -> connection.send(response);
    ByteBuffer sent = ByteBuffer.allocate(5 * requests);
    while (sent.hasRemaining()) {
      sent.putInt(1).put((byte) 7);
    }
    try (SocketChannel channel = SocketChannel.open(at)) {
      channel.write(sent.flip());
      channel.configureBlocking(false);
      ByteBuffer received = ByteBuffer.allocate(requests * (4 + response.length));
      loopback.pollUntil(
          () -> !received.hasRemaining(),
          () -> {
            try {
              channel.read(received);
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          });
    }
  }

  /** Thousands of its requests have arrived, and each takes a tenth of a millisecond. */
  @Test
  void aClientWithManyRequestsDelaysOthersForOneTurn() throws IOException {
    List<Socket> many = new ArrayList<>();
    int[] before = {0, 0};
    server.onFrame =
        (connection, payload) -> {
          loopback.nanos += 100_000;
          before[payload[0]]++;
        };
    byte[] requests = ByteBuffer.allocate(5000).array();
    for (int i = 0; i + 5 <= requests.length; i += 5) {
      requests[i + 3] = 1;
    }
    try (Socket other = dial()) {
      for (int i = 0; i < 10; i++) {
        many.add(dialFrom("127.0.0.2"));
        many.getLast().getOutputStream().write(requests);
      }
      other.getOutputStream().write(new byte[] {0, 0, 0, 1, 1});
      loopback.pollUntil(() -> before[1] == 1);
      assertThat(before[0] * 100_000L).isLessThanOrEqualTo(2 * ClientTurns.TURN_NANOS);
      loopback.pollUntil(() -> before[0] == 10 * (requests.length / 5));
    } finally {
      for (Socket each : many) {
        each.close();
      }
    }
  }

  @Test
  void theOnlyClientDoesNotPauseAfterARequestThatTookLong() throws IOException {
    int[] handled = {0};
    server.onFrame =
        (connection, payload) -> {
          loopback.millis(5);
          handled[0]++;
        };
    try (Socket slow = dial()) {
      slow.getOutputStream().write(new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 1, 0});
      loopback.pollUntil(() -> handled[0] == 2); // Only requests move the clock.
    }
    assertThat(handled[0]).isEqualTo(2);
  }

  @Test
  void aConnectionPausesAfterARequestThatTookLong() throws IOException {
    int[] handled = {0, 0};
    server.onFrame =
        (connection, payload) -> {
          loopback.millis(payload[0] == 0 ? 5 : 0);
          handled[payload[0]]++;
        };
    try (Socket slow = dialFrom("127.0.0.2");
        Socket other = dial()) {
      other.getOutputStream().write(new byte[] {0, 0, 0, 1, 1});
      loopback.pollUntil(() -> handled[1] == 1);
      slow.getOutputStream().write(new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 1, 0});
      loopback.pollUntil(() -> handled[0] == 1);
      for (int pause = 0; pause < PendingConnections.READ_PAUSE_MILLIS; pause++) {
        other.getOutputStream().write(new byte[] {0, 0, 0, 1, 1});
        int expected = pause + 2;
        loopback.pollUntil(() -> handled[1] == expected);
        assertThat(handled[0]).isEqualTo(1);
        loopback.millis(1);
      }
      loopback.pollUntil(() -> handled[0] == 2);
    }
  }

  /** It is refused each time, and sends more at once. */
  @Test
  void aPausedClientIsReadAgainLater() throws IOException {
    int[] handled = {0, 0};
    server.onFrame =
        (connection, payload) -> {
          if (handled[payload[0]]++ < 3 && payload[0] == 0) {
            connection.pauseReading();
          }
        };
    try (Socket refused = dialFrom("127.0.0.2");
        Socket other = dial()) {
      refused.getOutputStream().write(new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 1, 0, 0, 0, 0, 1, 0});
      loopback.pollUntil(() -> handled[0] == 1);
      for (int requests = 1; requests <= 3; requests++) {
        other.getOutputStream().write(new byte[] {0, 0, 0, 1, 1});
        int expected = requests;
        loopback.pollUntil(() -> handled[1] == expected);
        assertThat(handled[0]).isEqualTo(expected);
        loopback.millis(PendingConnections.READ_PAUSE_MILLIS);
        loopback.pollUntil(() -> handled[0] == Math.min(expected + 1, 3));
      }
    }
  }

  @Test
  void unreadResponsesCount() throws IOException {
    server.onFrame =
        (connection, payload) -> {
          for (int i = 0; i < 3; i++) {
            connection.send(new byte[MIB / 2]);
          }
        };
    try (Socket socket = dial()) {
      socket.getOutputStream().write(ByteBuffer.allocate(5).putInt(1).array());
      loopback.pollUntil(() -> !server.closed.isEmpty());
    }
    assertThat(server.closed.getFirst()).contains("are buffered for this client");
  }

  @Test
  void anExemptConnectionDoesNotCount() throws IOException {
    server.onFrame =
        (connection, payload) -> {
          connection.exemptFromLimits();
          for (int i = 0; i < 3; i++) {
            connection.send(new byte[MIB / 2]);
          }
        };
    try (Socket socket = dial()) {
      socket.getOutputStream().write(ByteBuffer.allocate(5).putInt(1).array());
      loopback.pollUntil(() -> !server.frames.isEmpty());
      assertThat(socket.getInputStream().readNBytes(4)).containsExactly(0, 8, 0, 0);
    }
  }

  @Test
  void aConnectionCanHaveALowerFrameLimit() throws IOException {
    try (Socket socket = dial()) {
      loopback.pollUntil(() -> !server.accepted.isEmpty());
      server.accepted.getFirst().setMaxFrameBytes(10);
      socket.getOutputStream().write(ByteBuffer.allocate(15).putInt(11).array());
      loopback.pollUntil(() -> !server.closed.isEmpty());
      assertThat(server.closed).containsExactly("a frame of 11 bytes, the limit is 10");
    }
  }
}
