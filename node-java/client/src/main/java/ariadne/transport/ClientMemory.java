package ariadne.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Counts the bytes that are buffered for accepted connections, for each client and for all. Over a
 * limit it closes the connection with the largest buffers, of the client with the largest buffers.
 */
final class ClientMemory {
  /** The connections of one client. */
  static final class ClientBuffers {
    private final long clientId;
    private final Set<QueuedConnection> connections = new LinkedHashSet<>();
    private long bytes;

    private ClientBuffers(long client) {
      this.clientId = client;
    }

    long clientId() {
      return clientId;
    }

    long bytes() {
      return bytes;
    }
  }

  private final TransportLimits limits;
  private final Map<Long, ClientBuffers> buffersByClient = new HashMap<>();
  private long bytes;

  ClientMemory(TransportLimits limits) {
    this.limits = limits;
  }

  /** See {@link Connection#clientId}. */
  static long clientId(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length == Integer.BYTES
        ? ByteBuffer.wrap(bytes).getInt() & 0xffff_ffffL
        : ByteBuffer.wrap(bytes).getLong();
  }

  ClientBuffers add(QueuedConnection connection, long client) {
    ClientBuffers buffers = buffersByClient.computeIfAbsent(client, ClientBuffers::new);
    buffers.connections.add(connection);
    return buffers;
  }

  void remove(QueuedConnection connection, ClientBuffers buffers) {
    buffers.connections.remove(connection);
    if (buffers.connections.isEmpty()) {
      buffersByClient.remove(buffers.clientId);
    }
  }

  /** Whether a client has a connection besides this one. */
  boolean hasOtherThan(QueuedConnection connection) {
    return buffersByClient.values().stream()
        .flatMap(buffers -> buffers.connections.stream())
        .anyMatch(other -> other != connection && !other.isExempt());
  }

  void addBytes(ClientBuffers buffers, long change) {
    buffers.bytes += change;
    bytes += change;
  }

  /** Closes connections until all limits hold again. */
  void closeOverLimit(ClientBuffers buffers) {
    while (buffers.bytes > limits.clientBytes()) {
      close(
          buffers,
          "more than "
              + limits.clientBytes()
              + " bytes are buffered for this client, most of them for this connection");
    }
    while (bytes > limits.allClientsBytes()) {
      close(
          buffersByClient.values().stream()
              .max(Comparator.comparingLong(ClientBuffers::bytes))
              .orElseThrow(),
          "more than "
              + limits.allClientsBytes()
              + " bytes are buffered for all clients, most of them for this one");
    }
  }

  private static void close(ClientBuffers buffers, String reason) {
    buffers.connections.stream()
        .max(Comparator.comparingLong(QueuedConnection::countedBytes))
        .orElseThrow()
        .closeOverLimit(reason);
  }
}
