package ariadne.chaos.process;

import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.HostState.HostStall;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Measures what on this machine, apart from the faults, can slow down or kill a node. */
public final class HostMeter {

  /** A disk is full if it has less room than this, and less than a hundredth of its size. */
  private static final long MIN_ROOM_BYTES = 64 << 20;

  /** A busy machine has many shorter stalls, and no store times out that fast. */
  private static final long MIN_STALL_NANOS = 1_000_000_000L;

  private final long oomKillsAtStart = oomKills();
  private final File store;
  private final LongSupplier clockNanos;

  /** When the disk was last seen to have room before it was full. */
  private long roomNanos;

  private boolean wasFull;

  /**
   * @param store a directory on the disk with the nodes' files
   */
  public HostMeter(Path store, LongSupplier clockNanos) {
    this.store = store.toFile();
    this.clockNanos = clockNanos;
  }

  /** Looks at the disk, and returns whether it has ever been full. */
  public synchronized boolean wasDiskFull() {
    long nanos = clockNanos.getAsLong();
    wasFull |= store.getUsableSpace() < Math.min(MIN_ROOM_BYTES, store.getTotalSpace() / 100);
    roomNanos = wasFull ? roomNanos : nanos;
    return wasFull;
  }

  /** The state now, with the OOM kills and the full disk that it has seen since its creation. */
  public synchronized HostState state(
      String labFailure, boolean labBroken, Optional<String> unseenSyncs, List<HostStall> stalls) {
    var _ = wasDiskFull();
    return new HostState(
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors(),
        oomKills() - oomKillsAtStart,
        labFailure,
        labBroken,
        unseenSyncs,
        Optional.of(roomNanos).filter(it -> wasFull),
        Optional.of(
            stalls.stream()
                .filter(it -> it.toNanos() - it.fromNanos() >= MIN_STALL_NANOS)
                .toList()));
  }

  private static long oomKills() {
    return FreeMemory.number(Path.of("/proc/vmstat"), "oom_kill ").orElse(0L);
  }
}
