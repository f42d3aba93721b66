package ariadne.chaos.service;

import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryEvidence.NodeOutage;
import ariadne.chaos.evidence.RecoveryEvidence.OutageType;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.report.Exercise;
import ariadne.chaos.report.TimeSpan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the times of the workload in which a process failed what it owes, without a fault. */
public final class NodeOutages {
  private final NodeDuties duties;
  private final List<RecordedRequest> requests;
  private final List<InjectedFault> faults;
  private final TimeScale scale;
  private final long limitNanos;
  private final LabDelays delays;
  private final List<NodeOutage> found = new ArrayList<>();

  /**
   * @param requests of the workload and of the probes, in the order of their ends
   * @param limitNanos the time that a node may need to recover
   */
  public NodeOutages(
      NodeDuties duties,
      List<RecordedRequest> requests,
      List<InjectedFault> faults,
      TimeScale scale,
      long limitNanos,
      LabDelays delays) {
    this.delays = delays;
    this.duties = duties;
    this.requests = requests.stream().filter(it -> it.startNanos() >= 0).toList();
    this.faults = faults;
    this.scale = scale;
    this.limitNanos = limitNanos;
  }

  /**
   * Finds the outages. Call it once.
   *
   * @param runs each node's in the order of their starts
   * @param exercise has the outages of the whole cluster
   */
  public List<NodeOutage> find(List<NodeRun> runs, Exercise exercise) {
    List<String> nodes = duties.roles().clientNodes();
    for (String node : nodes) {
      List<NodeRun> own = runs.stream().filter(it -> it.node().equals(node)).toList();
      PeerWindows clear = new PeerWindows(node);
      List<RecordedRequest> owed =
          requests.stream()
              .filter(it -> it.asked().equals(node) && it.purpose() == RequestPurpose.WORKLOAD)
              .filter(it -> duties.sinceNanos(node, it.kind(), it.key()) <= it.startNanos())
              .toList();
      for (NodeRun run : own) {
        List<RecordedRequest> sent =
            owed.stream()
                .filter(it -> run.startNanos() <= it.startNanos())
                .filter(it -> it.startNanos() <= run.endNanos())
                .toList();
        cured(run, own, sent, clear)
            .or(() -> tooLong(sent))
            .or(() -> unreliable(run, sent, clear))
            .ifPresent(found::add);
      }
    }
    for (var it :
        Stream.concat(exercise.silences().stream(), Stream.of(exercise.longestOutage())).toList()) {
      long from = it.startNanos();
      long to = from + it.lengthNanos();
      if (new TimeSpan(from, to).nanosOutside(new FaultWindows(faults).spans()) >= limitNanos
          && found.stream().allMatch(other -> other.type() == OutageType.UNRELIABLE)) {
        found.add(new NodeOutage(OutageType.TOO_LONG, nodes, it.kind(), from, to, 0, ""));
        break;
      }
    }
    return found;
  }

  /** A node that needs as long again after the restart was only slow. */
  private Optional<NodeOutage> cured(
      NodeRun run, List<NodeRun> all, List<RecordedRequest> sent, PeerWindows clear) {
    List<RecordedRequest> failed =
        sent.reversed().stream().takeWhile(it -> !it.isAnswered()).toList().reversed();
    BitSet windows = new BitSet();
    failed.forEach(it -> windows.or(clear.of(it)));
    long stuckNanos = windows.cardinality() * clear.windowNanos;
    if (run.endedUnasked()
        || failed.size() < Thresholds.MIN_FAILURES
        || stuckNanos < scale.window(Thresholds.STUCK_NANOS, 10)) {
      return Optional.empty();
    }
    long lastNanos = failed.getLast().startNanos();
    List<Long> restarts =
        all.stream().map(NodeRun::startNanos).filter(it -> it > run.startNanos()).toList();
    return requests.stream()
        .filter(it -> it.asked().equals(run.node()) && it.startNanos() > lastNanos)
        .filter(it -> it.isAnswered() && !it.isReadiness())
        .findFirst()
        .map(RecordedRequest::endNanos)
        .filter(end -> restarts.stream().anyMatch(it -> it <= end && end - it < stuckNanos))
        .map(answered -> outage(OutageType.CURED, "request", failed));
  }

