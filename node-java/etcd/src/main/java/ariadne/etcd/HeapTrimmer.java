package ariadne.etcd;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.function.LongSupplier;

/**
 * Keeps the resident memory near the size of the state. The serial collector leaves compacted
 * versions and sent responses in the old generation until that is full, so a small state would
 * occupy the whole heap. This class requests a full collection earlier. Not thread-safe.
 */
final class HeapTrimmer {
  /** Garbage that is worth a collection. */
  static final long MIN_GARBAGE_BYTES = 24 << 20;

  /** With a larger state, the pause of a collection would approach the election timeout. */
  static final long MAX_STATE_BYTES = 64 << 20;

  /** After a collection, the node runs for this many times its pause before the next one. */
  static final int REST_FACTOR = 50;

  private final LongSupplier oldBytes;
  private final Runnable collector;
  private final LongSupplier nanoClock;

  /** Live objects beside the state, as of the last collection. */
  private long otherBytes = MIN_GARBAGE_BYTES;

  private long nextNanos;

  /**
   * @param oldBytes the used part of the old generation
   * @param collector runs a full collection
   */
  HeapTrimmer(LongSupplier oldBytes, Runnable collector, LongSupplier nanoClock) {
    this.oldBytes = oldBytes;
    this.collector = collector;
    this.nanoClock = nanoClock;
    this.nextNanos = nanoClock.getAsLong();
  }

  /** The trimmer of this JVM. It does nothing if the user has chosen another collector. */
  static HeapTrimmer ofJvm() {
    LongSupplier oldBytes = () -> 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen")) {
        oldBytes = () -> pool.getUsage().getUsed();
      }
    }
    return new HeapTrimmer(oldBytes, System::gc, System::nanoTime);
  }

  /**
   * Collects if there is enough garbage, and blocks all threads meanwhile.
   *
   * @param stateBytes the heap that the state holds now
   */
  void tick(long stateBytes) {
    long began = nanoClock.getAsLong();
    long garbageBytes = oldBytes.getAsLong() - stateBytes - otherBytes;
    if (garbageBytes >= MIN_GARBAGE_BYTES
        && stateBytes <= MAX_STATE_BYTES
        && began - nextNanos >= 0) {
      collector.run();
      otherBytes = Math.max(0, oldBytes.getAsLong() - stateBytes);
      long ended = nanoClock.getAsLong();
      nextNanos = ended + REST_FACTOR * (ended - began);
    }
  }
}
