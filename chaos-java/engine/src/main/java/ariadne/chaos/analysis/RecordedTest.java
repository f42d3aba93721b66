package ariadne.chaos.analysis;

import ariadne.chaos.cluster.CarriedMessages;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TimeScale;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.FaultRecord;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.TestRecord;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.Baseline;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.RecoveryDuties;
import ariadne.chaos.workload.AnswerRules;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.Op;
import ariadne.faults.FailoverCounts;
import ariadne.faults.Grudge;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that is left of a test when its lab is closed.
 *
 * @param ops what clients called and were told
 * @param probes the lab's other requests
 * @param answers the table of the answers that the clients had to interpret
 * @param schedule the faults that occurred, as a file that causes them again
 * @param missedEvents a sentence for each fault whose event never came
 * @param freezes of all links, while the failover pace changed its cuts
 * @param clockSteps the offsets that the lab set, before and after each change
 * @param events how often the nodes logged each event that the target declares
 * @param chains of the nodes that answered at the end
 * @param messages what the lab has carried
 * @param failure the first one of the lab after clients began; null if there was none
 */
public record RecordedTest(
    TestRecord test,
    List<Op> ops,
    List<RecordedRequest> probes,
    AnswerRules answers,
    String schedule,
    List<String> missedEvents,
    List<SkippedFault> skippedFaults,
    FailoverCounts failovers,
    PlayedSteps steps,
    List<TimeSpan> freezes,
    List<MeasuredOffset> clockSteps,
    LinkEffects links,
    LabDelays delays,
    TimeScale timeScale,
    Map<String, Long> events,
    List<NodeChain> chains,
    CarriedMessages messages,
    List<InjectedFault> faults,
    List<NodeRun> runs,
    RecoveryEvidence recovery,
    FinalReadPhase finalReads,
    ReplicaChecks replicas,
    RequestCoverage coverage,
    List<UnsyncedFile> unsynced,
    List<String> logWarnings,
    HostState host,
    LabException failure) {
  /**
   * The same record with the doubts of its operations, its availability, and the nodes' answers
   * after the faults. All are derived from the requests, the faults and the processes alone.
   */
  public RecordedTest measured(Contract contract) {
    return measured(Doubts.applied(ops, answers, runs, probes), contract);
  }

  /** The same record as if every operation with a doubt had been left without an answer. */
  RecordedTest withoutDoubtful(Contract contract) {
    return measured(Doubts.asIndeterminate(ops), contract);
  }

  private RecordedTest measured(List<Op> ops, Contract contract) {
    List<String> clientNodes = contract.roles(test.nodes()).clientNodes();
    List<RecordedRequest> history = RequestLog.of(ops, clientNodes);
    QuorumTimes quorum =
        new QuorumTimes(test.nodes(), contract, faults, runs, test.workedNanos(), timeScale);
    Exercise exercise =
        new ExerciseMeter(ops, clientNodes, quorum, delays.includingPauses())
            .measure(
                history,
                testedFaults(),
                test.leaders().isEmpty() ? Exercise.UNKNOWN : test.leaders().size() - 1,
                (int) runs.stream().filter(run -> run.startNanos() > 0).count());
    List<RecordedRequest> late =
        Stream.concat(
                history.stream().filter(it -> it.purpose() != RequestPurpose.WORKLOAD),
                probes.stream())
            .sorted(Comparator.comparingLong(RecordedRequest::endNanos))
            .toList();
    RecoveryEvidence answered =
        recovery.afterFaults().isEmpty()
            ? recovery
            : new RecoveryDuties(
                    test.nodes(),
                    new Baseline(recovery.baseline(), contract),
                    Doubts.clearRequests(ops, clientNodes),
                    faults,
                    recovery.healedNanos())
                .evidence(recovery, late);
    return new RecordedTest(
        test.withExercise(exercise),
        ops,
        probes,
        answers,
        schedule,
        missedEvents,
        skippedFaults,
        failovers,
        steps,
        freezes,
        clockSteps,
        links,
        delays,
        timeScale,
        events,
        chains,
        messages,
        faults,
        runs,
        answered,
        finalReads,
        replicas,
        coverage,
        unsynced,
        logWarnings,
        host,
        failure);
  }

  /** The faults before the check of the quorums, during which no client works. */
  public List<FaultRecord> testedFaults() {
    return test.faults().stream().filter(it -> it.startNanos() < replicas.quorumsNanos()).toList();
  }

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

  /** The links that each partition cut, unless it leaked. */
  public Map<InjectedFault, Grudge> cutLinks() {
    Map<InjectedFault, Grudge> all = new HashMap<>();
    faults.forEach(fault -> fault.cutLinks().ifPresent(links -> all.put(fault, links)));
    return all;
  }
}
