package ariadne.chaos.analysis;

import ariadne.chaos.analysis.SyntheticStore.SyntheticBug;
import ariadne.chaos.evidence.NodeActivity;
import ariadne.chaos.evidence.NodeCheck;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.chaos.evidence.RecoveryCheck;
import ariadne.chaos.evidence.RequestPurpose;
import ariadne.chaos.evidence.RoundJournal;
import ariadne.chaos.plan.TestSpec;
import ariadne.chaos.results.StoredPlan;
import ariadne.chaos.service.Thresholds;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** What the lab would record of a {@link SyntheticStore}: a workload, final reads and probes. */
public final class SyntheticRecord {
  private static final long SECOND = SyntheticStore.SECOND;
  private static final long WORKED_NANOS = SyntheticStore.WORKED_NANOS;
  private static final long TIMEOUT_NANOS = SECOND;
  private static final int CLIENTS_PER_NODE = 4;

  /** The lab repeats a failed probe until its time is up. */
  private static final int TRIES = 4;

  private final SyntheticStore store;
  private final SplittableRandom random;
  private final List<Op> ops = new ArrayList<>();
  private final List<RecordedRequest> probes = new ArrayList<>();
  private final Map<Long, Long> values = new HashMap<>();
  private final long[] processes;
  private long nextValue;
  private long nanos;
  private boolean hasReadStale;

  public SyntheticRecord(long seed) {
    this.store = SyntheticStore.draw(seed);
    this.random = new SplittableRandom(seed).split();
    this.processes = LongStream.range(0, store.nodes().size() * (long) CLIENTS_PER_NODE).toArray();
  }

  SyntheticStore store() {
    return store;
  }

  /** A stale read needs a key with a value, and a node that answers. */
  boolean showsBug() {
    return store.bug() == SyntheticBug.STALE_READ ? hasReadStale : store.bug() != SyntheticBug.NONE;
  }

  public TestSpec plan() {
    return TestFixture.plan(
        "register",
        store.nodes().size(),
        (int) (WORKED_NANOS / SECOND),
        store.rate(),
        processes.length,
        List.of("partition", "kill", "pause"),
        TestSpec.DEFAULT_STORE,
        store.contract());
  }

  /** Runs the test on paper and judges it. Call it once. */
  public JudgedTest judge(Path directory) throws IOException {
    store.nodes().forEach(this::calibrate);
    work();
    long finalReadsNanos = WORKED_NANOS + 2 * TIMEOUT_NANOS;
    nanos = finalReadsNanos;
    readAndProbe();
    List<NodeCheck> after =
        store.nodes().stream()
            .map(node -> new NodeCheck(node, nanos, true, true, NodeActivity.IDLE))
            .toList();
    RoundJournal journal =
        TestFixture.journal(store.nodes(), WORKED_NANOS, store.faults(), finalReadsNanos)
            .add(StoredPlan.of(plan(), List.of("read", "write", "cas")))
            .addAll(probes)
            .add(new RecoveryCheck(WORKED_NANOS, List.of(), after));
    return JudgedTest.of(
        plan(), RecordedTest.of(journal, ops, plan()), plan().newWorkload(it -> true), directory);
  }

  private void calibrate(String node) {
    for (int key = -1; key < Thresholds.CALIBRATION_KEYS; key++) {
      for (String kind : key < 0 ? List.of("write", "read") : List.of("write", "cas", "read")) {
        long number = Math.max(0, key);
        ReplyOutcome best =
            IntStream.range(0, TRIES)
                .mapToObj(i -> store.outcome(node, kind, number, 0, random))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        probes.add(
            new RecordedRequest(
                RequestPurpose.BASELINE,
                kind,
                key < 0 ? "" : "lab-" + key,
                node,
                node,
                -2,
                -1,
                best,
                error(best)));
      }
    }
  }

