package ariadne.chaos.runner;

import ariadne.chaos.analysis.LostWrites;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.DroppedAnswers;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.chaos.workload.TrialOperation;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks after the final reads that each key is still available through some node. The probes of
 * the nodes use a single key, which says nothing about other shards. No probe enters the history.
 */
final class KeyProbes {
  private static final long BUDGET_NANOS = 5_000_000_000L;

  /** A slow store gets this many probes beyond the budget, unless they take this long. */
  private static final int MIN_PROBES = 10;

  private static final long MAX_NANOS = 20_000_000_000L;

  /** Handles a probe that has failed on every node. */
  interface KeyRecovery {
    /** Blocks until some node passes the probe. Returns false if none did in time. */
    boolean await(NodeProbe probe) throws InterruptedException;
  }

  private final FinalReads reads;
  private final List<String> nodes;
  private final KeyRecovery recovery;
  private final Deque<NodeProbe> pending = new ArrayDeque<>();

  KeyProbes(FinalReads reads, List<String> nodes, KeyRecovery recovery) {
    this.reads = reads;
    this.nodes = new ArrayList<>(nodes);
    this.recovery = recovery;
  }

  /**
   * Waits for the keys that no node has read, repeats their final reads, and then updates each key.
   * Stops at the first key that does not recover.
   *
   * @return the number of keys that accepted an update
   */
  int run(long workedNanos, long finalReadsNanos) throws InterruptedException {
    reads.output().status("checking that each key is still available");
    if (reads.areRepeatable()) {
      FinalKeys keys = new FinalKeys(reads.recorder().ops(), workedNanos, finalReadsNanos);
      boolean hasDropped =
          reads.recorder().ops().stream().anyMatch(op -> op.isLastRead() && isDropped(op));
      reads.workload().finalReads(0, 0).stream()
          .filter(keys::lacks)
          .forEach(read -> addRead(read, hasDropped));
      if (!pending.isEmpty()) {
        if (!sendPending()) {
          return 0;
        }
        pending.clear();
        reads.repeat(nodes, keys::lacks);
      }
    }
    // Lost and disputed keys get no update, so that the nodes' files keep the evidence.
    List<Op> ops = reads.recorder().ops();
    Set<Object> lost = new HashSet<>(LostWrites.of(ops, finalReadsNanos).keys());
    new FinalKeys(ops, workedNanos, finalReadsNanos)
        .undisputed()
        .filter(key -> !lost.contains(key))
        .forEach(this::addUpdate);
    int planned = pending.size();
    return (sendPending() ? planned : planned - 1) - pending.size();
  }

  private void addUpdate(Object key) {
    reads
        .workload()
        .updateProbe(key)
        .ifPresent(update -> add(update.function() + " of key " + key, update.request()));
  }

  /**
   * Queues a read. An answer that the lab drops is no outage, but counts only after a dropped final
   * read: that one is in the history, where it prevents a pass.
   */
  private void addRead(Op read, boolean acceptsDropped) {
    add(
        "read of key "
            + FinalKeys.keysOf(read).map(String::valueOf).collect(Collectors.joining(", ")),
        client -> {
          Op done = reads.workload().execute(read, client, reads.clock());
          boolean isAnswered = done.type() == OpType.OK || (acceptsDropped && isDropped(done));
          return new Database.Reply(
              isAnswered ? ReplyStatus.OK : ReplyStatus.FAILED,
              null,
              Objects.toString(done.error(), ""));
        });
  }

  private static boolean isDropped(Op op) {
    return DroppedAnswers.isReportedBy(op.error());
  }

  private void add(String name, TrialOperation.TrialRequest request) {
    pending.add(
        new NodeProbe(
            name, (node, client) -> request.send(RoundDatabase.of(client.get(), reads.round()))));
  }

  /** Sends probes until the budget is spent. Returns false if a key did not recover. */
  private boolean sendPending() throws InterruptedException {
    long deadlineNanos = reads.clock().getAsLong() + BUDGET_NANOS;
    long latencyNanos = reads.serving().timeScale().latencyNanos();
    long minProbes = Math.clamp(MAX_NANOS / Math.max(1, latencyNanos), 1, MIN_PROBES);
    for (int sent = 0;
        !pending.isEmpty() && (sent < minProbes || reads.clock().getAsLong() < deadlineNanos);
        sent++) {
      NodeProbe probe = pending.remove();
      if (!passesOnAnyNode(probe) && !recovery.await(probe)) {
        return false;
      }
    }
    return true;
  }

  /** Begins with the node that passed the previous probe. */
  private boolean passesOnAnyNode(NodeProbe probe) throws InterruptedException {
    for (int i = 0; i < nodes.size(); i++) {
      if (reads.serving().prober().passes(nodes.getFirst(), probe)) {
        return true;
      }
      Collections.rotate(nodes, -1);
    }
    return false;
  }
}
