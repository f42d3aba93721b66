package ariadne.server;

import ariadne.settings.Clock;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.FrameQueue;
import ariadne.transport.PendingConnections;
import ariadne.transport.QueuedConnection;
import ariadne.transport.Transport;
import ariadne.transport.TransportLimits;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** Connects the transports of one process. Events arrive when a transport polls. */
public final class MemoryNetwork {
  /** The time of all clocks. */
  public long nanos = 1_000_000_000;

  private final Map<InetSocketAddress, MemoryTransport> listening = new HashMap<>();

  /** The shared clock. */
  public Clock clock() {
    return new Clock() {
      @Override
      public long nanoTime() {
        return nanos;
      }

      @Override
      public long wallMillis() {
        return nanos / 1_000_000;
      }
    };
  }

  /** A new transport for one node or client. */
  public Transport transport() {
    return new MemoryTransport();
  }

  private final class MemoryTransport implements Transport {
    private final PendingConnections pending =
        new PendingConnections(TransportLimits.STANDARD, () -> nanos, FrameQueue::new);
    private final ArrayDeque<Runnable> arrived = new ArrayDeque<>();
    private ConnectionHandler listener;
    private InetSocketAddress at;
    private boolean gone;

    void arrives(Runnable news) {
      if (!gone) {
        arrived.add(news);
      }
    }

    @Override
    public InetSocketAddress listen(InetSocketAddress address, ConnectionHandler handler) {
      listener = handler;
      at = address;
      listening.put(address, this);
      return address;
    }

    @Override
    public Connection dial(InetSocketAddress address, ConnectionHandler handler) {
      MemoryConnection here = new MemoryConnection(this, handler);
      MemoryTransport remote = listening.get(address);
      if (remote == null) {
        arrives(() -> here.close("connection refused"));
        return here;
      }
      MemoryConnection there = new MemoryConnection(remote, remote.listener);
      here.connect(there);
      there.connect(here);
      remote.arrives(() -> remote.listener.onAccepted(there));
      arrives(() -> {
        if (here.isOpen()) {
          handler.onConnected(here);
        }
      });
      return here;
    }

    @Override
    public int poll(long timeoutMillis) {
      flush();
      int events = arrived.size();
      for (int i = 0; i < events && !gone; i++) {
        arrived.remove().run();
      }
      flush();
      return events;
    }

    @Override
    public void flush() {
      pending.flush();
    }

    @Override
    public void wakeup() {
      // No poll ever waits.
    }

    @Override
    public TransportLimits limits() {
      return pending.limits();
    }

    @Override
    public void close() {
      gone = true;
      listening.remove(at, this);
    }
  }

  /** One side of a connection. All that is sent arrives, unless the other side is gone. */
  private static final class MemoryConnection extends QueuedConnection {
    private final MemoryTransport owner;
    private MemoryConnection other;

    MemoryConnection(MemoryTransport owner, ConnectionHandler handler) {
      super(owner.pending, handler);
      this.owner = owner;
    }

    void connect(MemoryConnection to) {
      other = to;
      establish();
    }

    @Override
    protected void write() {
      for (byte[] next = frames.offerNext(); next != null; next = frames.offerNext()) {
        byte[] payload = next;
        onTaken(FrameQueue.frameBytes(payload));
        other.owner.arrives(() -> other.read(payload));
      }
      closeIfAsked();
    }

    private void read(byte[] payload) {
      if (isOpen()) {
        onRead();
        if (payload == FrameQueue.PING) {
          pong();
        } else if (payload != FrameQueue.PONG) {
          handler.onFrame(this, ByteBuffer.wrap(payload));
        }
      }
    }

    @Override
    protected void disconnect() {
      if (other != null) {
        other.owner.arrives(() -> other.close("closed by the other side"));
      }
    }

    @Override
    public String toString() {
      return "from " + (other == null ? "nowhere" : other.owner.at);
    }
  }
}
