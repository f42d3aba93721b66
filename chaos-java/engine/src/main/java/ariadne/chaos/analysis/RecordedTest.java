package ariadne.chaos.analysis;

import ariadne.chaos.cluster.CarriedMessages;
import ariadne.chaos.evidence.HostState;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.evidence.UnsyncedFile;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.report.TestRecord;
import ariadne.checker.checks.NodeChain;
import ariadne.checker.history.Op;
import ariadne.faults.FailoverCounts;
import ariadne.faults.Grudge;
import java.util.List;
import java.util.Map;

/**
 * All that is left of a test when its lab is closed.
 *
 * @param ops what clients called and were told
 * @param schedule the faults that occurred, as a file that causes them again
 * @param missedEvents a sentence for each fault whose event never came
 * @param skippedFaults how many faults were due, but were not injected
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
    int skippedFaults,
    FailoverCounts failovers,
    Map<String, Long> events,
    List<NodeChain> chains,
    CarriedMessages messages,
    List<InjectedFault> faults,
    Map<InjectedFault, Grudge> cutLinks,
    List<NodeRun> runs,
    RecoveryEvidence recovery,
    FinalReadPhase finalReads,
    List<UnsyncedFile> unsynced,
    HostState host,
    LabException failure) {}
