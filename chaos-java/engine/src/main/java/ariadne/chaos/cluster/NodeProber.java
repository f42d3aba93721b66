package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.NodeEffort;
import ariadne.chaos.service.LastAnswers;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.SentRequest;
import ariadne.checker.history.ReplyOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Probes all nodes at the same time, records each probe, and measures the nodes that fail one. */
public final class NodeProber implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(NodeProber.class);

  /** The time over which the activity of a node is measured. */
  private static final long ACTIVITY_NANOS = 3_000_000_000L;

  /** An observation starts no further probe of a key after this time. */
  private static final long KEYS_NANOS = 1_000_000_000L;

  private final Lab lab;
  private final Function<String, List<NodeProbe>> probes;
  private final Function<String, Database> connector;
  private final TestClock clock;
  private final RequestRecorder requests;

  /** Some clients take seconds to start. */
  private final Map<String, Database> clients = new ConcurrentHashMap<>();

  /** Those nodes are not asked again: probes of different nodes can conflict with each other. */
  private final Set<String> allDone = ConcurrentHashMap.newKeySet();

  private final Map<String, EffortSample> samples = new ConcurrentHashMap<>();
  private final Map<String, NodeActivity> activities = new ConcurrentHashMap<>();

  /** Whether a node gets its other probes only once it has passed its readiness check. */
  private volatile boolean awaitsReadiness = true;

  private volatile boolean isCancelled;
  private int maxRequests = Integer.MAX_VALUE;

  /** The time that a slow database gets to finish a probe that has timed out. */
  private long drainNanos;

  private record EffortSample(long nanos, NodeEffort effort) {}

  /**
   * @param probes those of each node, beginning with its readiness check if it has one
   * @param connector creates a client of a node
   */
  NodeProber(
      Lab lab,
      Function<String, List<NodeProbe>> probes,
      Function<String, Database> connector,
      TestClock clock,
      RequestRecorder requests) {
    this.lab = lab;
    this.probes = probes;
    this.connector = connector;
    this.clock = clock;
    this.requests = requests;
  }

  /** Limits the probes in flight, and pauses after each that a slow database has not answered. */
  NodeProber pacedBy(int maxInFlight, TimeScale scale) {
    maxRequests = maxInFlight;
    drainNanos = scale.latencyNanos();
    return this;
  }

  /** Makes every further probe and observation throw {@link CancellationException}. */
  public void cancel() {
    isCancelled = true;
  }

  public boolean isCancelled() {
    return isCancelled;
  }

  private void requireNotCancelled() {
    if (isCancelled) {
      throw new CancellationException("the probes were cancelled");
    }
  }

  LastAnswers answersSince(long nanos, RequestPurpose purpose) {
    return LastAnswers.since(nanos, purpose, requests.all());
  }

  /** Sends each node its own probes and the first of its probes of keys, and returns its state. */
  List<NodeCheck> observe(RequestPurpose purpose, Map<String, List<NodeProbe>> ofKeys)
      throws InterruptedException {
    requireNotCancelled();
    List<Callable<NodeCheck>> tasks =
        lab.nodes().stream()
            .<Callable<NodeCheck>>map(
                node -> () -> observe(node, purpose, ofKeys.getOrDefault(node, List.of())))
            .toList();
    try (var threads = Executors.newFixedThreadPool(Math.min(tasks.size(), maxRequests))) {
      List<NodeCheck> observations = new ArrayList<>();
      for (Future<NodeCheck> task : threads.invokeAll(tasks)) {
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
    disconnect(node);
  }

  void forgetAll() {
    lab.nodes().forEach(this::forget);
  }

  /** Probes unready nodes too, until the prober is closed. Returns whether that is a change. */
  boolean ignoreReadiness() {
    boolean isChange = awaitsReadiness;
    awaitsReadiness = false;
    return isChange;
  }

  /** Sends one probe of calibration, and again if it fails, which may be chance. Blocks. */
  public RecordedRequest calibrate(String node, NodeProbe probe) throws InterruptedException {
    RecordedRequest first = ask(node, probe, RequestPurpose.BASELINE);
    return first.isAnswered() ? first : ask(node, probe, RequestPurpose.BASELINE);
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

  private NodeCheck observe(String node, RequestPurpose purpose, List<NodeProbe> ofKeys)
      throws InterruptedException {
    boolean listening = lab.isRunning(node) && lab.listens(node);
    if (listening && !allDone.contains(node)) {
      ask(node, purpose);
    }
    long untilNanos = clock.getAsLong() + KEYS_NANOS;
    for (int i = 0; listening && i < ofKeys.size() && clock.getAsLong() < untilNanos; i++) {
      ask(node, ofKeys.get(i), purpose);
    }
    if (!listening || !allDone.contains(node) || !ofKeys.isEmpty()) {
      measure(node);
      disconnect(node); // The next probe must not fail because of a broken connection.
    }
    NodeActivity activity = activities.getOrDefault(node, NodeActivity.IDLE);
    return new NodeCheck(node, clock.getAsLong(), lab.isRunning(node), listening, activity);
  }

  private void ask(String node, RequestPurpose purpose) throws InterruptedException {
    boolean passes = true;
    for (NodeProbe probe : probes.apply(node)) {
      RecordedRequest answer = ask(node, probe, purpose);
      passes &= answer.isAnswered();
      if (answer.isReadiness() && !passes && awaitsReadiness) {
        return;
      }
    }
    if (passes) {
      allDone.add(node);
    }
  }

  /** Sends one probe to one node. Blocks until the answer or the client's timeout. */
  public RecordedRequest ask(String node, NodeProbe probe, RequestPurpose purpose)
      throws InterruptedException {
    requireNotCancelled();
    AtomicLong sentNanos = new AtomicLong(clock.getAsLong());
    AtomicReference<Database> used = new AtomicReference<>();
    Supplier<Database> client =
        () -> {
          if (!clients.containsKey(node)) {
            clients.put(node, connector.apply(node));
            sentNanos.set(clock.getAsLong());
          }
          used.set(clients.get(node));
          return used.get();
        };
    Database.Reply reply;
    try {
      reply = probe.request().send(node, client);
    } catch (RuntimeException e) {
      LOG.debug("{} can't be probed", node, e);
      reply =
          Database.Reply.unanswered(
              Database.ReplyStatus.FAILED, String.valueOf(e.getMessage()), ReplyOutcome.NO_ANSWER);
    }
    ReplyOutcome outcome = reply.isFailure() ? reply.outcome() : ReplyOutcome.DONE;
    String error = reply.isFailure() ? Objects.toString(reply.reason(), "") : "";
    String responder = used.get() == null ? null : used.get().responder();
    long nanos = clock.getAsLong() - sentNanos.get();
    SentRequest sent =
        new SentRequest(probe.kind(), probe.key(), node, responder, nanos, outcome, error);
    RecordedRequest request = requests.add(purpose, sent);
    if (outcome == ReplyOutcome.NO_ANSWER && drainNanos > 0 && !isCancelled) {
      clock.waitUntil(clock.getAsLong() + drainNanos);
    }
    return request;
  }

  private void disconnect(String node) {
    Optional.ofNullable(clients.remove(node)).ifPresent(Database::close);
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
    awaitsReadiness = true;
  }
}
