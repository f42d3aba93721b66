package ariadne.wire;

import ariadne.paxos.Ballot;
import ariadne.paxos.Hash;
import ariadne.paxos.Incarnation;
import ariadne.paxos.Message;
import ariadne.paxos.RememberedState;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One message on a connection. The transport adds its length. */
public sealed interface Frame {
  enum DialerKind {
    PEER,
    CLIENT
  }

  /**
   * The dialer's first frame. The layout of all frames of a handshake is the same in all versions.
   *
   * @param version of all frames that follow on this connection, in both directions
   * @param cluster id that both sides must share
   * @param node id of a peer; 0 for a client
   * @param name of the dialer, for logs
   * @param incarnation of the dialing peer; NONE for a client
   * @param nonce of a peer: random, the other side's proof covers it
   */
  record Hello(
      int version,
      String cluster,
      DialerKind kind,
      int node,
      String name,
      Incarnation incarnation,
      Hash nonce)
      implements Frame {
    private static final String OTHER_SECRET =
        "; a node needs a copy of the others' cluster.secret before its format";

    /** The hello of a client. */
    public Hello(int version, String cluster, DialerKind kind, int node, String name) {
      this(version, cluster, kind, node, name, Incarnation.NONE, Hash.ZERO);
    }

    public Hello withNonce(Hash newNonce) {
      return new Hello(version, cluster, kind, node, name, incarnation, newNonce);
    }

    /** The response of a node that speaks the newest version. */
    public HelloResponse responseFrom(String nodeCluster, int nodeId, long height) {
      return responseFrom(FrameCodec.VERSION, nodeCluster, nodeId, height);
    }

    /**
     * The response of a node that has applied this height. A refusal names what differs.
     *
     * @param newest version that the node speaks
     */
    public HelloResponse responseFrom(int newest, String nodeCluster, int nodeId, long height) {
      String why = "";
      if (version < FrameCodec.OLDEST_VERSION || version > newest) {
        why = "you speak version " + version + ", this node speaks " + newest;
      } else if (!isMeantFor(nodeCluster)) {
        why = "you want cluster '" + cluster + "', this is cluster '" + nodeCluster + "'";
        if (kind != DialerKind.CLIENT && baseName(cluster).equals(baseName(nodeCluster))) {
          why += OTHER_SECRET;
        }
      }
      return new HelloResponse(why.isEmpty(), nodeId, why, height, RememberedState.NOTHING);
    }

    /**
     * Clients may name a cluster without its random suffix, nodes may not. A client that names none
     * asks which one it is.
     */
    private boolean isMeantFor(String nodeCluster) {
      return cluster.equals(nodeCluster)
          || kind == DialerKind.CLIENT
              && (cluster.isEmpty() || cluster.equals(baseName(nodeCluster)));
    }

    /** Without the random suffix. */
    private static String baseName(String cluster) {
      return cluster.replaceFirst("-[0-9a-f]{32}$", "");
    }
  }

  /**
   * The response to a client's hello, and to a peer after its proof. After a refusal the connection
   * is closed.
   *
   * @param node id of the responding node
   * @param why the reason of a refusal. When ok, it is empty or has the {@link #timeoutFactor}
   * @param height up to which that node has applied the chain; 0 when it does not say
   * @param remembered what that node last knew of the dialing peer
   */
  record HelloResponse(boolean ok, int node, String why, long height, RememberedState remembered)
      implements Frame {
    /** So a node says that it refuses the version of a hello. These words never change. */
    private static final Pattern OTHER_VERSION =
        Pattern.compile("you speak version \\d+, this node speaks (\\d{1,9})");

    /** The layout of a handshake is fixed, so this is text too. */
    private static final Pattern SLOWED = Pattern.compile("timeouts times ([1-9]\\d{0,2})");

    public HelloResponse(boolean ok, int node, String why) {
      this(ok, node, why, 0, RememberedState.NOTHING);
    }

    /** The same response of a node that delays its messages on purpose. */
    public HelloResponse withTimeoutFactor(int factor) {
      return ok && factor > 1
          ? new HelloResponse(true, node, "timeouts times " + factor, height, remembered)
          : this;
    }

    /** How many times longer than usual a client should wait for this node. */
    public int timeoutFactor() {
      Matcher slowed = SLOWED.matcher(why);
      return ok && slowed.matches() ? Integer.parseInt(slowed.group(1)) : 1;
    }

    /**
     * The version in which to dial again.
     *
     * @param refused the version of the hello
     * @return 0 when the node did not refuse the version, or speaks none that is known here
     */
    public int versionInsteadOf(int refused) {
      Matcher spoken = OTHER_VERSION.matcher(why);
      int version = !ok && spoken.matches() ? Integer.parseInt(spoken.group(1)) : 0;
      return version >= FrameCodec.OLDEST_VERSION && version < refused ? version : 0;
    }
  }

  /**
   * The first response to a peer, which answers with a {@link Proof}.
   *
   * @param node id of the dialed node
   * @param nonce random, the dialer's proof must cover it
   * @param proof that this node has the cluster's secret
   */
  record Challenge(int node, Hash nonce, Hash proof) implements Frame {}

  /** Proves that the dialer has the cluster's secret. Only then its messages are accepted. */
  record Proof(Hash proof) implements Frame {}

  /** A message of the consensus protocol. */
  record PeerMessage(Message message) implements Frame {}

  /**
   * What each member reports to the others.
   *
   * @param watched whether clients watch keys there, and so wait for what is decided
   * @param decided height up to which it knows the chain to be decided
   * @param hash of the block there
   * @param full why it has no room for more, for clients to read; empty while it has
   * @param applied height up to which it has executed the blocks
   * @param stateHash of its state after that block, see {@link ariadne.kv.Store#stateHash}
   * @param address of the member in the chain; empty if the chain has none
   */
  record MemberState(
      boolean watched,
      long decided,
      Hash hash,
      String full,
      long applied,
      long stateHash,
      String address)
      implements Frame {}

  /**
   * An established leader asks for the clock of a member, to count how long leases last.
   *
   * @param number see {@link ariadne.paxos.LeaseTimer#nextProbe}
   */
  record LeaseProbe(Ballot ballot, long number) implements Frame {}

  /**
   * The answer to a {@link LeaseProbe}.
   *
   * @param clockMillis the monotonic clock of this incarnation
   */
  record LeaseClock(Ballot ballot, long probe, Incarnation incarnation, long clockMillis)
      implements Frame {}

  /**
   * A client's transaction, forwarded to the leader unchanged.
   *
   * @param requestId chosen by the sender, repeated in a {@link ForwardRefused}
   * @param client that sent it; the leader serves clients in turns
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Forward(long requestId, long client, byte[] transaction) implements Frame {}

  /**
   * The forwarded transaction is in no block of this node and never will be.
   *
   * @param leaderHint id of the leader as far as the sender knows, 0 when it knows none
   * @param code for the client
   */
  record ForwardRefused(long requestId, int leaderHint, ClientResponse.RefusalCode code, String why)
      implements Frame {}

  /**
   * @param requestId chosen by the client, unique in its connection, repeated in the response
   */
  record Request(long requestId, ClientRequest request) implements Frame {
    public Request {
      Objects.requireNonNull(request);
    }
  }

  /** Responses may come in any order. */
  record Response(long requestId, ClientResponse response) implements Frame {
    public Response {
      Objects.requireNonNull(response);
    }
  }
}
