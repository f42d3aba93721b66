package ariadne.chaos.runner;

import ariadne.chaos.cluster.ClusterUnderTest;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.lab.FaultyDisks;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.runner.RunningRound.LabStep;
import ariadne.chaos.targets.TargetNodes;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.NodeTurns;
import ariadne.faults.kinds.Fault;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.LifecycleFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Does what an operator does to a running cluster. Every method blocks, for a bounded time, and
 * throws {@link LabException} if it leaves the cluster in a state that can't be judged. A method
 * that returns a string returns why it had no effect, or an empty string.
 */
final class NodeOperator {
  private static final int SHUTDOWN_SECONDS = 15;

  /** A store may refuse a change of members for some seconds after a fault. */
  private static final int LEAVE_SECONDS = 8;

  private static final int PROGRAM_SECONDS = 30;
  private static final int OUTAGE_SECONDS = 10;
  private static final int LAG_SECONDS = 60;
  private static final int LAG_CLIENTS = 8;
  private static final int MAX_ELECTIONS = 5;
  private static final int POLL_MILLIS = 100;
  private static final int MAINTENANCE_PAUSE_MILLIS = 700;

  private final TestSpec plan;
  private final TargetFolder folder;
  private final Lab lab;
  private final ServingCluster serving;
  private final Consumer<String> eventListener;
  private final Set<String> upgraded = ConcurrentHashMap.newKeySet();
  private final AtomicInteger replacements = new AtomicInteger();
  private volatile boolean ignoresSigterm;

  private interface AwaitedState {
    boolean isReached() throws InterruptedException;
  }

  NodeOperator(TestSpec plan, Lab lab, ServingCluster serving, Consumer<String> eventListener) {
    this.plan = plan;
    this.folder = plan.target().folder();
    this.lab = lab;
    this.serving = serving;
    this.eventListener = eventListener;
  }

  /** Waits for nodes that got SIGTERM, and kills those that take too long. */
  String awaitExit(List<String> nodes) throws InterruptedException {
    return awaitExit(nodes, ignoresSigterm ? 1 : SHUTDOWN_SECONDS);
  }

  private String awaitExit(List<String> nodes, int seconds) throws InterruptedException {
    ignoresSigterm |= !await(seconds, () -> nodes.stream().noneMatch(lab::isRunning));
    for (String node : nodes) {
      if (lab.isRunning(node)) {
        eventListener.accept(node + " still runs " + seconds + " s after SIGTERM; killing it");
      }
      lab.kill(node); // Also what its main process has left behind.
    }
    return "";
  }

