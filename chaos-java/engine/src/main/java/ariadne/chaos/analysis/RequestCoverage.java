package ariadne.chaos.analysis;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.Op;
import ariadne.faults.FaultKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** How much of the cluster the lab's requests reached. Stored under {@code :coverage}. */
public record RequestCoverage(List<NodeCoverage> nodes, KeyCoverage keys) {
  /** In a shorter time, a node may get no request by chance. */
  private static final long MIN_SPAN_NANOS = 1_000_000_000;

  /**
   * @param requests sent to the node during the workload
   * @param missedCuts partitions during which it was sent none
   * @param missedHeals partitions after which it was sent none, until the next one began
   */
  public record NodeCoverage(String node, int requests, int missedCuts, int missedHeals) {}

  /**
   * @param total the keys that the workload may have changed
   * @param sampled those of them that the final reads were to cover
   * @param unread those of the sample for which no node answered a final read
   * @param unprobed the keys that are not known to accept updates at the end
   */
  public record KeyCoverage(int total, int sampled, int unread, int unprobed) {
    public static final KeyCoverage NONE = new KeyCoverage(0, 0, 0, 0);
  }

  /** The nodes that serve clients, and got no request during the workload. */
  public List<String> idleNodes() {
    return nodes.stream().filter(it -> it.requests() == 0).map(NodeCoverage::node).toList();
  }

  /** Counts the requests of each node in a history. */
  public static List<NodeCoverage> ofNodes(
      List<String> nodes, List<Op> ops, List<InjectedFault> faults, long workedNanos) {
    Map<String, TreeSet<Long>> requests = new HashMap<>();
    for (RecordedRequest request : RequestLog.of(ops, nodes)) {
      requests.computeIfAbsent(request.asked(), node -> new TreeSet<>()).add(request.startNanos());
    }
    List<TimeSpan> cuts =
        faults.stream()
            .filter(it -> it.kind() == FaultKind.PARTITION && it.startNanos() < workedNanos)
            .map(it -> new TimeSpan(it.startNanos(), Math.min(it.endNanos(), workedNanos)))
            .toList();
    TreeSet<Long> starts = new TreeSet<>(List.of(workedNanos));
    cuts.forEach(cut -> starts.add(cut.startNanos()));
    List<TimeSpan> heals =
        cuts.stream()
            .map(it -> new TimeSpan(it.endNanos(), starts.ceiling(it.endNanos())))
            .toList();
    List<NodeCoverage> coverage = new ArrayList<>();
    for (String node : nodes) {
      TreeSet<Long> times = requests.getOrDefault(node, new TreeSet<>());
      coverage.add(
          new NodeCoverage(
              node, times.headSet(workedNanos).size(), missed(cuts, times), missed(heals, times)));
    }
    return coverage;
  }

  private static int missed(List<TimeSpan> spans, TreeSet<Long> requestNanos) {
    return (int)
        spans.stream()
            .filter(it -> it.lengthNanos() >= MIN_SPAN_NANOS)
            .filter(it -> requestNanos.subSet(it.startNanos(), it.endNanos()).isEmpty())
            .count();
  }
}
