package ariadne.chaos.runner;

import ariadne.chaos.analysis.LostWrites;
import ariadne.chaos.analysis.RequestLog;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.cluster.RecoveryWatch;
import ariadne.chaos.evidence.ProbeDuty;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.NodeTurns;
import ariadne.chaos.workload.ObservedClient;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.chaos.workload.TrialOperation;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import ariadne.checker.model.SequentialModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * Checks after the final reads that each key is available for each kind of operation. The probes of
 * the nodes use a single key, which says nothing about other shards. No probe enters the history.
 */
final class KeyRecovery {
  /** For one update of each kind on each key. */
  private static final long BUDGET_NANOS = 5_000_000_000L;

  /** The same updates then go to the other nodes that owe them, for this long. */
  private static final long OTHER_NODES_NANOS = 1_000_000_000L;

  /** A slow store gets this many probes beyond the budget, unless they take this long. */
  private static final int MIN_PROBES = 10;

  private static final long MAX_NANOS = 20_000_000_000L;

  /** Blocks until nodes have recovered or their time is up. Returns false if one has no excuse. */
  interface RecoveryWait {
    boolean await(List<String> nodes) throws InterruptedException;
  }

  private final FinalReads reads;
  private final RecoveryWatch watch;
  private final List<String> nodes;
  private final RecoveryWait wait;
  private final NodeTurns<String> turns;

  /** The name of each probe that was sent, with its node. */
  private final Set<List<String>> sent = new HashSet<>();

  private long startNanos;
  private boolean hasFailed;

  /**
   * @param nodes those with clients that have recovered so far
   */
  KeyRecovery(FinalReads reads, RecoveryWatch watch, List<String> nodes, RecoveryWait wait) {
    this.reads = reads;
    this.watch = watch;
    this.nodes = new ArrayList<>(nodes);
    this.wait = wait;
    this.turns = new NodeTurns<>(nodes);
  }

  /** Waits for the keys whose final reads failed, reads them again, and then updates each key. */
  void run(long workedNanos, long finalReadsNanos) throws InterruptedException {
    reads.output().status("checking that each key is still available");
    if (reads.areRepeatable() || reads.workload().model() == SequentialModel.COUNTER) {
      List<Op> ops = reads.recorder().ops();
      FinalKeys keys = new FinalKeys(ops, workedNanos, finalReadsNanos);
      List<Op> finalReads = reads.workload().finalReads(0, 0);
      finalReads.forEach(read -> watch.offer(probe(read)));
      List<RecordedRequest> history = RequestLog.of(ops, reads.clientNodes());
      watch.countFinalReads(history);
      Set<String> owed = owedKeys(history);
      List<Op> unread = finalReads.stream().filter(keys::lacks).toList();
      begin();
      for (int i = 0; i < unread.size() && hasTime(BUDGET_NANOS); i++) {
        sendToAny(probe(unread.get(i)));
      }
      if (!hasRecovered()) {
        return;
      } else if (!unread.isEmpty() || !owed.isEmpty()) {
        // The probes show only that a node answers. The checker must see what it answers.
        reads.repeat(
            nodes,
            read -> keys.lacks(read) || owed.contains(RequestLog.keyName(RequestLog.key(read))));
      }
    }
    update(updates(workedNanos, finalReadsNanos));
    var unused = hasRecovered();
  }

  /** The keys whose final read failed on a node that must serve them. */
  private Set<String> owedKeys(List<RecordedRequest> history) {
    return history.stream()
        .filter(
            it ->
                it.purpose() == RequestPurpose.FINAL_READ
                    && !it.isAnswered()
                    && nodes.contains(it.asked()))
        .filter(it -> watch.duties().duty(it.asked(), it.kind(), it.key()).isOfEachNode())
        .map(RecordedRequest::key)
        .collect(Collectors.toSet());
  }

  /** A node with an excuse gets no further probes, and the others still do. */
  private boolean hasRecovered() throws InterruptedException {
    if (watch.health().shortfalls().stream().noneMatch(it -> nodes.contains(it.node()))) {
      return true;
    } else if (!wait.await(List.copyOf(nodes))) {
      return false;
    }
    watch.health().shortfalls().forEach(it -> nodes.remove(it.node()));
    return !nodes.isEmpty();
  }

