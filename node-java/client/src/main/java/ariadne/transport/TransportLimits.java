package ariadne.transport;

/**
 * The limits of a transport.
 *
 * @param frameBytes most bytes of one payload
 * @param queueBytes most bytes that wait to be sent on one connection; above this it is closed
 * @param backlogConnections most connections that wait to be accepted
 * @param allClientsBytes most bytes buffered for all accepted connections, except after {@link
 *     Connection#exemptFromLimits}; above this a connection of the client with the largest buffers
 *     is closed
 * @param clientBytes most bytes buffered for one client; above this one of its connections is
 *     closed
 * @param unreadResponseBytes an accepted connection with more unread responses is not read: a
 *     client that reads no responses can't send more requests
 */
public record TransportLimits(
    int frameBytes,
    long queueBytes,
    int backlogConnections,
    long allClientsBytes,
    long clientBytes,
    long unreadResponseBytes) {
  public static final TransportLimits STANDARD =
      new TransportLimits(8 << 20, 64L << 20, 256, 64L << 20, 16L << 20, 1 << 20);

  /** Without separate limits for clients. */
  public TransportLimits(
      int frameBytes, long queueBytes, int backlogConnections, long allClientsBytes) {
    this(
        frameBytes,
        queueBytes,
        backlogConnections,
        allClientsBytes,
        allClientsBytes,
        allClientsBytes);
  }

  public TransportLimits {
    if (frameBytes < 1
        || queueBytes < frameBytes
        || backlogConnections < 1
        || clientBytes < frameBytes
        || allClientsBytes < clientBytes
        || unreadResponseBytes < 1) {
      throw new IllegalArgumentException(
          "frame "
              + frameBytes
              + ", queue "
              + queueBytes
              + ", backlog "
              + backlogConnections
              + ", all clients "
              + allClientsBytes
              + ", client "
              + clientBytes
              + ", unread "
              + unreadResponseBytes);
    }
  }
}