  private Optional<NodeOutage> tooLong(List<RecordedRequest> sent) {
    Map<String, List<RecordedRequest>> open = new HashMap<>();
    List<List<RecordedRequest>> streaks = new ArrayList<>();
    for (RecordedRequest request : sent) {
      if (request.isAnswered()) {
        open.remove(request.kind());
      } else {
        if (open.putIfAbsent(request.kind(), new ArrayList<>()) == null) {
          streaks.add(open.get(request.kind()));
        }
        open.get(request.kind()).add(request);
      }
    }
    return streaks.stream()
        .filter(it -> it.size() >= Thresholds.MIN_FAILURES)
        .filter(it -> isTooLong(it.getFirst().startNanos(), it.getLast().endNanos()))
        .findFirst()
        .map(it -> outage(OutageType.TOO_LONG, it.getFirst().kind(), it));
  }

  private boolean isTooLong(long fromNanos, long toNanos) {
    Stream<TimeSpan> excused =
        Stream.concat(new FaultWindows(faults).spans(), delays.stalls().stream());
    return new TimeSpan(fromNanos, toNanos).nanosOutside(excused) >= limitNanos;
  }

  /**
   * Requests during a process's start, or in flight when it ends, do not count. After a fault, its
   * time to recover begins when it listens.
   */
  private Optional<NodeOutage> unreliable(
      NodeRun run, List<RecordedRequest> sent, PeerWindows clear) {
    boolean followsFault =
        faults.stream().anyMatch(it -> it.hits(run.node()) && it.startNanos() < run.startNanos());
    long fromNanos =
        run.listeningNanos().orElse(run.endNanos())
            + (followsFault ? scale.window(Thresholds.GRACE_NANOS, 4) : 0);
    List<RecordedRequest> counted =
        sent.stream()
            .filter(it -> fromNanos <= it.startNanos() && it.endNanos() <= run.endNanos())
            .filter(it -> !clear.of(it).isEmpty())
            .toList();
    return Optional.of(counted.stream().filter(it -> !it.isAnswered()).toList())
        .filter(it -> it.size() >= Thresholds.MIN_FAILURES && 2 * it.size() > counted.size())
        .map(it -> outage(OutageType.UNRELIABLE, "request", it));
  }

  private static NodeOutage outage(OutageType type, String kind, List<RecordedRequest> failed) {
    return new NodeOutage(
        type,
        List.of(failed.getFirst().asked()),
        kind,
        failed.getFirst().startNanos(),
        failed.getLast().endNanos(),
        failed.size(),
        failed.get(failed.size() / 2).error());
  }

  /** For each kind, the windows in which a peer answered it and no fault was on the node. */
  private final class PeerWindows {
    final long windowNanos = scale.window(Thresholds.WINDOW_NANOS, 5);
    final Map<String, BitSet> byKind = new HashMap<>();

    PeerWindows(String node) {
      for (RecordedRequest it : requests) {
        if (it.isAnswered() && !it.asked().equals(node)) {
          byKind.computeIfAbsent(it.kind(), kind -> new BitSet()).set(window(it.endNanos()));
        }
      }
      for (InjectedFault fault : faults.stream().filter(it -> it.hits(node)).toList()) {
        int last = window(fault.endNanos() + scale.window(Thresholds.GRACE_NANOS, 4));
        byKind.values().forEach(it -> it.clear(window(fault.startNanos()), last + 1));
      }
    }

    BitSet of(RecordedRequest request) {
      BitSet windows = new BitSet();
      windows.set(window(request.startNanos()), window(request.endNanos()) + 1);
      windows.and(byKind.getOrDefault(request.kind(), new BitSet()));
      return windows;
    }

    int window(long nanos) {
      return (int) (Math.max(0, nanos) / windowNanos);
    }
  }
}
