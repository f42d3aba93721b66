package ariadne.chaos.crash;

import ariadne.chaos.process.FreeMemory;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Adds workers while cores are idle. The nodes of a cluster mostly wait for their timeouts. */
final class WorkerScaling {
  /** A worker's JVM, with the disks in its heap, and the database that it starts. */
  private static final long WORKER_BYTES = 3L << 29;

  private static final int MAX_WORKERS_PER_CORE = 5;
  private static final int MAX_GROWTH_FACTOR = 4;
  private static final int SAMPLES = 8;

  /** Above this load, recoveries would run into the short timeouts of screening. */
  private static final double TARGET_LOAD = 0.95;

  private final int cores = Runtime.getRuntime().availableProcessors();
  private final com.sun.management.OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
  private final List<Double> loads = new ArrayList<>();

  int initial(int nodes) {
    return FreeMemory.now().fitting(Math.max(1, cores / ((nodes + 1) / 2)), WORKER_BYTES);
  }

  /**
   * How many workers to add now. Call it once a second.
   *
   * @param isSteady whether all workers are exploring, so that the load is typical
   */
  int toAdd(int workers, boolean isSteady) {
    double load = system.getCpuLoad();
    if (!isSteady || !(load >= 0)) {
      loads.clear();
      return 0;
    }
    loads.add(load);
    if (loads.size() < SAMPLES) {
      return 0;
    }
    int wanted =
        wanted(workers, loads.stream().mapToDouble(it -> it).average().orElseThrow(), cores);
    loads.clear();
    // The running workers still grow, so half of the free memory is left to them.
    return (int) Math.min(wanted - workers, FreeMemory.now().freeBytes() / 2 / WORKER_BYTES);
  }

  static int wanted(int workers, double load, int cores) {
    double factor = Math.min(MAX_GROWTH_FACTOR, TARGET_LOAD / load);
    return Math.max(workers, Math.min((int) (workers * factor), MAX_WORKERS_PER_CORE * cores));
  }
}
