package ariadne.chaos.analysis;

import ariadne.chaos.cluster.CarriedMessages;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.workload.ResendScope;
import ariadne.faults.steps.FailoverCounts;
import java.util.List;
import java.util.Map;

/**
 * Groups the records that serve only as entries of a {@link RoundJournal}. Their times count from
 * the start of the test.
 */
public final class JournalEntries {
  private JournalEntries() {}

  /**
   * @param startMillis the wall clock at the test's time 0
   * @param followsFaults whether an earlier round on the same cluster may have had faults
   * @param isUniform whether every node is known to answer everything, without a calibration
   */
  public record RoundStart(
      long startMillis,
      List<String> nodes,
      TimeScale timeScale,
      boolean followsFaults,
      boolean isUniform) {}

  public record PhaseStart(String phase, long nanos) {}

  /** The lab begins to inject a fault. An {@link OccurredFault} follows at its end. */
  public record FaultStart(InjectedFault fault) {}

  /**
   * @param isEarly whether the workload stopped at its first failure
   */
  public record WorkloadEnd(long nanos, boolean isEarly) {}

  /** The user pressed Ctrl-C. */
  public record Interruption(long nanos) {}

  public record LabFailure(String message) {}

  /**
   * The nemesis's own account, without the isolations that check the quorums.
   *
   * @param schedule the faults that occurred, as a file that causes them again
   * @param missedEvents a sentence for each fault whose event never came
   * @param freezes of all links, while the failover pace changed its cuts
   * @param clockSteps the offsets that the lab set, before and after each change
   */
  public record NemesisTotals(
      String schedule,
      PlayedSteps steps,
      List<String> missedEvents,
      FailoverCounts failovers,
      List<TimeSpan> freezes,
      List<MeasuredOffset> clockSteps) {
    static final NemesisTotals NONE =
        new NemesisTotals(
            "", PlayedSteps.NONE, List.of(), FailoverCounts.NONE, List.of(), List.of());
  }

  /**
   * The last observation of a round. A journal without it is of a run that was cut short.
   *
   * @param samples what the nodes reported about themselves during the workload
   * @param events how often the nodes logged each event that the target declares
   * @param logWarnings where {@code --log-file} missed lines, or could not assign them to one node
   */
  public record ClusterTotals(
      String lab, List<NodeState> samples, Map<String, Long> events, List<String> logWarnings) {
    static final ClusterTotals NONE = new ClusterTotals("", List.of(), Map.of(), List.of());
  }

  /**
   * Releases up to 0.9.0 did not write this entry.
   *
   * @param resendScopes for each kind of update, where calibration allowed it to be resent
   * @param resent the number of updates that succeeded when they were resent
   * @param largestValueBytes of the large values that were acknowledged; 0 if none was
   */
  public record ClientTotals(
      Map<String, ResendScope> resendScopes, long resent, int largestValueBytes) {}

  /** The messages that the lab carried itself. No file has them. */
  public record LabMessages(CarriedMessages messages) {}
}
