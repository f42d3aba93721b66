package ariadne.bench;

import ariadne.bench.load.BenchWorkload;
import ariadne.bench.load.FailoverTrial;
import ariadne.bench.load.LoadGenerator;
import ariadne.bench.load.TrialResult;
import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerClient;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerOperation;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One peer in one round: start, load all keys, run each trial, stop. */
final class BenchRound {
  private static final long READY_TIMEOUT_NANOS = 180_000_000_000L;
  private static final long SETTLE_MILLIS = 2000;
  private static final int FILL_OUTSTANDING = 512;
  private static final int KILLS = 2;

  /** Of each trial; it does not count. */
  private static final double LEAD_IN_SECONDS = 0.5;

  /** After something has grown. */
  private static final double GROWTH_LEAD_IN_SECONDS = 1;

  private final Peer peer;
  private final BenchPlan plan;
  private final Consumer<BenchSample> samples;

  /** Operations a second in the second half of each warm-up, by operation and load. */
  private final Map<String, Double> warmUpRates = new HashMap<>();

  BenchRound(Peer peer, BenchPlan plan, Consumer<BenchSample> samples) {
    this.peer = peer;
    this.plan = plan;
    this.samples = samples;
  }

  void run(ClusterSetup setup) throws Exception {
    long startedNanos = System.nanoTime();
    try (PeerCluster cluster = peer.start(setup)) {
      int leader = awaitReady(cluster, startedNanos);
      if (plan.growth() != null) {
        runGrowth(cluster, leader);
        return;
      }
      ProcessUsage idle = new ProcessUsage(cluster.processes().pids());
      if (plan.ops().contains("idle")) {
        TimeUnit.MILLISECONDS.sleep((long) (1000 * plan.seconds()));
        samples.accept(BenchSample.ofIdle(peer.name(), idle.sinceStart()));
      }
      if (!plan.loads().isEmpty()) {
        runTrials(cluster, leader);
      }
      if (plan.ops().contains("failover") && peer.hasFailover()) {
        for (int kill = 0; kill < KILLS && 2 * (kill + 1) < plan.nodes(); kill++) {
          samples.accept(
              BenchSample.ofDuration(
                  peer.name(),
                  "failover",
                  FailoverTrial.measureNanos(cluster, workload("put"), leader)));
          TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
          leader = awaitLeader(cluster, kill + 1);
        }
      }
    }
  }

  /** Waits for a leader and for one acknowledged put. Returns the leader. */
  private int awaitReady(PeerCluster cluster, long startedNanos) throws Exception {
    int leader = awaitLeader(cluster, 0);
    try (PeerClient client = cluster.client(1, leader, true)) {
      while (!putSucceeds(client)) {
        checkTimeout(startedNanos, "no put was acknowledged");
      }
    }
    if (plan.ops().contains("start")) {
      samples.accept(
          BenchSample.ofDuration(peer.name(), "start", System.nanoTime() - startedNanos));
    }
    TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
    return awaitLeader(cluster, 0);
  }

  private int awaitLeader(PeerCluster cluster, int killed) throws Exception {
    long startedNanos = System.nanoTime();
    String why = "no leader";
    while (true) {
      try {
        int leader = cluster.leader();
        if (leader >= 0) {
          return leader;
        }
      } catch (Exception e) {
        why = "no leader: " + e;
      }
      if (killed == 0) {
        cluster.processes().requireRunning();
      }
      checkTimeout(startedNanos, why);
      TimeUnit.MILLISECONDS.sleep(20);
    }
  }

  private static void checkTimeout(long startedNanos, String why) throws IOException {
    if (System.nanoTime() - startedNanos > READY_TIMEOUT_NANOS) {
      throw new IOException(why + " within " + READY_TIMEOUT_NANOS / 1_000_000_000 + " s");
    }
  }