  /** Writes through the other nodes, to keys that no workload uses. */
  String writeAround(List<String> lagging) throws InterruptedException {
    List<String> others =
        others(lagging).stream().filter(it -> lab.roles().of(it).hasClients()).toList();
    if (others.isEmpty() || !serving.acceptsWrites()) {
      return "";
    }
    AtomicInteger left = new AtomicInteger(folder.lagWrites());
    List<Callable<Boolean>> writers =
        IntStream.range(0, LAG_CLIENTS)
            .<Callable<Boolean>>mapToObj(
                i -> () -> write(others.get(i % others.size()), "lab-lag" + i, left))
            .toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.invokeAll(writers, LAG_SECONDS, TimeUnit.SECONDS);
    }
    if (left.get() > 0) {
      eventListener.accept(
          "lag: only %d of %d extra writes succeeded"
              .formatted(folder.lagWrites() - left.get(), folder.lagWrites()));
    }
    return "";
  }

  /** Gives up when the node accepts no write for as long as an election may take. */
  private boolean write(String node, String key, AtomicInteger left) throws InterruptedException {
    try (Database client = serving.client(RequestPurpose.BACKLOG, node)) {
      for (int i = 0; left.get() > 0; i++) {
        // MySQL and others do not replicate a write that changes nothing.
        String value = Integer.toString(1 + i % 2).repeat(folder.lagBytes());
        if (!await(
            electionSeconds(),
            () -> left.get() <= 0 || client.put(key, value).status() == ReplyStatus.OK)) {
          break;
        }
        left.decrementAndGet();
      }
    }
    return left.get() <= 0;
  }

  /** Runs a task once, and again until the latch opens. A database may refuse it. */
  String maintain(String task, List<String> nodes, CountDownLatch due) throws InterruptedException {
    boolean hasRun = false;
    do {
      for (String node : nodes) {
        // A task during which the node dies has had an effect, whatever its exit code.
        hasRun |= lab.isRunning(node) && (run("maintain", task, node) || !lab.isRunning(node));
      }
    } while (!due.await(MAINTENANCE_PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    return hasRun ? "" : "the node was down or refused it; see its maintain.log";
  }

  /** Forces elections until one of the nodes wins. */
  String elect(List<String> nodes) throws InterruptedException {
    ClusterUnderTest cluster = serving.cluster();
    List<String> rivals = lab.roles().of(nodes.getFirst()).nodes();
    for (int elections = 0; ; elections++) {
      boolean isHealthy = awaitHealthy(2 * electionSeconds());
      List<String> leaders = cluster.askLeaders().stream().filter(rivals::contains).toList();
      if (leaders.isEmpty() && elections == 0 && lab.roles().areNamed()) {
        return "no node of its role leads";
      } else if (leaders.stream().anyMatch(nodes::contains)) {
        return elections == 0 ? "it already leads" : "";
      } else if (!isHealthy && elections == 0) {
        return "not all nodes are available";
      } else if (!isHealthy || elections == MAX_ELECTIONS) {
        eventListener.accept(
            String.join(", ", nodes) + " does not lead after " + elections + " tries");
        return "";
      }
      Fault isolation = new LifecycleFault(FaultKind.LAG, "", leaders, "");
      try {
        isolation.start(lab);
        await(
            electionSeconds(),
            () ->
                !leaders.containsAll(cluster.leaders().stream().filter(rivals::contains).toList()));
      } finally {
        isolation.end(lab);
      }
    }
  }

  /** Restarts one node at a time, each only when all are available. */
  String upgrade(List<String> nodes) throws IOException, InterruptedException {
    String idleBecause = "already upgraded";
    for (String node : nodes.stream().filter(it -> !upgraded.contains(it)).toList()) {
      if (!awaitHealthy(plan.startSeconds())) {
        return idleBecause.isEmpty() ? "" : "not all nodes are available";
      }
      lab.terminate(node);
      idleBecause = awaitExit(List.of(node), SHUTDOWN_SECONDS);
      lab.upgrade(node, new TargetNodes(plan.target().upgraded().orElseThrow()).program());
      lab.start(node);
      upgraded.add(node);
      eventListener.accept(node + " starts the second version");
    }
    return idleBecause;
  }

  /** Replaces one member at a time by an empty node, each only when all are available. */
  String replace(List<String> nodes) throws InterruptedException {
    String idleBecause = "not all nodes are available";
    for (String node : nodes) {
      if (!awaitHealthy(plan.startSeconds())) {
        break;
      }
      lab.kill(node);
      for (String program : List.of("leave", "join")) {
        if (!folder.declaredProgram(program).isEmpty() && !runUntilDone(program, node)) {
          throw new LabException(
              program + " " + node + " keeps failing; see " + log(program, peers(node).getFirst()));
        }
      }
      lab.replace(node, replacements.incrementAndGet());
      onJoined(node);
      idleBecause = "";
    }
    return idleBecause;
  }

  /**
   * Removes running members, and lets them join again with empty disks. A removal that the store
   * refuses is tried again once the member is stopped, because it may have happened all the same.
   *
   * @param end waits until they are to join
   * @param onWhole runs if all nodes are known to be members again
   */
  String removeUntil(List<String> nodes, LabStep end, Runnable onWhole)
      throws InterruptedException {
    List<String> removed = new ArrayList<>();
    for (String node : nodes) {
      lab.expectExit(node);
      if (leave(node)) {
        removed.add(node);
        eventListener.accept(node + " is no longer a member");
      }
    }
    end.run();
    List<String> joined = new ArrayList<>();
    for (String node : nodes) {
      lab.kill(node);
      if ((removed.contains(node) || leave(node)) && join(node)) {
        joined.add(node);
        onJoined(node);
      } else {
        lab.start(node);
      }
    }
    if (joined.equals(nodes)) {
      onWhole.run();
    }
    if (awaitHealthy(plan.startSeconds()) && removed.isEmpty()) {
      onWhole.run();
    }
    return removed.isEmpty()
        ? "the store refused to remove a running member"
        : joined.containsAll(removed) ? "" : "the store refused to add the member again";
  }

  private boolean leave(String node) throws InterruptedException {
    return await(
        LEAVE_SECONDS,
        () -> plan.isOwnDatabase() ? serving.cluster().remove(node) : runOnAPeer("leave", node));
  }

  private boolean join(String node) throws InterruptedException {
    if (plan.isOwnDatabase()) {
      serving.cluster().add(node);
    } else if (runUntilDone("join", node)) {
      lab.replace(node, replacements.incrementAndGet());
    } else {
      return false;
    }
    return true;
  }

  private void onJoined(String node) {
    if (lab instanceof FaultyDisks disks) {
      disks.syncDisks(true); // Else a power cut would bring the old directory back.
    }
    eventListener.accept(node + " joins with an empty disk");
  }

  private boolean runUntilDone(String program, String node) throws InterruptedException {
    return await(plan.startSeconds(), () -> runOnAPeer(program, node));
  }

  /** Asks each node once to hand its leadership to the next node that runs. */
  String transfer(List<String> nodes) throws InterruptedException {
    boolean isDone = false;
    for (String node : nodes) {
      List<String> ring = new ArrayList<>(lab.roles().of(node).nodes());
      Collections.rotate(ring, -ring.indexOf(node));
      for (String next : ring.stream().skip(1).filter(lab::isRunning).limit(1).toList()) {
        isDone |=
            plan.isOwnDatabase() ? serving.cluster().nominate(next) : run("transfer", next, node);
      }
    }
    return isDone ? "" : "the store refused it";
  }

  /** Runs {@code recover}, if it is declared and no node becomes available by itself. */
  void recoverFromOutage(BooleanSupplier isCancelled) throws InterruptedException {
    if (folder.declaredProgram("recover").isEmpty()
        || await(
            OUTAGE_SECONDS,
            () -> !serving.unavailableNodes().containsAll(lab.roles().clientNodes()))) {
      return;
    }
    eventListener.accept("no node is available; running recover");
    String first = lab.roles().clientNodes().getFirst();
    if (!await(
        plan.startSeconds(), () -> isCancelled.getAsBoolean() || run("recover", "", first))) {
      eventListener.accept("recover keeps failing; see " + log("recover", first));
    }
  }

  /** A target's faults are meant to outlast a failover. */
  private long electionSeconds() {
    return plan.program().timing().activeMaxMillis() / 1000 + 2;
  }

  boolean awaitHealthy(long seconds) throws InterruptedException {
    return await(seconds, () -> !allRun() || serving.unavailableNodes().isEmpty()) && allRun();
  }

  private boolean allRun() {
    return lab.nodes().stream().allMatch(lab::isRunning);
  }

  private List<String> others(List<String> nodes) {
    return lab.nodes().stream().filter(node -> !nodes.contains(node)).toList();
  }

  /** The other nodes, beginning with those of the same role. */
  private List<String> peers(String node) {
    List<String> role = lab.roles().of(node).nodes();
    return others(List.of(node)).stream()
        .sorted(Comparator.comparing(it -> !role.contains(it)))
        .toList();
  }

  private boolean runOnAPeer(String program, String node) throws InterruptedException {
    return new NodeTurns<>(peers(node)).onAnyNode(peer -> run(program, node, peer));
  }

  private boolean run(String program, String argument, String node) throws InterruptedException {
    String command = folder.program(program) + " " + argument;
    return serving.cluster().run(command, node, log(program, node), PROGRAM_SECONDS) == 0;
  }

  private Path log(String program, String node) {
    return lab.logFile(node).resolveSibling(program + ".log");
  }

  private static boolean await(long seconds, AwaitedState state) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!state.isReached()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }
}
