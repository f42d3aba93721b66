package ariadne.transport;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Reads from one client after the other, each for a limited time in one poll. Otherwise a client
 * that sends requests without end would delay all others, and peers would think that this node is
 * dead. After a request that took longer than that, its connection pauses in favour of the others.
 * The only connection does not: on a busy machine any request may take that long, and the node
 * would be idle.
 */
final class ClientTurns {
  static final long TURN_NANOS = 1_000_000;

  private final LongSupplier nanoClock;

  /** Connections with unread bytes by {@link Connection#clientId}, the longest waiting first. */
  private final Map<Long, LinkedHashSet<SocketConnection>> readableByClient = new LinkedHashMap<>();

  private long beganNanos;

  ClientTurns(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void add(SocketConnection connection) {
    readableByClient
        .computeIfAbsent(connection.clientId(), client -> new LinkedHashSet<>())
        .add(connection);
  }

  /** Whether a client has requests that wait for its next turn. */
  boolean areWaiting() {
    return !readableByClient.isEmpty();
  }

  /** Whether the client that is read now has used up its turn. */
  boolean isOver() {
    return nanoClock.getAsLong() - beganNanos >= TURN_NANOS;
  }

  /** Gives each client its turn. The rest waits for the next call. */
  void read(ByteBuffer shared) {
    for (long client : List.copyOf(readableByClient.keySet())) {
      LinkedHashSet<SocketConnection> connections = readableByClient.get(client);
      beganNanos = nanoClock.getAsLong();
      while (!connections.isEmpty() && !isOver()) {
        SocketConnection connection = connections.removeFirst();
        if (connection.readSome(shared)) {
          connections.add(connection);
        }
        if (nanoClock.getAsLong() - beganNanos >= 2 * TURN_NANOS && !connection.isOnlyClient()) {
          connection.pauseReading();
        }
      }
      if (connections.isEmpty()) {
        readableByClient.remove(client);
      }
    }
  }
}
