package ariadne.chaos.runner;

import ariadne.chaos.analysis.QuorumWrites;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.evidence.QuorumTrial;
import ariadne.chaos.evidence.QuorumTrial.QuorumIsolation;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.plan.TestSpec;
import ariadne.faults.FailoverDraw;
import ariadne.faults.FailoverStep;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repeats isolations of the {@link LeaderRotation} until each node has been in a bare majority that
 * acknowledged a write. A follower that rejects clients looks the same dead or alive otherwise. The
 * writes follow the final reads, so they stay out of the history and destroy no evidence.
 */
final class QuorumCheck {
  /** A quorum that has the leader needs less. Most healthy clusters therefore get no election. */
  private static final long FIRST_NANOS = 1_000_000_000L;

  private static final long SECOND_NANOS = 5_000_000_000L;
  private static final long MIN_FULL_NANOS = 10_000_000_000L;
  private static final long RETRY_NANOS = 50_000_000;

  /** The writes go to so many keys that the quorum has written before, and to as many others. */
  private static final int MAX_KEYS = 8;

  /** The cluster between the isolations. All methods may block. */
  interface IsolatedCluster {
    /** Runs the work, and heals its isolation afterwards. */
    void isolate(NemesisRecorder.IsolatedWork<Boolean> work) throws InterruptedException;

    /** Waits until all nodes answer as they did before the faults. False if they do not. */
    boolean awaitRecovery() throws InterruptedException;

    boolean isCancelled();
  }

  private final ServingCluster serving;
  private final TestClock clock;
  private final IsolatedCluster cluster;
  private final QuorumWrites earlier;
  private final List<NodeProbe> writes;
  private final List<QuorumIsolation> isolations = new ArrayList<>();
  private final List<QuorumTrial> trials = new ArrayList<>();

  /** The presumed leader. It is asked first, and isolated last. */
  private final String writer;

  private boolean hasGivenUp;

  /**
   * @param writes one for each key that may be overwritten; not empty
   */
  QuorumCheck(
      FinalReads reads, IsolatedCluster cluster, QuorumWrites earlier, List<NodeProbe> writes) {
    this.serving = reads.serving();
    this.clock = reads.clock();
    this.cluster = cluster;
    this.earlier = earlier;
    this.writes = writes;
    writer = serving.cluster().leaders().stream().findFirst().orElseGet(this::lastWriter);
  }

  private String lastWriter() {
    return Stream.concat(earlier.history().stream(), serving.requests().all().stream())
        .filter(it -> it.isAnswered() && it.kind().equals(writes.getFirst().kind()))
        .max(Comparator.comparingLong(RecordedRequest::endNanos))
        .map(RecordedRequest::responder)
        .orElse("");
  }

  /**
   * The isolations that leave a bare majority, if the database needs just that. A database need not
   * survive a one-way cut, and a power cut may lose data.
   */
  static List<FailoverStep> steps(TestSpec plan, FaultLimits limits, List<String> nodes) {
    int majority = nodes.size() / 2 + 1;
    return FailoverDraw.rotation(limits, nodes).stream()
        .filter(it -> plan.contract().quorum(nodes.size()).orElse(majority) == majority)
        .filter(it -> nodes.size() - it.minority().size() == majority && !it.isOneWay())
        .filter(it -> it.isolation().orElseThrow().kind() != FaultKind.POWER)
        .collect(
            Collectors.toMap(
                FailoverStep::minority, it -> it, (first, same) -> first, LinkedHashMap::new))
        .values()
        .stream()
        .toList();
  }

