package ariadne.chaos.cluster;

import ariadne.chaos.evidence.DivergenceAlarm;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.plan.SlowPlan;
import ariadne.chaos.plan.StoreCapacity;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.report.MessageDrawing;
import ariadne.chaos.report.NodeState;
import ariadne.chaos.service.TimeScale;
import ariadne.chaos.workload.AnswerRules;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.TrialOperation;
import ariadne.checker.checks.NodeChain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The database under test while its nodes run. Every database has clients. What only some can tell,
 * such as who leads, others leave empty.
 */
public interface ClusterUnderTest extends AutoCloseable {
  /** Connects to the nodes of a lab, which may not run yet. */
  @FunctionalInterface
  interface Connector {
    /**
     * @param eventListener gets a line for each event that users should see
     */
    ClusterUnderTest connect(Lab lab, TestSpec plan, ClusterListener eventListener)
        throws IOException;
  }

  /**
   * Runs the experiments that need a node which does not listen. Call it before the nodes start.
   */
  default void calibrateFailures() throws InterruptedException {}

  /** The answers that the clients had to interpret so far. */
  default AnswerRules answers() {
    return AnswerRules.NONE;
  }

  /** Creates the client of a process. */
  Database open(long process);

  /** Waits until the database serves requests, or as far as that is known without one. */
  void awaitServing(long timeoutMillis) throws InterruptedException;

  /** Whether the database has an operation. Waits until it serves that. */
  default boolean has(TrialOperation operation) {
    return OwnTarget.OPERATIONS.contains(operation.function());
  }

  /** The last step before the first round: it may start the clients, and wait for a leader. */
  default void prepareClients() throws InterruptedException {}

  /**
   * What each node is asked, to see whether it has recovered. None of it disturbs the workload.
   *
   * @param served what {@link #has} was asked for and the database has
   */
  default List<NodeProbe> probes(List<TrialOperation> served) {
    return NodeProbe.writeAndRead(served.stream().filter(TrialOperation::isForEachNode).toList());
  }

  /** How many keys of the workload get updates in the end. One is enough without shards. */
  default int maxUpdatedKeys() {
    return 1;
  }

  /** A check that says when to begin probing this node. The node must pass it before the faults. */
  default Optional<NodeProbe> readiness(String node) {
    return Optional.empty();
  }

  /** Measures the latency of these probes, alone and under load. Blocks. */
  default StoreCapacity measure(List<NodeProbe> probes) throws InterruptedException {
    return StoreCapacity.unlimited(0);
  }

  /** Adapts the timeout and the number of clients to the measurement. Empty if it can't. */
  default Optional<TimeScale> adaptTo(SlowPlan plan) {
    return Optional.empty();
  }

  /** Whether every node is known to answer everything. Otherwise the lab calibrates them. */
  default boolean isUniform() {
    return true;
  }

  /** Starts to observe the nodes, on the clock of the test. */
  default void observe(LongSupplier clockNanos) throws IOException {}

  /** Another round is about to begin, and its clock has not started yet. May block. */
  default void prepareRound() throws InterruptedException {}

  /** Forgets what was observed in the rounds before this one. The clock has begun anew. */
  default void beginRound() throws InterruptedException {}

  /** The nodes that lead or believe so, the newest leader first. */
  default List<String> leaders() {
    return List.of();
  }

  /** As {@link #leaders}, but asks now, and so needs no {@link #observe}. */
  default List<String> askLeaders() throws InterruptedException {
    return List.of();
  }

  /** A leader that was not returned before. */
  default Optional<String> newLeader() {
    return Optional.empty();
  }

  /** Present if a node has reported that the replicas diverged. Does not block. */
  default Optional<DivergenceAlarm> alarm() {
    return Optional.empty();
  }

  /** What the nodes told of themselves during the test. */
  default List<NodeState> samples() {
    return List.of();
  }

  /**
   * After the last fault: waits until all nodes have the same data, if they can tell. A cancelled
   * wait returns no states.
   */
  default List<NodeState> awaitSameState(BooleanSupplier isCancelled) throws InterruptedException {
    return List.of();
  }

  /**
   * Runs a program with the variables of a node. Returns its exit code, or -1 after the timeout.
   */
  default int run(String command, String node, Path output, long seconds)
      throws InterruptedException {
    throw new IllegalStateException("this database has no programs");
  }

  /** Starts to replace a node that lost its disk. Does not wait. */
  default void replace(String node) {
    throw new IllegalStateException("this database can't replace " + node);
  }

  /** Tries once to remove a member. Blocks, and returns whether it is no member now. */
  default boolean remove(String node) throws InterruptedException {
    throw new IllegalStateException("this database can't remove " + node);
  }

  /**
   * Starts a removed member with an empty disk, and blocks until it has joined.
   *
   * @throws ariadne.chaos.lab.LabException if it does not
   */
  default void add(String node) throws InterruptedException {
    throw new IllegalStateException("this database can't add " + node);
  }

  /** Asks a member to take over the leadership. Blocks, and returns whether it campaigns. */
  default boolean nominate(String node) {
    throw new IllegalStateException("this database can't nominate " + node);
  }

  /** Waits until all replacements are complete, or abandons them once the wait is cancelled. */
  default void finishReplacements(BooleanSupplier isCancelled) {}

  /** The logs of the nodes, if they are chains that the checker can read. */
  default List<NodeChain> chains() {
    return List.of();
  }

  /** What the lab has carried, if it does that itself. */
  default CarriedMessages messages() {
    return (operations, values) -> MessageDrawing.NONE;
  }

  @Override
  void close();
}
