package ariadne.chaos.process;

import ariadne.chaos.evidence.HostState;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Optional;

/** Measures what on this machine, apart from the faults, can slow down or kill a node. */
public final class HostMeter {

  private final long oomKillsAtStart = oomKills();

  /** The state now, with the OOM kills since this meter was created. */
  public HostState state(String labFailure, boolean labBroken, Optional<String> unseenSyncs) {
    return new HostState(
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors(),
        oomKills() - oomKillsAtStart,
        labFailure,
        labBroken,
        unseenSyncs);
  }

  private static long oomKills() {
    return FreeMemory.number(Path.of("/proc/vmstat"), "oom_kill ").orElse(0L);
  }
}