  private NodeProbe probe(Op read) {
    return probe(
        RequestLog.kind(read),
        RequestLog.key(read),
        client -> {
          AtomicReference<ReplyOutcome> outcome = new AtomicReference<>();
          Op done =
              reads
                  .workload()
                  .execute(
                      read,
                      new ObservedClient(client, it -> outcome.set(it.outcome())),
                      reads.clock());
          // The node did answer, and the repeated final read records what the client dropped.
          return done.type() == OpType.OK || outcome.get() == ReplyOutcome.DROPPED
              ? new Database.Reply(ReplyStatus.OK, null, "")
              : Database.Reply.unanswered(
                  ReplyStatus.FAILED, Objects.toString(done.error(), ""), outcome.get());
        });
  }

  private NodeProbe probe(String kind, Object key, TrialOperation.TrialRequest request) {
    return new NodeProbe(
        kind,
        RequestLog.keyName(key),
        (node, client) -> request.send(RoundDatabase.of(client.get(), reads.round())));
  }

  /** The updates of each key. Lost and disputed keys get none, so that their evidence stays. */
  List<List<NodeProbe>> updates(long workedNanos, long finalReadsNanos) {
    List<Op> ops = reads.recorder().ops();
    Set<Object> lost = new HashSet<>(LostWrites.of(ops, finalReadsNanos).keys());
    return new FinalKeys(ops, workedNanos, finalReadsNanos)
        .undisputed(reads.areRepeatable())
        .filter(key -> !lost.contains(key))
        .limit(reads.serving().cluster().maxUpdatedKeys())
        .map(
            key ->
                reads.workload().updateProbes(key).stream()
                    .map(it -> probe(it.function(), key, it.request()))
                    .filter(it -> nodes.stream().anyMatch(node -> duty(node, it).wasServed()))
                    .toList())
        .toList();
  }

  /** Each pass sends the updates of a key to the next node. The first pass covers every key. */
  private void update(List<List<NodeProbe>> keys) throws InterruptedException {
    keys.forEach(probes -> probes.forEach(watch::offer));
    begin();
    for (int pass = 0; pass < nodes.size(); pass++) {
      startNanos = pass == 1 ? reads.clock().getAsLong() : startNanos;
      for (int i = 0;
          i < keys.size() && hasTime(pass == 0 ? BUDGET_NANOS : OTHER_NODES_NANOS);
          i++) {
        for (NodeProbe probe : keys.get(i)) {
          send(probe, nodes.get((i + pass) % nodes.size()), pass == 0);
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
              || (isFirst && watch.duties().endedInFailure(node, probe.kind(), probe.key()));
      if (isDue
          && duty(node, probe).isOfEachNode()
          && !sent.contains(List.of(node, probe.name()))) {
        boolean passes = passes(node, probe);
        hasFailed |= !passes;
        isAnswered |= passes;
      }
    }
    if (isFirst && !isAnswered && !duty(inTurn, probe).isOfEachNode()) {
      sendToAny(probe);
    }
  }

  private void sendToAny(NodeProbe probe) throws InterruptedException {
    hasFailed |= !turns.onAnyNode(node -> passes(node, probe));
  }

  private boolean passes(String node, NodeProbe probe) throws InterruptedException {
    sent.add(List.of(node, probe.name()));
    return reads.serving().prober().passes(node, probe);
  }

  private ProbeDuty duty(String node, NodeProbe probe) {
    return watch.duties().duty(node, probe.kind(), probe.key());
  }

  private void begin() {
    startNanos = reads.clock().getAsLong();
    sent.clear();
    hasFailed = false;
  }

  private boolean hasTime(long budgetNanos) {
    long latencyNanos = reads.serving().timeScale().latencyNanos();
    long minProbes =
        hasFailed ? 0 : Math.clamp(MAX_NANOS / Math.max(1, latencyNanos), 1, MIN_PROBES);
    return sent.size() < minProbes || reads.clock().getAsLong() - startNanos < budgetNanos;
  }
}
