package ariadne.kv;

import java.util.List;

/**
 * A lease, as its leader counts it.
 *
 * @param grantedSeconds its TTL; 0 when there is no such lease
 * @param remainingSeconds until it may end at the earliest; -1 when there is no such lease
 * @param keys that are deleted with it; empty when they were not asked for
 */
public record LeaseStatus(
    long lease, long grantedSeconds, long remainingSeconds, List<Bytes> keys) {
  public LeaseStatus {
    keys = List.copyOf(keys);
  }

  /** There is no such lease. */
  public static LeaseStatus none(long lease) {
    return new LeaseStatus(lease, 0, -1, List.of());
  }
}