  /** Tries the quorums briefly, then longer, and gives the full time to one that worked before. */
  List<QuorumIsolation> run(List<FailoverStep> steps) throws InterruptedException {
    List<FailoverStep> ordered =
        steps.stream().sorted(Comparator.comparing(it -> it.minority().contains(writer))).toList();
    for (FailoverStep step : ordered) {
      attempt(step, FIRST_NANOS, false);
    }
    List<FailoverStep> provable = ordered.stream().filter(this::hasWorkedEarlier).toList();
    if (trials.stream().allMatch(QuorumTrial::hasFailed) && !provable.isEmpty()) {
      attempt(provable.getFirst(), fullNanos(), false); // It may first evict the isolated nodes.
    }
    OptionalLong slowest =
        trials.stream()
            .filter(it -> !it.hasFailed())
            .mapToLong(it -> it.isolation().lengthNanos())
            .max();
    // Without any success, the database may need all its nodes for a write.
    if (slowest.isPresent()) {
      for (FailoverStep step : ordered) {
        attempt(step, Math.max(SECOND_NANOS, 2 * slowest.getAsLong()), false);
      }
      for (FailoverStep step : provable) {
        if (attempt(step, fullNanos(), true)) {
          break;
        }
      }
    }
    return List.copyOf(isolations);
  }

  private boolean hasWorkedEarlier(FailoverStep step) {
    return trials.stream()
        .anyMatch(it -> it.quorum().equals(quorum(step)) && it.workedNanos().isPresent());
  }

  /** An earlier write may have taken as long as its fault. */
  private long fullNanos() {
    TestSpec plan = serving.plan();
    long millis = Math.max(1000L * plan.startSeconds(), 2 * plan.faultTiming().activeMaxMillis());
    return Math.max(MIN_FULL_NANOS, TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private List<String> quorum(FailoverStep step) {
    return LeaderRotation.quorum(step, earlier.nodes());
  }

  /** Tries a quorum unless all its nodes are known to be alive. Returns whether it failed. */
  private boolean attempt(FailoverStep step, long nanos, boolean isFull)
      throws InterruptedException {
    List<String> quorum = quorum(step);
    List<String> alive =
        trials.stream().filter(it -> !it.hasFailed()).flatMap(it -> it.quorum().stream()).toList();
    if (hasGivenUp || cluster.isCancelled() || alive.containsAll(quorum)) {
      return false;
    }
    // A node that is still rejoining would make the next isolation a second failure.
    hasGivenUp = !isolations.isEmpty() && !cluster.awaitRecovery();
    if (hasGivenUp) {
      return false;
    }
    long startNanos = clock.getAsLong();
    long timeoutNanos = serving.timeScale().window(nanos, isFull ? 20 : 4);
    cluster.isolate(
        isolation -> {
          hasGivenUp = !isolation.replaceBy(step.isolation().orElseThrow(), fullNanos());
          return !hasGivenUp && write(quorum, clock.getAsLong() + timeoutNanos);
        });
    isolations.add(
        new QuorumIsolation(
            quorum, startNanos, clock.getAsLong(), isFull && !cluster.isCancelled()));
    Optional<QuorumTrial> trial = earlier.trial(isolations.getLast(), serving.requests().all());
    trial.ifPresent(trials::add);
    return trial.map(QuorumTrial::hasFailed).orElse(true);
  }

  /** Sends one key after another to each node, until one acknowledges it or the time is up. */
  private boolean write(List<String> quorum, long deadlineNanos) throws InterruptedException {
    Set<String> worked = earlier.acknowledged(quorum).keySet();
    List<NodeProbe> keys =
        Stream.concat(
                writes.stream().filter(it -> worked.contains(it.name())).limit(MAX_KEYS),
                writes.stream().filter(it -> !worked.contains(it.name())).limit(MAX_KEYS))
            .toList();
    List<String> nodes =
        quorum.stream().sorted(Comparator.comparing(it -> !it.equals(writer))).toList();
    for (int i = 0; clock.getAsLong() < deadlineNanos && !cluster.isCancelled(); i++) {
      for (String node : nodes) {
        if (serving.prober().ask(node, keys.get(i % keys.size()), RequestPurpose.QUORUM).isDone()
            && QuorumWrites.isAcknowledged(serving.requests().all().getLast(), quorum)) {
          return true;
        }
      }
      serving.prober().close(); // The next write must not fail because of a broken connection.
      clock.waitUntil(clock.getAsLong() + RETRY_NANOS);
    }
    return false;
  }
}
