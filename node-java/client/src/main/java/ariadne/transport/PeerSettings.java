package ariadne.transport;

/**
 * Timeouts of {@link PeerConnections}.
 *
 * @param backoffMinMillis shortest pause between two attempts to connect
 * @param backoffMaxMillis longest pause; each pause is twice the one before
 * @param connectTimeoutMillis after which an attempt to connect has failed
 * @param pingMillis between two pings on a link
 * @param stallMillis after which a link on which nothing arrives is closed
 */
public record PeerSettings(
    long backoffMinMillis,
    long backoffMaxMillis,
    long connectTimeoutMillis,
    long pingMillis,
    long stallMillis) {
  public static final PeerSettings STANDARD = new PeerSettings(50, 500, 500, 250, 1000);

  public PeerSettings {
    if (backoffMinMillis < 1
        || backoffMaxMillis < backoffMinMillis
        || connectTimeoutMillis < 1
        || pingMillis < 1
        || stallMillis <= pingMillis) {
      throw new IllegalArgumentException(
          "backoff "
              + backoffMinMillis
              + ".."
              + backoffMaxMillis
              + ", connect "
              + connectTimeoutMillis
              + ", ping "
              + pingMillis
              + ", stall "
              + stallMillis);
    }
  }
}
