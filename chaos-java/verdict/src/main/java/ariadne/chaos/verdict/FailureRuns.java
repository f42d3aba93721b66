package ariadne.chaos.verdict;

import ariadne.chaos.evidence.FailureOnset;
import ariadne.chaos.evidence.RecordedRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the requests of a workload that kept failing until its end, and when that began. */
final class FailureRuns {
  /** Stands for all nodes, kinds or keys. None of them has this name. */
  private static final String ALL = "*";

  /** So many failures in a row are no chance, on a node that serves every request. */
  private static final int MIN_FAILURES = 5;

  /** If the server is not known, each node must have failed this often. */
  private static final int MIN_FAILURES_OF_EACH = 2;

  private record RunSubject(String node, String kind, String key) {}

  /** The failures since the last answer. */
  private static final class FailureRun {
    final boolean followsFault;
    final Map<String, Integer> outsideFaults = new HashMap<>();
    int failures;

    /** When the failures outside faults became too many for chance. */
    long repeatedNanos = Long.MAX_VALUE;

    /** When that was also true of a subject that only one node needs to serve. */
    long onAllNodesNanos = Long.MAX_VALUE;

    long lastNanos;

    FailureRun(boolean followsFault) {
      this.followsFault = followsFault;
    }
  }

  private final List<String> clientNodes;
  private final FaultWindows windows;
  private final Map<RunSubject, FailureRun> runs = new HashMap<>();

  FailureRuns(List<String> clientNodes, FaultWindows windows) {
    this.clientNodes = clientNodes;
    this.windows = windows;
  }

  /** Takes the requests in the order of their ends. */
  void add(RecordedRequest request) {
    List<RunSubject> subjects = subjects(request.asked(), request.kind(), request.key());
    if (request.isAnswered()) {
      subjects.forEach(runs::remove);
      return;
    }
    boolean isExplained = windows.overlap(request.startNanos(), request.endNanos());
    for (RunSubject subject : subjects) {
      FailureRun run = runs.computeIfAbsent(subject, it -> new FailureRun(isExplained));
      run.lastNanos = request.endNanos();
      if (!isExplained && run.onAllNodesNanos == Long.MAX_VALUE) {
        run.outsideFaults.merge(request.asked(), 1, Integer::sum);
        if (++run.failures >= MIN_FAILURES) {
          run.repeatedNanos = Math.min(run.repeatedNanos, request.endNanos());
          if (clientNodes.stream()
              .allMatch(node -> run.outsideFaults.getOrDefault(node, 0) >= MIN_FAILURES_OF_EACH)) {
            run.onAllNodesNanos = request.endNanos();
          }
        }
      }
    }
  }

  private static List<RunSubject> subjects(String node, String kind, String key) {
    return List.of(
        new RunSubject(ALL, kind, ALL),
        new RunSubject(ALL, ALL, key),
        new RunSubject(ALL, kind, key),
        new RunSubject(node, kind, ALL),
        new RunSubject(node, kind, key));
  }

  /**
   * The earliest onset of this failure.
   *
   * @param isOfEachNode whether every node's failures count. Those of a follower do not
   */
  Optional<FailureOnset> onset(String node, String kind, String key, boolean isOfEachNode) {
    return subjects(node, kind, key).stream()
        .filter(subject -> isOfEachNode || subject.node.equals(ALL))
        .map(runs::get)
        .filter(Objects::nonNull)
        .map(
            run ->
                new FailureOnset(
                    isOfEachNode ? run.repeatedNanos : run.onAllNodesNanos,
                    run.lastNanos,
                    run.followsFault))
        .filter(onset -> onset.nanos() < Long.MAX_VALUE)
        .min(Comparator.comparingLong(FailureOnset::nanos));
  }

  /** Whether the last such request to this node failed. */
  boolean endsInFailure(String node, String kind, String key) {
    return runs.containsKey(new RunSubject(node, kind, key));
  }
}
