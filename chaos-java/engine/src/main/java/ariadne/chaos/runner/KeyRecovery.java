package ariadne.chaos.runner;

import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.cluster.RecoveryWatch;
import ariadne.chaos.cluster.Supervisor;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.service.NodeDuties;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.verdict.ClusterHealth;
import ariadne.chaos.workload.NodeTurns;
import ariadne.checker.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks after the final reads that each key is available for each kind of operation. The probes of
 * the nodes use a single key, which says nothing about other shards.
 */
final class KeyRecovery {
  /** For one update of each kind on each key. */
  private static final long BUDGET_NANOS = 5_000_000_000L;

  /** The same updates then go to the other nodes that owe them, for this long. */
  private static final long OTHER_NODES_NANOS = 1_000_000_000L;

  /** A slow store gets this many probes beyond the budget, unless they take this long. */
  private static final int MIN_PROBES = 10;

  private static final long MAX_NANOS = 20_000_000_000L;

  private final RunningRound round;
  private final Supervisor supervisor;
  private final RecoveryWatch watch;
  private final NodeDuties duties;

  /** The nodes with clients that have recovered so far. */
  private final List<String> nodes;

  /** The name of each probe that was sent, with its node. */
  private final Set<List<String>> sent = new HashSet<>();

  private NodeTurns<String> turns;
  private long startNanos;
  private boolean hasFailed;

  KeyRecovery(RunningRound round, Supervisor supervisor, RecoveryWatch watch) {
    this.round = round;
    this.supervisor = supervisor;
    this.watch = watch;
    this.duties = watch.model().duties();
    this.nodes = new ArrayList<>(round.serving().clientNodes());
  }

  /** Waits for the keys whose final reads failed, reads them again, and then updates each key. */
  void run(Supplier<List<List<NodeProbe>>> updates) throws InterruptedException {
    if (!keepsNodes(watch.healthOfNodes())) {
      return;
    }
    round.output().status("checking that each key is still available");
    KeyProbes probes = KeyProbes.of(round);
    if (probes.hasReads()) {
      FinalKeys keys = round.finalKeys();
      Set<String> owed =
          nodes.stream()
              .flatMap(watch.answers()::failed)
              .filter(
                  it -> !it.key().isEmpty() && duties.isOfEachNode(it.asked(), it.kind(), it.key()))
              .map(RecordedRequest::key)
              .collect(Collectors.toSet());
      List<Op> unread = round.workload().finalReads(0, 0).stream().filter(keys::lacks).toList();
      begin();
      for (int i = 0; i < unread.size() && hasTime(BUDGET_NANOS); i++) {
        sendToAny(probes.read(unread.get(i)));
      }
      if (!hasRecovered()) {
        return;
      } else if (!unread.isEmpty() || !owed.isEmpty()) {
        // The probes show only that a node answers. The checker must see what it answers.
        Predicate<Op> isOwed = read -> owed.contains(RequestLog.keyName(RequestLog.key(read)));
        round.reads().repeat(nodes, isOwed.or(keys::lacks));
      }
    }
    update(updates.get());
    var _ = hasRecovered();
  }

  private boolean hasRecovered() throws InterruptedException {
    if (watch.health().failures().stream().noneMatch(it -> nodes.contains(it.node()))) {
      return true;
    }
    round.output().status("waiting for the keys that are unavailable");
    return keepsNodes(supervisor.awaitKeys(watch, nodes)) && round.mayProbe();
  }

  /** A node with an excuse gets no further probes, and the others still do. */
  private boolean keepsNodes(ClusterHealth health) {
    health.failures().forEach(it -> nodes.remove(it.node()));
    turns = new NodeTurns<>(nodes);
    return health.isAcceptable() && !nodes.isEmpty();
  }

  /** Each pass sends the updates of a key to the next node. The first pass covers every key. */
  private void update(List<List<NodeProbe>> keys) throws InterruptedException {
    begin();
    for (int pass = 0; pass < nodes.size(); pass++) {
      startNanos = pass == 1 ? round.clock().getAsLong() : startNanos;
      long budgetNanos = pass == 0 ? BUDGET_NANOS : OTHER_NODES_NANOS;
      for (int i = 0; i < keys.size() && hasTime(budgetNanos); i++) {
        for (NodeProbe probe : keys.get(i)) {
          if (duties.isOwed(probe.kind())) {
            send(probe, nodes.get((i + pass) % nodes.size()), pass == 0);
          }
        }
      }
    }
  }

  /** The first time, a probe also goes to each node on which the workload last saw it fail. */
  private void send(NodeProbe probe, String inTurn, boolean isFirst) throws InterruptedException {
    boolean isAnswered = false;
    for (String node : nodes) {
      boolean isDue =
          node.equals(inTurn)
              || (isFirst && watch.model().runs().endsInFailure(node, probe.kind(), probe.key()));
      if (isDue
          && duties.isOfEachNode(node, probe.kind(), probe.key())
          && !sent.contains(List.of(node, probe.name()))) {
        boolean passes = passes(node, probe);
        hasFailed |= !passes;
        isAnswered |= passes;
      }
    }
    if (isFirst && !isAnswered && !duties.isOfEachNode(inTurn, probe.kind(), probe.key())) {
      sendToAny(probe);
    }
  }

  private void sendToAny(NodeProbe probe) throws InterruptedException {
    hasFailed |= !turns.onAnyNode(node -> passes(node, probe));
  }

  private boolean passes(String node, NodeProbe probe) throws InterruptedException {
    sent.add(List.of(node, probe.name()));
    return round.serving().prober().ask(node, probe, RequestPurpose.RECOVERY).isAnswered();
  }

  private void begin() {
    startNanos = round.clock().getAsLong();
    sent.clear();
    hasFailed = false;
  }

  private boolean hasTime(long budgetNanos) {
    long latencyNanos = round.serving().timeScale().latencyNanos();
    long minProbes =
        hasFailed ? 0 : Math.clamp(MAX_NANOS / Math.max(1, latencyNanos), 1, MIN_PROBES);
    return sent.size() < minProbes || round.clock().getAsLong() - startNanos < budgetNanos;
  }
}
