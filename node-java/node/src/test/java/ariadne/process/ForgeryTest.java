package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.Command;
import ariadne.kv.SessionOpening;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Block;
import ariadne.paxos.Message;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An attacker can reach the ports of three nodes and knows the cluster's id, chain and members. It
 * pretends to be a member. Without the secret this has no effect.
 */
@Tag("slow")
class ForgeryTest {
  private static final FrameCodec CODEC = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
  private static final Bytes ALICE = Bytes.of("alice".getBytes(StandardCharsets.UTF_8));
  private static final Bytes FIVE = Bytes.of("5".getBytes(StandardCharsets.UTF_8));

  @TempDir private Path dir;
  private ProcessCluster cluster;
  private AriadneClient client;
  private String id;
  private Block tip;

  @BeforeEach
  void threeNodes() throws Exception {
    cluster = new ProcessCluster(dir, 3);
    cluster.startAll();
    client = cluster.client(0);
    assertThat(AriadneClient.await(client.put(ALICE, FIVE))).isInstanceOf(Outcome.Ok.class);
    id = ChainStore.identity(cluster.data(0)).cluster();
    tip = ProcessCluster.await(this::lastBlock, block -> block != null);
  }

  /** Every client can read the chain. */
  private Block lastBlock() {
    return AriadneClient.await(client.blocks(1, 1 << 20))
                instanceof Outcome.Ok<ClientResponse.ChainPart> ok
            && !ok.value().blocks().isEmpty()
        ? ok.value().blocks().getLast()
        : null;
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private void sendAs(int node, int as, List<Message> messages) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", cluster.endpoints.get(node).port())) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      List<Frame> frames =
          new ArrayList<>(
              List.of(
                  new Frame.Hello(FrameCodec.VERSION, id, Frame.DialerKind.PEER, as, "n" + as)));
      messages.forEach(lie -> frames.add(new Frame.PeerMessage(lie)));
      for (Frame frame : frames) {
        byte[] bytes = CODEC.encode(frame);
        out.writeInt(bytes.length);
        out.write(bytes);
      }
      socket.shutdownOutput();
      socket.getInputStream().readAllBytes();
    } catch (IOException e) {
      assertThat(e).hasMessageMatching("(?i).*(reset|broken pipe|aborted).*");
    }
  }

  /** A next block that changes the value of alice, differently for each node. */
  private Message forged(int node, int as, long round) {
    TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
    long height = tip.height() + 1;
    Block block =
        new Sha256Hasher()
            .block(
                height,
                tip.hash(),
                List.of(
                    transactions.encode(
                        new Transaction(
                            7,
                            1,
                            0,
                            new Command.Put(
                                ALICE,
                                Bytes.of(("stolen by n" + node).getBytes(StandardCharsets.UTF_8))),
                            new SessionOpening(0)))));
    return new Message.Sync(
        new Ballot(0, round, as), tip.height(), tip.hash(), List.of(block), true, height, 0);
  }

  private Map<String, String> status(int node) {
    return AriadneClient.await(cluster.clientOf(node).status())
            instanceof Outcome.Ok<ClientResponse.StatusReport> ok
        ? ok.value().entries()
        : Map.of();
  }

  @Test
  void messagesOfAnUnauthenticatedPeerHaveNoEffect() throws Exception {
    for (int node = 0; node < cluster.size(); node++) {
      int as = (node + 1) % 3 + 1;
      Block below = new Sha256Hasher().block(tip.height(), tip.parent(), List.of());
      sendAs(node, as, List.of(forged(node, as, 1000)));
      sendAs(
          node,
          as,
          List.of(
              new Message.Sync(
                  new Ballot(0, 1000, as),
                  tip.height() - 1,
                  tip.parent(),
                  List.of(below),
                  true,
                  tip.height(),
                  0)));
      List<Message> prepares = new ArrayList<>();
      for (int round = 1; round <= 100; round++) {
        prepares.add(new Message.Prepare(new Ballot(0, 1000L * round, as), 0));
      }
      sendAs(node, as, prepares);
    }
    for (int node = 0; node < cluster.size(); node++) {
      assertThat(cluster.runs(node)).isTrue();
      assertThat(AriadneClient.await(cluster.clientOf(node).get(ALICE)).toString()).contains("Ok");
      ClientResponse.ReadResult alice =
          ((Outcome.Ok<ClientResponse.ReadResult>)
                  AriadneClient.await(cluster.clientOf(node).get(ALICE)))
              .value();
      assertThat(alice.entry().value()).isEqualTo(FIVE);
      Map<String, String> status = status(node);
      assertThat(status).containsEntry("alarm", "");
      // The members may hold real elections meanwhile. All forged rounds are 1000 or more.
      assertThat(status.get("promised")).matches("0\\.\\d{1,3}\\.\\d");
      assertThat(Files.readString(cluster.log(node)))
          .as("the address is logged")
          .containsPattern("WARN +refused .*127\\.0\\.0\\.1.* before the handshake was complete");
    }
  }
}
