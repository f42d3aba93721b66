package ariadne.port;

import ariadne.client.ClientCredentials;
import ariadne.paxos.Hash;
import ariadne.settings.ClusterSecret;
import ariadne.settings.NodeConfig;
import ariadne.transport.Connection;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * The handshake between two nodes: both prove that they have the cluster's secret before either
 * accepts a message. The dialer sends a hello with a nonce. The other node responds with its own
 * nonce and its proof, then the dialer sends its proof. A proof covers both nonces, both identities
 * and its direction, so it can't be replayed or reflected.
 *
 * <p>A node that connects to a restricted port as a client uses the same handshake.
 */
public final class PeerAuthentication implements ClientCredentials {
  private static final String DIALED_SIDE = "dialed";
  private static final String DIALER_SIDE = "dialer";

  /**
   * The nonce of a client that offers a proof. Other clients send zero; an open port ignores it.
   */
  private static final Hash OFFER = new Hash(0, 0, 0, 1);

  /** The hello of a dialer, and the nonce that its proof must contain. */
  private record PendingProof(Frame.Hello hello, Hash nonce) {}

  private final int self;
  private final ClusterSecret secret;
  private final String sameSecret;
  private final FrameCodec codec;
  private final RandomGenerator random;

  /** Of nodes that have dialed and have not sent a valid proof yet. */
  private final Map<Connection, PendingProof> pendingProofs = new HashMap<>();

  /** The last hello to each peer that this node dialed. */
  private final Map<Integer, Frame.Hello> sentHellos = new HashMap<>();

  public PeerAuthentication(NodeConfig config, FrameCodec codec, RandomGenerator random) {
    this(config.self().id(), config.secret(), config.remedies().sameSecret(), codec, random);
  }

  /** Credentials for an operator's client. It only answers challenges, so it draws no nonces. */
  public static ClientCredentials ofOperator(ClusterSecret secret, FrameCodec codec) {
    return new PeerAuthentication(
        0, secret, "cluster.secret belongs to another cluster; copy it from a node", codec, null);
  }

  private PeerAuthentication(
      int self, ClusterSecret secret, String sameSecret, FrameCodec codec, RandomGenerator random) {
    this.self = self;
    this.secret = Objects.requireNonNull(secret, "a node needs the cluster's secret");
    this.sameSecret = sameSecret;
    this.codec = codec;
    this.random = random;
  }

  private Hash nonce() {
    return new Hash(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
  }

  private Hash proof(String whose, Frame.Hello hello, int dialed, Hash nonce) {
    ByteBuffer proof =
        ByteBuffer.wrap(
            secret.proof(
                whose,
                codec.encode(hello),
                codec.encode(new Frame.Challenge(dialed, nonce, Hash.ZERO))));
    return new Hash(proof.getLong(), proof.getLong(), proof.getLong(), proof.getLong());
  }

  /** The time does not depend on where the hashes differ, so an attacker learns nothing from it. */
  private static boolean constantTimeEquals(Hash one, Hash other) {
    return (one.a() ^ other.a() | one.b() ^ other.b() | one.c() ^ other.c() | one.d() ^ other.d())
        == 0;
  }

  /** The first frame to a peer that this node dials: adds a new nonce. */
  public Frame.Hello hello(int peer, Frame.Hello hello) {
    Frame.Hello withNonce = hello.withNonce(nonce());
    sentHellos.put(peer, withNonce);
    return withNonce;
  }

  /** The response to a hello, with this node's proof. */
  public Frame.Challenge challenge(Connection from, Frame.Hello hello) {
    Hash nonce = nonce();
    pendingProofs.put(from, new PendingProof(hello, nonce));
    return new Frame.Challenge(self, nonce, proof(DIALED_SIDE, hello, self, nonce));
  }

  /**
   * Checks the challenge of a peer that this node dialed, and returns this node's proof.
   *
   * @throws WireException when it is another node or does not have the cluster's secret
   */
  public Frame.Proof proofFor(int peer, Frame.Challenge challenge) throws WireException {
    Frame.Proof proof = prove(sentHellos.get(peer), challenge);
    if (challenge.node() != peer) {
      throw new WireException("node " + challenge.node() + " responded at this address");
    }
    return proof;
  }

  @Override
  public Frame.Hello offer(Frame.Hello hello) {
    return hello.withNonce(OFFER);
  }

  static boolean isOffer(Frame.Hello hello) {
    return hello.nonce().equals(OFFER);
  }

  @Override
  public Frame.Proof prove(Frame.Hello hello, Frame.Challenge challenge) throws WireException {
    if (!constantTimeEquals(
        challenge.proof(), proof(DIALED_SIDE, hello, challenge.node(), challenge.nonce()))) {
      throw new WireException(sameSecret);
    }
    return new Frame.Proof(proof(DIALER_SIDE, hello, challenge.node(), challenge.nonce()));
  }

  /**
   * Checks the proof of a node that dialed, and returns its hello.
   *
   * @throws WireException when the proof is wrong
   */
  public Frame.Hello verify(Connection from, Frame.Proof proof) throws WireException {
    PendingProof pending = pendingProofs.remove(from);
    if (pending == null) {
      throw new WireException("a proof without a challenge");
    } else if (!constantTimeEquals(
        proof.proof(), proof(DIALER_SIDE, pending.hello(), self, pending.nonce()))) {
      throw new WireException(
          "it calls itself " + pending.hello().name() + " but does not have this cluster's secret");
    }
    return pending.hello();
  }

  void onClosed(Connection connection) {
    pendingProofs.remove(connection);
  }
}
