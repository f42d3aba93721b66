package ariadne.chaos.runner;

import ariadne.chaos.analysis.ReplicaChecks.CopyState;
import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.Workload;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Compares a node's own copy with the answers of the cluster, after the last update.
 *
 * <p>Lag alone proves nothing. So a difference counts only on a node that shows a marker which was
 * written after all other updates, and only if it then lasts for the whole timeout.
 */
final class CopyComparison implements AutoCloseable {
  private static final String MARKER_KEY = "lab-marker";
  private static final String MARKER = "1";
  private static final long RETRY_NANOS = 200_000_000;

  /**
   * The result for one node, with the reads that are not known to agree.
   *
   * @param askedNode through which the cluster answered last
   */
  record CopyDifference(String node, CopyState state, List<Op> reads, String askedNode) {}

  private final Workload workload;
  private final List<Supplier<Database>> connectors;
  private final Map<Integer, Database> clients = new HashMap<>();
  private final TestClock clock;
  private final long timeoutNanos;
  private final BooleanSupplier isCancelled;

  /** The last answer of the cluster for each key. */
  private final Map<Object, Op> expected = new HashMap<>();

  /** The nodes whose copy has the right elements in an order that the test does not check. */
  private final Set<String> reordered = new TreeSet<>();

  /** The indexes of the clients that ask the cluster. */
  private final NodeTurns<Integer> turns;

  /**
   * @param connectors open a client with a local view, one for each node. Most are never called
   */
  CopyComparison(
      Workload workload,
      List<Supplier<Database>> connectors,
      TestClock clock,
      long timeoutNanos,
      BooleanSupplier isCancelled) {
    this.workload = workload;
    this.connectors = connectors;
    this.turns = new NodeTurns<>(IntStream.range(0, connectors.size()).boxed().toList());
    this.clock = clock;
    this.timeoutNanos = timeoutNanos;
    this.isCancelled = isCancelled;
  }

  /** Compares the copy behind the client with this index. */
  CopyDifference run(int index) throws InterruptedException {
    var _ = retry(this::writeMarker); // Without the marker, no node can diverge.
    return compare(client(index).localView().orElseThrow());
  }

  private Database client(int index) {
    return clients.computeIfAbsent(index, it -> connectors.get(it).get());
  }

  @Override
  public void close() {
    clients.values().forEach(Database::close);
  }

  private boolean writeMarker() throws InterruptedException {
    return askCluster(client -> client.put(MARKER_KEY, MARKER).status() == Database.ReplyStatus.OK);
  }

  private CopyDifference compare(Database local) throws InterruptedException {
    List<Op> open = new ArrayList<>(workload.finalReads(0, clock.getAsLong()));
    CopyState state = CopyState.UNCHECKED;
    if (retry(() -> showsMarker(local)) && retry(() -> removeEqual(local, open))) {
      if (retry(() -> removeEqual(local, open) && open.isEmpty())) {
        state = CopyState.EQUAL;
      } else if (removeEqual(local, open) && showsMarker(local)) {
        state = open.isEmpty() ? CopyState.EQUAL : CopyState.DIVERGED;
      }
    }
    if (state == CopyState.EQUAL && reordered.contains(local.node())) {
      state = CopyState.REORDERED;
    }
    return new CopyDifference(local.node(), state, open, client(turns.current()).node());
  }

  private static boolean showsMarker(Database local) throws InterruptedException {
    return MARKER.equals(local.get(MARKER_KEY).value()) && isOwnAnswer(local);
  }

  /** A redirected read shows the copy of another node. */
  private static boolean isOwnAnswer(Database local) {
    return local.responder() == null || local.responder().equals(local.node());
  }

  /** Removes the reads on which the node agrees with the cluster. Returns false if a read fails. */
  private boolean removeEqual(Database local, List<Op> open) throws InterruptedException {
    for (Iterator<Op> reads = open.iterator(); reads.hasNext(); ) {
      Op read = reads.next();
      Op own = workload.execute(read, local, clock);
      if (own.type() != OpType.OK || !isOwnAnswer(local) || isCancelled.getAsBoolean()) {
        return false;
      }
      // An indeterminate update may have taken effect since the cluster's last answer.
      if (!isExpected(own) && !readFromCluster(read)) {
        return false;
      }
      if (isExpected(own)) {
        reads.remove();
        if (own.value() instanceof Set<?> elements
            && workload.model() == SequentialModel.REGISTERS_AND_SETS
            && !List.copyOf(elements)
                .equals(List.copyOf((Set<?>) expected.get(read.key()).value()))) {
          reordered.add(local.node());
        }
      }
    }
    return true;
  }

  private boolean readFromCluster(Op read) throws InterruptedException {
    return askCluster(client -> {
      Op answer = workload.execute(read, client, clock);
      if (answer.type() == OpType.OK) {
        expected.put(read.key(), answer);
      }
      return answer.type() == OpType.OK;
    });
  }

  private boolean askCluster(NodeTurns.NodeAttempt<Database> request) throws InterruptedException {
    return turns.untilAnswered(
        index -> request.isAnsweredBy(client(index)),
        failures -> failures < turns.size() && !isCancelled.getAsBoolean());
  }

  private boolean isExpected(Op read) {
    return expected.containsKey(read.key())
        && Objects.equals(expected.get(read.key()).value(), read.value());
  }

  private interface RetriedCheck {
    boolean holds() throws InterruptedException;
  }

  private boolean retry(RetriedCheck check) throws InterruptedException {
    long deadlineNanos = clock.getAsLong() + timeoutNanos;
    while (!check.holds()) {
      if (clock.getAsLong() >= deadlineNanos || isCancelled.getAsBoolean()) {
        return false;
      }
      clock.waitUntil(clock.getAsLong() + RETRY_NANOS);
    }
    return true;
  }
}
