package ariadne.faults.steps;

import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.steps.LeaderFinding.LeaderSign;
import ariadne.faults.steps.LeaderFinding.Succession;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says who leads, and why. The roles of steps, the outcomes of scenarios and the count of failovers
 * all come from here. In order of strength, the leader is:
 *
 * <ol>
 *   <li>the node that the target reports;
 *   <li>the node that alone acknowledges writes, to which the others may redirect;
 *   <li>the only node whose isolation stalls all writes. Each isolation without a stall rules out
 *       its nodes;
 *   <li>the centre of the traffic, among the nodes that are not ruled out.
 * </ol>
 *
 * <p>While no write succeeds, a node that campaigns comes before all these. Not thread-safe.
 */
final class LeaderEvidence {
  private final List<String> nodes;
  private final SoleWriter writer = new SoleWriter();
  private final TrafficCentre traffic = new TrafficCentre();

  /**
   * The nodes that no write has ruled out since the last stall, which may have been an election.
   */
  private final Set<String> suspects;

  private FailoverStep step = FailoverStep.REST;
  private Optional<String> candidate = Optional.empty();

  /** The latest report; empty before the first. */
  private String reported = "";

  private boolean isReportCurrent;
  private int reportedChanges;

  /** Whether the current isolation includes the presumed leader. */
  private boolean isAimed;

  /** Whether it has stalled the writes, and the other nodes have yet to take over. */
  private boolean awaitsTakeover;

  /** Whether the connected nodes have acknowledged a write during this isolation. */
  private boolean hasWritten;

  /** Whether the reported leader was isolated without a stall, as in a very fast failover. */
  private boolean awaitsReport;

  private boolean hasSeveral;
  private boolean wasHit;
  private int takeovers;

  // The isolations with and without the presumed leader, by whether the writes stalled.
  private int hits;
  private int misses;
  private int strayStalls;
  private int controls;

  /** How often every node was ruled out. */
  private int contradictions;

  LeaderEvidence(List<String> nodes) {
    this.nodes = nodes;
    suspects = new HashSet<>(nodes);
  }

  /** The node that leads, or the best guess; empty if nothing tells the nodes apart. */
  Optional<String> leader(List<String> preference) {
    List<String> connected =
        preference.stream().filter(it -> !step.minority().contains(it)).toList();
    List<String> possible = connected.stream().filter(suspects::contains).toList();
    return candidate
        .or(this::knownLeader)
        .filter(connected::contains)
        .or(() -> traffic.centre(possible.isEmpty() ? connected : possible, connected));
  }

  /** Whether {@link #leader} can name a connected node without the traffic. */
  boolean knowsLeader() {
    return knownLeader().filter(it -> !step.minority().contains(it)).isPresent();
  }

  private Optional<String> knownLeader() {
    return isReportCurrent ? Optional.of(reported) : writer.current().filter(suspects::contains);
  }

  void beginScenario() {
    awaitsReport = false;
    wasHit = false;
  }

  /** Whether the record shows that this scenario has isolated or stopped the leader. */
  boolean wasHit() {
    return wasHit;
  }

  /**
   * @param presumed the node that has the role of the leader
   * @param isWriting whether writes succeeded until now, so that some node leads
   */
  void beginStep(FailoverStep next, String presumed, boolean isWriting) {
    Set<String> victims = next.victims();
    if (isWriting) {
      wasHit |= knownLeader().map(victims::contains).orElse(victims.containsAll(suspects));
    }
    // Even if a fault has since held up the writes, the leader is among the nodes that had them.
    wasHit |=
        hasWritten
            && nodes.stream().allMatch(it -> victims.contains(it) || step.minority().contains(it));
    if (!next.minority().equals(step.minority())) {
      isAimed = next.minority().contains(presumed);
      awaitsTakeover = false;
      hasWritten = false;
    }
    step = next;
    candidate = candidate.filter(it -> !victims.contains(it));
    writer.beginStep(next.loads().isEmpty());
    traffic.clear();
  }

