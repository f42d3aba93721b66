package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.Contract.Declaration;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the nodes after the last fault with the nodes before the first. */
final class RecoveryRules {
  private final Evidence evidence;
  private final Contract contract;
  private final RecoveryEvidence recovery;
  private final FaultWindows windows;
  private final ClusterHealth health;

  RecoveryRules(Evidence evidence, Contract contract) {
    this.evidence = evidence;
    this.contract = contract;
    this.recovery = evidence.recovery();
    this.windows = new FaultWindows(evidence.faults());
    this.health =
        new ClusterHealth(
            new Baseline(recovery.baseline()), recovery.last(), evidence.faults(), contract);
  }

  List<TestFinding> findings() {
    List<TestFinding> findings = new ArrayList<>();
    health.excused().forEach(node -> findings.add(excused(node)));
    if (health.down().isEmpty()) { // Else the others were not given their full time.
      health
          .inconclusive()
          .forEach(node -> findings.add(finding(FindingType.SLOW_RECOVERY, List.of(node))));
    }
    List<Shortfall> failing = health.down().isEmpty() ? health.stuck() : health.down();
    if (failing.isEmpty()) {
      cured().ifPresent(findings::add);
    } else if (!health.hasQuorum() && !health.excused().isEmpty()) {
      findings.add(withoutQuorum(failing));
    } else if (!health.down().isEmpty()) {
      failing.stream()
          .filter(node -> !wasKilledFromOutside(node))
          .forEach(node -> findings.add(finding(FindingType.FAILS_TO_START, List.of(node))));
    } else if (health.hasQuorum()) {
      // The restart is the proof. Without it, as after Ctrl-C, only a deadline has passed.
      boolean isProved = recovery.restarted().containsAll(health.worthRestarting());
      findings.add(
          finding(isProved ? FindingType.NO_RECOVERY : FindingType.SLOW_RECOVERY, failing));
    }
    return findings;
  }

  private TestFinding excused(Shortfall node) {
    Optional<InjectedFault> fault = health.excuse(node.node());
    if (fault.orElseThrow().kind() != FaultKind.POWER) {
      return finding(FindingType.REJECTS_DAMAGED_DATA, List.of(node)).after(fault);
    }
    FindingType type =
        node.symptom() == NodeSymptom.DOWN ? FindingType.FAILS_TO_START : FindingType.NO_RECOVERY;
    return finding(type, List.of(node))
        .after(fault)
        .allowedBy(contract.declared(ContractKey.MAY_LOSE));
  }

  private TestFinding withoutQuorum(List<Shortfall> failing) {
    TestFinding finding = finding(FindingType.NO_QUORUM, failing).after(Optional.empty());
    return contract.quorum(evidence.nodes().size()).isPresent()
        ? finding.allowedBy(contract.declared(ContractKey.QUORUM))
        : finding.declarableBy(new Declaration(ContractKey.QUORUM, "all"));
  }

  /** Then {@link ExitRules} has said all that is known. */
  private boolean wasKilledFromOutside(Shortfall node) {
    List<NodeRun> runs = evidence.runsOf(node.node());
    return !runs.isEmpty()
        && runs.getLast().signal().filter(FatalSignal::comesFromOutside).isPresent()
        && runs.getLast().endedUnasked();
  }

  /** The nodes that work only because the lab restarted them. */
  private Optional<TestFinding> cured() {
    Set<String> failing =
        health.shortfalls().stream().map(Shortfall::node).collect(Collectors.toSet());
    List<Shortfall> cured =
        new ClusterHealth(
                new Baseline(recovery.baseline()),
                recovery.afterFaults(),
                evidence.faults(),
                contract)
            .stuck().stream()
                .filter(
                    node ->
                        recovery.restarted().contains(node.node())
                            && !failing.contains(node.node()))
                .toList();
    if (cured.isEmpty()) {
      return Optional.empty();
    }
    TestFinding finding = finding(FindingType.NEEDS_RESTART, cured);
    if (evidence.faults().isEmpty()) {
      return Optional.of(finding.proved());
    }
    List<InjectedFault> near =
        cured.stream().flatMap(node -> faultsOfStall(node).stream()).toList();
    // A background task may notice the damage long after the fault.
    List<InjectedFault> faults =
        near.isEmpty() ? List.of(finding.fault().orElse(evidence.faults().getLast())) : near;
    Optional<InjectedFault> declared = contract.needsRestart().firstOf(faults);
    if (declared.isPresent()) {
      return Optional.of(
          finding.after(declared).allowedBy(contract.declared(ContractKey.NEEDS_RESTART)));
    }

    return Optional.of(
        finding
            .after(Optional.of(faults.getFirst()))
            .declarableBy(
                contract
                    .needsRestart()
                    .extendedBy(ContractKey.NEEDS_RESTART, faults.getFirst().kind())));
  }

  private List<InjectedFault> faultsOfStall(Shortfall node) {
    long nanos = node.observation().nanos();
    return evidence
        .runAt(node.node(), nanos)
        .map(run -> windows.ofStall(run, nanos))
        .orElse(List.of());
  }

  private TestFinding finding(FindingType type, List<Shortfall> nodes) {
    Shortfall first = nodes.getFirst();
    List<NodeRun> runs = evidence.runsOf(first.node());
    List<String> absent = health.excused().stream().map(Shortfall::node).toList();
    return TestFinding.of(
            type,
            nodes.stream().map(Shortfall::node).toList(),
            first.observation().nanos(),
            new ProbeBasis(first, absent))
        .after(runs.isEmpty() ? Optional.empty() : windows.lastBlow(runs));
  }
}
