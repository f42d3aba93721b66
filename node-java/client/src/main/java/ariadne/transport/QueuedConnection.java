package ariadne.transport;

import java.io.IOException;
import javax.net.ssl.SSLException;

/**
 * What a connection does whatever carries its frames. They wait in a {@link FrameQueue}. A client
 * whose buffers are too large is closed, and one that reads no responses sends no more requests.
 */
public abstract class QueuedConnection implements Connection {
  protected final ConnectionHandler handler;
  protected final FrameQueue frames;
  private final PendingConnections pending;

  /** The buffers of its client; null when this side dialed. */
  private ClientMemory.ClientBuffers clientBuffers;

  private boolean exempt = true;
  private boolean paused;
  private long pausedNanos;
  private long countedBytes;
  private boolean established;
  private boolean closed;
  private boolean closedOverLimit;
  private boolean hasFailedTls;
  private boolean dirty;
  private boolean isBacklogged;
  private String closeWhenSent;
  private long lastReadNanos;
  private long lastWriteProgressNanos;
  private Object attachment;

  protected QueuedConnection(PendingConnections pending, ConnectionHandler handler) {
    this.pending = pending;
    this.handler = handler;
    this.frames = pending.newQueue();
    lastReadNanos = pending.nanos();
    lastWriteProgressNanos = lastReadNanos;
  }

  /** Gives the network what it takes of {@link #frames}, and calls {@link #onTaken}. */
  protected abstract void write() throws IOException;

  /** Ends what carries the frames. */
  protected abstract void disconnect() throws IOException;

  /** Bytes of requests that were received and not handled. */
  protected int receivedBytes() {
    return 0;
  }

  @Override
  public final void send(byte[] payload) {
    send(payload, false);
  }

  @Override
  public final void sendFirst(byte[] payload) {
    send(payload, true);
  }

  private void send(byte[] payload, boolean first) {
    TransportLimits limits = pending.limits();
    if (payload.length < 1 || payload.length > limits.frameBytes()) {
      throw new IllegalArgumentException(
          "a frame of " + payload.length + " bytes, the limit is " + limits.frameBytes());
    }
    if (closed || closeWhenSent != null) {
      return;
    }
    if (!frames.hasRoom(payload)) {
      close("more than " + limits.queueBytes() + " bytes wait to be sent");
      return;
    }
    enqueue(payload, first);
    checkClientLimits();
  }

  @Override
  public final void ping() {
    enqueueSignal(FrameQueue.PING);
  }

  /** A ping has arrived. */
  protected final void pong() {
    enqueueSignal(FrameQueue.PONG);
  }

  private void enqueueSignal(byte[] signal) {
    if (!closed && closeWhenSent == null) {
      enqueue(signal, false);
    }
  }

  private void enqueue(byte[] payload, boolean first) {
    if (frames.bytes() == 0) {
      lastWriteProgressNanos = pending.nanos();
    }
    if (first) {
      frames.addFirst(payload);
    } else {
      frames.add(payload);
    }
    countBytes();
    markDirty();
  }

  /** There is something to write, or the network takes more. */
  protected final void markDirty() {
    if (!dirty) {
      dirty = true;
      pending.dirty(this);
    }
  }

  final void flush() {
    dirty = false;
    if (isEstablished()) {
      try {
        write();
      } catch (IOException e) {
        fail(e);
      }
    }
  }

  final void fail(IOException e) {
    hasFailedTls |= isOpen() && e instanceof SSLException;
    close(e instanceof SSLException ? "TLS failed: " + reason(e) : reason(e));
  }

  @Override
  public boolean hasFailedTls() {
    return hasFailedTls;
  }

  static String reason(IOException e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }

  /** The network has taken so many of the offered bytes. */
  protected final void onTaken(long bytes) {
    lastWriteProgressNanos = pending.nanos();
    frames.remove(bytes);
    isBacklogged = frames.bytes() > 0;
    countBytes();
  }

