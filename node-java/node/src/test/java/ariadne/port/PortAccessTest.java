package ariadne.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.Sha256Hasher;
import ariadne.kv.ClusterConfig;
import ariadne.paxos.Hash;
import ariadne.server.MemoryCluster;
import ariadne.server.MemoryNetwork;
import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.settings.NodeLimits;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.LocalConnection;
import ariadne.transport.Transport;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of n1's peer port, without a running node. The test plays n2 and the clients. */
class PortAccessTest {
  private static final ClientRequest READ = new ClientRequest.Blocks(1, 1);
  private static final ClientRequest CHANGE =
      new ClientRequest.ChangeMember(1, MemberChangeKind.REMOVE, "n2", "");

  private final FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
  private final Frame.Hello hello =
      new Frame.Hello(FrameCodec.VERSION, MemoryCluster.NAME, Frame.DialerKind.CLIENT, 0, "client");
  private final MemoryNetwork network = new MemoryNetwork();
  private final Transport transport = network.transport();
  private final Transport peerTransport = network.transport();
  private final PeerAuthentication own = new PeerAuthentication(config("n1"), codec, new Random(1));
  private final PeerAuthentication peer =
      new PeerAuthentication(config("n2"), codec, new Random(2));
  private final MemberDirectory directory =
      new MemberDirectory(config("n1"), ClusterConfig.first(config("n1").members()));
  private final List<Connection> probes = new ArrayList<>();
  private boolean peerChallenges;
  private int proofs;
  private Frame greeting = hello.responseFrom(MemoryCluster.NAME, 2, 0);

  private static NodeConfig config(String node, String... emptySettings) {
    Properties lines = new Properties();
    lines.putAll(Map.of("cluster", MemoryCluster.NAME, "node", node, "data", "d"));
    lines.putAll(Map.of("member.n1", "127.0.0.1:7001", "member.n2", "127.0.0.1:7002"));
    Stream.of(emptySettings).forEach(key -> lines.put(key, ""));
    return NodeConfig.of(lines).withSecret(MemoryCluster.SECRET);
  }

  private PortAccess access(NodeConfig config) throws IOException {
    peerTransport.listen(new InetSocketAddress("127.0.0.1", 7002), new PeerPort());
    Environment environment =
        new Environment(
            NodeLimits.STANDARD, network.clock(), transport, Runnable::run, () -> {}, null, 1);
    return new PortAccess(config, directory, environment, codec, own);
  }

  private Connection client() {
    return transport.dial(new InetSocketAddress("127.0.0.1", 7001), new PeerPort());
  }

