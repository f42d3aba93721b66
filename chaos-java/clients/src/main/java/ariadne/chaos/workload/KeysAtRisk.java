package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The keys whose updates were acknowledged last. A new leader is most likely to lack those before
 * an outage, and a deposed one those after it. Thread-safe, and takes no lock.
 */
final class KeysAtRisk {
  private static final int KEYS = 4;

  /** A longer time without an acknowledgement may be a failover. */
  private static final long OUTAGE_NANOS = 100_000_000;

  private static final long AFTERMATH_NANOS = 300_000_000;
  private static final double SHARE_AROUND_OUTAGE = 0.8;
  private static final double USUAL_SHARE = 0.25;

  /** The lists have the newest key first. */
  private record Acknowledgements(
      List<Object> latest, long latestNanos, List<Object> beforeOutage, long recoveredNanos) {
    boolean isOutage(long nanos) {
      return nanos - latestNanos > OUTAGE_NANOS;
    }

    List<Object> atRisk(long nanos) {
      if (isOutage(nanos)) {
        return latest;
      }
      return nanos - recoveredNanos < AFTERMATH_NANOS ? beforeOutage : List.of();
    }

    Acknowledgements plus(Object key, long nanos) {
      List<Object> keys = new ArrayList<>(latest);
      keys.remove(key);
      keys.addFirst(key);
      if (keys.size() > KEYS) {
        keys.removeLast();
      }
      return isOutage(nanos)
          ? new Acknowledgements(keys, nanos, latest, nanos)
          : new Acknowledgements(keys, nanos, beforeOutage, recoveredNanos);
    }
  }

  private final AtomicReference<Acknowledgements> state =
      new AtomicReference<>(new Acknowledgements(List.of(), 0, List.of(), 0));

  void onAcknowledged(Object key, long nanos) {
    state.updateAndGet(it -> it.plus(key, nanos));
  }

  boolean isOutage(long nanos) {
    return state.get().isOutage(nanos);
  }

  /** Whether a write to this key could hide what the current failover has lost. */
  boolean contains(Object key, long nanos) {
    return state.get().atRisk(nanos).contains(key);
  }

  /** The key for the next read; empty if any key will do. */
  Optional<Object> forRead(Random random, long nanos) {
    Acknowledgements now = state.get();
    List<Object> atRisk = now.atRisk(nanos);
    List<Object> keys = atRisk.isEmpty() || random.nextBoolean() ? now.latest() : atRisk;
    double share = atRisk.isEmpty() ? USUAL_SHARE : SHARE_AROUND_OUTAGE;
    return keys.isEmpty() || random.nextDouble() >= share
        ? Optional.empty()
        : Optional.of(keys.get(random.nextInt(keys.size())));
  }
}
