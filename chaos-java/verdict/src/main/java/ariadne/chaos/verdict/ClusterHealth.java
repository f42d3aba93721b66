package ariadne.chaos.verdict;

import ariadne.chaos.evidence.FailureOnset;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.verdict.Shortfall.NodeSymptom;
import ariadne.faults.FaultKind;
import ariadne.faults.NodeRoles;
import ariadne.faults.NodeRoles.NodeRole;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sorts the nodes that have not recovered by whether they can be held responsible. */
public final class ClusterHealth {
  private final Baseline baseline;
  private final List<NodeObservation> now;
  private final List<InjectedFault> faults;
  private final Contract contract;
  private final NodeRoles roles;
  private final List<Shortfall> shortfalls;
  private final Map<String, List<ProbeAnswer>> unmet = new HashMap<>();
  private final Set<String> served;

  /**
   * @param now an observation of every node
   */
  public ClusterHealth(Baseline baseline, List<NodeObservation> now, List<InjectedFault> faults) {
    this.baseline = baseline;
    this.now = now;
    this.faults = faults;
    this.contract = baseline.contract();
    this.roles = contract.roles(now.stream().map(NodeObservation::node).toList());
    this.shortfalls = baseline.shortfalls(now);
    this.served = Baseline.served(now);
    now.forEach(node -> unmet.put(node.node(), baseline.unmet(node, now)));
  }

  public List<Shortfall> shortfalls() {
    return shortfalls;
  }

  /** The keys that this node should be asked for: those that it owes, or that nobody has served. */
  public Stream<ProbeAnswer> owedKeys(String node) {
    return Stream.concat(
            unmet.get(node).stream(),
            unmet.values().stream().flatMap(List::stream).filter(it -> !served.contains(it.name())))
        .filter(it -> it.key().isPresent());
  }

  /**
   * The fault that entitles a node to fall short: its data was damaged or may be lost, and the
   * failure began no earlier. A key that no node serves may have had its only copy on another node.
   */
  Optional<InjectedFault> excuse(Shortfall node) {
    return damage(node, lacksAnsweredKey(node) ? List.of(node.node()) : roles.clientNodes())
        .filter(fault -> onsets(node).noneMatch(it -> it.precedes(fault)))
        .findFirst();
  }

  /**
   * A fault that may explain a shortfall without excusing it: it damaged a role that clients do not
   * ask, or it hit a node that may still have been recovering.
   */
  Optional<InjectedFault> doubt(Shortfall node) {
    return damage(node, roles.nodes())
        .filter(fault -> onsets(node).noneMatch(it -> it.rulesOut(fault)))
        .findFirst();
  }

  /** A key that still answers other kinds of requests has not lost its only copy. */
  private boolean lacksAnsweredKey(Shortfall node) {
    Set<String> keys =
        now.stream()
            .flatMap(it -> it.answers().stream())
            .filter(ProbeAnswer::isDone)
            .flatMap(it -> it.key().stream())
            .collect(Collectors.toSet());
    return unmet.get(node.node()).stream()
        .flatMap(it -> it.key().stream())
        .anyMatch(keys::contains);
  }

  private Stream<InjectedFault> damage(Shortfall node, List<String> keyHolders) {
    return (lacksOnlyLostKeys(node) ? keyHolders : List.of(node.node()))
        .stream().flatMap(this::excuses);
  }

  /** Whether the node works, except for keys that no node serves. */
  boolean lacksOnlyLostKeys(Shortfall node) {
    return node.answer().isPresent()
        && unmet.get(node.node()).stream()
            .allMatch(it -> it.key().isPresent() && !served.contains(it.name()));
  }

  Stream<FailureOnset> onsets(Shortfall node) {
    return unmet.get(node.node()).stream().flatMap(it -> it.onset().stream());
  }

  /** The faults that may have destroyed the data of a node. */
  Stream<InjectedFault> excuses(String node) {
    Stream<InjectedFault> damage =
        faults.stream()
            .filter(it -> it.kind() == FaultKind.CORRUPTION || it.kind() == FaultKind.MEMBERSHIP);
    Stream<InjectedFault> cuts =
        ExcusedCuts.of(contract, faults, roles.nodes()).all().stream()
            .filter(cut -> cut.givesUpEverything() && cut.role().nodes().contains(node))
            .map(ExcusedCuts.ExcusedCut::fault);
    return Stream.concat(damage, cuts).filter(fault -> fault.hits(node));
  }

  List<Shortfall> excused() {
    return shortfalls.stream().filter(it -> excuse(it).isPresent()).toList();
  }

