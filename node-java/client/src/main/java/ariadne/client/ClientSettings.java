package ariadne.client;

import ariadne.kv.SessionLimits;
import ariadne.transport.Endpoint;
import java.util.List;

/**
 * How a client behaves.
 *
 * @param cluster name of the cluster; nodes of another one refuse the client
 * @param name of this client, for logs
 * @param endpoints in order of preference
 * @param operationTimeoutMillis from the call to the outcome
 * @param attemptTimeoutMillis for one attempt on one node; not used without retries
 * @param retryDelayMillis before the second attempt; it doubles up to ten times as much
 * @param readsPinned whether reads (get, lookup, blocks, status, nominate) use the first endpoint
 *     only
 * @param retries whether there is a second attempt; without, the first one gives the outcome
 * @param maxOutstandingOperations at a time; one more fails as busy
 * @param maxOutstandingWrites of one session; the cluster keeps as many results
 */
public record ClientSettings(
    String cluster,
    String name,
    List<Endpoint> endpoints,
    long operationTimeoutMillis,
    long attemptTimeoutMillis,
    long retryDelayMillis,
    boolean readsPinned,
    boolean retries,
    int maxOutstandingOperations,
    int maxOutstandingWrites) {
  private static final long OPERATION_MILLIS = 5000;
  private static final long ATTEMPT_MILLIS = 1000;

  public ClientSettings {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("a client needs an endpoint");
    }
    if (operationTimeoutMillis < 1
        || attemptTimeoutMillis < 1
        || retryDelayMillis < 1
        || maxOutstandingOperations < 1
        || maxOutstandingWrites < 1) {
      throw new IllegalArgumentException(
          "operation timeout "
              + operationTimeoutMillis
              + ", attempt timeout "
              + attemptTimeoutMillis
              + ", retry delay "
              + retryDelayMillis
              + ", outstanding "
              + maxOutstandingOperations);
    }
  }

  /**
   * Five seconds for an operation, one for an attempt, retries on any node. These timeouts grow for
   * a cluster that runs with {@code --delay}.
   */
  public static ClientSettings standard(String cluster, List<Endpoint> endpoints) {
    return new ClientSettings(
        cluster,
        "client",
        endpoints,
        OPERATION_MILLIS,
        ATTEMPT_MILLIS,
        50,
        false,
        true,
        1024,
        SessionLimits.DEFAULT.maxOutstanding());
  }

  public ClientSettings withName(String newName) {
    return new ClientSettings(
        cluster,
        newName,
        endpoints,
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        readsPinned,
        retries,
        maxOutstandingOperations,
        maxOutstandingWrites);
  }

  ClientSettings withEndpoint(Endpoint only) {
    return new ClientSettings(
        cluster,
        name,
        List.of(only),
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        readsPinned,
        retries,
        maxOutstandingOperations,
        maxOutstandingWrites);
  }

  public ClientSettings withTimeouts(long operationMillis, long attemptMillis) {
    return new ClientSettings(
        cluster,
        name,
        endpoints,
        operationMillis,
        attemptMillis,
        retryDelayMillis,
        readsPinned,
        retries,
        maxOutstandingOperations,
        maxOutstandingWrites);
  }

  /** For tests: the outcome is what one node responded to one attempt. */
  public ClientSettings withoutRetries() {
    return new ClientSettings(
        cluster,
        name,
        endpoints,
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        readsPinned,
        false,
        maxOutstandingOperations,
        maxOutstandingWrites);
  }

  public ClientSettings withReadsPinned() {
    return new ClientSettings(
        cluster,
        name,
        endpoints,
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        true,
        retries,
        maxOutstandingOperations,
        maxOutstandingWrites);
  }

  public ClientSettings withMaxOutstandingOperations(int newMaximum) {
    return new ClientSettings(
        cluster,
        name,
        endpoints,
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        readsPinned,
        retries,
        newMaximum,
        maxOutstandingWrites);
  }

  /** For a cluster that keeps this many results of a session. */
  public ClientSettings withMaxOutstandingWrites(int newMaximum) {
    return new ClientSettings(
        cluster,
        name,
        endpoints,
        operationTimeoutMillis,
        attemptTimeoutMillis,
        retryDelayMillis,
        readsPinned,
        retries,
        maxOutstandingOperations,
        newMaximum);
  }

  boolean hasStandardTimeouts() {
    return operationTimeoutMillis == OPERATION_MILLIS && attemptTimeoutMillis == ATTEMPT_MILLIS;
  }

  /** After this time without a response a node counts as silent. */
  long silenceTimeoutNanos() {
    return 1_000_000 * Math.min(attemptTimeoutMillis, operationTimeoutMillis);
  }
}
