package ariadne.chaos.runner;

import ariadne.chaos.cluster.AnyCluster;
import ariadne.chaos.cluster.NodeProbe;
import ariadne.chaos.cluster.NodeProber;
import ariadne.chaos.cluster.ServingCluster;
import ariadne.chaos.cluster.TestClock;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.service.RequestLog;
import ariadne.chaos.service.Thresholds;
import ariadne.chaos.workload.Database;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.ObservedClient;
import ariadne.chaos.workload.RoundDatabase;
import ariadne.chaos.workload.TrialOperation;
import ariadne.chaos.workload.Workload;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import ariadne.checker.model.SequentialModel;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes a probe of each kind of operation on a workload's keys. No probe enters the history.
 *
 * @param namespace gives the keys their names in the database
 */
record KeyProbes(Workload workload, UnaryOperator<Database> namespace, TestClock clock) {
  /** After this time, calibration begins no further key. */
  private static final long CALIBRATION_NANOS = 2_000_000_000L;

  static KeyProbes of(RunningRound round) {
    return new KeyProbes(
        round.workload(), it -> RoundDatabase.of(it, round.number()), round.clock());
  }

  /**
   * Sends each kind of operation to each node, on keys that no workload uses. That would take too
   * long if the database is slow, or if some node lets requests time out.
   */
  static void calibrate(RunningRound round, String workload) throws InterruptedException {
    ServingCluster serving = round.serving();
    List<String> nodes = serving.clientNodes();
    List<RecordedRequest> known =
        nodes.stream().flatMap(serving.duties().calibration()::of).toList();
    if (!(round.cluster() instanceof AnyCluster)
        || serving.timeScale().isSlow()
        || !known.stream().map(RecordedRequest::asked).toList().containsAll(nodes)
        || known.stream().anyMatch(it -> it.outcome() == ReplyOutcome.NO_ANSWER)) {
      return;
    }
    Set<String> done =
        known.stream()
            .filter(it -> !it.key().isEmpty())
            .map(RecordedRequest::kind)
            .collect(Collectors.toSet());
    // The round's own workload must not learn of these operations.
    Workload scratch =
        round.plan().withWorkload(workload).newWorkload(serving.operations()::contains);
    TestClock clock = round.clock();
    long endNanos = clock.getAsLong() + CALIBRATION_NANOS;
    try (NodeProber prober = serving.prober()) {
      for (int i = 0; i < Thresholds.CALIBRATION_KEYS && clock.getAsLong() < endNanos; i++) {
        String prefix = "lab-" + i + "-";
        KeyProbes probes = new KeyProbes(scratch, it -> RoundDatabase.prefixed(it, prefix), clock);
        for (NodeProbe probe : probes.oneOfEachKind()) {
          NodeProbe named = new NodeProbe(probe.kind(), prefix + probe.key(), probe.request());
          for (String node : done.contains(probe.kind()) ? List.<String>of() : nodes) {
            if (prober.calibrate(node, named).outcome() == ReplyOutcome.NO_ANSWER) {
              return;
            }
          }
        }
      }
    }
  }

  /** The updates of a key come before its read. */
  private Collection<NodeProbe> oneOfEachKind() {
    Map<String, NodeProbe> byKind = new LinkedHashMap<>();
    for (Op read : workload.finalReads(0, 0)) {
      List<NodeProbe> updates = updates(RequestLog.key(read));
      updates.forEach(it -> byKind.putIfAbsent(it.kind(), it));
      if (!updates.isEmpty() && hasReads()) {
        byKind.putIfAbsent(RequestLog.kind(read), read(read));
      }
    }
    return byKind.values();
  }

  /** Whether the final reads can be repeated. Others consume elements, or share a position. */
  boolean hasReads() {
    return workload.model().isOrdered() || workload.model() == SequentialModel.COUNTER;
  }

  NodeProbe read(Op read) {
    return probe(
        RequestLog.kind(read),
        RequestLog.key(read),
        client -> {
          AtomicReference<ReplyOutcome> outcome = new AtomicReference<>();
          Op done =
              workload.execute(
                  read, new ObservedClient(client, it -> outcome.set(it.outcome())), clock);
          // The node did answer, and the repeated final read records what the client dropped.
          return done.type() == OpType.OK || outcome.get() == ReplyOutcome.DROPPED
              ? new Database.Reply(ReplyStatus.OK, null, "")
              : Database.Reply.unanswered(
                  ReplyStatus.FAILED, Objects.toString(done.error(), ""), outcome.get());
        });
  }

  List<NodeProbe> updates(Object key) {
    return workload.updateProbes(key).stream()
        .map(it -> probe(it.function(), key, it.request()))
        .toList();
  }

  private NodeProbe probe(String kind, Object key, TrialOperation.TrialRequest request) {
    return new NodeProbe(
        kind,
        RequestLog.keyName(key),
        (node, client) -> request.send(namespace.apply(client.get())));
  }
}
