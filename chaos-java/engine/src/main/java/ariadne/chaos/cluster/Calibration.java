package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.checker.history.ReplyOutcome;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds out what each node does before any fault. Its recovery is later measured against that. */
final class Calibration {
  /** A node that is idle and has not done a read for so long is taken to be a standby. */
  private static final long STANDBY_NANOS = 10_000_000_000L;

  /**
   * A node that says that it does not lead is not starting. It may yet learn who does, and forward.
   */
  private static final long FOLLOWER_NANOS = 1_000_000_000L;

  private static final Pattern FOLLOWER = Pattern.compile("(?i)(?<!can)not[ _-]?(the |a )?leader");

  /** A write may fail once by chance. Many followers never accept one, so nobody waits for it. */
  private static final int MIN_TRIES = 2;

  private static final long PAUSE_NANOS = 100_000_000;

  private Calibration() {}

  /**
   * Probes the nodes until each does the last probe, or has shown that it will not.
   *
   * @param mayBeStandby whether a node may fail that probe for good
   * @throws LabException if a node exits, or fails a probe that it must do until the deadline
   */
  static List<NodeObservation> byProbes(
      Lab lab,
      NodeProber prober,
      TestClock clock,
      long deadlineNanos,
      Predicate<String> mayBeStandby)
      throws InterruptedException {
    long sinceNanos = clock.getAsLong();
    for (int tries = 1; ; tries++) {
      List<NodeObservation> nodes = prober.observe(RequestPurpose.BASELINE);
      for (NodeObservation node : nodes) {
        if (!node.running()) {
          throw new LabException(
              lab.roles().label(node.node())
                  + " exited before any fault"
                  + lab.logExcerpt(node.node()).quoted(": "));
        }
      }
      List<NodeObservation> pending = nodes.stream().filter(node -> !doesLastProbe(node)).toList();
      List<NodeObservation> late =
          pending.stream().filter(node -> !mayBeStandby.test(node.node())).toList();
      List<NodeObservation> asked =
          nodes.stream().filter(node -> mayBeStandby.test(node.node())).toList();
      long now = clock.getAsLong();
      boolean hasStandbys = late.isEmpty();
      boolean areStandbys =
          hasStandbys
              && now - sinceNanos >= standbyNanos(asked)
              && pending.stream().noneMatch(node -> node.activity().isBusy());
      if (pending.isEmpty()
          ? tries >= MIN_TRIES
          : areStandbys || hasStandbys && now >= deadlineNanos) {
        return nodes;
      } else if (!pending.isEmpty() && now >= deadlineNanos) {
        NodeObservation node = late.getFirst();
        String answer =
            node.answers().isEmpty() ? "it does not listen" : node.answers().getLast().text();
        throw new LabException(
            lab.roles().label(node.node())
                + " is not ready in time: "
                + answer
                + "; see "
                + lab.logFile(node.node()));
      }
      clock.waitUntil(now + (pending.isEmpty() ? 0 : Math.min(tries, 5) * PAUSE_NANOS));
    }
  }

  /** The wait is short if exactly one node is available, and all others reject as followers. */
  static long standbyNanos(List<NodeObservation> nodes) {
    long followers =
        nodes.stream()
            .flatMap(node -> node.answers().reversed().stream().limit(1))
            .filter(
                it -> it.outcome() == ReplyOutcome.REJECTED && FOLLOWER.matcher(it.text()).find())
            .count();
    return followers == nodes.size() - 1 && nodes.stream().anyMatch(Calibration::doesLastProbe)
        ? FOLLOWER_NANOS
        : STANDBY_NANOS;
  }

  /** Nobody waits for the other probes of a node that says that it is ready. */
  private static boolean doesLastProbe(NodeObservation node) {
    return node.listening()
        && (node.answers().isEmpty()
            || node.answers().getLast().isDone()
            || node.did(ProbeAnswer.READINESS));
  }

  /** The baseline of a database whose nodes are all known to do every probe. */
  static List<NodeObservation> allDone(List<String> nodes, List<NodeProbe> probes) {
    List<ProbeAnswer> answers =
        probes.stream().map(probe -> new ProbeAnswer(probe.kind(), ReplyOutcome.DONE, "")).toList();
    return nodes.stream()
        .map(node -> new NodeObservation(node, 0, true, true, answers, NodeActivity.IDLE))
        .toList();
  }
}
