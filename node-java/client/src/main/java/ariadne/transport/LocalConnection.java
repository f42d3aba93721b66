package ariadne.transport;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * One end of a connection whose two ends are on one thread. There is no socket. What is sent
 * arrives in a later task of that thread, since no handler may be called from within a call on a
 * connection.
 */
public final class LocalConnection implements Connection {
  private final String name;
  private final ConnectionHandler handler;
  private final Executor tasks;
  private final LongSupplier nanoClock;

  /** Payloads, and messages that need no bytes. Their number is limited by the requests. */
  private final ArrayDeque<Object> received = new ArrayDeque<>();

  private LocalConnection other;
  private boolean closed;
  private long lastReadNanos;
  private Object attachment;

  private LocalConnection(
      String name, ConnectionHandler handler, Executor tasks, LongSupplier nanoClock) {
    this.name = name;
    this.handler = handler;
    this.tasks = tasks;
    this.nanoClock = nanoClock;
    this.lastReadNanos = nanoClock.getAsLong();
  }

  /**
   * Connects a client with a server.
   *
   * @param tasks runs them later, in their order, on the thread of both
   * @return the client's end
   */
  public static Connection dial(
      ConnectionHandler client, ConnectionHandler server, Executor tasks, LongSupplier nanoClock) {
    LocalConnection here = new LocalConnection("to this process", client, tasks, nanoClock);
    LocalConnection there = new LocalConnection("from this process", server, tasks, nanoClock);
    here.other = there;
    there.other = here;
    tasks.execute(() -> {
      server.onAccepted(there);
      if (!here.closed) {
        client.onConnected(here);
      }
    });
    return here;
  }

  @Override
  public void send(byte[] payload) {
    sendObject(payload);
  }

  /**
   * Sends a message as it is: to encode and decode a large one would hold up the thread. It must
   * not change any more.
   */
  public void sendObject(Object message) {
    if (closed || other.closed) {
      return;
    }
    other.received.add(message);
    if (other.received.size() == 1) {
      tasks.execute(other::deliver);
    }
  }

  private void deliver() {
    lastReadNanos = nanoClock.getAsLong();
    while (!closed && !received.isEmpty()) {
      Object next = received.remove();
      if (next instanceof byte[] payload) {
        handler.onFrame(this, ByteBuffer.wrap(payload));
      } else {
        handler.onObject(this, next);
      }
    }
  }

  @Override
  public void sendFirst(byte[] payload) {
    send(payload);
  }

  /** 0, as if this side had dialed: the client is a part of this process. */
  @Override
  public long clientId() {
    return 0;
  }

  @Override
  public long clientBytes() {
    return 0;
  }

  @Override
  public void ping() {
    lastReadNanos = nanoClock.getAsLong();
  }

  @Override
  public void close(String reason) {
    if (closed) {
      return;
    }
    closed = true;
    received.clear();
    tasks.execute(() -> {
      handler.onClosed(this, reason);
      other.close("closed by the other side");
    });
  }

  /** What was sent arrives first, since tasks run in their order. */
  @Override
  public void closeWhenSent(String reason) {
    tasks.execute(() -> close(reason));
  }

  @Override
  public boolean isOpen() {
    return !closed;
  }

  @Override
  public boolean isEstablished() {
    return !closed;
  }

  @Override
  public long queuedBytes() {
    return 0;
  }

  @Override
  public long lastReadNanos() {
    return lastReadNanos;
  }

  @Override
  public long lastWriteProgressNanos() {
    return nanoClock.getAsLong();
  }

  @Override
  public Object attachment() {
    return attachment;
  }

  @Override
  public void attach(Object newAttachment) {
    attachment = newAttachment;
  }

  @Override
  public String toString() {
    return name;
  }
}
