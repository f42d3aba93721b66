package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeObservation;
import ariadne.chaos.evidence.NodeObservation.ProbeAnswer;
import ariadne.chaos.evidence.NodeObservation.ProbeOutcome;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.NodeEffort;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.ProgramDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Probes all nodes at the same time, and measures what those do that fail a probe. */
public final class NodeProber implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(NodeProber.class);

  /** The time over which the activity of a node is measured. */
  private static final long ACTIVITY_NANOS = 3_000_000_000L;

  private final Lab lab;
  private final Function<String, List<NodeProbe>> probes;
  private final Function<String, Database> connector;
  private final LongSupplier clock;
  private final long answerNanos;

  /** Of nodes that have done every probe. Some clients take seconds to start. */
  private final Map<String, Database> clients = new ConcurrentHashMap<>();

  /** Those nodes are not asked again: probes of different nodes can conflict with each other. */
  private final Map<String, List<ProbeAnswer>> allDone = new ConcurrentHashMap<>();

  private final Map<String, EffortSample> samples = new ConcurrentHashMap<>();
  private final Map<String, NodeActivity> activities = new ConcurrentHashMap<>();

  /** A further probe of each observation, until the prober is closed. */
  private volatile List<NodeProbe> added = List.of();

  private record EffortSample(long nanos, NodeEffort effort) {}

  /**
   * @param probes those of each node
   * @param connector creates a client of a node
   * @param answerMillis after which clients give up
   */
  NodeProber(
      Lab lab,
      Function<String, List<NodeProbe>> probes,
      Function<String, Database> connector,
      LongSupplier clock,
      long answerMillis) {
    this.lab = lab;
    this.probes = probes;
    this.connector = connector;
    this.clock = clock;
    this.answerNanos = answerMillis * 1_000_000;
  }

  /** One observation of each node, in the order of the nodes. */
  List<NodeObservation> observe() throws InterruptedException {
    List<Callable<NodeObservation>> tasks =
        lab.nodes().stream().<Callable<NodeObservation>>map(node -> () -> observe(node)).toList();
    try (var threads = Executors.newCachedThreadPool()) {
      List<NodeObservation> observations = new ArrayList<>();
      for (Future<NodeObservation> task : threads.invokeAll(tasks)) {
        observations.add(task.get());
      }
      return observations;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException("a node can't be probed", e.getCause());
    }
  }

  /** Forgets what is known about a node, because it has changed. */
  void forget(String node) {
    allDone.remove(node);
    samples.remove(node);
    activities.remove(node);
    Optional.ofNullable(clients.remove(node)).ifPresent(Database::close);
  }

  /** Forgets all nodes, and includes this probe in their next observations. */
  public void include(NodeProbe probe) {
    forgetAll();
    added = List.of(probe);
  }

  void forgetAll() {
    lab.nodes().forEach(this::forget);
  }

  /** Sends one probe to one node. Blocks until the answer or the client's timeout. */
  public boolean passes(String node, NodeProbe probe) throws InterruptedException {
    return ask(node, probe).outcome() == ProbeOutcome.DONE;
  }

  /** Whether observations of the node have its activity by now. */
  boolean hasMeasured(String node) {
    return activities.containsKey(node);
  }

  /** A client of the node, which the caller must close. */
  public Database takeClient(String node) {
    Database client = clients.remove(node);
    return client == null ? connector.apply(node) : client;
  }

  private NodeObservation observe(String node) throws InterruptedException {
    long nanos = clock.getAsLong();
    boolean listening = lab.isRunning(node) && lab.listens(node);
    List<ProbeAnswer> answers =
        !listening ? List.of() : allDone.containsKey(node) ? allDone.get(node) : ask(node);
    if (!listening || !allDone.containsKey(node)) {
      measure(node);
    }
    return new NodeObservation(
        node,
        nanos,
        lab.isRunning(node),
        listening,
        answers,
        activities.getOrDefault(node, NodeActivity.IDLE));
  }

  private List<ProbeAnswer> ask(String node) throws InterruptedException {
    List<ProbeAnswer> answers = new ArrayList<>();
    List<NodeProbe> ofKeys = lab.roles().of(node).hasClients() ? added : List.of();
    for (NodeProbe probe : Stream.concat(probes.apply(node).stream(), ofKeys.stream()).toList()) {
      answers.add(ask(node, probe));
    }
    if (answers.stream().allMatch(answer -> answer.outcome() == ProbeOutcome.DONE)) {
      allDone.put(node, answers);
    } else { // The next probe must not fail because of a broken connection.
      Optional.ofNullable(clients.remove(node)).ifPresent(Database::close);
    }
    return answers;
  }

  private ProbeAnswer ask(String node, NodeProbe probe) throws InterruptedException {
    AtomicLong sentNanos = new AtomicLong(clock.getAsLong());
    Supplier<Database> client =
        () -> {
          if (!clients.containsKey(node)) {
            clients.put(node, connector.apply(node));
          }
          sentNanos.set(clock.getAsLong());
          return clients.get(node);
        };
    Database.Reply reply;
    try {
      reply = probe.request().send(node, client);
    } catch (RuntimeException e) {
      LOG.debug("{} can't be probed", node, e);
      return new ProbeAnswer(probe.name(), ProbeOutcome.NO_ANSWER, String.valueOf(e.getMessage()));
    }
    if (!ServingCheck.isFailure(reply)) {
      return new ProbeAnswer(probe.name(), ProbeOutcome.DONE, "");
    }
    ProbeOutcome outcome =
        reply.reason().equals(ProgramDatabase.NOT_READY)
            ? ProbeOutcome.NOT_SENT
            : clock.getAsLong() - sentNanos.get() >= answerNanos
                ? ProbeOutcome.NO_ANSWER
                : ProbeOutcome.REJECTED;
    return new ProbeAnswer(probe.name(), outcome, reply.reason());
  }

  private void measure(String node) {
    EffortSample earlier = samples.get(node);
    if (earlier == null || clock.getAsLong() - earlier.nanos() >= ACTIVITY_NANOS) {
      NodeEffort effort = lab.effort(node);
      samples.put(node, new EffortSample(clock.getAsLong(), effort));
      if (earlier != null) {
        activities.put(node, effort.since(earlier.effort()));
      }
    }
  }

  /** Closes its clients and forgets all nodes. It can be used again afterwards. */
  @Override
  public void close() {
    forgetAll();
    added = List.of();
  }
}
