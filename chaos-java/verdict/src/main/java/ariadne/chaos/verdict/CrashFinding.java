package ariadne.chaos.verdict;

import ariadne.chaos.evidence.CrashEvidence;
import java.util.List;

/**
 * One cause that a crash test found.
 *
 * @param evidence the best example first
 */
public record CrashFinding(Standing standing, CrashCategory category, List<CrashEvidence> evidence)
    implements RunFinding {
  /** What a failure needs. Only the first three can be bugs by the test's rules. */
  public enum CrashCategory {
    /** A kill, a power loss under ext4, or one failed call. */
    ORDINARY,
    /** The program stops answering after a failed call. */
    STALL,
    /** While a run is recorded, a node exits, a failover stalls, or data is wrong. */
    RECORDING,
    /** A crash or error before anything was acknowledged. */
    FIRST_START,
    /** An fsync fails, the restarted program trusts the page cache, and then the power fails. */
    FSYNC_THEN_RESTART,
    WEAK_DEVICE,
    STRICT_POSIX
  }

  public CrashEvidence example() {
    return evidence.getFirst();
  }

  /** How many states failed by it. */
  public int states() {
    return evidence.stream().mapToInt(CrashEvidence::states).sum();
  }

  /** A suspected finding prevents a pass only after a failed control or an unseen sync. */
  @Override
  public boolean affectsVerdict() {
    return failsTest()
        || (standing == Standing.SUSPECTED
            && evidence.stream().anyMatch(CrashEvidence::isInconclusive));
  }
}
