package ariadne.chaos.results;

import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.report.ReportFormatter;
import ariadne.chaos.verdict.Shortfall;
import java.util.List;
import java.util.Optional;

/**
 * Describes a failed recovery by the recorded requests.
 *
 * @param nodes those of the finding of which the predicate is true
 * @param predicate such as {@code failed every cas of key 3 from 1.5 s on}
 * @param sinceNanos the first of those failures; empty if the predicate names no request
 */
record RecoveryFailure(List<String> nodes, String predicate, Optional<Long> sinceNanos) {
  /**
   * @param nodes of the finding, which may fail in different ways
   * @param first the failure of the first node
   * @param requests of the workload and of the lab, in any order
   */
  static RecoveryFailure of(
      List<String> nodes, Shortfall first, List<RecordedRequest> requests, long healedNanos) {
    List<String> answering =
        requests.stream()
            .filter(it -> it.isAnswered() && it.startNanos() >= healedNanos)
            .filter(it -> !it.kind().equals(ProbeAnswer.READINESS))
            .map(RecordedRequest::asked)
            .distinct()
            .toList();
    if (first.answer().isEmpty()
        || (first.partialFailure().isEmpty() && !answering.contains(first.node()))) {
      return new RecoveryFailure(
          nodes.stream().filter(it -> it.equals(first.node()) || !answering.contains(it)).toList(),
          "stayed unavailable",
          Optional.empty());
    }
    ProbeAnswer failed = first.answer().orElseThrow();
    List<RecordedRequest> alike =
        requests.stream()
            .filter(it -> it.kind().equals(failed.operation()))
            .filter(it -> failed.key().map(it.key()::equals).orElse(true))
            .toList();
    List<String> failing =
        nodes.stream().filter(it -> failingSince(List.of(it), alike).isPresent()).toList();
    Optional<Long> since = failingSince(failing, alike);
    if (!failing.contains(first.node()) || since.isEmpty()) {
      return new RecoveryFailure(
          List.of(first.node()), "failed the lab's " + failed.name(), Optional.empty());
    }
    return new RecoveryFailure(
        failing,
        "failed every %s from %s on".formatted(failed.name(), ReportFormatter.time(since.get(), 1)),
        since);
  }

  /** The first failure on these nodes that no answer of theirs followed. */
  private static Optional<Long> failingSince(List<String> nodes, List<RecordedRequest> requests) {
    List<RecordedRequest> own = requests.stream().filter(it -> nodes.contains(it.asked())).toList();
    long answeredNanos =
        own.stream()
            .filter(RecordedRequest::isAnswered)
            .mapToLong(RecordedRequest::startNanos)
            .reduce(0, Math::max);
    return own.stream()
        .map(RecordedRequest::startNanos)
        .filter(start -> start > answeredNanos)
        .min(Long::compare);
  }
}