  private static boolean putSucceeds(PeerClient client) throws Exception {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    client.put(
        new byte[16],
        new byte[16],
        new PeerClient.ResultCallback() {
          @Override
          public void ok(byte[] value) {
            done.complete(true);
          }

          @Override
          public void failed(String why) {
            done.complete(false);
          }
        });
    return done.get(READY_TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
  }

  /** Puts under the same load, while something grows. Old versions are compacted meanwhile. */
  private void runGrowth(PeerCluster cluster, int leader) throws Exception {
    Growth growth = plan.growth();
    try (PeerClient client = cluster.client(FILL_OUTSTANDING, leader, true);
        PeerOperation puts = client.operation("put-compacted", plan.keys())) {
      new LoadGenerator(puts, workload("put"))
          .runClosedLoop(Growth.OUTSTANDING, 0, plan.warmUpSeconds());
      for (int value : growth.values) {
        BenchWorkload workload =
            new BenchWorkload(
                "put", growth.keys(plan, value), growth.valueBytes(plan, value), plan.seed());
        if (growth == Growth.ROUND_TRIP) {
          cluster.setRoundTrip(value);
        } else if (growth != Growth.MINUTES) {
          try (PeerOperation fill = client.operation("fill", workload.keys())) {
            new LoadGenerator(fill, workload).preload(FILL_OUTSTANDING);
          }
        }
        ProcessUsage usage = new ProcessUsage(cluster.processes().pids());
        TrialResult result =
            new LoadGenerator(puts, workload)
                .runClosedLoop(Growth.OUTSTANDING, GROWTH_LEAD_IN_SECONDS, growth.seconds(plan));
        samples.accept(
            BenchSample.ofTrial(
                peer.name(), growth.label, value, 0, result, Double.NaN, usage.sinceStart()));
        cluster.processes().requireRunning();
      }
    }
  }

  private void runTrials(PeerCluster cluster, int leader) throws Exception {
    int maxOutstanding =
        Math.max(
            FILL_OUTSTANDING,
            plan.outstanding().isEmpty() ? 0 : Collections.max(plan.outstanding()));
    if (!plan.rates().isEmpty()) {
      maxOutstanding = Math.max(maxOutstanding, LoadGenerator.MAX_OPEN_LOOP_OUTSTANDING);
    }
    try (PeerClient client = cluster.client(maxOutstanding, leader, true)) {
      LoadGenerator puts = new LoadGenerator(client::put, workload("put"));
      puts.preload(FILL_OUTSTANDING);
      // JVMs compile for a minute or more. So that no trial comes too early, all run once before.
      for (String op : plan.loads()) {
        try (PeerOperation operation = client.operation(op, plan.keys())) {
          LoadGenerator load = new LoadGenerator(operation, workload(op));
          for (int outstanding : plan.outstanding(op)) {
            double half = plan.warmUpSeconds() / 2;
            warmUpRates.put(
                op + outstanding, load.runClosedLoop(outstanding, half, half).opsPerSecond());
          }
        }
      }
      for (String op : plan.loads()) {
        try (PeerOperation operation = client.operation(op, plan.keys())) {
          runTrials(cluster, new LoadGenerator(operation, workload(op)), op);
        }
      }
    }
  }

  private void runTrials(PeerCluster cluster, LoadGenerator load, String op) throws Exception {
    for (int outstanding : plan.outstanding(op)) {
      ProcessUsage usage = new ProcessUsage(cluster.processes().pids());
      TrialResult result = load.runClosedLoop(outstanding, LEAD_IN_SECONDS, plan.seconds());
      samples.accept(
          BenchSample.ofTrial(
              peer.name(),
              op,
              outstanding,
              0,
              result,
              warmUpRates.get(op + outstanding),
              usage.sinceStart()));
      cluster.processes().requireRunning();
    }
    for (int rate : plan.rates()) {
      ProcessUsage usage = new ProcessUsage(cluster.processes().pids());
      TrialResult result = load.runOpenLoop(rate, LEAD_IN_SECONDS, plan.seconds());
      samples.accept(
          BenchSample.ofTrial(peer.name(), op, 0, rate, result, Double.NaN, usage.sinceStart()));
      cluster.processes().requireRunning();
    }
  }

  private BenchWorkload workload(String op) {
    return new BenchWorkload(op, plan.keys(), plan.valueBytes(), plan.seed());
  }
}
