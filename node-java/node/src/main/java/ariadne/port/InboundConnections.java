package ariadne.port;

import ariadne.paxos.Incarnation;
import ariadne.transport.Connection;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The accepted connections. Their number is limited for all clients together and for each one. Idle
 * connections must not keep others out: a handshake has a deadline, and a silent peer is closed. At
 * the limit a connection of the client with the most connections is closed: first those without a
 * handshake, then the one that has been silent for longest. Connections of peers are never closed
 * for this.
 */
public final class InboundConnections {
  private static final long GREETING_NANOS = 5_000_000_000L;

  /** Peers ping several times a second. */
  private static final long SILENT_PEER_NANOS = 10_000_000_000L;

  /** A peer uses one. Others are left over from before it reconnected. */
  private static final int MAX_CONNECTIONS_OF_PEER = 4;

  /** What all connections of one client use. */
  public static final class ClientUsage {
    private final Set<Connection> connections = new LinkedHashSet<>();
    private int requests;
    private long writtenBytes;

    /** Requests without a response. */
    public int requests() {
      return requests;
    }

    /** Bytes of the writes among them. */
    public long writtenBytes() {
      return writtenBytes;
    }

    public void add(int moreRequests, long moreBytes) {
      requests += moreRequests;
      writtenBytes += moreBytes;
    }
  }

  /**
   * The other end of a connection, known after the handshake.
   *
   * @param name that it gave itself; a node that connects as a client gives its own
   * @param codec of the version that it speaks
   */
  public record DialerIdentity(
      Frame.DialerKind kind,
      int node,
      String name,
      Incarnation incarnation,
      FrameCodec codec,
      ClientUsage usage) {
    boolean isPeer() {
      return kind == Frame.DialerKind.PEER;
    }
  }

  private final int maxConnections;
  private final int maxConnectionsOfClient;
  private final RefusalLog refusals;

  /** The time of each accept, oldest first. */
  private final Map<Connection, Long> accepted = new LinkedHashMap<>();

  /** By {@link Connection#clientId}. Kept while a request is pending, even without connections. */
  private final Map<Long, ClientUsage> usageByClient = new HashMap<>();

  InboundConnections(int limit, int limitOfClient, RefusalLog refusals) {
    this.maxConnections = limit;
    this.maxConnectionsOfClient = limitOfClient;
    this.refusals = refusals;
  }

  /** Closes the new connection when no other one can be closed for it. */
  void onAccepted(Connection connection, long nowNanos) {
    ClientUsage usage =
        usageByClient.computeIfAbsent(connection.clientId(), client -> new ClientUsage());
    boolean fits = true;
    if (usage.connections.size() >= maxConnectionsOfClient) {
      fits =
          makeRoom(
              firstToClose(usage),
              "more than " + maxConnectionsOfClient + " connections of one client");
    } else if (accepted.size() >= maxConnections) {
      fits =
          makeRoom(
              firstToClose(),
              "more than " + maxConnections + " connections, and no client has more of them");
    }
    if (fits) {
      accepted.put(connection, nowNanos);
      usage.connections.add(connection);
    } else {
      refusals.logClient(connection, "too many connections, all of them from other members");
      connection.close("too many connections");
    }
  }

  /** No file descriptor is left for a new connection, so one of the others is closed. */
  void onAcceptFailed(String reason) {
    Connection candidate = firstToClose();
    refusals.logSystem(
        "can't accept connections: "
            + reason
            + (candidate == null ? "" : "; closing idle ones, the first is " + candidate)
            + ". Let the process open more"
            + " files: `ulimit -n`, or LimitNOFILE= in its systemd unit");
    if (candidate != null) {
      close(candidate, "closed for a new connection, because this one was idle for longest");
    }
  }

  /**
   * A handshake is complete.
   *
   * @param codec of the version that the hello names
   */
  void onHello(Connection connection, Frame.Hello hello, FrameCodec codec) {
    DialerIdentity dialer =
        new DialerIdentity(
            hello.kind(),
            hello.node(),
            hello.name(),
            hello.incarnation(),
            codec,
            usageByClient.get(connection.clientId()));
    if (dialer.isPeer()) {
      List<Connection> others = connectionsOfPeer(dialer.node());
      if (others.size() >= MAX_CONNECTIONS_OF_PEER) {
        close(others.stream().min(bySilence()).orElseThrow(), "this peer has reconnected");
      }
      connection.exemptFromLimits();
    }
    connection.attach(dialer);
  }

  /** Null before the handshake. */
  public static DialerIdentity dialerOf(Connection connection) {
    return (DialerIdentity) connection.attachment();
  }

  List<Connection> connectionsOfPeer(int node) {
    return peerConnections().stream().filter(c -> dialerOf(c).node() == node).toList();
  }

  /** All connections from members. */
  List<Connection> peerConnections() {
    return accepted.keySet().stream()
        .filter(c -> dialerOf(c) != null && dialerOf(c).isPeer())
        .toList();
  }

  void onClosed(Connection connection) {
    if (accepted.remove(connection) != null) {
      usageByClient.get(connection.clientId()).connections.remove(connection);
    }
  }

  void tick(long nowNanos) {
    List<Connection> silent = new ArrayList<>(0);
    for (Map.Entry<Connection, Long> each : accepted.entrySet()) {
      Connection connection = each.getKey();
      DialerIdentity dialer = dialerOf(connection);
      if (dialer == null
          ? nowNanos - each.getValue() > GREETING_NANOS
          : dialer.isPeer() && nowNanos - connection.lastReadNanos() > SILENT_PEER_NANOS) {
        silent.add(connection);
      }
    }
    silent.forEach(connection ->
        close(
            connection,
            dialerOf(connection) == null
                ? "no handshake within 5 s"
                : "nothing received for 10 s"));
    usageByClient.values().removeIf(usage -> usage.connections.isEmpty() && usage.requests == 0);
  }

  /** Closes this connection; false when there is none, since all are from peers. */
  private boolean makeRoom(Connection candidate, String reason) {
    if (candidate == null) {
      return false;
    }
    refusals.logClient(candidate, reason);
    close(candidate, reason + "; this one was idle for longest");
    return true;
  }

  /** The connection to close next; null when all are from peers. */
  private Connection firstToClose() {
    return usageByClient.values().stream()
        .sorted(Comparator.comparingInt(usage -> -usage.connections.size()))
        .map(InboundConnections::firstToClose)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static Connection firstToClose(ClientUsage usage) {
    for (Connection connection : usage.connections) {
      if (dialerOf(connection) == null) {
        return connection; // The oldest. There may be thousands more.
      }
    }
    return usage.connections.stream()
        .filter(connection -> !dialerOf(connection).isPeer())
        .min(bySilence())
        .orElse(null);
  }

  private static Comparator<Connection> bySilence() {
    return Comparator.comparingLong(Connection::lastReadNanos);
  }

  private void close(Connection connection, String reason) {
    onClosed(connection);
    connection.close(reason);
  }
}
