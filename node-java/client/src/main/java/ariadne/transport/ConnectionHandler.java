package ariadne.transport;

import java.nio.ByteBuffer;

/**
 * Handles the events of connections. Its methods are called only by {@link Transport#poll} and
 * {@link Transport#flush}, never from within a call on a connection.
 */
public interface ConnectionHandler {
  /** A connection was accepted. */
  default void onAccepted(Connection connection) {}

  /** A dialed connection is established. */
  default void onConnected(Connection connection) {}

  /**
   * A frame arrived.
   *
   * @param payload big-endian, valid only during the call
   */
  void onFrame(Connection connection, ByteBuffer payload);

  /** A message arrived that was not encoded, see {@link LocalConnection#sendObject}. */
  default void onObject(Connection connection, Object message) {
    throw new IllegalStateException("only bytes are expected here");
  }

  /**
   * A connection is closed because its client's buffers are too large; {@link #onClosed} follows.
   */
  default void onOverLimit(Connection connection, String reason) {}

  /** Connections can't be accepted now, mostly because no file descriptor is left. */
  default void onAcceptFailed(String reason) {}

  /**
   * The last event of a connection. It comes exactly once, also when the owner closed the
   * connection or it was never established.
   */
  void onClosed(Connection connection, String reason);
}
