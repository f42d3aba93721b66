package ariadne.chaos.cluster;

import ariadne.chaos.cluster.LoadRamp.TimedOutcome;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.ParallelTasks;
import ariadne.chaos.plan.StoreCapacity;
import ariadne.chaos.report.NoteKind;
import ariadne.chaos.verdict.FindingText;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.DeleteTrial;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.TrialOperation;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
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
  private final BinaryOperator<String> remedies;
  private final LongSupplier clockNanos;
  private final Pause pause;
  private final long deadlineNanos;

  /** By node. One client asks all, since a lock may belong to its connection. */
  private final Map<String, Database> clients = new HashMap<>();

  private final List<TrialOperation> served = new ArrayList<>();
  private final NodeTurns<String> turns;

  /** The nodes that have given a declared refusal since the last answer of another kind. */
  private final Set<String> declining = new HashSet<>();

  /** The time spent waiting for abandoned trials. It counts towards no deadline. */
  private long drainedNanos;

  /** Whether the user knows what the lab waits for. */
  private boolean isTold;

  /**
   * @param connector creates a client of a node
   * @param remedies by function and error: advice if the database lacks a feature; else empty
   * @param timeoutNanos until a node must serve the first operation
   */
  ServingCheck(
      Lab lab,
      Function<String, Database> connector,
      AdaptiveTimeout timeout,
      ClusterListener eventListener,
      BinaryOperator<String> remedies,
      LongSupplier clockNanos,
      Pause pause,
      long timeoutNanos) {
    this.lab = lab;
    this.nodes = lab.roles().clientNodes();
    this.turns = new NodeTurns<>(nodes);
    this.timeout = timeout;
    this.connector = connector;
    this.eventListener = eventListener;
    this.remedies = remedies;
    this.clockNanos = clockNanos;
    this.pause = pause;
    this.deadlineNanos = clockNanos.getAsLong() + timeoutNanos;
  }

  /**
   * Asks the nodes in turns until one serves an operation. If all refuse it though they served
   * another one, the test goes on: without it if it needs an optional feature, and otherwise to a
   * verdict that says what never succeeded.
   *
   * @return whether the database has it
   * @throws LabException if no node serves the first one in time, or one is answered wrongly
   * @throws UnavailableCluster instead, if every node gives its declared refusal
   */
  boolean has(TrialOperation operation) throws InterruptedException {
    long since = clockNanos.getAsLong() - drainedNanos;
    AtomicBoolean isSupported = new AtomicBoolean();
    AtomicInteger tries = new AtomicInteger();
    turns.untilAnswered(
        node -> {
          Optional<Boolean> result = tryOn(node, operation, since, tries.incrementAndGet());
          result.ifPresent(isSupported::set);
          return result.isPresent();
        },
        failures -> true);
    return isSupported.get();
  }

  /** Returns whether the database has the operation; empty if the next node should be asked. */
  private Optional<Boolean> tryOn(String name, TrialOperation operation, long since, int tries)
      throws InterruptedException {
    Database client = client(name);
    long sentNanos = clockNanos.getAsLong();
    Database.Reply reply = operation.ask(client);
    boolean hasGrown = timeout.afterTrial(reply.isFailure(), clockNanos.getAsLong() - sentNanos);
    long deadline =
        drainedNanos
            + (served.isEmpty()
                ? deadlineNanos
                : since + Math.max(LATER_NANOS, 2_000_000 * timeout.millis()));
    if (tries < nodes.size() && reply.outcome() == ReplyOutcome.REJECTED) {
      deadline =
          Math.max(deadline, clockNanos.getAsLong() + LATER_NANOS); // This may be a follower.
    }
    String missing = operation.missing(reply);
    boolean isGivenUp =
        reply.status() == ReplyStatus.UNSUPPORTED
            || reply.isFailure() && clockNanos.getAsLong() > deadline;
    if (operation.isOptional() && isGivenUp && !operation.isNotOffered(reply)) {
      String why = FindingText.plain("" + reply.reason());
      eventListener.report(
          NoteKind.WARNING.note("testing without " + operation.function() + ": " + why));
      return Optional.of(false);
    } else if (reply.status() == ReplyStatus.UNSUPPORTED) {
      return Optional.of(false);
    } else if (!reply.isFailure() && missing.isEmpty()) {
      served.add(operation);
      return Optional.of(true);
    }
    String problem = sentence(name, operation, client, reply, missing);
    if (!served.isEmpty() && reply.isFailure() && clockNanos.getAsLong() > deadline) {
      return Optional.of(keepsFailing(operation, problem, reply));
    }
    await(name, since, deadline, problem + remedy(name, operation, reply), reply);
    if (hasGrown) {
      close();
      drainedNanos += timeout.backlogNanos();
      pauseFor(timeout.backlogNanos());
    }
    return Optional.empty();
  }

  /** Warns of an operation that every node fails. Returns whether the test still uses it. */
  private boolean keepsFailing(TrialOperation operation, String problem, Database.Reply reply) {
    String remedy =
        reply.isDeclined() ? "" : remedies.apply(operation.function(), "" + reply.reason());
    String warning =
        remedy.isEmpty()
            ? "no node is available for " + operation.function() + ": " + problem
            : "testing without "
                + operation.function()
                + ": "
                + FindingText.plain(problem)
                + "; "
                + remedy;
    eventListener.report(NoteKind.WARNING.note(warning));
    return remedy.isEmpty();
  }

  /** Lets a slow database finish abandoned requests, so that the next one does not queue. */
  private void pauseFor(long nanos) throws InterruptedException {
    long untilNanos = clockNanos.getAsLong() + nanos;
    while (clockNanos.getAsLong() - untilNanos < 0) {
      pause.run();
    }
  }

  /**
   * Measures the slowest probe on the node that served last, and then under a growing load.
   *
   * @param plannedClients the highest load to try
   */
  StoreCapacity measure(List<NodeProbe> probes, int plannedClients) throws InterruptedException {
    long relevantNanos = LoadRamp.relevantNanos(timeout.millisFor(0) * 1_000_000, plannedClients);
    if (probes.isEmpty() || !timeout.sawTrialOf(relevantNanos)) {
      return StoreCapacity.unlimited(0);
    }
    List<Long> latencies = new ArrayList<>();
    for (NodeProbe probe : probes) {
      latencies.add(latencyNanos(probe, relevantNanos));
    }
    long aloneNanos = Collections.max(latencies);
    NodeProbe slowest = probes.get(latencies.indexOf(aloneNanos));
    close();
    timeout.settle(aloneNanos, nodes.size() * aloneNanos); // All nodes may share one queue.
    LoadRamp.BurstSender sender =
        asked -> {
          List<TimedOutcome> burst = burst(slowest, asked);
          long lost = burst.stream().filter(it -> it.outcome() == ReplyOutcome.NO_ANSWER).count();
          pauseFor(aloneNanos * lost);
          return burst;
        };
    long timeoutNanos = timeout.millisFor(aloneNanos) * 1_000_000;
    return new LoadRamp(nodes, aloneNanos, timeoutNanos, sender).measure(plannedClients);
  }

  /** Opens all clients first, because some take long to start. */
  private List<TimedOutcome> burst(NodeProbe probe, List<String> asked) {
    List<Database> opened = Collections.synchronizedList(new ArrayList<>());
    List<TimedOutcome> outcomes = Collections.synchronizedList(new ArrayList<>());
    try {
      ParallelTasks.forEach(asked, node -> opened.add(connector.apply(node)));
      ParallelTasks.forEach(opened, client -> outcomes.add(timed(probe, client)));
    } finally {
      opened.forEach(Database::close);
    }
    return outcomes;
  }

  private TimedOutcome timed(NodeProbe probe, Database client) {
    long sentNanos = clockNanos.getAsLong();
    ReplyOutcome outcome = ReplyOutcome.NOT_SENT;
    try {
      outcome = probe.request().send(client.node(), () -> client).outcome();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new TimedOutcome(client.node(), outcome, clockNanos.getAsLong() - sentNanos);
  }

  /** The best of a few tries, because a busy machine can delay any one; 0 if none succeeds. */
  private long latencyNanos(NodeProbe probe, long relevantNanos) throws InterruptedException {
    List<Long> latencies = new ArrayList<>();
    NodeTurns.NodeAttempt<String> measurement =
        node -> {
          Database client = client(node);
          long sentNanos = clockNanos.getAsLong();
          return !probe.request().send(node, () -> client).isFailure()
              && latencies.add(clockNanos.getAsLong() - sentNanos);
        };
    for (int i = 0; i < MEASUREMENTS; i++) {
      if (!turns.onAnyNode(measurement) || latencies.getLast() < relevantNanos) {
        break;
      }
    }
    return latencies.stream().min(Long::compare).orElse(0L);
  }

  /** The user may not know what an operation needs, or that the lab sends deletes by default. */
  private String remedy(String name, TrialOperation operation, Database.Reply reply) {
    String ofClient = remedies.apply(operation.function(), "" + reply.reason());
    if (!ofClient.isEmpty() && reply.outcome() == ReplyOutcome.REJECTED && !reply.isDeclined()) {
      return "; " + ofClient;
    }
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
    return "the answer of %s to %s is: %s".formatted(name, exchange.request(), exchange.answer())
        + (missing.isEmpty() ? "" : "; expected: " + missing);
  }

  private void await(String name, long since, long deadline, String problem, Database.Reply reply)
      throws InterruptedException {
    long now = clockNanos.getAsLong();
    if (reply.isDeclined()) {
      declining.add(name);
    } else {
      declining.clear();
    }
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
    } else if (now - deadline > 0 && declining.containsAll(nodes)) {
      throw new UnavailableCluster(
          "the cluster never became available: every node rejected its requests, as if no leader"
              + " was elected; "
              + FindingText.plain(problem)
              + "; read the nodes' logs, or raise --start-seconds if the cluster is only slow");
    } else if (now - deadline > 0 && reply.outcome() == ReplyOutcome.NO_ANSWER) {
      throw new LabException(problem + StartAdvice.NO_ANSWER + "; see " + lab.logFile(name));
    } else if (now - deadline > 0 && !reply.isDeclined()) {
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
