package ariadne.checker.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.checker.CheckBudget;
import ariadne.checker.CheckOptions;
import ariadne.checker.Checker;
import ariadne.checker.edn.Keyword;
import ariadne.checker.history.History;
import ariadne.checker.history.Op;
import ariadne.checker.model.SequentialModel;
import ariadne.checker.verdict.Verdict;
import ariadne.testing.Scale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Judges what a database with snapshot isolation does with thousands of transactions. */
class SnapshotHistoryTest {
  private static final Keyword READ = Keyword.of("r");
  private static final Keyword WRITE = Keyword.of("w");

  /** A value, and the number of the commit that wrote it. */
  private record Version(Object value, int commit) {}

  /** A transaction that runs, and the snapshot that it reads. */
  private record Running(Op invocation, Map<Long, Version> snapshot, int begin) {}

  private final Map<Long, Version> state = new HashMap<>();
  private int commits;

  private History run(int clients, int transactions, int keys, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Op> ops = new ArrayList<>();
    Running[] running = new Running[clients];
    while (ops.size() < 2 * transactions) {
      int client = random.nextInt(clients);
      Running now = running[client];
      if (now == null) {
        List<Object> steps = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
          long key = random.nextInt(keys);
          steps.add(
              random.nextBoolean()
                  ? Arrays.asList(READ, key, null)
                  : List.of(WRITE, key, 4L * ops.size() + i));
        }
        Op invocation = Op.invoke(client, "txn", null, steps, ops.size());
        running[client] = new Running(invocation, null, 0);
        ops.add(invocation);
      } else if (now.snapshot() == null) {
        running[client] = new Running(now.invocation(), new HashMap<>(state), commits);
      } else {
        List<Object> results = commit(now);
        ops.add(
            results == null
                ? now.invocation().fail("conflict", ops.size())
                : now.invocation().ok(results, ops.size()));
        running[client] = null;
      }
    }
    return History.of(ops);
  }

  /** Returns what the steps saw, or null if somebody else has updated the same key since. */
  private List<Object> commit(Running transaction) {
    Map<Long, Version> own = new HashMap<>();
    List<Object> results = new ArrayList<>();
    for (Object form : (List<?>) transaction.invocation().value()) {
      List<?> step = (List<?>) form;
      Long key = (Long) step.get(1);
      if (step.get(0) == WRITE) {
        if (state.containsKey(key) && state.get(key).commit() > transaction.begin()) {
          return null;
        }
        own.put(key, new Version(step.get(2), commits + 1));
        results.add(step);
      } else {
        Version seen = own.getOrDefault(key, transaction.snapshot().get(key));
        results.add(Arrays.asList(READ, key, seen == null ? null : seen.value()));
      }
    }
    state.putAll(own);
    commits++;
    return results;
  }

  /** Nothing tells the order of most values, so it is found by and by. */
  @Test
  void registersOnSnapshotsAreProved() {
    assertThat(
            Checker.check(
                    run(20, Math.min(20_000, Scale.rounds(4_000)), 10, 1),
                    SequentialModel.RW_REGISTER,
                    CheckBudget.ofSeconds(60),
                    CheckOptions.standard(),
                    IsolationLevel.SNAPSHOT_ISOLATION)
                .verdict())
        .isInstanceOf(Verdict.Valid.class);
  }
}
