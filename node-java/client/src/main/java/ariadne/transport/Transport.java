package ariadne.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * All connections of one thread. Only {@link #poll} may block, and only {@link #wakeup} may be
 * called by other threads. {@link TcpTransport} is the real one; the simulator has another.
 */
public interface Transport extends Dialer, Closeable {
  /**
   * Listens at this address.
   *
   * @return the address, with the chosen port if 0 was given
   * @throws IOException when the port is in use or the address is not of this machine
   */
  InetSocketAddress listen(InetSocketAddress address, ConnectionHandler handler) throws IOException;

  /**
   * Waits for events, calls the handlers, and flushes.
   *
   * @param timeoutMillis 0 not to wait, negative to wait without a limit
   * @return the number of events; 0 after a timeout or a wake-up
   * @throws IOException when the transport is unusable
   */
  int poll(long timeoutMillis) throws IOException;

  /**
   * Writes queued frames as far as the kernel accepts them. Then tells the handlers about
   * connections that were established at once or closed. What the handlers close meanwhile is
   * reported by the next call.
   */
  void flush();

  /** Ends the current poll, or the next one at once. For any thread. */
  void wakeup();

  TransportLimits limits();

  /**
   * The current thread, for {@link ThreadConfinement}. The simulator returns its simulated ones.
   */
  default Object thread() {
    return Thread.currentThread();
  }

  /** Closes the listeners and all connections, without telling the handlers. */
  @Override
  void close() throws IOException;
}