  /** Each client waits for its answer, and then for a random time. Operations apply when sent. */
  private void work() {
    long[] next = new long[processes.length];
    double meanPause = (double) SECOND * processes.length / store.rate();
    Arrays.setAll(next, client -> (long) (meanPause * random.nextExponential()));
    while (true) {
      int client = 0;
      for (int other = 1; other < next.length; other++) {
        client = next[other] < next[client] ? other : client;
      }
      nanos = next[client];
      if (nanos >= WORKED_NANOS) {
        break;
      }
      String kind = List.of("read", "read", "write", "cas").get(random.nextInt(4));
      Op done = send(client, kind, random.nextLong(SyntheticStore.KEYS), UnaryOperator.identity());
      next[client] = done.timeNanos() + 1 + (long) (meanPause * random.nextExponential());
    }
    ops.sort(Comparator.comparingLong(Op::timeNanos));
  }

  private Op send(int client, String kind, long key, UnaryOperator<Op> mark) {
    String node = store.nodes().get(client % store.nodes().size());
    Long value = ++nextValue;
    Object argument =
        kind.equals("read")
            ? null
            : kind.equals("cas") ? Arrays.asList(values.get(key), value) : value;
    Op op = Op.invoke(processes[client], kind, key, argument, nanos);
    ReplyOutcome outcome = store.outcome(node, kind, key, nanos, random);
    long end = nanos + duration(outcome);
    Op done;
    if (outcome == ReplyOutcome.DONE && kind.equals("read")) {
      done = op.ok(read(key), end);
    } else if (outcome == ReplyOutcome.DONE) {
      values.put(key, value);
      done = op.ok(end);
    } else if (outcome == ReplyOutcome.NO_ANSWER && !kind.equals("read")) {
      processes[client] += processes.length;
      done = op.info(error(outcome), end).withOutcome(outcome);
    } else {
      done = op.fail(error(outcome), end).withOutcome(outcome);
    }
    ops.add(op);
    ops.add(mark.apply(done.withNode(node)));
    return done;
  }

  /** The stale read finds a key absent whose first write is long past. */
  private Long read(long key) {
    if (store.bug() == SyntheticBug.STALE_READ
        && !hasReadStale
        && nanos >= store.bugNanos()
        && ops.stream()
            .anyMatch(it ->
                it.type() == OpType.OK
                    && it.key().equals(key)
                    && it.value() != null
                    && it.timeNanos() < nanos)) {
      hasReadStale = true;
      return null;
    }
    return values.get(key);
  }

  private long duration(ReplyOutcome outcome) {
    return outcome == ReplyOutcome.NO_ANSWER ? TIMEOUT_NANOS : store.latencyNanos();
  }

  private static String error(ReplyOutcome outcome) {
    return outcome == ReplyOutcome.DONE ? "" : "an error";
  }

  private void readAndProbe() {
    for (int client = 0; client < store.nodes().size(); client++) {
      for (long key = 0; key < SyntheticStore.KEYS; key++) {
        nanos = send(client, "read", key, Op::asLastRead).timeNanos() + 1;
      }
    }
    for (String node : store.nodes()) {
      probe(node, "write", "");
      probe(node, "read", "");
      for (int key = 0; key < SyntheticStore.KEYS; key++) {
        for (String kind : List.of("read", "write", "cas")) {
          probe(node, kind, Integer.toString(key));
        }
      }
    }
  }

  private void probe(String node, String kind, String key) {
    ReplyOutcome outcome = ReplyOutcome.NOT_SENT;
    for (int i = 0; i < TRIES && outcome != ReplyOutcome.DONE; i++) {
      outcome = store.outcome(node, kind, key.isEmpty() ? 0 : Long.parseLong(key), nanos, random);
      long end = nanos + duration(outcome);
      probes.add(
          new RecordedRequest(
              RequestPurpose.RECOVERY, kind, key, node, node, nanos, end, outcome, error(outcome)));
      nanos = end + 1;
    }
  }
}
