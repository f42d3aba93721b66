package ariadne.chaos.service;

import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the requests of a workload that kept failing until its end, and when that began. */
public final class FailureRuns {
  /** Stands for all nodes, kinds or keys. None of them has this name. */
  private static final String ALL = "*";

  /** The failures since the last answer. Only those outside the fault windows are counted. */
  private static final class FailureRun {
    final Map<String, Integer> byNode = new HashMap<>();
    int failures;

    /** When the failures became too many for chance. */
    long repeatedNanos = Long.MAX_VALUE;

    /** When that was also true of a request that only one node needs to answer. */
    long onAllNodesNanos = Long.MAX_VALUE;

    long lastNanos;
  }

  private final Map<List<String>, FailureRun> runs = new HashMap<>();

  FailureRuns(List<String> clientNodes, FaultWindows windows, List<RecordedRequest> history) {
    for (RecordedRequest request : history) {
      if (request.purpose() == RequestPurpose.WORKLOAD && request.isAnswered()) {
        subjects(request).forEach(runs::remove);
      } else if (request.purpose() == RequestPurpose.WORKLOAD) {
        boolean isExplained = windows.overlap(request.startNanos(), request.endNanos());
        for (List<String> subject : subjects(request)) {
          FailureRun run = runs.computeIfAbsent(subject, it -> new FailureRun());
          run.lastNanos = request.endNanos();
          if (!isExplained) {
            count(run, request.asked(), clientNodes);
          }
        }
      }
    }
  }

  private static void count(FailureRun run, String node, List<String> clientNodes) {
    run.byNode.merge(node, 1, Integer::sum);
    if (++run.failures >= Thresholds.MIN_FAILURES) {
      run.repeatedNanos = Math.min(run.repeatedNanos, run.lastNanos);
      if (clientNodes.stream()
          .allMatch(it -> run.byNode.getOrDefault(it, 0) >= Thresholds.MIN_FAILURES_OF_EACH)) {
        run.onAllNodesNanos = Math.min(run.onAllNodesNanos, run.lastNanos);
      }
    }
  }

  private static List<List<String>> subjects(RecordedRequest it) {
    return List.of(
        List.of(ALL, it.kind(), ALL),
        List.of(ALL, ALL, it.key()),
        List.of(ALL, it.kind(), it.key()),
        List.of(it.asked(), it.kind(), ALL),
        List.of(it.asked(), it.kind(), it.key()));
  }

  /**
   * The time by which a failure had certainly begun; the greatest number if the workload does not
   * show that.
   *
   * @param isOfEachNode whether the failures of one node count. Those of a follower do not
   * @param seenNanos a key that the workload retired before this time may have recovered unnoticed
   */
  long onset(RecordedRequest failed, boolean isOfEachNode, long seenNanos) {
    return subjects(failed).stream()
        .map(runs::get)
        .filter(run -> run != null && run.lastNanos >= seenNanos)
        .mapToLong(run -> isOfEachNode ? run.repeatedNanos : run.onAllNodesNanos)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Whether the last such request of the workload to this node failed. */
  public boolean endsInFailure(String node, String kind, String key) {
    return runs.containsKey(List.of(node, kind, key));
  }
}
