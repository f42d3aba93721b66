package ariadne.port;

import ariadne.settings.Environment;
import ariadne.settings.NodeConfig;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.Dialer;
import ariadne.transport.Endpoint;
import ariadne.transport.LocalConnection;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Decides which clients a {@linkplain NodeConfig#restricted restricted} peer port serves. Anybody
 * may ask for the status, a scrub and the members, from which a joining node derives the secret.
 * All other requests need proof of the secret.
 *
 * <p>Nodes before 0.4.0 join, repair and renew leases as clients that can't give this proof. But
 * such a node serves the same data to anybody. So while one runs at the address of a member or
 * learner, clients that name the full cluster id, as nodes do, need no proof. To detect this, the
 * node keeps a connection to each address, and notes which were accepted without a challenge.
 *
 * <p>With {@code administrators=}, a change of members or a refetch needs the same proof, or the
 * certificate of an administrator.
 */
final class PortAccess {
  private static final long PROBE_INTERVAL_NANOS = 500_000_000L;
  private static final long PROBE_TIMEOUT_NANOS = 5_000_000_000L;
  private static final Logger LOG = LogManager.getLogger(PortAccess.class);

  private final NodeConfig config;
  private final MemberDirectory directory;
  private final Dialer dialer;
  private final FrameCodec codec;
  private final PeerAuthentication authentication;
  private final Set<Connection> authenticated = new HashSet<>();
  private final Set<Connection> nodes = new HashSet<>();
  private final Set<Connection> possibleOldNodes = new HashSet<>();
  private final Map<String, PortProbe> probes = new HashMap<>();
  private long nextProbeNanos;

  PortAccess(
      NodeConfig config,
      MemberDirectory directory,
      Environment environment,
      FrameCodec codec,
      PeerAuthentication authentication) {
    this.config = config;
    this.directory = directory;
    this.dialer = environment.network();
    this.codec = codec;
    this.authentication = authentication;
    this.nextProbeNanos = environment.clock().nanoTime();
  }

  private boolean restricts(Connection client) {
    return config.restricted() && !(client instanceof LocalConnection);
  }

  private boolean needsProofToChangeMembers(Connection client) {
    return !(client instanceof LocalConnection)
        && !config.ports().mayChangeMembers(client.certifiedName());
  }

  /** Returns whether to answer this client's hello with a challenge. */
  boolean onHello(Connection client, Frame.Hello hello) {
    if (PeerAuthentication.isOffer(hello) && hello.cluster().equals(config.cluster())) {
      nodes.add(client);
    }
    if (!restricts(client)) {
      return PeerAuthentication.isOffer(hello) && needsProofToChangeMembers(client);
    }
    boolean offersProof = PeerAuthentication.isOffer(hello);
    if (!offersProof && hello.cluster().equals(config.cluster())) {
      possibleOldNodes.add(client);
    }
    return offersProof;
  }

  boolean isNode(Connection client) {
    return nodes.contains(client);
  }

  void onAuthenticated(Connection client) {
    authenticated.add(client);
  }

  void onClosed(Connection client) {
    nodes.remove(client);
    authenticated.remove(client);
    possibleOldNodes.remove(client);
  }

  boolean allows(Connection client, ClientRequest request) {
    if ((request instanceof ClientRequest.ChangeMember || request instanceof ClientRequest.Refetch)
        && needsProofToChangeMembers(client)) {
      return authenticated.contains(client);
    }
    return !restricts(client)
        || authenticated.contains(client)
        || request instanceof ClientRequest.Status
        || request instanceof ClientRequest.Scrub
        || request instanceof ClientRequest.Members
        || (possibleOldNodes.contains(client)
            && probes.values().stream().anyMatch(probe -> probe.unrestricted));
  }

  /** An old node that has just started must retry until it is detected. */
  ClientResponse.Refused refusal(Connection client) {
    if (!restricts(client)) {
      return new ClientResponse.Refused(
          ClientResponse.RefusalCode.BAD_REQUEST,
          "changing members needs an administrator's certificate, or cluster.secret next to the"
              + " cluster file",
          "");
    }
    return new ClientResponse.Refused(
        possibleOldNodes.contains(client)
            ? ClientResponse.RefusalCode.UNAVAILABLE
            : ClientResponse.RefusalCode.BAD_REQUEST,
        "this port serves only members; use a client URL with a client certificate",
        "");
  }

  void tick(long nowNanos) {
    if (!config.restricted() || nowNanos - nextProbeNanos < 0) {
      return;
    }
    nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
    List<String> addresses = directory.otherAddresses();
    for (PortProbe probe : List.copyOf(probes.values())) {
      if (!addresses.contains(probe.address)) {
        probes.remove(probe.address).connection.close("it left the cluster");
      }
    }
    addresses.forEach(address -> probes.computeIfAbsent(address, PortProbe::new).tick(nowNanos));
  }

  /** Watches whether the node at one address accepts clients without a challenge. */
  private final class PortProbe implements ConnectionHandler {
    private final String address;
    private final Frame.Hello hello =
        authentication.offer(
            new Frame.Hello(
                FrameCodec.FIRST_VERSION,
                config.cluster(),
                Frame.DialerKind.CLIENT,
                0,
                config.self().name()));
    private Connection connection;
    private boolean challenged;
    private boolean unrestricted;
    private String loggedError = "";

    PortProbe(String address) {
      this.address = address;
    }

    void tick(long nowNanos) {
      if (connection == null || !connection.isOpen()) {
        challenged = false;
        unrestricted = false;
        connection = dialer.dial(Endpoint.parse("", address).socket(), this);
        connection.send(codec.encode(hello));
      } else if (nowNanos - connection.lastReadNanos() > PROBE_TIMEOUT_NANOS) {
        connection.close("it does not respond");
      } else {
        connection.ping();
      }
    }

    @Override
    public void onFrame(Connection from, ByteBuffer payload) {
      try {
        Frame frame = codec.decode(payload);
        if (frame instanceof Frame.Challenge challenge) {
          challenged = true;
          from.send(codec.encode(authentication.prove(hello, challenge)));
        } else if (frame instanceof Frame.HelloResponse response && response.ok() && !challenged) {
          unrestricted = true;
          LOG.warn(
              "the node at {} serves clients without a certificate, so no peer port is protected"
                  + " until it runs 0.4.0 or later with --client-cert-auth",
              address);
        }
      } catch (WireException e) {
        if (!e.getMessage().equals(loggedError)) {
          loggedError = e.getMessage();
          LOG.warn("can't authenticate to {}: {}", address, loggedError);
        }
        from.close(e.getMessage());
      }
    }

    @Override
    public void onClosed(Connection closed, String reason) {
      unrestricted = false;
    }
  }
}
