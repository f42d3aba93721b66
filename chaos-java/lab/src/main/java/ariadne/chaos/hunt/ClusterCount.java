package ariadne.chaos.hunt;

import ariadne.chaos.process.FreeMemory;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** How many clusters run at a time: as many as the processors and the memory carry. */
final class ClusterCount {
  /** A cluster needs some time until it shows what it costs. */
  private static final long PATIENCE_NANOS = 8_000_000_000L;

  private static final double BUSY = 0.8;

  /** From here on clusters wait for each other, and nodes seem slow that are not. */
  private static final double TOO_BUSY = 0.97;

  private static final double LEAST_MEMORY = 0.2;

  /** For the first number: the JVM of a test may take 1 GB, and its nodes as much again. */
  private static final long CLUSTER_BYTES = 2L << 30;

  private final int most;
  private final boolean isFixed;
  private final DoubleSupplier load;
  private final Supplier<FreeMemory> memory;
  private int count;
  private long changedNanos = System.nanoTime();

  /**
   * @param wanted by the user; 0 leaves it to the machine
   */
  ClusterCount(int wanted) {
    this(wanted, Runtime.getRuntime().availableProcessors(), load(), FreeMemory::now);
  }

  ClusterCount(int wanted, int processors, DoubleSupplier load, Supplier<FreeMemory> memory) {
    this.memory = memory;
    this.isFixed = wanted > 0;
    this.count = isFixed ? wanted : memory.get().fitting(processors, CLUSTER_BYTES);
    this.most = isFixed ? wanted : 8 * processors;
    this.load = load;
    var _ = load.getAsDouble(); // It measures from here on.
  }

  /**
   * How many may run now.
   *
   * @param running how many do
   * @param overdue how many of those are long past the end of their round. They usually wait for a
   *     recovery, which needs memory but little processor time
   */
  int limit(int running, int overdue) {
    int working = now(running - overdue, System.nanoTime());
    boolean hasRoom = !isFixed && overdue > 0 && memory.get().share() > LEAST_MEMORY;
    return hasRoom ? working + Math.min(overdue, working) : working;
  }

  int now(int running, long nanos) {
    if (!isFixed && running >= count && nanos - changedNanos > PATIENCE_NANOS) {
      changedNanos = nanos;
      double busy = load.getAsDouble();
      if (busy > TOO_BUSY) {
        count = running > count ? count : Math.max(1, count - 1); // One is to end already.
      } else if (busy < BUSY && count < most && memory.get().share() > LEAST_MEMORY) {
        count++;
      }
    }
    return count;
  }

  /** The part of all processors that was in use since the last call. */
  private static DoubleSupplier load() {
    return ManagementFactory.getOperatingSystemMXBean()
            instanceof com.sun.management.OperatingSystemMXBean system
        ? system::getCpuLoad
        : () -> 1;
  }
}
