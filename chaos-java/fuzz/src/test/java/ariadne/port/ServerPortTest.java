package ariadne.port;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.fuzz.Corpus;
import ariadne.fuzz.FuzzRounds;
import ariadne.fuzz.Mutator;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Member;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Hash;
import ariadne.process.NodeProcesses;
import ariadne.server.MessageValidator;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends bad bytes to the port of a running node. It must go on serving all others. */
@Tag("slow")
class ServerPortTest {
  private static final int MIB = 1 << 20;

  @TempDir private static Path dir;
  private static NodeProcesses nodes;
  private static RawConnection otherClient;
  private static int port;

  /** Stay open until the others were served. */
  private final List<RawConnection> connections = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    nodes = new NodeProcesses(dir, 3, true);
    port = nodes.endpoints.getFirst().port();
    otherClient = RawConnection.client(port, InetAddress.getByName("127.0.0.2"));
  }

  @AfterAll
  static void stop() throws Exception {
    otherClient.close();
    nodes.close();
  }

  /** The node is up, the cluster serves, and so does a connection that was open before. */
  @AfterEach
  void othersAreStillServed() throws Exception {
    try {
      nodes.assertServing();
      otherClient.sendFrame(
          NodeProcesses.CODEC.encode(new Frame.Request(7, new ClientRequest.Status())));
      Frame.Response response = (Frame.Response) otherClient.receive();
      assertThat(response.response()).isInstanceOf(ClientResponse.StatusReport.class);
    } finally {
      for (RawConnection connection : connections) {
        connection.close();
      }
    }
  }

  @Test
  void badBytesCloseTheirConnection() throws Exception {
    for (boolean member : new boolean[] {true, false}) {
      try (RawConnection connection =
          member ? RawConnection.member(port, nodes.absentMember()) : RawConnection.client(port)) {
        connection.sendFrame(new byte[] {99, 1, 2, 3});
        connection.awaitClosed();
      }
    }
    try (RawConnection connection = new RawConnection(port)) {
      connection.send("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      connection.awaitClosed();
    }
  }

  /** Found by fuzzing: once it was decided, no node could run any more. */
  @Test
  void aClientCannotWriteAChangeOfMembers() throws Exception {
    byte[] change =
        new TransactionCodec(WireLimits.STANDARD)
            .encode(
                new Transaction(
                    0,
                    5,
                    0,
                    new Command.Reconfigure(
                        5, new ClusterConfig(9, List.of(new Member(1, "n1", "")), 2))));
    try (RawConnection connection = RawConnection.client(port)) {
      connection.sendFrame(
          NodeProcesses.CODEC.encode(new Frame.Request(1, new ClientRequest.Submit(change))));
      assertThat(connection.receive().toString()).contains("BAD_REQUEST");
    }
  }

  @Test
  void aLongFrameBeforeTheGreetingClosesTheConnection() throws Exception {
    try (RawConnection connection = new RawConnection(port)) {
      connection.sendIncompleteFrame(8 * MIB, 1);
      connection.awaitClosed();
    }
  }

  @Test
  void incompleteFramesTakeNoMoreMemoryThanWasSent() throws Exception {
    for (int i = 0; i < 600; i++) { // Few for each client, or the node closes one of them.
      InetAddress client = InetAddress.getByName("127.0.0." + (3 + i / 200));
      connections.add(RawConnection.client(port, client));
      connections.getLast().sendIncompleteFrame(MIB, 1);
    }
    for (int i = 0; i < 60; i++) {
      connections.add(RawConnection.member(port, nodes.absentMember()));
      connections.getLast().sendIncompleteFrame(8 * MIB, 1);
    }
  }

  @Test
  void endlessPingsWhosePongsAreNotRead() throws Exception {
    try (RawConnection connection = new RawConnection(port)) {
      for (int i = 0; i < 64; i++) {
        connection.send(new byte[MIB]);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageMatching("(?i).*(reset|broken pipe|aborted).*");
    }
  }

  @Test
  void moreConnectionsThanTheLimit() throws Exception {
    for (int i = 0; i < NodeLimits.STANDARD.connections() + 200; i++) {
      connections.add(new RawConnection(port));
    }
    try (RawConnection late = RawConnection.client(port)) {
      late.sendFrame(NodeProcesses.CODEC.encode(new Frame.Request(1, new ClientRequest.Status())));
      assertThat(late.receive()).isInstanceOf(Frame.Response.class);
    }
  }

  @Test
  void responsesThatAreNotRead() throws Exception {
    byte[] request =
        NodeProcesses.CODEC.encode(
            new Frame.Request(1, new ClientRequest.Blocks(1, Integer.MAX_VALUE)));
    ByteBuffer many = ByteBuffer.allocate(10_000 * (4 + request.length));
    while (many.hasRemaining()) {
      many.putInt(request.length).put(request);
    }
    for (int i = 0; i < 12; i++) {
      connections.add(RawConnection.client(port));
      try {
        connections.getLast().send(many.array());
      } catch (IOException e) {
        connections.getLast().awaitClosed();
      }
    }
  }

  @Test
  void mutatedFramesOfClients() throws Exception {
    List<byte[]> corpus = new ArrayList<>(new Corpus("frame").inputs().values());
    long seed = FuzzRounds.seed();
    System.out.println("fuzz server port, clients: seed " + seed);
    for (int round = 0; round < FuzzRounds.count(200); round++) {
      Mutator mutator = new Mutator(corpus, List.of(), seed, round);
      try (RawConnection connection =
          mutator.below(4) == 0 ? new RawConnection(port) : RawConnection.client(port)) {
        send(connection, mutator);
      }
    }
  }

  private static void send(RawConnection connection, Mutator mutator) throws IOException {
    try {
      for (int i = mutator.below(4); i >= 0; i--) {
        if (mutator.below(3) == 0) {
          connection.send(mutator.next());
        } else {
          connection.sendFrame(mutator.next());
        }
      }
    } catch (IOException e) {
      connection.awaitClosed();
    }
  }

  @Test
  void invalidFramesOfPeersCloseTheConnection() throws Exception {
    List<byte[]> corpus = new ArrayList<>(new Corpus("frame").inputs().values());
    MessageValidator validator = new MessageValidator(1, new TransactionCodec(WireLimits.STANDARD));
    long seed = FuzzRounds.seed();
    System.out.println("fuzz server port, members: seed " + seed);
    int invalid = 0;
    for (int round = 0; round < FuzzRounds.count(300); round++) {
      Mutator mutator = new Mutator(corpus, List.of(), seed, round);
      byte[] payload = mutator.next();
      if (payload.length == 0 || isValid(validator, nodes.absentMember().self().id(), payload)) {
        continue;
      }
      invalid++;
      try (RawConnection connection = RawConnection.member(port, nodes.absentMember())) {
        connection.sendFrame(payload);
        connection.awaitClosed();
      }
    }
    assertThat(invalid).isPositive();
  }

  /** Sends something else instead of a greeting, or instead of the proof that must follow. */
  @Test
  void mutatedGreetings() throws Exception {
    NodeConfig absent = nodes.absentMember();
    List<byte[]> corpus = new ArrayList<>();
    for (Frame frame :
        List.of(
            new Frame.Hello(
                FrameCodec.VERSION,
                absent.cluster(),
                Frame.DialerKind.PEER,
                absent.self().id(),
                absent.self().name()),
            new Frame.Proof(new Hash(1, 2, 3, 4)),
            new Frame.Challenge(1, new Hash(5, 6, 7, 8), new Hash(1, 2, 3, 4)))) {
      corpus.add(NodeProcesses.CODEC.encode(frame));
    }
    long seed = FuzzRounds.seed();
    System.out.println("fuzz server port, greetings: seed " + seed);
    for (int round = 0; round < FuzzRounds.count(200); round++) {
      Mutator mutator = new Mutator(corpus, List.of(), seed, round);
      try (RawConnection connection = new RawConnection(port)) {
        connection.sendFrame(corpus.getFirst());
        send(connection, mutator);
      }
    }
  }

  private static boolean isValid(MessageValidator validator, int node, byte[] payload) {
    try {
      switch (NodeProcesses.CODEC.decode(ByteBuffer.wrap(payload))) {
        case Frame.PeerMessage peerMessage ->
            validator.check(node, new Ballot(0, 1, 1), peerMessage.message());
        case Frame.Forward forward ->
            new TransactionCodec(WireLimits.STANDARD).decode(forward.transaction());
        case Frame.ForwardRefused refused -> {}
        default -> {
          return false;
        }
      }
      return true;
    } catch (WireException e) {
      return false;
    }
  }

  @Test
  void moreWritesThanTheDiskTakes() throws Exception {
    byte[] value = new byte[WireLimits.STANDARD.valueBytes()];
    new Random(1).nextBytes(value);
    TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
    for (int i = 0; i < 4; i++) {
      connections.add(RawConnection.client(port));
    }
    for (int i = 0; i < 600; i++) {
      byte[] put =
          transactions.encode(
              new Transaction(
                  77, 1 + i, 0, new Command.Put(Bytes.of(new byte[] {1}), Bytes.of(value))));
      connections
          .get(i % 4)
          .sendFrame(
              NodeProcesses.CODEC.encode(new Frame.Request(i, new ClientRequest.Submit(put))));
    }
    for (int i = 0; i < 600; i++) {
      assertThat(connections.get(i % 4).receive()).isInstanceOf(Frame.Response.class);
    }
  }
}
