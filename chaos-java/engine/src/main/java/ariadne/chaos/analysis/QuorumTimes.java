package ariadne.chaos.analysis;

import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.nemesis.NemesisEvent;
import ariadne.chaos.report.TimeSpan;
import ariadne.chaos.verdict.Contract;
import ariadne.faults.Fault;
import ariadne.faults.KillFault;
import ariadne.faults.Majority;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;

/**
 * The times at which a test had no quorum. A quorum is as many nodes as the contract declares, or
 * else a majority, that run and can all reach each other.
 */
public final class QuorumTimes {
  /** The time that {@code --served} gives the nodes to recover from a fault or an exit. */
  private static final long GRACE_NANOS = 5_000_000_000L;

  private record Disruption(Fault fault, long startNanos, long endNanos) {}

  private final List<String> nodes;
  private final int majority;
  private final int quorum;
  private final long workedNanos;
  private final List<Disruption> disruptions = new ArrayList<>();

  /**
   * @param runs each node's in the order of their starts; a node without any counts as running
   */
  public QuorumTimes(
      List<String> nodes,
      Contract contract,
      List<NemesisEvent> faults,
      List<NodeRun> runs,
      long workedNanos) {
    this.nodes = nodes;
    this.majority = nodes.size() / 2 + 1;
    this.quorum = Math.min(nodes.size(), contract.quorum(nodes.size()).orElse(majority));
    this.workedNanos = Math.max(1, workedNanos);
    for (NemesisEvent event : faults) {
      disruptions.add(
          new Disruption(event.fault(), event.startNanos(), event.endNanos().orElseThrow()));
    }
    Map<String, Long> nextStarts = new HashMap<>();
    for (NodeRun run : runs.reversed()) {
      if (run.end() == NodeRun.RunEnd.EXITED) {
        long downNanos = run.listeningNanos().isPresent() ? run.endNanos() : run.startNanos();
        disruptions.add(
            new Disruption(
                new KillFault("", List.of(run.node())),
                downNanos,
                nextStarts.getOrDefault(run.node(), workedNanos)));
      }
      nextStarts.put(run.node(), run.startNanos());
    }
    disruptions.sort(Comparator.comparingLong(Disruption::startNanos));
  }

  /** The length of the workload, which is never 0. */
  long workedNanos() {
    return workedNanos;
  }

  List<TimeSpan> withoutQuorum() {
    return without(quorum, false);
  }

  /** For the stored {@code :majority-share}, which does not depend on the contract. */
  List<TimeSpan> withoutMajority() {
    return without(majority, false);
  }

  /** The times that {@code --served} does not judge. */
  List<TimeSpan> excused() {
    return without(quorum, true);
  }

  private List<TimeSpan> without(int size, boolean isLenient) {
    long graceNanos = isLenient ? GRACE_NANOS : 0;
    TreeSet<Long> changes = new TreeSet<>(List.of(0L, workedNanos));
    disruptions.forEach(it -> changes.addAll(List.of(it.startNanos(), it.endNanos() + graceNanos)));
    Queue<Disruption> later = new ArrayDeque<>(disruptions);
    List<Disruption> active = new ArrayList<>();
    List<TimeSpan> spans = new ArrayList<>();
    for (long from : changes.subSet(0L, workedNanos)) {
      while (!later.isEmpty() && later.peek().startNanos() <= from) {
        active.add(later.remove());
      }
      active.removeIf(it -> it.endNanos() + graceNanos <= from);
      if (!Majority.hasQuorum(
          size, nodes, active.stream().map(Disruption::fault).toList(), isLenient)) {
        spans.add(new TimeSpan(from, changes.higher(from)));
      }
    }
    return spans;
  }
}
