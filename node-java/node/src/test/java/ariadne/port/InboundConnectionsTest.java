package ariadne.port;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.paxos.Hash;
import ariadne.paxos.Incarnation;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.LoopbackClients;
import ariadne.transport.TcpTransport;
import ariadne.transport.TransportLimits;
import ariadne.wire.Frame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** At most three connections, and a clock that the test moves. */
class InboundConnectionsTest {
  private static final Frame.Hello CLIENT = new Frame.Hello(1, "", Frame.DialerKind.CLIENT, 0, "");
  private static final Frame.Hello PEER = peer(2);
  private static final int POLLS = 5000;

  private final List<String> log = new ArrayList<>();
  private InboundConnections inbound = callers(3, 3);
  private final List<Connection> accepted = new ArrayList<>();
  private final List<Socket> sockets = new ArrayList<>();
  private long nanos = 1;
  private TcpTransport network;
  private InetSocketAddress address;

  @BeforeEach
  void open() throws IOException {
    network = new TcpTransport(TransportLimits.STANDARD, () -> nanos);
    address =
        network.listen(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new ConnectionHandler() {
              @Override
              public void onAccepted(Connection connection) {
                accepted.add(connection);
                inbound.onAccepted(connection, nanos);
              }

              @Override
              public void onFrame(Connection connection, ByteBuffer payload) {}

              @Override
              public void onClosed(Connection connection, String reason) {
                inbound.onClosed(connection);
              }
            });
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    network.close();
  }

  private InboundConnections callers(int limit, int limitOfClient) {
    return new InboundConnections(limit, limitOfClient, new RefusalLog(() -> nanos, log::add));
  }

  private static Frame.Hello peer(int node) {
    return new Frame.Hello(
        1, "", Frame.DialerKind.PEER, node, "", new Incarnation(1, 1), Hash.ZERO);
  }

  private Connection dial() throws IOException {
    return from("127.0.0.1");
  }

  private Connection from(String client) throws IOException {
    sockets.add(LoopbackClients.connect(client, address));
    nanos++;
    for (int i = 0; i < POLLS && accepted.size() < sockets.size(); i++) {
      network.poll(1);
    }
    return accepted.getLast();
  }

  private Connection dial(Frame.Hello hello) throws IOException {
    Connection connection = dial();
    inbound.onHello(connection, hello, null);
    return connection;
  }

  private void seconds(long seconds) {
    nanos += seconds * 1_000_000_000;
    inbound.tick(nanos);
  }

  @Test
  void aConnectionWithoutAHandshakeIsClosedAfterFiveSeconds() throws IOException {
    Connection silent = dial();
    Connection client = dial(CLIENT);
    seconds(4);
    assertThat(silent.isOpen()).isTrue();
    seconds(2);
    assertThat(silent.isOpen()).isFalse();
    seconds(3600);
    assertThat(client.isOpen()).as("a client may be silent").isTrue();
  }

  /** After a network failure the other side may never close the connection. */
  @Test
  void aSilentPeerIsClosedAfterTenSeconds() throws IOException {
    Connection peer = dial(PEER);
    seconds(9);
    assertThat(peer.isOpen()).isTrue();
    seconds(2);
    assertThat(peer.isOpen()).isFalse();
    assertThat(inbound.connectionsOfPeer(2)).isEmpty();
  }

  @Test
  void atTheLimitTheMostSilentClientIsClosedAndNeverAPeer() throws IOException {
    Connection peer = dial(PEER);
    Connection first = dial(CLIENT);
    Connection ungreeted = dial();
    Connection second = dial(CLIENT);
    assertThat(ungreeted.isOpen()).as("one without a handshake is closed first").isFalse();
    assertThat(first.isOpen()).isTrue();
    Connection third = dial(CLIENT);
    assertThat(first.isOpen()).as("then the client that was silent for longest").isFalse();
    assertThat(List.of(peer, second, third)).allMatch(Connection::isOpen);
  }

  @Test
  void clientsAreRefusedWhenAllConnectionsAreFromPeers() throws IOException {
    for (int node = 2; node < 5; node++) {
      dial(peer(node));
    }
    assertThat(dial().isOpen()).isFalse();
    assertThat(accepted.subList(0, 3)).allMatch(Connection::isOpen);
    assertThat(log).hasSize(1);
  }

  @Test
  void aPeerHasAtMostFourConnections() throws IOException {
    inbound = callers(100, 100);
    for (int i = 0; i < 6; i++) {
      dial(PEER);
    }
    assertThat(inbound.connectionsOfPeer(2)).isEqualTo(accepted.subList(2, 6));
    assertThat(accepted.subList(2, 6)).allMatch(Connection::isOpen);
    assertThat(accepted.subList(0, 2)).noneMatch(Connection::isOpen);
  }

  @Test
  void aClientAtItsLimitLosesItsOwnConnection() throws IOException {
    inbound = callers(100, 2);
    Connection other = from("127.0.0.2");
    Connection first = dial(CLIENT);
    Connection second = dial(CLIENT);
    dial();
    assertThat(first.isOpen()).isFalse();
    assertThat(List.of(other, second, accepted.getLast())).allMatch(Connection::isOpen);
    assertThat(log).containsExactly("refused " + first + ": more than 2 connections of one client");
  }

  @Test
  void theClientWithMostConnectionsLosesOneToOthers() throws IOException {
    Connection quiet = from("127.0.0.2");
    Connection first = dial(CLIENT);
    Connection second = dial(CLIENT);
    Connection next = from("127.0.0.3");
    assertThat(first.isOpen()).isFalse();
    assertThat(List.of(quiet, second, next)).allMatch(Connection::isOpen);
  }

  @Test
  void withoutFileDescriptorsAClientIsClosedAndTheLogSaysWhatToDo() throws IOException {
    Connection peer = dial(PEER);
    Connection client = dial(CLIENT);
    inbound.onAcceptFailed("Too many open files");
    inbound.onAcceptFailed("Too many open files");
    assertThat(client.isOpen()).isFalse();
    assertThat(peer.isOpen()).isTrue();
    assertThat(log)
        .containsExactly(
            "can't accept connections: Too many open files; closing"
                + " idle ones, the first is "
                + client
                + ". Let the process open more files:"
                + " `ulimit -n`, or LimitNOFILE= in its systemd unit");
  }
}
