package ariadne.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Hash;
import ariadne.server.MemoryCluster;
import ariadne.server.MemoryNetwork;
import ariadne.settings.NodeConfig;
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
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  private final PeerAuthentication own = new PeerAuthentication(config("n1"), codec, new Random(1));
  private final PeerAuthentication peer =
      new PeerAuthentication(config("n2"), codec, new Random(2));

  private static NodeConfig config(String node, String... administrators) {
    Properties lines = new Properties();
    lines.putAll(Map.of("cluster", MemoryCluster.NAME, "node", node, "data", "d"));
    lines.putAll(Map.of("member.n1", "127.0.0.1:7001", "member.n2", "127.0.0.1:7002"));
    Stream.of(administrators).forEach(names -> lines.put("administrators", names));
    return NodeConfig.of(lines).withSecret(MemoryCluster.SECRET);
  }

  private Connection client() {
    return transport.dial(new InetSocketAddress("127.0.0.1", 7001), new PeerPort());
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, true, true",
    "false, true, true, false",
    "true, false, false, false",
    "true, true, false, false"
  })
  void onlyAProofLiftsARestriction(
      boolean restricted, boolean administrators, boolean mayRead, boolean mayChange) {
    NodeConfig config = administrators ? config("n1") : config("n1", "*");
    PortAccess access = new PortAccess(config.withRestricted(restricted));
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
    assertThat(access.refusal(client).why()).contains(restricted ? "only members" : "secret");
    access.onAuthenticated(client);
    assertThat(List.of(READ, CHANGE)).allMatch(request -> access.allows(client, request));
    access.onClosed(client);
    assertThat(access.isNode(client)).isFalse();
    assertThat(access.allows(client, CHANGE)).isEqualTo(mayChange);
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
  void aClientInTheSameProcessNeedsNoProof() {
    PortAccess access = new PortAccess(config("n1").withRestricted(true));
    Connection local = LocalConnection.dial(new PeerPort(), new PeerPort(), task -> {}, () -> 0);
    assertThat(List.of(READ, CHANGE)).allMatch(request -> access.allows(local, request));
  }

  @Test
  void aClientWithoutTheClusterIdIsNotTakenForANode() {
    PortAccess access = new PortAccess(config("n1").withRestricted(true));
    var stranger = new Frame.Hello(FrameCodec.VERSION, "", Frame.DialerKind.CLIENT, 0, "client");
    for (Frame.Hello first : List.of(hello, stranger, peer.offer(stranger))) {
      Connection client = client();
      access.onHello(client, first);
      assertThat(access.isNode(client)).isFalse();
      assertThat(access.allows(client, READ)).isFalse();
    }
  }

  private static final class PeerPort implements ConnectionHandler {
    @Override
    public void onFrame(Connection from, ByteBuffer payload) {}

    @Override
    public void onClosed(Connection connection, String reason) {}
  }
}
