package ariadne.transport;

import java.net.InetSocketAddress;

/** Opens connections. */
@FunctionalInterface
public interface Dialer {
  /**
   * Starts to connect. Frames may be sent at once; they wait until the connection is established.
   * The owner must close a connection that takes too long. If no file descriptor is left, the
   * connection is closed at once.
   */
  Connection dial(InetSocketAddress address, ConnectionHandler handler);
}
