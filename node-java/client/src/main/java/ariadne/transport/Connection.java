package ariadne.transport;

/**
 * Carries frames in order and without duplicates. Only the thread that polls its {@link Transport}
 * may use it.
 */
public interface Connection {
  /**
   * Queues one frame. It is sent at the end of the current poll, or by {@link Transport#flush}. On
   * a closed connection the frame is lost. If the queue is full, the connection is closed and all
   * queued frames are lost. The payload must not be empty.
   *
   * @param payload must not be changed after the call; it may be sent on other connections, too
   */
  void send(byte[] payload);

  /**
   * Queues a short frame before all frames of {@link #send}. For heartbeats: on a slow link
   * megabytes may be queued.
   */
  void sendFirst(byte[] payload);

  /** Changes the limit for received frames, from the next frame on. */
  default void setMaxFrameBytes(int frameBytes) {}

  /** Its buffers no longer count towards the limits for clients; see {@link TransportLimits}. */
  default void exemptFromLimits() {}

  /**
   * Identifies the client that dialed: its IPv4 address, or the first half of its IPv6 address,
   * because one machine may own the whole second half. 0 when this side dialed.
   */
  long clientId();

  default boolean isEncrypted() {
    return false;
  }

  /** Whether it was closed because of an error of TLS, such as a rejected certificate. */
  default boolean hasFailedTls() {
    return false;
  }

  /** Whether a process of this machine and of this process's user has the other end. It blocks. */
  default boolean isOfOwnUser() {
    return true;
  }

  /** The common name in the other side's verified certificate; empty without one. */
  default String certifiedName() {
    return "";
  }

  /** Bytes that are buffered for all connections of this client. */
  long clientBytes();

  /**
   * Reads no more requests for a short time, because this client has reached a limit. Otherwise
   * refusing its next ones would take the time of all others.
   */
  default void pauseReading() {}

  /** Queues a ping. The other transport responds, which updates {@link #lastReadNanos}. */
  void ping();

  /** Closes now. Queued frames are lost, no more frames arrive, and the handler is told soon. */
  void close(String reason);

  /** Closes once all queued frames are sent. Later frames are ignored. */
  void closeWhenSent(String reason);

  boolean isOpen();

  /** Whether it is connected and not closed. */
  boolean isEstablished();

  /** Bytes that wait to be sent, without the kernel's buffers. */
  long queuedBytes();

  /** When bytes last arrived, or when the connection was created; by the transport's clock. */
  long lastReadNanos();

  /**
   * When the kernel last accepted bytes, or when the queue was last empty; by the transport's
   * clock.
   */
  long lastWriteProgressNanos();

  /** Whether the network took only a part of the queue when it last took any. */
  default boolean isBacklogged() {
    return queuedBytes() > 0;
  }

  /** An object of the owner. */
  Object attachment();

  void attach(Object newAttachment);
}
