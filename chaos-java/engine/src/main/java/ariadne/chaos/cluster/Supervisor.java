package ariadne.chaos.cluster;

import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.NodeRun;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.verdict.ClusterHealth;
import ariadne.chaos.verdict.FindingText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Restarts nodes, as a service manager would, and records whether they recover. Apart from it, only
 * the end of a fault starts a node. It draws no conclusions.
 */
public final class Supervisor {

  /** Once a node has used up its starts the verdict is clear, and the others get only this long. */
  private static final long AFTER_FAILURE_NANOS = 5_000_000_000L;

  /** A hunt restarts an idle node this early. A restart that helps is no cause there. */
  private static final long HUNT_PATIENCE_NANOS = 15_000_000_000L;

  private static final long FIRST_PAUSE_NANOS = 20_000_000;
  private static final long MAX_PAUSE_NANOS = 500_000_000;

  private final TestSpec plan;
  private final Lab lab;
  private final NodeProber prober;
  private final TestClock clock;
  private final BooleanSupplier isHopeless;
  private final Consumer<String> eventListener;

  /** For each node, how many faults had ended when it was last restarted between faults. */
  private final Map<String, Integer> restartedAfter = new HashMap<>();

  private boolean hasFinishedFaults;

  /**
   * @param isHopeless whether the nodes are known not to recover, which ends every wait for them
   */
  public Supervisor(
      TestSpec plan,
      Lab lab,
      NodeProber prober,
      TestClock clock,
      BooleanSupplier isHopeless,
      Consumer<String> eventListener) {
    this.isHopeless = isHopeless;
    this.plan = plan;
    this.lab = lab;
    this.prober = prober;
    this.clock = clock;
    this.eventListener = eventListener;
  }

  /**
   * While clients work: restarts a node that has exited, once until another fault has ended. A node
   * that must never exit stays down, since its exit has decided the test.
   */
  public void restartIfExited(String node, int endedFaults) {
    if (!plan.contract().ofNode(node).mayExit().never()
        && restartedAfter.getOrDefault(node, -1) < endedFaults
        && !lab.isRunning(node)) {
      restartedAfter.put(node, endedFaults);
      start(node);
    }
  }

  /** After the last fault: starts all nodes that are down. */
  public void startAll() {
    lab.nodes().stream().filter(node -> !lab.isRunning(node)).forEach(this::start);
  }

  private void start(String node) {
    List<NodeRun> runs = lab.runs(node);
    if (!runs.isEmpty() && runs.getLast().endedUnasked()) {
      String ending = FindingText.ending(runs.getLast());
      eventListener.accept(lab.roles().label(node) + " exited with " + ending + "; restarting it");
    }
    prober.forget(node);
    lab.start(node);
  }

  /** Waits only until the nodes listen, for a test whose nodes are not judged. */
  public void awaitListening() {
    long deadline = clock.getAsLong() + startNanos();
    for (String node : lab.nodes()) {
      try {
        lab.awaitReady(node, Math.max(0, (deadline - clock.getAsLong()) / 1_000_000));
      } catch (LabException e) {
        eventListener.accept(node + " does not listen; the history is checked without it");
      }
    }
    lab.finishFaults();
  }

  /** After a fault has ended: waits until every node does what it owes, or its time is up. */
  public ClusterHealth awaitRecovery(RecoveryWatch watch) throws InterruptedException {
    watch.restartAt(clock.getAsLong());
    return awaitKeys(watch, lab.nodes());
  }

  /** Waits in the same way for these nodes, which have failed some keys since their recovery. */
  public ClusterHealth awaitKeys(RecoveryWatch watch, List<String> nodes)
      throws InterruptedException {
    long patience =
        Math.max(HUNT_PATIENCE_NANOS, 2_000_000 * plan.program().timing().activeMaxMillis());
    await(watch, plan.restartsEarly() ? clock.getAsLong() + patience : Long.MAX_VALUE, nodes);
    watch.record(List.of(watch.endOfWait(List.of())));
    return watch.health();
  }