  /**
   * The nodes that may be unavailable. If clients are served by no node, that includes the nodes
   * that get no probes and may have lost data: they may listen although their data is gone.
   */
  List<String> excusedNodes() {
    boolean isOutage = unexcused().findAny().isPresent() && !someNodeWorks();
    return Stream.concat(
            excused().stream().map(Shortfall::node),
            unprobed().filter(node -> isOutage && mayHaveLostData(node)))
        .filter(node -> !isRuledOut(node))
        .toList();
  }

  /** Whether the other nodes had begun to fail before this one was damaged. */
  private boolean isRuledOut(String node) {
    List<FailureOnset> onsets = unexcused().flatMap(this::onsets).toList();
    return excuses(node).findAny().isPresent()
        && excuses(node).allMatch(fault -> onsets.stream().anyMatch(it -> it.rulesOut(fault)));
  }

  /** A replaced node has to fetch its data from the others. */
  private boolean mayHaveLostData(String node) {
    return excuses(node).anyMatch(fault -> fault.kind() != FaultKind.MEMBERSHIP);
  }

  private Stream<String> unprobed() {
    return now.stream()
        .filter(it -> it.listening() && it.answers().isEmpty())
        .map(NodeObservation::node)
        .filter(node -> !roles.of(node).hasClients());
  }

  /** Whether each node has recovered, or is entitled not to. */
  public boolean isAcceptable() {
    return unexcused().findAny().isEmpty();
  }

  private Stream<Shortfall> unexcused() {
    return shortfalls.stream().filter(it -> excuse(it).isEmpty());
  }

  /** Nodes without a process, and without an excuse. */
  public List<Shortfall> down() {
    return unexcused().filter(it -> it.symptom() == NodeSymptom.DOWN).toList();
  }

  /** Nodes that may only be slow. */
  List<Shortfall> inconclusive() {
    return unexcused().filter(Shortfall::isInconclusive).toList();
  }

  /**
   * Idle nodes that run, and of them those with the worst symptom: the others may be waiting for
   * these. A node that once did what it now fails comes first.
   */
  List<Shortfall> stuck() {
    List<Shortfall> idle =
        unexcused().filter(it -> it.symptom() != NodeSymptom.DOWN && !it.isInconclusive()).toList();
    return idle.stream()
        .filter(it -> idle.stream().allMatch(other -> other.symptom().compareTo(it.symptom()) <= 0))
        .sorted(Comparator.comparing(it -> !baseline.didBefore(it)))
        .toList();
  }

  /**
   * Whether the cluster is known not to need the excused and the slow nodes: by its declared
   * quorum, or because some node does all that it did before.
   */
  boolean hasQuorum() {
    return rolesWithoutQuorum().isEmpty();
  }

  List<NodeRole> rolesWithoutQuorum() {
    return roles.select(role -> !hasQuorum(role));
  }

  private boolean hasQuorum(NodeRole role) {
    int size = role.nodes().size();
    long absent =
        Stream.concat(excusedNodes().stream(), inconclusive().stream().map(Shortfall::node))
            .filter(role.nodes()::contains)
            .count();
    return absent == 0
        || contract
            .of(role)
            .quorum(size)
            .map(quorum -> size - absent >= quorum)
            .orElseGet(this::someNodeWorks);
  }

  private boolean someNodeWorks() {
    return now.stream()
        .filter(node -> roles.of(node.node()).hasClients())
        .anyMatch(NodeObservation::works);
  }

  /**
   * Whether every node that falls short is idle and listens, so that it shows no sign of starting.
   */
  public boolean isStalled() {
    return shortfalls.stream()
        .allMatch(it -> it.symptom().compareTo(NodeSymptom.NO_ANSWER) <= 0 && !it.isInconclusive());
  }

  /** The nodes for which a restart would tell a bug from a need to be restarted. */
  public List<String> worthRestarting() {
    return down().isEmpty() && hasQuorum()
        ? stuck().stream().map(Shortfall::node).filter(this::mayNeedRestart).toList()
        : List.of();
  }

  /**
   * The nodes to restart if a stuck node needs more than its own restart. They get no probes, so
   * any of them may be the one that it waits for.
   */
  public List<String> hiddenSuspects() {
    return down().isEmpty() && hasQuorum() && !stuck().isEmpty()
        ? unprobed().filter(this::mayNeedRestart).toList()
        : List.of();
  }

  private boolean mayNeedRestart(String node) {
    return !contract.ofNode(node).needsRestart().never();
  }
}
