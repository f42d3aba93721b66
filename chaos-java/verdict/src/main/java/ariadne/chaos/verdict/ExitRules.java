package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.TestFinding.ExitBasis;
import ariadne.faults.FaultKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges each process that ended without the lab killing it. */
record ExitRules(Evidence evidence, Contract contract) {

  /** One finding for each such process. */
  Stream<TestFinding> findings() {
    return evidence.runs().stream()
        .filter(NodeRun::endedUnasked)
        .map(run -> new ExitRules(evidence, contract.ofNode(run.node())).judge(run));
  }

  private TestFinding judge(NodeRun run) {
    if (run.end() == NodeRun.RunEnd.RESTARTED_BY_OTHERS) {
      return finding(FindingType.OUTSIDE_RESTART, run);
    }
    List<InjectedFault> faults = new FaultWindows(evidence.faults()).ofExit(run);
    Optional<InjectedFault> diskError =
        faults.stream().filter(fault -> FaultWindows.gaveDiskError(fault, run)).findFirst();
    return run.signal()
        // SIGBUS is how the kernel reports an I/O error in a mapped file.
        .filter(signal -> signal != FatalSignal.SIGBUS || diskError.isEmpty())
        .map(
            signal ->
                signal.comesFromOutside() ? killed(run, faults) : crashed(run, signal, faults))
        .orElseGet(() -> exited(run, faults, diskError));
  }

  private TestFinding killed(NodeRun run, List<InjectedFault> faults) {
    TestFinding finding = finding(FindingType.OUTSIDE_KILL, run).after(faults.stream().findFirst());
    return contract.mayExit().never() && evidence.host().oomKills() == 0
        ? finding.proved()
        : finding;
  }

  /** A program can call abort() on purpose, so that signal alone can be declared. */
  private TestFinding crashed(NodeRun run, FatalSignal signal, List<InjectedFault> faults) {
    List<InjectedFault> reasons = Stream.concat(damage(run).stream(), faults.stream()).toList();
    TestFinding finding =
        finding(FindingType.FATAL_SIGNAL, run).after(reasons.stream().findFirst());
    return signal == FatalSignal.SIGABRT && !reasons.isEmpty() && !contract.mayExit().never()
        ? declared(finding, reasons)
        : finding;
  }

  private TestFinding exited(
      NodeRun run, List<InjectedFault> faults, Optional<InjectedFault> diskError) {
    if (damage(run).isPresent()) {
      return finding(FindingType.REJECTS_DAMAGED_DATA, run).after(damage(run));
    } else if (diskError.isPresent()) {
      return finding(FindingType.EXIT_ON_DISK_ERROR, run).after(diskError);
    } else if (faults.isEmpty()) {
      boolean mayHaveLostQuorum =
          !contract.mayExit().never() && FaultWindows.anotherWasDown(run, evidence);
      return mayHaveLostQuorum ? withoutPeer(run) : finding(FindingType.UNEXPLAINED_EXIT, run);
    }
    TestFinding finding = underFault(run).after(faults.stream().findFirst());
    return contract.mayExit().never() ? finding.proved() : declared(finding, faults);
  }

  /** A fault is a reason to exit deliberately. Only a loss of all data is a reason to panic. */
  private TestFinding underFault(NodeRun run) {
    boolean mayHaveLostData =
        ExcusedCuts.of(contract, evidence.faults(), evidence.nodes()).all().stream()
            .filter(ExcusedCuts.ExcusedCut::givesUpEverything)
            .map(ExcusedCuts.ExcusedCut::fault)
            .anyMatch(cut -> cut.hits(run.node()) && cut.startNanos() <= run.startNanos());
    boolean isProved = run.fatalTrace().isPresent() && !mayHaveLostData;
    return finding(isProved ? FindingType.RUNTIME_ERROR : FindingType.EXIT_UNDER_FAULT, run);
  }

  /** To its peers, a node that is down for any reason looks like one that was killed. */
  private TestFinding withoutPeer(NodeRun run) {
    TestFinding finding = underFault(run);
    return contract.mayExit().kinds().contains(FaultKind.KILL)
        ? finding.allowedBy(contract.declared(ContractKey.MAY_EXIT))
        : declarable(finding, FaultKind.KILL);
  }

  private TestFinding declared(TestFinding finding, List<InjectedFault> faults) {
    return contract
        .mayExit()
        .firstOf(faults)
        .map(
            fault ->
                finding
                    .after(Optional.of(fault))
                    .allowedBy(contract.declared(ContractKey.MAY_EXIT)))
        .orElseGet(() -> declarable(finding, faults.getFirst().kind()));
  }

  /** The contract can allow a runtime error too, but the verdict does not suggest that. */
  private TestFinding declarable(TestFinding finding, FaultKind kind) {
    return finding.type() == FindingType.RUNTIME_ERROR
        ? finding
        : finding.declarableBy(
            contract.proposed(ContractKey.MAY_EXIT, contract.mayExit().extendedBy(kind)));
  }

  /** Corruption has no window: it stays on the disk until the node reads it. */
  private Optional<InjectedFault> damage(NodeRun run) {
    return evidence.faults().stream()
        .filter(fault -> fault.kind() == FaultKind.CORRUPTION && fault.hits(run.node()))
        .filter(fault -> fault.startNanos() <= run.endNanos())
        .findFirst();
  }

  private static TestFinding finding(FindingType type, NodeRun run) {
    return TestFinding.of(type, List.of(run.node()), run.endNanos(), new ExitBasis(run));
  }
}
