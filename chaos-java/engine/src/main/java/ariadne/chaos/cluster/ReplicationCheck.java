package ariadne.chaos.cluster;

import ariadne.chaos.lab.ParallelTasks;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks before the first fault that a write through one node shows on the others. A failed join
 * step would otherwise look like a stale read.
 */
final class ReplicationCheck {
  /** The trial operations that return an earlier write, and change nothing. */
  private static final Set<String> READS = Set.of("read", "members", "count");

  private static final long TIMEOUT_SECONDS = 3;
  private static final long POLL_NANOS = 100_000_000;

  private final List<String> nodes;
  private final Function<String, Database> connector;
  private final TestClock clock;
  private final double mayLagSeconds;
  private boolean hasRun;

  ReplicationCheck(
      List<String> nodes,
      Function<String, Database> connector,
      TestClock clock,
      double mayLagSeconds) {
    this.nodes = nodes;
    this.connector = connector;
    this.clock = clock;
    this.mayLagSeconds = mayLagSeconds;
  }

  /**
   * If this is the first read that a node has answered, repeats it on all nodes. Blocks until they
   * show the write or the time is up.
   *
   * @param timeout has seen that read, and has grown if the database is slow
   * @return a warning about the nodes that answered without it
   */
  Optional<String> after(TrialOperation operation, AdaptiveTimeout timeout) {
    if (hasRun || nodes.size() == 1 || !READS.contains(operation.function())) {
      return Optional.empty();
    }
    hasRun = true;
    long timeoutSeconds =
        Math.max(
            Math.max(TIMEOUT_SECONDS, timeout.millis() / 1000), (long) Math.ceil(mayLagSeconds));
    Set<String> showing = new ConcurrentSkipListSet<>();
    Set<String> lacking = new ConcurrentSkipListSet<>();
    Set<String> answers = new ConcurrentSkipListSet<>();
    Consumer<String> check =
        node ->
            shows(node, operation, timeoutSeconds, answers)
                .ifPresent(shows -> (shows ? showing : lacking).add(node));
    if (timeout.wasLastTrialSlow()) {
      nodes.forEach(check); // The nodes may share one queue.
    } else {
      ParallelTasks.forEach(nodes, check);
    }
    if (showing.isEmpty() || lacking.isEmpty()) {
      return Optional.empty();
    }
    String other = answers.stream().findFirst().map(ReplicationCheck::otherReading).orElse("");
    return Optional.of(
        ("%s never showed a write that %s returned, in %d s without faults. The nodes may"
                + " not form one cluster; check their join step and --start-order%s")
            .formatted(
                String.join(" and ", lacking),
                String.join(" and ", showing),
                timeoutSeconds,
                other));
  }

  private static String otherReading(String answer) {
    return ". Or their answer \"%s\" is an error, which the lab takes for an absent key"
        .formatted(FindingText.plain(answer));
  }

  /**
   * Empty if the node rejects the read, as a standby may.
   *
   * @param answers gets the raw answer of a node that lacks the write, if the lab interpreted it
   */
  private Optional<Boolean> shows(
      String node, TrialOperation read, long timeoutSeconds, Set<String> answers) {
    try (Database client = connector.apply(node)) {
      long deadlineNanos = clock.getAsLong() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
      while (true) {
        boolean isLastTry = clock.getAsLong() >= deadlineNanos;
        Database.Reply reply = read.ask(client);
        if (reply.status() != Database.ReplyStatus.OK) {
          return Optional.empty();
        } else if (isLastTry || read.missing(reply).isEmpty()) {
          if (reply.value() == null && client.rawAnswer() != null) {
            answers.add(client.rawAnswer());
          }
          return Optional.of(read.missing(reply).isEmpty());
        }
        clock.waitUntil(clock.getAsLong() + POLL_NANOS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
