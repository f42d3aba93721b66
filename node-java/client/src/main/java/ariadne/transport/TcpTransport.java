package ariadne.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** TCP connections on one selector. */
public final class TcpTransport implements Transport {
  private static final int BUFFER_BYTES = 256 << 10;

  /** Limits one poll, in which all others wait while new connections are accepted. */
  private static final long ACCEPT_NANOS = ClientTurns.TURN_NANOS;

  /** A client that only connects gets a tenth of the time, in bursts or at a steady rate. */
  private static final long ACCEPT_SHARE = 10;

  private static final long FAILED_ACCEPT_PAUSE_NANOS = 100_000_000L;

  private final PendingConnections pending;

  /** Null to encrypt nothing. */
  private final TlsSettings tls;

  private final Selector selector;
  private final ByteBuffer readBuffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final ByteBuffer writeBuffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private int events;
  private final ClientTurns turns;

  /** Listeners that accept no connections until {@code resumeAcceptingNanos}. */
  private final List<SelectionKey> pausedListeners = new ArrayList<>();

  private long resumeAcceptingNanos;

  /** When the time spent on accepting so far will be within its share. */
  private long acceptDebtEndNanos;

  private record ListeningSocket(ServerSocketChannel channel, ConnectionHandler handler) {}

  /**
   * Creates a transport without connections.
   *
   * @param nanoClock monotonic, for the time stamps of the connections
   */
  public TcpTransport(TransportLimits limits, LongSupplier nanoClock) throws IOException {
    this(limits, nanoClock, null);
  }

  /**
   * The same with encrypted connections.
   *
   * @param tls null to encrypt nothing
   */
  public TcpTransport(TransportLimits limits, LongSupplier nanoClock, TlsSettings tls)
      throws IOException {
    this(new PendingConnections(limits, nanoClock, FrameQueue::new), tls);
  }

  /** The same with queues of the caller. */
  public TcpTransport(PendingConnections pending, TlsSettings tls) throws IOException {
    this.pending = pending;
    this.tls = tls;
    this.turns = new ClientTurns(pending::nanos);
    acceptDebtEndNanos = pending.nanos();
    selector = Selector.open();
  }

  @Override
  public InetSocketAddress listen(InetSocketAddress address, ConnectionHandler handler)
      throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      channel.bind(address, limits().backlogConnections());
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_ACCEPT, new ListeningSocket(channel, handler));
      return (InetSocketAddress) channel.getLocalAddress();
    } catch (IOException e) {
      channel.close();
      throw e instanceof BindException // It does not say which address is in use.
          ? new BindException("can't listen at " + address + ": " + e.getMessage())
          : e;
    }
  }

  @Override
  public Connection dial(InetSocketAddress address, ConnectionHandler handler) {
    String name = "to " + text(address);
    SocketChannel channel;
    try {
      channel = SocketChannel.open();
    } catch (IOException e) {
      SocketConnection none = new SocketConnection(this, handler, null, null, name);
      none.close(SocketConnection.reason(e));
      return none;
    }
    TlsChannel encrypted = tls == null ? null : new TlsChannel(channel, tls.dialingEngine(address));
    SocketConnection connection = new SocketConnection(this, handler, channel, encrypted, name);
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      connection.register(channel.register(selector, SelectionKey.OP_CONNECT, connection));
      if (address.isUnresolved()) {
        connection.close("unknown host " + address.getHostString());
      } else if (channel.connect(address)) {
        pending.tell(connection::onConnected);
      }
    } catch (IOException e) {
      connection.close(SocketConnection.reason(e));
    }
    return connection;
  }

  @Override
  public int poll(long timeoutMillis) throws IOException {
    events = 0;
    resumeAccepting();
    pending.resumeReading();
    flush();
    if (timeoutMillis == 0 || events > 0 || pending.hasNews() || turns.areWaiting()) {
      selector.selectNow(this::onReady);
    } else {
      boolean paused = pending.hasPaused() || !pausedListeners.isEmpty();
      long longest = paused ? PendingConnections.READ_PAUSE_MILLIS : Long.MAX_VALUE;
      selector.select(this::onReady, Math.clamp(timeoutMillis, 0, longest));
    }
    turns.read(readBuffer);
    flush();
    return events;
  }

  @Override
  public void flush() {
    events += pending.flush();
  }

  @Override
  public void wakeup() {
    selector.wakeup();
  }

  @Override
  public void close() throws IOException {
    try {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    } catch (ClosedSelectorException e) {
      return;
    }
    selector.close();
  }

  @Override
  public TransportLimits limits() {
    return pending.limits();
  }

  long nanos() {
    return pending.nanos();
  }

  PendingConnections pending() {
    return pending;
  }

  /** What a connection fills and writes. */
  ByteBuffer writeBuffer() {
    return writeBuffer;
  }

  ClientTurns turns() {
    return turns;
  }

  private void onReady(SelectionKey key) {
    if (key.attachment() instanceof ListeningSocket listener) {
      accept(key, listener);
    } else if (key.attachment() instanceof SocketConnection connection && key.isValid()) {
      events++;
      connection.onReady(readBuffer);
    }
  }

  private void accept(SelectionKey key, ListeningSocket listener) {
    try {
      long began = nanos();
      while (nanos() - began < ACCEPT_NANOS) {
        SocketChannel channel = listener.channel().accept();
        if (channel == null) {
          break;
        }
        accept(listener.handler(), channel);
      }
      long now = nanos();
      long spent = Math.min(now - began, ACCEPT_NANOS); // More if the process was paused.
      long debt = Math.max(acceptDebtEndNanos - began, 0) + (ACCEPT_SHARE - 1) * spent;
      acceptDebtEndNanos = now + debt;
      if (debt >= (ACCEPT_SHARE - 1) * ACCEPT_NANOS) {
        pauseAccepting(key, debt);
      }
    } catch (IOException e) {
      // The listener still works, but the selector would report it again and again.
      events++;
      pauseAccepting(key, FAILED_ACCEPT_PAUSE_NANOS);
      listener.handler().onAcceptFailed(SocketConnection.reason(e));
    }
  }

  /** New connections wait in the kernel. */
  private void pauseAccepting(SelectionKey key, long pauseNanos) {
    key.interestOps(0);
    pausedListeners.add(key);
    resumeAcceptingNanos = nanos() + pauseNanos;
  }

  private void resumeAccepting() {
    if (!pausedListeners.isEmpty() && nanos() - resumeAcceptingNanos >= 0) {
      pausedListeners.forEach(key -> key.interestOps(SelectionKey.OP_ACCEPT));
      pausedListeners.clear();
    }
  }

  private void accept(ConnectionHandler handler, SocketChannel channel) throws IOException {
    SocketConnection connection =
        new SocketConnection(
            this,
            handler,
            channel,
            tls == null ? null : new TlsChannel(channel, tls.acceptingEngine()),
            "from " + channel.getRemoteAddress());
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      connection.register(channel.register(selector, SelectionKey.OP_READ, connection));
      InetSocketAddress client = (InetSocketAddress) channel.getRemoteAddress();
      connection.countForClient(ClientMemory.clientId(client.getAddress()));
      connection.establish();
    } catch (IOException e) {
      channel.close();
      return;
    }
    events++;
    handler.onAccepted(connection);
  }

  private static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }
}