  /** Restarts once each node that runs and has not recovered, and then those that it may need. */
  public void restartStuckNodes(RecoveryWatch watch) throws InterruptedException {
    List<String> restarted = new ArrayList<>();
    List<RecoveryCheck> checks = new ArrayList<>();
    for (List<String> stuck = untried(watch, restarted);
        !stuck.isEmpty();
        stuck = untried(watch, restarted)) {
      eventListener.accept(
          "restarting %s%s once, to see whether that helps"
              .formatted(String.join(", ", stuck), lab.roles().remark(stuck)));
      prober.forgetAll();
      stuck.forEach(lab::kill);
      stuck.forEach(lab::start);
      restarted.addAll(stuck);
      await(watch, Long.MAX_VALUE, lab.nodes());
      checks.add(watch.endOfWait(stuck));
    }
    watch.record(checks); // If Ctrl-C prevents one of the restarts, the others prove nothing.
  }

  private static List<String> untried(RecoveryWatch watch, List<String> restarted) {
    ClusterHealth now = watch.health();
    return Stream.of(now.worthRestarting(), now.hiddenSuspects())
        .map(all -> all.stream().filter(node -> !restarted.contains(node)).toList())
        .filter(untried -> !untried.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * @param earlyNanos from when on the wait ends as soon as a restart is worth trying
   */
  private void await(RecoveryWatch watch, long earlyNanos, List<String> awaited)
      throws InterruptedException {
    Map<String, RestartBackoff> backoffs = new HashMap<>();
    long deadline = clock.getAsLong() + startNanos();
    for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(MAX_PAUSE_NANOS, 2 * pause)) {
      List<NodeCheck> nodes = watch.observe();
      if (isHopeless.getAsBoolean()) {
        return;
      } else if (retryExited(nodes, backoffs)) {
        deadline = clock.getAsLong() + startNanos();
      } else if (!finishFaults(nodes)) {
        ClusterHealth now = watch.health();
        if (!now.down().isEmpty()) {
          deadline = Math.min(deadline, clock.getAsLong() + AFTER_FAILURE_NANOS);
        }
        boolean isEarlyRestart =
            clock.getAsLong() >= earlyNanos && now.isStalled() && !now.worthRestarting().isEmpty();
        boolean isOver = isEarlyRestart || clock.getAsLong() >= deadline;
        if (isOver && prober.ignoreReadiness()) {
          continue; // A node that answers has recovered, whatever its readiness check says.
        }
        if (now.failures().stream()
            .filter(it -> it.check().running() && awaited.contains(it.node()))
            .allMatch(it -> isOver && prober.hasMeasured(it.node()))) {
          return;
        }
      }
      clock.waitUntil(clock.getAsLong() + pause);
    }
  }

  /** Starts the nodes whose restart is due. Returns whether any node that is down has a chance. */
  private boolean retryExited(List<NodeCheck> nodes, Map<String, RestartBackoff> backoffs) {
    boolean hasChance = false;
    for (NodeCheck node : nodes) {
      if (!node.running()) {
        RestartBackoff backoff =
            backoffs.computeIfAbsent(
                node.node(), name -> new RestartBackoff(clock.getAsLong(), startNanos()));
        hasChance |= !backoff.hasGivenUp();
        if (backoff.takeIfDue(clock.getAsLong())) {
          start(node.node());
        }
      }
    }
    return hasChance;
  }

  /** Ends the faults that need a node that listens. Returns whether that was done just now. */
  private boolean finishFaults(List<NodeCheck> nodes) {
    if (hasFinishedFaults || nodes.stream().anyMatch(node -> node.running() && !node.listening())) {
      return false;
    }
    hasFinishedFaults = true;
    lab.finishFaults();
    return true;
  }

  private long startNanos() {
    return TimeUnit.SECONDS.toNanos(plan.startSeconds());
  }
}
