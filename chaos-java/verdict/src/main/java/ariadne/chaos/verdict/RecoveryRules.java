package ariadne.chaos.verdict;

import ariadne.chaos.evidence.Evidence;
import ariadne.chaos.evidence.FatalSignal;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.RecoveryEvidence;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import ariadne.chaos.verdict.TestFinding.ProbeBasis;
import ariadne.chaos.verdict.TestFinding.QuorumBasis;
import ariadne.faults.FaultKind;
import ariadne.faults.NodeRoles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
            new Baseline(recovery.baseline(), contract), recovery.last(), evidence.faults());
  }

  List<TestFinding> findings() {
    List<TestFinding> findings = new ArrayList<>();
    Map<Boolean, List<Shortfall>> excused =
        health.excused().stream().collect(Collectors.partitioningBy(health::lacksOnlyLostKeys));
    excused.get(false).forEach(node -> findings.add(excused(List.of(node))));
    if (!excused.get(true).isEmpty()) {
      findings.add(excused(excused.get(true)));
    }
    if (health.down().isEmpty()) { // Else the others were not given their full time.
      health
          .inconclusive()
          .forEach(node -> findings.add(finding(FindingType.SLOW_RECOVERY, List.of(node))));
    }
    List<Shortfall> failing = health.down().isEmpty() ? health.stuck() : health.down();
    if (failing.isEmpty()) {
      cured().ifPresent(findings::add);
    } else if (!health.hasQuorum() && !health.excusedNodes().isEmpty()) {
      findings.add(withoutQuorum(failing));
    } else if (!health.down().isEmpty()) {
      failing.stream()
          .filter(node -> !wasKilledFromOutside(node))
          .forEach(node -> findings.add(finding(FindingType.FAILS_TO_START, List.of(node))));
    } else if (health.hasQuorum()) {
      // The restart is the proof. Without it, as after Ctrl-C, only a deadline has passed.
      boolean isProved = recovery.restarted().containsAll(health.worthRestarting());
      TestFinding finding =
          finding(isProved ? FindingType.NO_RECOVERY : FindingType.SLOW_RECOVERY, failing);
      findings.add(
          ((ProbeBasis) finding.basis()).damage().isPresent() ? finding.suspected() : finding);
    }
    deadReplica().ifPresent(findings::add);
    return findings;
  }

  /**
   * A node is dead if a quorum without it works, and none with it does. A failed quorum alone could
   * lack a leader that the database does not replace.
   */
  private Optional<TestFinding> deadReplica() {
    List<QuorumTrial> trials = evidence.quorums().orElse(List.of());
    List<String> silent = QuorumTrial.silentNodes(trials);
    if (trials.stream().allMatch(QuorumTrial::hasFailed)
        || silent.stream().flatMap(health::excuses).findAny().isPresent()
        || silent.stream().anyMatch(this::runsSinceDiskError)
        || evidence.runs().stream()
            .anyMatch(
                run ->
                    run.endedUnasked()
                        && run.endNanos() >= trials.getFirst().isolation().startNanos())) {
      return Optional.empty();
    }
    return trials.stream()
        .filter(it -> it.isolation().hadFullTime() && it.workedNanos().isPresent())
        .filter(it -> !Collections.disjoint(it.quorum(), silent))
        .findFirst()
        .map(
            trial ->
                TestFinding.of(
                    FindingType.DEAD_REPLICA,
                    trial.quorum().stream().filter(silent::contains).toList(),
                    trial.isolation().endNanos(),
                    new QuorumBasis(trial)))
        .map(
            finding ->
                contract
                    .needsRestart()
                    .firstOf(evidence.faults())
                    .map(
                        it ->
                            finding
                                .after(Optional.of(it))
                                .allowedBy(contract.declared(ContractKey.NEEDS_RESTART)))
                    .orElse(finding));
  }

  /** A node may stop replicating after an I/O error, as it may exit. */
  private boolean runsSinceDiskError(String node) {
    return evidence.runsOf(node).reversed().stream()
        .limit(1)
        .anyMatch(
            run -> evidence.faults().stream().anyMatch(it -> FaultWindows.gaveDiskError(it, run)));
  }

  private TestFinding excused(List<Shortfall> nodes) {
    Shortfall first = nodes.getFirst();
    Optional<InjectedFault> fault = health.excuse(first);
    if (fault.orElseThrow().kind() != FaultKind.POWER) {
      return finding(FindingType.REJECTS_DAMAGED_DATA, nodes).after(fault);
    }
    FindingType type =
        first.symptom() == NodeSymptom.DOWN ? FindingType.FAILS_TO_START : FindingType.NO_RECOVERY;
    Contract excusing =
        ExcusedCuts.of(contract, evidence.faults(), evidence.nodes()).all().stream()
            .filter(it -> it.fault().equals(fault.get()) && it.givesUpEverything())
            .min(Comparator.comparing(it -> !it.role().nodes().contains(first.node())))
            .orElseThrow()
            .contract();
    return finding(type, nodes).after(fault).allowedBy(excusing.declared(ContractKey.MAY_LOSE));
  }

  private TestFinding withoutQuorum(List<Shortfall> failing) {
    TestFinding finding = finding(FindingType.NO_QUORUM, failing).after(Optional.empty());
    Contract ofRole = contract.of(health.rolesWithoutQuorum().getFirst());
    return ofRole.declared(ContractKey.QUORUM).value() != null
        ? finding.allowedBy(ofRole.declared(ContractKey.QUORUM))
        : finding.declarableBy(ofRole.proposed(ContractKey.QUORUM, "all"));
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
    List<String> hidden = hiddenRestarts(evidence, contract);
    ClusterHealth before =
        new ClusterHealth(
            new Baseline(recovery.baseline(), contract), recovery.afterFaults(), evidence.faults());
    List<Shortfall> cured =
        before.stuck().stream()
            .filter(
                node ->
                    (recovery.restarted().contains(node.node()) || !hidden.isEmpty())
                        && !failing.contains(node.node()))
            .toList();
    if (cured.isEmpty()) {
      return Optional.empty();
    }
    TestFinding finding = finding(FindingType.NEEDS_RESTART, cured, before);
    List<InjectedFault> earlier = evidence.faults().stream().filter(finding::mayFollow).toList();
    if (earlier.isEmpty()) {
      return Optional.of(finding.after(Optional.empty()).proved());
    }
    List<InjectedFault> near =
        cured.stream()
            .flatMap(node -> faultsOfStall(node).stream())
            .filter(earlier::contains)
            .toList();
    // A background task may notice the damage long after the fault.
    List<InjectedFault> faults =
        near.isEmpty() ? List.of(finding.fault().orElse(earlier.getLast())) : near;
    return Optional.of(
        hidden.isEmpty() ? declaredByAll(finding, faults) : declaredByAny(finding, hidden, faults));
  }

  /** The restarted nodes that had shown no symptom, because the lab has no probe for them. */
  static List<String> hiddenRestarts(Evidence evidence, Contract contract) {
    NodeRoles roles = contract.roles(evidence.nodes());
    return evidence.recovery().afterFaults().stream()
        .filter(it -> it.listening() && it.answers().isEmpty())
        .map(NodeObservation::node)
        .filter(node -> evidence.recovery().restarted().contains(node))
        .filter(node -> !roles.of(node).hasClients())
        .toList();
  }

  /** Each of these nodes needed its restart, so the role of each must declare that. */
  private TestFinding declaredByAll(TestFinding finding, List<InjectedFault> faults) {
    return finding.nodes().stream()
        .map(node -> declared(finding, contract.ofNode(node), faults))
        .min(Comparator.comparing(it -> it.standing() == Standing.ALLOWED))
        .orElseThrow();
  }

  /** The lab does not know which of these nodes needed the restart. */
  private TestFinding declaredByAny(
      TestFinding finding, List<String> nodes, List<InjectedFault> faults) {
    return nodes.stream()
        .map(node -> declared(finding, contract.ofNode(node), faults))
        .min(Comparator.comparing(it -> it.standing() != Standing.ALLOWED))
        .orElseThrow();
  }

  private static TestFinding declared(
      TestFinding finding, Contract own, List<InjectedFault> faults) {
    Optional<InjectedFault> declared = own.needsRestart().firstOf(faults);
    String extended = own.needsRestart().extendedBy(faults.getFirst().kind());
    return declared.isPresent()
        ? finding.after(declared).allowedBy(own.declared(ContractKey.NEEDS_RESTART))
        : finding
            .after(Optional.of(faults.getFirst()))
            .declarableBy(own.proposed(ContractKey.NEEDS_RESTART, extended));
  }

  private List<InjectedFault> faultsOfStall(Shortfall node) {
    long nanos = node.observation().nanos();
    return evidence
        .runAt(node.node(), nanos)
        .map(run -> windows.ofStall(run, nanos))
        .orElse(List.of());
  }

  private TestFinding finding(FindingType type, List<Shortfall> nodes) {
    return finding(type, nodes, health);
  }

  private TestFinding finding(FindingType type, List<Shortfall> nodes, ClusterHealth then) {
    Shortfall first = nodes.getFirst();
    List<NodeRun> runs = evidence.runsOf(first.node());
    Optional<InjectedFault> damage =
        then.doubt(first)
            .filter(it -> nodes.stream().allMatch(node -> then.doubt(node).isPresent()));
    TestFinding finding =
        TestFinding.of(
            type,
            nodes.stream().map(Shortfall::node).toList(),
            first.observation().nanos(),
            new ProbeBasis(
                first,
                health.excusedNodes(),
                nodes.stream().flatMap(then::onsets).toList(),
                damage));
    FaultWindows earlier =
        new FaultWindows(evidence.faults().stream().filter(finding::mayFollow).toList());
    return finding.after(runs.isEmpty() ? Optional.empty() : earlier.lastBlow(runs));
  }
}
