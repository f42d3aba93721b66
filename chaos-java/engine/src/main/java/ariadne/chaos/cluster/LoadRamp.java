package ariadne.chaos.cluster;

import ariadne.chaos.plan.StoreCapacity;
import ariadne.chaos.service.TimeScale;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Measures how many clients a database answers in time. It begins with one client for each node,
 * and doubles their number only if that is safe even for a database that serves one request at a
 * time. So the measurement leaves no abandoned requests in a queue.
 *
 * @param nodes those with clients
 * @param aloneNanos the latency without other requests
 * @param timeoutNanos of an operation, if requests do not queue
 */
record LoadRamp(List<String> nodes, long aloneNanos, long timeoutNanos, BurstSender sender) {
  /** A database that answers faster is never measured under load. */
  private static final long MIN_NANOS = 50_000_000;

  /** The part of the timeout that a queue may use up. */
  private static final double USABLE_PART = 0.75;

  /** A busy machine can delay any one burst, so a short one is repeated before it counts. */
  private static final int TRIES = 3;

  private static final long MAX_REPEATED_NANOS = 3_000_000_000L;

  /** The last answer from a queue takes at least this many times as long as the first. */
  private static final double QUEUE_SPREAD = 1.5;

  /** The final reads of a slow database use twice as many, however few the workload has. */
  private static final int MIN_CLIENTS_PER_NODE = 4;

  /**
   * Sends one request to each listed node, all at once. Blocks until all have ended, and the
   * database has had time to finish those that timed out.
   */
  interface BurstSender {
    List<TimedOutcome> send(List<String> nodes) throws InterruptedException;
  }

  record TimedOutcome(String node, ReplyOutcome outcome, long nanos) {}

  /** The least latency at which a database counts as slow, or these clients could time out. */
  static long relevantNanos(long timeoutNanos, int clients) {
    return Math.clamp(
        (long) (USABLE_PART * timeoutNanos / clients), MIN_NANOS, TimeScale.SLOW_NANOS);
  }

  StoreCapacity measure(int plannedClients) throws InterruptedException {
    if (aloneNanos < relevantNanos(timeoutNanos, plannedClients)) {
      return StoreCapacity.unlimited(aloneNanos);
    }
    List<String> silent = new ArrayList<>();
    Optional<StoreCapacity> answered = Optional.empty();
    boolean isSlow = aloneNanos >= TimeScale.SLOW_NANOS;
    int most = Math.max(plannedClients, (isSlow ? MIN_CLIENTS_PER_NODE : 1) * nodes.size());
    int clients = nodes.size();
    while (true) {
      List<TimedOutcome> burst = bestBurst(clients, silent);
      LongSummaryStatistics answers = answers(burst);
      List<String> unanswered =
          burst.stream()
              .filter(it -> it.outcome() == ReplyOutcome.NO_ANSWER)
              .map(TimedOutcome::node)
              .toList();
      boolean queues = answers.getCount() > 1 && answers.getMax() > QUEUE_SPREAD * answers.getMin();
      if (!unanswered.isEmpty() && (queues || answersAlone(unanswered.getFirst()))) {
        // The queue has outlasted a timeout that the lab can't raise.
        return answered.orElse(limited((int) answers.getCount(), answers.getMax()));
      } else if (isCrowded(burst) && (queues || isSlow)) {
        return limited(clients, answers.getMax());
      } else if (clients == most || isCrowded(burst)) {
        return StoreCapacity.unlimited(aloneNanos); // A busy machine delays all answers alike.
      }
      silent.addAll(unanswered);
      answered = Optional.of(limited(clients, answers.getMax()));
      clients = Math.min(2 * clients, most);
    }
  }

  private StoreCapacity limited(int clients, long loadedNanos) {
    return new StoreCapacity(
        aloneNanos, OptionalInt.of(Math.max(1, clients)), Math.max(aloneNanos, loadedNanos));
  }

  private boolean answersAlone(String node) throws InterruptedException {
    return answers(sender.send(List.of(node))).getCount() > 0;
  }

  /** Leaves out the clients of silent nodes, which may be standbys. */
  private List<TimedOutcome> bestBurst(int clients, List<String> silent)
      throws InterruptedException {
    List<String> asked =
        IntStream.range(0, clients)
            .mapToObj(client -> nodes.get(client % nodes.size()))
            .filter(node -> !silent.contains(node))
            .toList();
    List<TimedOutcome> burst = sender.send(asked);
    for (int i = 1;
        i < TRIES && isCrowded(burst) && answers(burst).getMax() < MAX_REPEATED_NANOS;
        i++) {
      burst = sender.send(asked);
    }
    return burst;
  }

  /** Whether twice as many clients might wait too long. */
  private boolean isCrowded(List<TimedOutcome> burst) {
    return answers(burst).getCount() > 0
        && 2 * answers(burst).getMax() > USABLE_PART * timeoutNanos;
  }

  private static LongSummaryStatistics answers(List<TimedOutcome> burst) {
    return burst.stream()
        .filter(it -> it.outcome() == ReplyOutcome.DONE)
        .mapToLong(TimedOutcome::nanos)
        .summaryStatistics();
  }
}
