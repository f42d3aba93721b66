package ariadne.chaos.plan;

import java.util.OptionalInt;

/**
 * The load that a database answered before the faults.
 *
 * @param aloneNanos the latency of its slowest kind of operation, without other requests
 * @param maxClients the most clients that it answers in time; empty if it answered all planned ones
 * @param loadedNanos the latency with that many clients
 */
public record StoreCapacity(long aloneNanos, OptionalInt maxClients, long loadedNanos) {
  /** An estimate beyond this would only prolong a test whose load is too high. */
  private static final long MAX_ESTIMATE_NANOS = 30_000_000_000L;

  /** A database whose requests do not wait for each other. */
  public static StoreCapacity unlimited(long latencyNanos) {
    return new StoreCapacity(latencyNanos, OptionalInt.empty(), latencyNanos);
  }

  /** The latency to expect. Clients beyond the measured number lengthen the queue. */
  public long latencyNanos(int clients) {
    long estimate = loadedNanos * clients / maxClients.orElse(clients);
    return Math.max(loadedNanos, Math.min(MAX_ESTIMATE_NANOS, estimate));
  }
}
