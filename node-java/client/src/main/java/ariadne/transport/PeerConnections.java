package ariadne.transport;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps one dialed connection to each other node, for sending only: the others send on the
 * connections that they dial. A lost connection is dialed again without end. After a network
 * failure TCP resumes only after its retransmission back-off (up to 6.7 s after a cut of 3 s). So a
 * connection on which nothing arrives is closed early and dialed again. {@link #tick} drives it, on
 * the thread of its {@link Transport} and with the same clock.
 */
public final class PeerConnections implements ConnectionHandler {
  /** So many attempts take about ten seconds, in which the other node may still be starting. */
  private static final int QUIET_FAILURES = 25;

  private static final long REPORT_PAUSE_NANOS = 60_000_000_000L;

  private final Transport transport;
  private final ThreadConfinement thread;
  private final PeerSettings settings;
  private final PeerListener listener;
  private final Map<Integer, PeerLink> links = new TreeMap<>();
  private final ArrayDeque<Delayed> delayed = new ArrayDeque<>();
  private long delayedBytes;
  private long delayMillis;
  private long nowNanos;
  private LongSupplier sendClock = () -> nowNanos;

  /** Handles the events of links. */
  public interface PeerListener {
    /** Returns the first payload for a new connection to a node. */
    byte[] hello(int node);

    /** The link is up, for the first time or again. Earlier messages may be lost. */
    void onUp(int node);

    /** The link is down. */
    void onDown(int node, String reason);

    /** TLS has failed, or the link has not come up since the start. At most once a minute. */
    default void onUnusable(int node, String reason) {}

    /** The node sent a frame on the dialed connection: a response to the hello. */
    void onFrame(int node, ByteBuffer payload);
  }

  /**
   * The state of a link.
   *
   * @param failed whether it was failed on purpose
   * @param dials how often it was dialed
   * @param lastReadNanos when something last arrived; 0 without a connection
   * @param lastFailure why it was last down; empty if never
   */
  public record LinkState(
      int node,
      InetSocketAddress address,
      boolean up,
      boolean failed,
      long dials,
      long queuedBytes,
      long lastReadNanos,
      String lastFailure) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Delayed(PeerLink link, byte[] payload, long dueNanos) {}

  private static final class PeerLink {
    final int node;
    final InetSocketAddress address;
    Connection connection;
    boolean connected;

    /** Whether the other node has authenticated, too. */
    boolean up;

    boolean failed;
    long dialedNanos;
    long dialAfterNanos;
    long pingedNanos;
    long dials;
    long backoffMillis;
    String lastFailure = "";
    boolean wasEverUp;
    int failures;
    OptionalLong reportedNanos = OptionalLong.empty();

    PeerLink(int node, InetSocketAddress address) {
      this.node = node;
      this.address = address;
    }

    boolean isUp() {
      return up && connection.isEstablished();
    }
  }

  /**
   * Creates links to these nodes. The first tick dials.
   *
   * @param addresses by node id, without this node
   * @param nanos now
   */
  public PeerConnections(
      Transport transport,
      PeerSettings settings,
      Map<Integer, InetSocketAddress> addresses,
      PeerListener listener,
      long nanos) {
    this.transport = transport;
    this.thread = new ThreadConfinement(transport::thread);
    this.settings = settings;
    this.listener = listener;
    nowNanos = nanos;
    setMembers(addresses);
  }

  /** Changes the nodes to which links are kept. */
  public void setMembers(Map<Integer, InetSocketAddress> addresses) {
    thread.check();
    for (PeerLink link : List.copyOf(links.values())) {
      if (!link.address.equals(addresses.get(link.node))) {
        links.remove(link.node);
        if (link.connection != null) {
          link.connection.close("removed from the cluster");
        }
      }
    }
    addresses.forEach((node, address) ->
        links.computeIfAbsent(
            node,
            id -> {
              PeerLink link = new PeerLink(id, address);
              link.backoffMillis = settings.backoffMinMillis();
              link.dialAfterNanos = nowNanos;
              return link;
            }));
  }

  /**
   * Sends on the link. Without a link the message is dropped.
   *
   * @return false when it was dropped
   */
  public boolean send(int node, byte[] payload) {
    return send(node, payload, false);
  }

  /** The same, before all queued messages; see {@link Connection#sendFirst}. */
  public boolean sendFirst(int node, byte[] payload) {
    return send(node, payload, true);
  }

  private boolean send(int node, byte[] payload, boolean first) {
    thread.check();
    PeerLink link = links.get(node);
    if (link == null || link.failed || !link.isUp()) {
      return false;
    }
    if (delayMillis == 0 && delayed.isEmpty()) {
      if (first) {
        link.connection.sendFirst(payload);
      } else {
        link.connection.send(payload);
      }
      return true;
    }
    if (delayedBytes + payload.length > transport.limits().queueBytes()) {
      return false;
    }
    long due = sendClock.getAsLong() + delayMillis * 1_000_000;
    if (!delayed.isEmpty() && delayed.getLast().dueNanos() - due > 0) {
      due = delayed.getLast().dueNanos();
    }
    delayed.addLast(new Delayed(link, payload, due));
    delayedBytes += payload.length;
    return true;
  }

  /**
   * Dials, pings, closes dead links and sends delayed messages. Call it every few milliseconds,
   * after a poll.
   */
  public void tick(long nanos) {
    thread.bind();
    // After a pause of this process, responses may still be unread in the kernel.
    boolean wasPaused = nanos - nowNanos > settings.stallMillis() * 500_000;
    nowNanos = nanos;
    while (!delayed.isEmpty() && nanos - delayed.getFirst().dueNanos() >= 0) {
      Delayed next = delayed.removeFirst();
      delayedBytes -= next.payload().length;
      if (!next.link().failed && next.link().isUp()) {
        next.link().connection.send(next.payload());
      }
    }
    for (PeerLink link : List.copyOf(links.values())) {
      tick(link, wasPaused);
    }
  }

  /** Closes the connection to a node that sent an invalid frame. It is dialed again. */
  public void closeLink(int node, String reason) {
    thread.check();
    PeerLink link = link(node);
    if (link.connection != null) {
      link.connection.close(reason);
    }
  }

  /** Closes the connection to a node, and dials it at the next tick with another hello. */
  public void dialAgain(int node, String reason) {
    closeLink(node, reason);
    link(node).dialAfterNanos = nowNanos;
  }

  /** Fails a link on purpose: nothing is sent, and {@link #receives} returns false. */
  public void failLink(int node) {
    thread.check();
    link(node).failed = true;
  }

  /**
   * Ends the failure of {@link #failLink} and dials again, so that the listener learns that
   * messages were lost. The owner must close the connection that the other node dialed, so that it
   * learns this, too.
   */
  public void fixLink(int node) {
    thread.check();
    PeerLink link = link(node);
    if (link.failed) {
      link.failed = false;
      link.dialAfterNanos = nowNanos;
      if (link.connection != null) {
        link.connection.close("link fixed");
      }
    }
  }

  /** Whether the owner should accept messages of the node. */
  public boolean receives(int node) {
    PeerLink link = links.get(node);
    return link != null && !link.failed;
  }

  /** Delays each message from now on; 0 ends this. */
  public void delayMillis(long millis) {
    if (millis < 0) {
      throw new IllegalArgumentException("a delay of " + millis + " ms");
    }
    delayMillis = millis;
  }

  /** Counts delays by this clock instead of from the last tick, which may be long ago. */
  public void countDelaysBy(LongSupplier nanoClock) {
    sendClock = nanoClock;
  }

  /** Whether messages wait for a tick before they are sent. */
  public boolean delaysMessages() {
    return delayMillis > 0 || !delayed.isEmpty();
  }

  public boolean isUp(int node) {
    return link(node).isUp();
  }

  /** All links by node id. */
  public List<LinkState> states() {
    List<LinkState> states = new ArrayList<>();
    for (PeerLink link : links.values()) {
      Connection connection = link.connection;
      states.add(
          new LinkState(
              link.node,
              link.address,
              link.isUp(),
              link.failed,
              link.dials,
              connection == null ? 0 : connection.queuedBytes(),
              connection == null ? 0 : connection.lastReadNanos(),
              link.lastFailure));
    }
    return states;
  }

  @Override
  public void onConnected(Connection connection) {
    PeerLink link = (PeerLink) connection.attachment();
    link.connected = true;
    link.pingedNanos = nowNanos;
  }

  /**
   * The other node has authenticated. Before this only the hello is sent.
   *
   * @param first the next payload for it
   */
  public void onAuthenticated(int node, byte[] first) {
    PeerLink link = link(node);
    link.connection.sendFirst(first);
    link.up = true;
    listener.onUp(node);
  }

  @Override
  public void onFrame(Connection connection, ByteBuffer payload) {
    PeerLink link = (PeerLink) connection.attachment();
    if (!link.failed && links.get(link.node) == link) {
      listener.onFrame(link.node, payload);
    }
  }

  @Override
  public void onClosed(Connection connection, String reason) {
    PeerLink link = (PeerLink) connection.attachment();
    boolean wasUp = link.up;
    link.connection = null;
    link.connected = false;
    link.up = false;
    link.lastFailure = reason;
    if (wasUp && links.get(link.node) == link) {
      listener.onDown(link.node, reason);
    }
    link.wasEverUp |= wasUp;
    boolean isUnusable =
        connection.hasFailedTls() || (!link.wasEverUp && ++link.failures >= QUIET_FAILURES);
    if (isUnusable
        && links.get(link.node) == link
        && link.reportedNanos.stream().allMatch(it -> nowNanos - it >= REPORT_PAUSE_NANOS)) {
      link.reportedNanos = OptionalLong.of(nowNanos);
      listener.onUnusable(link.node, reason);
    }
  }

  private void tick(PeerLink link, boolean wasPaused) {
    Connection connection = link.connection;
    if (connection == null) {
      if (nowNanos - link.dialAfterNanos >= 0) {
        dial(link);
      }
    } else if (!link.connected) {
      if (nowNanos - link.dialedNanos > settings.connectTimeoutMillis() * 1_000_000) {
        connection.close("no connection within " + settings.connectTimeoutMillis() + " ms");
      }
    } else if (connection.isOpen()) {
      checkAlive(link, connection, wasPaused);
    }
  }

  private void dial(PeerLink link) {
    link.dials++;
    link.dialedNanos = nowNanos;
    link.dialAfterNanos = nowNanos + link.backoffMillis * 1_000_000;
    link.backoffMillis = Math.min(2 * link.backoffMillis, settings.backoffMaxMillis());
    link.connection = transport.dial(link.address, this);
    link.connection.attach(link);
    link.connection.sendFirst(listener.hello(link.node));
    link.connection.ping();
  }

  private void checkAlive(PeerLink link, Connection connection, boolean wasPaused) {
    long lastSignNanos = connection.lastReadNanos();
    // A frame that this turn has only queued says nothing about the other end.
    if (connection.isBacklogged() && connection.lastWriteProgressNanos() - lastSignNanos > 0) {
      lastSignNanos = connection.lastWriteProgressNanos();
    }
    if (!wasPaused && nowNanos - lastSignNanos > settings.stallMillis() * 1_000_000) {
      connection.close("nothing received for " + settings.stallMillis() + " ms");
      return;
    }
    if (nowNanos - link.dialAfterNanos >= 0) {
      link.backoffMillis = settings.backoffMinMillis();
    }
    if (nowNanos - link.pingedNanos >= settings.pingMillis() * 1_000_000) {
      link.pingedNanos = nowNanos;
      connection.ping();
    }
  }

  private PeerLink link(int node) {
    return Optional.ofNullable(links.get(node))
        .orElseThrow(
            () -> new IllegalArgumentException("no node " + node + " among " + links.keySet()));
  }
}