  /** Reports how a cluster that was undisturbed has reacted to the current isolation. */
  void onReaction(boolean hasStalled) {
    if (!isAimed) {
      strayStalls += hasStalled ? 1 : 0;
      controls += hasStalled ? 0 : 1;
    } else if (hasStalled || writer.current().filter(step.minority()::contains).isPresent()) {
      hits++;
      wasHit |= hasStalled && knownLeader().isEmpty();
      awaitsTakeover = hasStalled;
    } else {
      misses++;
      awaitsReport = isReportCurrent;
      wasHit = false;
    }
  }

  /** A connected node has acknowledged a write that began in this step. */
  void onWrite(String node, long invokedMillis, long nowMillis, boolean followsStall) {
    Optional<String> before = writer.current();
    writer.onWrite(
        node,
        invokedMillis,
        nowMillis,
        followsStall || before.filter(step.minority()::contains).isPresent());
    if (before.isPresent() && writer.current().filter(it -> !before.get().equals(it)).isPresent()) {
      isReportCurrent &= node.equals(reported); // The next report takes a while.
    }
    candidate = Optional.empty();
    if (followsStall) {
      suspects.addAll(nodes);
      traffic.clear();
    }
    if (step.isOneWay()) {
      return; // A leader that still has some of its links may go on.
    }
    hasWritten = true;
    takeovers += awaitsTakeover ? 1 : 0;
    awaitsTakeover = false;
    isReportCurrent &= !step.minority().contains(reported);
    if (step.minority().containsAll(suspects)) {
      contradictions++;
      suspects.addAll(nodes);
    }
    step.minority().forEach(suspects::remove);
    writer.current().ifPresent(suspects::add);
  }

  /** The target names several leaders before any fault, so none of them leads the whole store. */
  void onSeveralLeaders() {
    hasSeveral = true;
  }

  void onReport(String node) {
    if (awaitsReport && !node.equals(reported)) {
      awaitsReport = false;
      misses--;
      hits++;
      wasHit = true;
    }
    reportedChanges += reported.isEmpty() || reported.equals(node) ? 0 : 1;
    reported = node;
    isReportCurrent = true;
  }

  void onCandidate(String node) {
    candidate = Optional.of(node);
  }

  /** Data passes between two connected nodes. */
  void onData(DirectedLink link, int bytes) {
    traffic.add(link, bytes);
  }

  /** Whether only stalls can show the leader, and no isolation has yet left the writes alone. */
  boolean needsControl() {
    return reported.isEmpty() && !hasSeveral && !writer.exists() && controls + misses == 0;
  }

  /**
   * Sharded and leaderless stores stall too, but not just for the isolation of one node. A single
   * stall may be chance.
   */
  private boolean hasOneLeader() {
    if (writer.exists() || hasSeveral) {
      return writer.exists();
    }
    return reported.isEmpty()
        ? !needsControl() && hits > Math.max(1, strayStalls + contradictions)
        : hits >= misses;
  }

  /** A lower bound of the changes of the leader. */
  int failovers() {
    int seen = Math.max(hasSeveral ? 0 : reportedChanges, writer.terms().size() - 1);
    return Math.max(seen, hasOneLeader() ? takeovers : 0);
  }

  LeaderFinding finding() {
    if (!hasOneLeader()) {
      return new LeaderFinding(Succession.UNKNOWN, LeaderSign.NONE, List.of());
    }
    return new LeaderFinding(
        failovers() > 0 ? Succession.FAILS_OVER : Succession.NEVER_REPLACED,
        reported.isEmpty()
            ? writer.exists() ? LeaderSign.WRITES : LeaderSign.STALLS
            : LeaderSign.PRIMARIES,
        reported.isEmpty() ? writer.terms() : List.of());
  }
}
