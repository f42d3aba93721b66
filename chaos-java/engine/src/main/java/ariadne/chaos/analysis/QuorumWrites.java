package ariadne.chaos.analysis;

import ariadne.chaos.evidence.FaultSpan;
import ariadne.chaos.evidence.InjectedFault;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.report.TimeSpan;
import ariadne.checker.history.ReplyOutcome;
import ariadne.faults.FaultKind;
import ariadne.faults.Grudge;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Derives from the record which writes a quorum acknowledged without the other nodes.
 *
 * @param faults with their spans
 * @param history the requests whose answers are not in doubt, in the order of their ends
 */
public record QuorumWrites(
    List<String> nodes, List<InjectedFault> faults, List<RecordedRequest> history) {

  static List<QuorumTrial> trials(RecordedTest test) {
    List<QuorumIsolation> isolations = test.replicas().quorums().orElse(List.of());
    if (isolations.isEmpty()) {
      return List.of();
    }
    List<String> nodes = test.test().nodes();
    QuorumWrites writes =
        new QuorumWrites(nodes, test.faults(), Doubts.clearRequests(test.ops(), nodes));
    return isolations.stream().flatMap(it -> writes.trial(it, test.probes()).stream()).toList();
  }

  /** The outcome of an isolation; empty if no write was sent, or an answer was not understood. */
  public Optional<QuorumTrial> trial(QuorumIsolation isolation, List<RecordedRequest> probes) {
    List<RecordedRequest> sent =
        probes.stream()
            .filter(
                it ->
                    it.purpose() == RequestPurpose.QUORUM && it.outcome() != ReplyOutcome.NOT_SENT)
            .filter(
                it ->
                    isolation.startNanos() <= it.endNanos()
                        && it.endNanos() <= isolation.endNanos())
            .toList();
    if (sent.stream().anyMatch(it -> isAcknowledged(it, isolation.quorum()))) {
      return Optional.of(new QuorumTrial(isolation, Optional.empty(), Optional.empty()));
    } else if (sent.isEmpty()
        || sent.stream().anyMatch(it -> it.outcome() == ReplyOutcome.DROPPED)) {
      return Optional.empty();
    }
    // A follower may reject every client, so a timeout or the first node's error says more.
    RecordedRequest worst =
        Collections.min(
            sent.reversed(),
            Comparator.comparing(RecordedRequest::outcome)
                .thenComparing(it -> !it.asked().equals(sent.getFirst().asked())));
    Map<String, Long> worked = acknowledged(isolation.quorum());
    return Optional.of(
        new QuorumTrial(
            isolation,
            Optional.of(worst.asked() + ": " + (worst.isAnswered() ? "a redirect" : worst.error())),
            sent.stream()
                .map(it -> worked.get(name(it)))
                .filter(Objects::nonNull)
                .max(Long::compare)));
  }

  /** A redirect may lead to an isolated node. */
  public static boolean isAcknowledged(RecordedRequest write, List<String> quorum) {
    return write.isAnswered() && quorum.contains(write.responder());
  }

  /**
   * When the quorum last acknowledged each kind of request to each key. Other keys may belong to
   * other shards, and so to other nodes.
   */
  public Map<String, Long> acknowledged(List<String> quorum) {
    List<TimeSpan> alone = faults.stream().flatMap(it -> isolation(it, quorum).stream()).toList();
    Map<String, Long> times = new HashMap<>();
    for (RecordedRequest request : history) {
      if (isAcknowledged(request, quorum)
          && alone.stream()
              .anyMatch(
                  it ->
                      it.startNanos() <= request.startNanos()
                          && request.endNanos() <= it.endNanos())) {
        times.put(name(request), request.endNanos());
      }
    }
    return times;
  }

  private static String name(RecordedRequest request) {
    return ProbeAnswer.name(request.kind(), request.key());
  }

  /**
   * Whether the check isolates by silence. A kill is no precedent for that, because a database may
   * replace a node that refuses connections, and wait for a silent one.
   */
  private boolean hasSilentFaults() {
    return faults.stream()
        .anyMatch(it -> it.kind() == FaultKind.PARTITION || it.kind() == FaultKind.PAUSE);
  }

  /** The time in which a fault kept all other nodes from helping the quorum. */
  private Optional<TimeSpan> isolation(InjectedFault fault, List<String> quorum) {
    List<String> others = nodes.stream().filter(it -> !quorum.contains(it)).toList();
    List<FaultSpan> spans = fault.spans().orElse(List.of());
    boolean isCut =
        fault.cutLinks().stream()
            .map(Grudge::cuts)
            .anyMatch(it -> it.containsAll(Grudge.between(others, quorum).cuts()));
    boolean isStopped =
        (fault.kind() == FaultKind.PAUSE || (fault.kind() == FaultKind.KILL && !hasSilentFaults()))
            && spans.stream().map(FaultSpan::node).toList().containsAll(others);
    if ((!isCut && !isStopped) || fault.effectNanos().isEmpty()) {
      return Optional.empty();
    }
    // Pending writes succeed while the lab heals the fault, before that counts as ended.
    long to =
        spans.stream()
            .mapToLong(FaultSpan::toNanos)
            .reduce(fault.healingNanos().orElse(0L), Math::min);
    return Optional.of(new TimeSpan(fault.effectNanos().orElseThrow(), to));
  }
}
