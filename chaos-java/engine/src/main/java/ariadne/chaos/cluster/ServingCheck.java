package ariadne.chaos.cluster;

import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TimeScale;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.DeleteTrial;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.TrialOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Asks a database before a test what the workload will ask: many nodes listen before they can
 * serve, and with a wrong request or client, data would seem to be lost.
 */
final class ServingCheck implements AutoCloseable {
  /** For an operation once another one was served. A node may answer from a copy. */
  private static final long LATER_NANOS = 10_000_000_000L;

  /** Until the user is told what the lab waits for. */
  private static final long SILENT_NANOS = 3_000_000_000L;

  /** Waits a little. */
  interface Pause {
    void run() throws InterruptedException;
  }

  private static final int MEASUREMENTS = 3;

  private final Lab lab;
  private final List<String> nodes;
  private final AdaptiveTimeout timeout;
  private final Function<String, Database> connector;
  private final ClusterListener eventListener;
  private final LongSupplier clockNanos;
  private final Pause pause;
  private final long deadlineNanos;

  /** By node. One client asks all, since a lock may belong to its connection. */
  private final Map<String, Database> clients = new HashMap<>();

  private final List<TrialOperation> served = new ArrayList<>();
  private final NodeTurns<String> turns;

  /** Whether the user knows what the lab waits for. */
  private boolean isTold;

  /**
   * @param connector creates a client of a node
   * @param timeoutNanos until a node must serve the first operation
   */
  ServingCheck(
      Lab lab,
      Function<String, Database> connector,
      AdaptiveTimeout timeout,
      ClusterListener eventListener,
      LongSupplier clockNanos,
      Pause pause,
      long timeoutNanos) {
    this.lab = lab;
    this.nodes = lab.roles().clientNodes();
    this.turns = new NodeTurns<>(nodes);
    this.timeout = timeout;
    this.connector = connector;
    this.eventListener = eventListener;
    this.clockNanos = clockNanos;
    this.pause = pause;
    this.deadlineNanos = clockNanos.getAsLong() + timeoutNanos;
  }

  /**
   * Asks the nodes in turns until one serves an operation. If all refuse it though they served
   * another one, the test goes on: its verdict says what never succeeded.
   *
   * @return whether the database has it
   * @throws LabException if no node serves the first one in time, or one is answered wrongly
   */
  boolean has(TrialOperation operation) throws InterruptedException {
    long since = clockNanos.getAsLong();
    AtomicBoolean isSupported = new AtomicBoolean();
    turns.untilAnswered(
        node -> {
          Optional<Boolean> result = tryOn(node, operation, since);
          result.ifPresent(isSupported::set);
          return result.isPresent();
        },
        failures -> true);
    return isSupported.get();
  }

  /** Returns whether the database has the operation; empty if the next node should be asked. */
  private Optional<Boolean> tryOn(String name, TrialOperation operation, long since)
      throws InterruptedException {
    Database client = client(name);
    long sentNanos = clockNanos.getAsLong();
    Database.Reply reply = operation.ask(client);
    boolean hasGrown = timeout.afterTrial(reply.isFailure(), clockNanos.getAsLong() - sentNanos);
    long deadline =
        served.isEmpty()
            ? deadlineNanos
            : since + Math.max(LATER_NANOS, 2_000_000 * timeout.millis());
    String missing = operation.missing(reply);
    boolean isGivenUp =
        reply.status() == ReplyStatus.UNSUPPORTED
            || reply.isFailure() && clockNanos.getAsLong() > deadline;
    if (operation.isOptional() && isGivenUp && !operation.isNotOffered(reply)) {
      eventListener.report(
          NoteKind.WARNING.note(
              "testing without "
                  + operation.function()
                  + ": "
                  + FindingText.plain("" + reply.reason())));
      return Optional.of(false);
    } else if (reply.status() == ReplyStatus.UNSUPPORTED) {
      return Optional.of(false);
    } else if (!reply.isFailure() && missing.isEmpty()) {
      served.add(operation);
      return Optional.of(true);
    }
    String problem = sentence(name, operation, client, reply, missing);
    if (!served.isEmpty() && reply.isFailure() && clockNanos.getAsLong() > deadline) {
      eventListener.report(
          NoteKind.WARNING.note(
              "no node is available for " + operation.function() + ": " + problem));
      return Optional.of(true);
    }
    await(name, since, deadline, problem + remedy(name, operation));
    if (hasGrown) {
      close();
    }
    return Optional.empty();
  }

  /** Measures the slowest probe on the node that served last, and sets the timeout by it. */
  TimeScale measure(List<NodeProbe> probes) throws InterruptedException {
    long slowest = 0;
    for (NodeProbe probe : timeout.sawSlowTrial() ? probes : List.<NodeProbe>of()) {
      slowest = Math.max(slowest, latencyNanos(probe));
    }
    return timeout.settle(slowest);
  }

  /** The best of a few tries, because a busy machine can delay any one; 0 if none succeeds. */
  private long latencyNanos(NodeProbe probe) throws InterruptedException {
    List<Long> latencies = new ArrayList<>();
    NodeTurns.NodeAttempt<String> measurement =
        node -> {
          Database client = client(node);
          long sentNanos = clockNanos.getAsLong();
          return !probe.request().send(node, () -> client).isFailure()
              && latencies.add(clockNanos.getAsLong() - sentNanos);
        };
    for (int i = 0; i < MEASUREMENTS; i++) {
      if (!turns.onAnyNode(measurement) || latencies.getLast() < TimeScale.SLOW_NANOS) {
        break;
      }
    }
    return latencies.stream().min(Long::compare).orElse(0L);
  }

  /** The user may not know that the lab sends deletes by default. */
  private String remedy(String name, TrialOperation operation) {
    return operation.equals(DeleteTrial.OPERATION) && !lab.isRunning(name)
        ? "; to test without deletes, pass --delete none for HTTP, or let a client program answer"
            + " {\"unsupported\":true}"
        : "";
  }

  /** Whether a node did it, and not only another operation. */
  boolean hasServed(TrialOperation operation) {
    return served.contains(operation);
  }

  private Database client(String name) {
    return clients.computeIfAbsent(name, connector);
  }

  private static String sentence(
      String name,
      TrialOperation operation,
      Database client,
      Database.Reply reply,
      String missing) {
    Database.Exchange exchange = operation.exchange(client, reply);
    return "the answer of "
        + name
        + " to "
        + exchange.request()
        + " is: "
        + exchange.answer()
        + (missing.isEmpty() ? "" : "; expected: " + missing);
  }

  private void await(String name, long since, long deadline, String problem)
      throws InterruptedException {
    long now = clockNanos.getAsLong();
    Optional<String> exited =
        lab.nodes().stream()
            .filter(it -> (it.equals(name) || !nodes.contains(it)) && !lab.isRunning(it))
            .findFirst();
    if (exited.isPresent()) {
      throw new LabException(
          lab.roles().label(exited.get())
              + " exited before it became available; "
              + problem
              + lab.logExcerpt(exited.get()).quoted("; it logged "));
    } else if (now - deadline > 0) {
      throw new LabException(
          problem
              + "; are the requests (--read, --write, --header) or the client right? For an"
              + " operation that the database lacks, a client must answer {\"unsupported\":true};"
              + " see "
              + lab.logFile(name));
    } else if (!isTold && now - since > SILENT_NANOS) {
      isTold = true;
      eventListener.accept("waiting: " + problem);
    }
    pause.run();
  }

  @Override
  public void close() {
    clients.values().forEach(Database::close);
    clients.clear();
  }
}
