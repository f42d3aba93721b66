package ariadne.chaos.analysis;

import ariadne.chaos.cluster.CarriedMessages;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TimeScale;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.Op;
import ariadne.faults.FailoverCounts;
import ariadne.faults.Grudge;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that is left of a test when its lab is closed.
 *
 * @param ops what clients called and were told
 * @param schedule the faults that occurred, as a file that causes them again
 * @param missedEvents a sentence for each fault whose event never came
 * @param freezes of all links, while the failover pace changed its cuts
 * @param clockSteps the offsets that the lab set, before and after each change
 * @param events how often the nodes logged each event that the target declares
 * @param chains of the nodes that answered at the end
 * @param messages what the lab has carried
 * @param cutLinks the links that each partition cut, unless it leaked
 * @param failure the first one of the lab after clients began; null if there was none
 */
public record RecordedTest(
    TestRecord test,
    List<Op> ops,
    String schedule,
    List<String> missedEvents,
    List<SkippedFault> skippedFaults,
    FailoverCounts failovers,
    List<TimeSpan> freezes,
    List<MeasuredOffset> clockSteps,
    LinkEffects links,
    LabDelays delays,
    TimeScale timeScale,
    Map<String, Long> events,
    List<NodeChain> chains,
    CarriedMessages messages,
    List<InjectedFault> faults,
    Map<InjectedFault, Grudge> cutLinks,
    List<NodeRun> runs,
    RecoveryEvidence recovery,
    FinalReadPhase finalReads,
    ReplicaChecks replicas,
    RequestCoverage coverage,
    List<UnsyncedFile> unsynced,
    List<String> logWarnings,
    HostState host,
    LabException failure) {
  /** The evidence of a fault; empty if it had no effect. */
  public Optional<InjectedFault> evidenceOf(FaultRecord fault) {
    return faults.stream()
        .filter(it -> it.startNanos() == fault.startNanos() && fault.notReal().isEmpty())
        .findFirst();
  }

  /** The faults from the times at which they were in effect, as the page draws them. */
  public List<FaultRecord> activeFaults() {
    return test.faults().stream()
        .map(it -> it.from(evidenceOf(it).map(InjectedFault::activeNanos).orElse(it.startNanos())))
        .toList();
  }

  /** Whether the workload ended at its first failure. */
  public boolean stoppedEarly() {
    return finalReads.followsStop();
  }

  /** Whether the test also left out its recovery checks and final reads. */
  public boolean skippedFinalReads() {
    return finalReads.extent() == FinalReadPhase.ReadExtent.SKIPPED;
  }
}
