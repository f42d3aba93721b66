package ariadne.chaos.process;

import ariadne.chaos.evidence.HostState;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures what on this machine, apart from the faults, can slow down or kill a node. */
public final class HostMeter {
  private static final String OOM_KILLS = "oom_kill ";

  private final long oomKillsAtStart = oomKills();

  /** The state now, with the OOM kills since this meter was created. */
  public HostState state(String labFailure, boolean labBroken) {
    return new HostState(
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors(),
        oomKills() - oomKillsAtStart,
        labFailure,
        labBroken);
  }

  private static long oomKills() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/vmstat"))) {
      return lines
          .filter(line -> line.startsWith(OOM_KILLS))
          .mapToLong(line -> Long.parseLong(line.substring(OOM_KILLS.length())))
          .sum();
    } catch (IOException e) {
      return 0; // This is not Linux.
    }
  }
}