  private void run(PortAccess access, int seconds, boolean peerResponds) throws IOException {
    for (int tick = 0; tick < 10 * seconds; tick++) {
      access.tick(network.nanos);
      network.nanos += 100_000_000;
      transport.poll(0);
      if (peerResponds) {
        peerTransport.poll(0);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, true, true",
    "false, true, true, false",
    "true, false, false, false",
    "true, true, false, false"
  })
  void onlyAProofLiftsARestriction(
      boolean restricted, boolean administrators, boolean mayRead, boolean mayChange)
      throws IOException {
    NodeConfig config = administrators ? config("n1", "administrators") : config("n1");
    PortAccess access = access(config.withRestricted(restricted));
    Connection client = client();
    assertThat(access.onHello(client(), hello)).isFalse();
    assertThat(access.onHello(client, peer.offer(hello))).isEqualTo(!mayChange);
    assertThat(access.isNode(client)).isTrue();
    assertThat(access.allows(client, READ)).isEqualTo(mayRead);
    assertThat(access.allows(client, CHANGE)).isEqualTo(mayChange);
    assertThat(access.allows(client, new ClientRequest.Status())).isTrue();
    assertThat(access.allows(client, new ClientRequest.Scrub(1))).isTrue();
    assertThat(access.allows(client, new ClientRequest.Refetch(1, 2))).isEqualTo(mayChange);
    assertThat(access.allows(client, new ClientRequest.Members())).isTrue();
    assertThat(access.refusal(client).code()).isEqualTo(ClientResponse.RefusalCode.BAD_REQUEST);
    access.onAuthenticated(client);
    assertThat(List.of(READ, CHANGE)).allMatch(request -> access.allows(client, request));
    access.onClosed(client);
    assertThat(access.isNode(client)).isFalse();
    assertThat(access.allows(client, CHANGE)).isEqualTo(mayChange);
  }

  @ParameterizedTest
  @ValueSource(strings = {"falls silent", "is removed", "is upgraded", "sends garbage"})
  void oldNodesAreServedOnlyUntilTheOpenPeer(String event) throws IOException {
    PortAccess access = access(config("n1").withRestricted(true));
    Connection oldNode = client();
    access.onHello(oldNode, hello);
    assertThat(access.refusal(oldNode).code()).isEqualTo(ClientResponse.RefusalCode.UNAVAILABLE);
    run(access, 8, true);
    assertThat(probes).hasSize(1);
    assertThat(access.allows(oldNode, READ)).isTrue();
    assertThat(access.allows(client(), READ)).isFalse();
    peerChallenges = true;
    switch (event) {
      case "falls silent" -> run(access, 6, false);
      case "is removed" -> directory.update(ClusterConfig.first(List.of(config("n1").self())));
      case "is upgraded" -> probes.getFirst().close("restart");
      default -> probes.getFirst().send(new byte[] {-1});
    }
    run(access, 2, true);
    assertThat(access.allows(oldNode, READ)).isFalse();
    assertThat(probes.getFirst().isOpen()).isFalse();
    assertThat(proofs).isEqualTo(event.equals("is removed") ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0, 0", "0, 1, 0, 0", "0, 0, 1, 0", "0, 0, 0, 1"})
  void everyWordOfAProofIsCompared(long a, long b, long c, long d) throws WireException {
    UnaryOperator<Hash> flip = it -> new Hash(it.a() ^ a, it.b() ^ b, it.c() ^ c, it.d() ^ d);
    Frame.Challenge challenge = peer.challenge(null, own.hello(2, hello));
    Frame.Proof wrong = new Frame.Proof(flip.apply(own.proofFor(2, challenge).proof()));
    assertThatThrownBy(() -> peer.verify(null, wrong)).isInstanceOf(WireException.class);
    Frame.Challenge edited =
        new Frame.Challenge(2, challenge.nonce(), flip.apply(challenge.proof()));
    assertThatThrownBy(() -> own.proofFor(2, edited)).isInstanceOf(WireException.class);
  }

  @Test
  void anOperatorsProofIsValidOnce() throws WireException {
    Frame.Proof proof =
        PeerAuthentication.ofOperator(MemoryCluster.SECRET, codec)
            .prove(hello, own.challenge(null, hello));
    assertThat(own.verify(null, proof)).isEqualTo(hello);
    assertThatThrownBy(() -> own.verify(null, proof)).isInstanceOf(WireException.class);
  }

  @Test
  void aChallengeMustComeFromTheDialedNode() {
    Frame.Challenge challenge = peer.challenge(null, own.hello(3, hello));
    assertThatThrownBy(() -> own.proofFor(3, challenge)).hasMessageContaining("node 2 responded");
  }

  @Test
  void aClientInTheSameProcessNeedsNoProof() throws IOException {
    PortAccess access = access(config("n1", "administrators").withRestricted(true));
    Connection local = LocalConnection.dial(new PeerPort(), new PeerPort(), task -> {}, () -> 0);
    assertThat(List.of(READ, CHANGE)).allMatch(request -> access.allows(local, request));
  }

  @Test
  void aClientWithoutTheClusterIdIsNotTakenForANode() throws IOException {
    PortAccess access = access(config("n1").withRestricted(true));
    run(access, 2, true);
    var stranger = new Frame.Hello(FrameCodec.VERSION, "", Frame.DialerKind.CLIENT, 0, "client");
    for (Frame.Hello first : List.of(hello, stranger, peer.offer(stranger))) {
      Connection client = client();
      access.onHello(client, first);
      assertThat(access.isNode(client)).isFalse();
      assertThat(access.allows(client, READ)).isEqualTo(first.equals(hello));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPeerThatDoesNotAcceptTheProbeOpensNothing(boolean rejects) throws IOException {
    greeting = rejects ? hello.responseFrom("other", 2, 0) : new Frame.Proof(Hash.ZERO);
    PortAccess access = access(config("n1").withRestricted(true));
    Connection oldNode = client();
    access.onHello(oldNode, hello);
    run(access, 2, true);
    assertThat(probes).isNotEmpty();
    assertThat(access.allows(oldNode, READ)).isFalse();
  }

  @Test
  void anOpenPortProbesNobody() throws IOException {
    run(access(config("n1")), 2, true);
    assertThat(probes).isEmpty();
  }

  private final class PeerPort implements ConnectionHandler {
    @Override
    public void onAccepted(Connection connection) {
      probes.add(connection);
    }

    @Override
    public void onFrame(Connection from, ByteBuffer payload) {
      try {
        Frame frame = codec.decode(payload);
        Frame response = greeting;
        if (frame instanceof Frame.Proof proof) {
          peer.verify(from, proof);
          proofs++;
        } else if (peerChallenges) {
          response = peer.challenge(from, (Frame.Hello) frame);
        }
        from.send(codec.encode(response));
      } catch (WireException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void onClosed(Connection connection, String reason) {}
  }
}