  /** All that was sent has left. Returns whether the connection is closed now. */
  protected final boolean closeIfAsked() {
    if (closeWhenSent != null) {
      close(closeWhenSent);
    }
    return closed;
  }

  @Override
  public final void closeWhenSent(String reason) {
    if (frames.bytes() == 0) {
      close(reason);
    } else {
      closeWhenSent = reason;
    }
  }

  @Override
  public final void close(String reason) {
    if (closed) {
      return;
    }
    String told = reason;
    try {
      end();
    } catch (IOException e) {
      told = reason + " (and closing it failed: " + e.getMessage() + ")";
    }
    String why = told;
    pending.tell(() -> {
      if (closedOverLimit) {
        handler.onOverLimit(this, why);
      }
      handler.onClosed(this, why);
    });
  }

  /** Closes it without telling its handler. */
  protected final void end() throws IOException {
    closed = true;
    frames.clear();
    countBytes();
    if (clientBuffers != null) {
      pending.memory().remove(this, clientBuffers);
    }
    disconnect();
  }

  /** Closes it because its client's buffers are too large. */
  final void closeOverLimit(String reason) {
    closedOverLimit = true;
    close(reason);
  }

  @Override
  public final boolean isOpen() {
    return !closed;
  }

  @Override
  public final boolean isEstablished() {
    return established && !closed;
  }

  /** Both sides have the connection. */
  protected final void establish() {
    established = true;
    lastReadNanos = pending.nanos();
    lastWriteProgressNanos = lastReadNanos;
    markDirty();
  }

  /** Counts its buffers for this client until {@link #exemptFromLimits}. */
  protected final void countForClient(long client) {
    clientBuffers = pending.memory().add(this, client);
    exempt = false;
  }

  @Override
  public final void exemptFromLimits() {
    exempt = true;
    countBytes();
  }

  @Override
  public final void pauseReading() {
    if (!closed && !exempt && !paused) {
      paused = true;
      pausedNanos = pending.nanos();
      pending.paused(this);
      markDirty();
    }
  }

  /** Whether no other connection of a client is open. */
  final boolean isOnlyClient() {
    return !pending.memory().hasOtherThan(this);
  }

  /** When {@link #pauseReading} was called. */
  final long pausedNanos() {
    return pausedNanos;
  }

  final void resumeReading() {
    paused = false;
    if (!closed) {
      markDirty();
    }
  }

  /** Whether the next request waits: this client must first read responses, or it is paused. */
  protected final boolean mustWait() {
    return !exempt && (paused || frames.isLong());
  }

  protected final boolean isExempt() {
    return exempt;
  }

  @Override
  public final long clientId() {
    return clientBuffers == null ? 0 : clientBuffers.clientId();
  }

  @Override
  public final long clientBytes() {
    return clientBuffers == null ? 0 : clientBuffers.bytes();
  }

  /** The bytes that are counted for its client. */
  final long countedBytes() {
    return countedBytes;
  }

  /** To be called after each change of {@link #receivedBytes}. */
  protected final void countBytes() {
    if (clientBuffers != null) {
      long now = exempt || closed ? 0 : frames.bytes() + receivedBytes();
      pending.memory().addBytes(clientBuffers, now - countedBytes);
      countedBytes = now;
    }
  }

  protected final void checkClientLimits() {
    if (!exempt) {
      pending.memory().closeOverLimit(clientBuffers);
    }
  }

  @Override
  public final long queuedBytes() {
    return frames.bytes();
  }

  /** Something has arrived. */
  protected final void onRead() {
    lastReadNanos = pending.nanos();
  }

  @Override
  public final long lastReadNanos() {
    return lastReadNanos;
  }

  @Override
  public final long lastWriteProgressNanos() {
    return lastWriteProgressNanos;
  }

  @Override
  public final boolean isBacklogged() {
    return isBacklogged;
  }

  @Override
  public final Object attachment() {
    return attachment;
  }

  @Override
  public final void attach(Object newAttachment) {
    attachment = newAttachment;
  }
}
