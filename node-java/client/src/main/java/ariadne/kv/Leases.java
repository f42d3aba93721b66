package ariadne.kv;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * The leases of a state, and the keys that are deleted with each. When a lease ends is no part of
 * the state: the leader counts the time, and proposes the end as a transaction.
 */
final class Leases {
  private record LeaseState(Lease lease, Set<Bytes> keys) {}

  /** By id, so that all nodes write the same snapshot. */
  private final TreeMap<Long, LeaseState> leases = new TreeMap<>();

  private StateHash hash = new StateHash();

  /** A lease, or null. */
  Lease get(long id) {
    LeaseState state = leases.get(id);
    return state == null ? null : state.lease;
  }

  /** Adds a lease whose id is free. */
  void grant(Lease lease) {
    leases.put(lease.id(), new LeaseState(lease, new HashSet<>()));
    hash.add(lease);
  }

  /** Removes a lease. Returns its keys in their order, which the caller deletes. */
  List<Bytes> remove(long id) {
    LeaseState state = leases.remove(id);
    hash.remove(state.lease);
    return sorted(state);
  }

  /** The keys that hang on a lease, in their order; empty when there is no such lease. */
  List<Bytes> keysOf(long id) {
    LeaseState state = leases.get(id);
    return state == null ? List.of() : sorted(state);
  }

  private static List<Bytes> sorted(LeaseState state) {
    return state.keys.stream().sorted().toList();
  }

  /**
   * A key changed its lease.
   *
   * @param before the lease that it had; 0 for none
   * @param after the lease that it has now; 0 for none, also for a key that was deleted
   */
  void onKeyChanged(Bytes key, long before, long after) {
    if (before != after) {
      LeaseState old = leases.get(before);
      if (old != null) {
        old.keys.remove(key);
      }
      if (after != 0) {
        leases.get(after).keys.add(key);
      }
    }
  }

  /** Their part of the state's hash. The keys have their leases in their own part. */
  long hash() {
    return hash.value();
  }

  /** Heap that they use, see {@link HeapBytes}. That of the keys is counted with the keys. */
  long bytes() {
    return (long) leases.size() * HeapBytes.LEASE;
  }

  /** All leases, by id. */
  List<Lease> all() {
    List<Lease> all = new ArrayList<>(leases.size());
    leases.values().forEach(state -> all.add(state.lease));
    return all;
  }

  /** Replaces all leases by those of an image. Their keys are added by {@link #onKeyChanged}. */
  void restore(Collection<Lease> image) {
    leases.clear();
    hash = new StateHash();
    image.forEach(this::grant);
  }
}
