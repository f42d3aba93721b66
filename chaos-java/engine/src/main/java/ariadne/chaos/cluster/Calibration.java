package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.service.LastAnswers;
import ariadne.chaos.service.RecoveryModel;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Probes each node before any fault. The recorded answers decide what it owes afterwards. */
final class Calibration {
  /** A node that is idle and has not done a read for so long is taken to be a standby. */
  private static final long STANDBY_NANOS = 10_000_000_000L;

  /** A node that says that it does not lead is not starting. It may yet learn who does. */
  private static final long FOLLOWER_NANOS = 1_000_000_000L;

  private static final Pattern FOLLOWER = Pattern.compile("(?i)(?<!can)not[ _-]?(the |a )?leader");

  /** A write may fail once by chance. Many followers never accept one, so nobody waits for it. */
  private static final int MIN_TRIES = 2;

  private static final long PAUSE_NANOS = 100_000_000;

  private Calibration() {}

  /**
   * Probes the nodes until each does the last probe, has shown that it will not, or one has exited.
   *
   * @param mayBeStandby whether a node may fail that probe for good
   * @throws LabException if a node fails a probe that it must do until the deadline
   */
  static void run(
      Lab lab,
      NodeProber prober,
      TestClock clock,
      long deadlineNanos,
      Predicate<String> mayBeStandby)
      throws InterruptedException {
    long sinceNanos = clock.getAsLong();
    for (int tries = 1; ; tries++) {
      List<NodeCheck> nodes = prober.observe(RequestPurpose.BASELINE, Map.of());
      LastAnswers answers = prober.answersSince(sinceNanos, RequestPurpose.BASELINE);
      List<NodeCheck> pending = nodes.stream().filter(it -> !isReady(it, answers)).toList();
      Optional<String> late =
          pending.stream().map(NodeCheck::node).filter(mayBeStandby.negate()).findFirst();
      long now = clock.getAsLong();
      List<String> asked = lab.nodes().stream().filter(mayBeStandby).toList();
      boolean areStandbys =
          now - sinceNanos >= standbyNanos(asked, answers)
              && pending.stream().noneMatch(RecoveryModel::isBusy);
      if (!nodes.stream().allMatch(NodeCheck::running)
          || (pending.isEmpty()
              ? tries >= MIN_TRIES
              : late.isEmpty() && (areStandbys || now >= deadlineNanos))) {
        return;
      } else if (late.isPresent() && now >= deadlineNanos) {
        String node = late.get();
        String error = last(node, answers).map(RecordedRequest::error).orElse("it does not listen");
        throw new LabException(
            "%s is not ready in time: %s; see %s"
                .formatted(lab.roles().label(node), error, lab.logFile(node)));
      }
      clock.waitUntil(now + (pending.isEmpty() ? 0 : Math.min(tries, 5) * PAUSE_NANOS));
    }
  }

  /** The wait is short if exactly one node is available, and all others reject as followers. */
  static long standbyNanos(List<String> nodes, LastAnswers answers) {
    List<RecordedRequest> all = nodes.stream().flatMap(it -> last(it, answers).stream()).toList();
    long followers =
        all.stream()
            .filter(
                it -> it.outcome() == ReplyOutcome.REJECTED && FOLLOWER.matcher(it.error()).find())
            .count();
    return followers == nodes.size() - 1 && all.stream().anyMatch(RecordedRequest::isAnswered)
        ? FOLLOWER_NANOS
        : STANDBY_NANOS;
  }

  /** Nobody waits for the other probes of a node that says that it is ready. */
  private static boolean isReady(NodeCheck node, LastAnswers answers) {
    return node.listening()
        && (last(node.node(), answers).map(RecordedRequest::isAnswered).orElse(true)
            || answers.of(node.node()).anyMatch(it -> it.isReadiness() && it.isAnswered()));
  }

  private static Optional<RecordedRequest> last(String node, LastAnswers answers) {
    return answers.of(node).reduce((earlier, later) -> later);
  }
}
