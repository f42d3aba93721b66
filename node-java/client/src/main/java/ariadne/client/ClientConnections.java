package ariadne.client;

import ariadne.transport.Endpoint;
import ariadne.wire.Frame;

/**
 * The connections of a {@link ClientProtocol}, one for each endpoint. Events reach the protocol
 * later, never from within a call: {@link ClientProtocol#onConnected}, {@link
 * ClientProtocol#onFrame}, {@link ClientProtocol#onClosed}.
 */
interface ClientConnections {
  /**
   * Opens a connection.
   *
   * @param index by which the other methods name it
   */
  void dial(int index, Endpoint endpoint);

  /** Whether a connection that is not ready yet may still be busy with a TLS handshake. */
  default boolean needsHandshakeTime(int endpoint) {
    return false;
  }

  void send(int endpoint, Frame frame);

  /** Sends a frame, then closes. No event of this connection follows. */
  void sendAndClose(int endpoint, Frame frame, String why);

  /** Closes. No event of this connection follows. */
  void close(int endpoint, String why);
}
