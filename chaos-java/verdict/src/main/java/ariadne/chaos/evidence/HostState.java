package ariadne.chaos.evidence;

import java.util.Optional;

/**
 * The machine of the lab at the end of a test.
 *
 * @param load the load average of the last minute; negative if unknown
 * @param oomKills processes that the kernel's OOM killer ended during the test, of any program
 * @param labFailure why the lab could not finish its work; empty if it could
 * @param labBroken whether that failure may have harmed the nodes, so that nothing can be concluded
 * @param unseenSyncs why the lab's disks may have missed a sync
 * @param leakingCuts why no partition separated the nodes, although they talk to each other
 */
public record HostState(
    double load,
    int cores,
    long oomKills,
    String labFailure,
    boolean labBroken,
    Optional<String> unseenSyncs,
    Optional<String> leakingCuts) {
  public HostState(
      double load,
      int cores,
      long oomKills,
      String labFailure,
      boolean labBroken,
      Optional<String> unseenSyncs) {
    this(load, cores, oomKills, labFailure, labBroken, unseenSyncs, Optional.empty());
  }

  public HostState(double load, int cores, long oomKills, String labFailure, boolean labBroken) {
    this(load, cores, oomKills, labFailure, labBroken, Optional.empty());
  }

  public HostState withLeakingCuts(Optional<String> reason) {
    return new HostState(load, cores, oomKills, labFailure, labBroken, unseenSyncs, reason);
  }
}
