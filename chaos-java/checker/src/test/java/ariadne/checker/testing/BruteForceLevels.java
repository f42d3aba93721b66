package ariadne.checker.testing;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.Step;
import ariadne.checker.model.Step.StepKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Says what an isolation level allows by running a few transactions in every possible way. It
 * shares no code with the checks, and knows no dependencies but in {@link #isConsistentView}.
 */
public final class BruteForceLevels {
  private final List<Call> calls;
  private final boolean lists;

  private BruteForceLevels(List<Call> calls) {
    this.calls = calls;
    this.lists =
        calls.stream()
            .flatMap(call -> steps(call).stream())
            .anyMatch(step -> step.kind() == StepKind.APPEND || step.value() instanceof List<?>);
  }

  /** Whether transactions keep a level, given by its name on the command line. */
  public static boolean keeps(String level, List<Call> calls) {
    BruteForceLevels force = new BruteForceLevels(calls);
    BiPredicate<Integer, Integer> free = (a, b) -> false;
    BiPredicate<Integer, Integer> session =
        (a, b) ->
            calls.get(a).certain()
                && calls.get(a).end() < calls.get(b).start()
                && calls.get(a).invocation().process().equals(calls.get(b).invocation().process());
    BiPredicate<Integer, Integer> realTime =
        (a, b) -> calls.get(a).certain() && calls.get(a).end() < calls.get(b).start();
    return switch (level) {
      case "read-uncommitted" -> force.anyOrder(force::updatesAreWhole);
      case "read-committed" -> force.anyOrder(order -> force.readsVersions(order, false, false));
      case "cursor-stability" -> force.anyOrder(order -> force.readsVersions(order, true, false));
      case "consistent-view" -> force.anyOrder(order -> force.readsVersions(order, false, true));
      case "update-serializable" -> force.explainsReadersOneByOne();
      case "snapshot-isolation" -> force.runsOnSnapshots(free);
      case "strong-session-snapshot-isolation" -> force.runsOnSnapshots(session);
      case "serializable" -> force.runsInOrder(0, Map.of(), free);
      case "strong-session-serializable" -> force.runsInOrder(0, Map.of(), session);
      case "strict-serializable" -> force.runsInOrder(0, Map.of(), realTime);
      default -> throw new IllegalArgumentException(level);
    };
  }

  private static List<Step> steps(Call call) {
    return ((Action.TransactionSteps) call.action()).steps();
  }

  /** The value of a key after an update. */
  private Object updated(Object before, Step step) {
    if (!lists) {
      return step.value();
    }
    List<Object> list = new ArrayList<>(before == null ? List.of() : (List<?>) before);
    list.add(step.value());
    return list;
  }

  private static boolean same(Object a, Object b) {
    return Objects.equals(a == null ? List.of() : a, b == null ? List.of() : b);
  }

  /** Executes a transaction. Returns what it leaves, or null if it can't have read what it did. */
  private Map<Object, Object> run(Map<Object, Object> state, Call call) {
    Map<Object, Object> after = new HashMap<>(state);
    for (Step step : steps(call)) {
      if (!step.isRead()) {
        after.put(step.key(), updated(after.get(step.key()), step));
      } else if (!same(after.get(step.key()), step.value())) {
        return null;
      }
    }
    return after;
  }

  /** One after the other. */
  private boolean runsInOrder(
      int done, Map<Object, Object> state, BiPredicate<Integer, Integer> before) {
    if (done == (1 << calls.size()) - 1) {
      return true;
    }
    for (int i = 0; i < calls.size(); i++) {
      if (mayBeNext(i, done, before)) {
        Map<Object, Object> after = run(state, calls.get(i));
        if (after != null && runsInOrder(done | 1 << i, after, before)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether the updates are serial with each reader by itself. The values of a key always come in
   * the same order; other updates may change places from one reader to the next.
   */
  private boolean explainsReadersOneByOne() {
    Predicate<Integer> reads = i -> steps(calls.get(i)).stream().allMatch(Step::isRead);
    int[] updates = IntStream.range(0, calls.size()).filter(i -> !reads.test(i)).toArray();
    int[] readers = IntStream.range(0, calls.size()).filter(reads::test).toArray();
    return anyOrder(
        updates.clone(),
        0,
        order -> {
          Map<Object, List<Integer>> versions = writersInOrder(order);
          return versions != null
              && IntStream.of(readers)
                  .allMatch(reader -> {
                    int[] all = Arrays.copyOf(order, order.length + 1);
                    all[order.length] = reader;
                    return anyOrder(all, 0, some -> versions.equals(writersInOrder(some)));
                  });
        });
  }

  /**
   * Runs transactions. Returns who wrote each key, or null if they can't have read what they did.
   */
  private Map<Object, List<Integer>> writersInOrder(int[] order) {
    Map<Object, List<Integer>> writers = new HashMap<>();
    Map<Object, Object> state = Map.of();
    for (int i : order) {
      state = run(state, calls.get(i));
      if (state == null) {
        return null;
      }
      for (Step step : steps(calls.get(i))) {
        if (!step.isRead()) {
          writers.computeIfAbsent(step.key(), key -> new ArrayList<>()).add(i);
        }
      }
    }
    return writers;
  }

  private boolean mayBeNext(int next, int done, BiPredicate<Integer, Integer> before) {
    for (int i = 0; i < calls.size(); i++) {
      if ((done >> i & 1) == 0 && before.test(i, next)) {
        return false;
      }
    }
    return (done >> next & 1) == 0;
  }

  /** Each runs on a snapshot, and commits only if nobody else updated its keys since. */
  private boolean runsOnSnapshots(BiPredicate<Integer, Integer> before) {
    return new Snapshots(before).canGoOn(0, 0, Map.of(), Map.of());
  }

  private final class Snapshots {
    private final BiPredicate<Integer, Integer> before;
    private final Set<List<Object>> failed = new HashSet<>();

    Snapshots(BiPredicate<Integer, Integer> before) {
      this.before = before;
    }

    /**
     * @param begun a bit for each transaction that has begun
     * @param touched the keys that others updated since each running transaction began
     */
    boolean canGoOn(
        int begun, int done, Map<Object, Object> state, Map<Integer, Set<Object>> touched) {
      if (done == (1 << calls.size()) - 1) {
        return true;
      }
      if (!failed.add(List.of(begun, done, state, touched))) {
        return false;
      }
      for (int i = 0; i < calls.size(); i++) {
        if ((begun >> i & 1) == 0) {
          if (mayBeNext(i, done, before) && run(state, calls.get(i)) != null) {
            Map<Integer, Set<Object>> more = new HashMap<>(touched);
            more.put(i, Set.of());
            if (canGoOn(begun | 1 << i, done, state, more)) {
              return true;
            }
          }
        } else if ((done >> i & 1) == 0 && commits(i, begun, done, state, touched)) {
          return true;
        }
      }
      return false;
    }

    private boolean commits(
        int i, int begun, int done, Map<Object, Object> state, Map<Integer, Set<Object>> touched) {
      Map<Object, Object> after = new HashMap<>(state);
      Set<Object> updated = new HashSet<>();
      for (Step step : steps(calls.get(i))) {
        if (!step.isRead()) {
          if (touched.get(i).contains(step.key())) {
            return false;
          }
          after.put(step.key(), updated(after.get(step.key()), step));
          updated.add(step.key());
        }
      }
      Map<Integer, Set<Object>> others = new HashMap<>();
      touched.forEach((other, keys) -> {
        if (other != i) {
          Set<Object> all = new HashSet<>(keys);
          all.addAll(updated);
          others.put(other, all);
        }
      });
      return canGoOn(begun, done | 1 << i, after, others);
    }
  }

  private boolean anyOrder(Predicate<int[]> allowed) {
    int[] order = new int[calls.size()];
    Arrays.setAll(order, i -> i);
    return anyOrder(order, 0, allowed);
  }

  private static boolean anyOrder(int[] order, int fixed, Predicate<int[]> allowed) {
    if (fixed == order.length) {
      return allowed.test(order);
    }
    for (int i = fixed; i < order.length; i++) {
      swap(order, fixed, i);
      boolean found = anyOrder(order, fixed + 1, allowed);
      swap(order, fixed, i);
      if (found) {
        return true;
      }
    }
    return false;
  }

  private static void swap(int[] order, int a, int b) {
    int old = order[a];
    order[a] = order[b];
    order[b] = old;
  }

  /** Whether the longest list of each key has the elements of one transaction after the other. */
  private boolean updatesAreWhole(int[] order) {
    Map<Object, List<?>> longest = new HashMap<>();
    for (Call call : calls) {
      for (Step step : steps(call)) {
        if (step.isRead()
            && step.value() instanceof List<?> list
            && list.size() > longest.getOrDefault(step.key(), List.of()).size()) {
          longest.put(step.key(), list);
        }
      }
    }
    for (Map.Entry<Object, List<?>> entry : longest.entrySet()) {
      List<Object> appended = new ArrayList<>();
      for (int i : order) {
        for (Step step : steps(calls.get(i))) {
          if (!step.isRead() && step.key().equals(entry.getKey())) {
            appended.add(step.value());
          }
        }
      }
      List<Object> seen = new ArrayList<>(entry.getValue());
      seen.retainAll(appended);
      if (!seen.equals(appended.subList(0, seen.size()))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether each read returned what an earlier transaction had left, in this order of commits.
   *
   * @param noLostUpdates whether nobody may update a key after a transaction has read it and before
   *     it updates it
   * @param consistent whether {@link #isConsistentView}
   */
  private boolean readsVersions(int[] order, boolean noLostUpdates, boolean consistent) {
    Map<Object, List<Object>> versions = new HashMap<>();
    Map<Object, List<Integer>> writers = new HashMap<>();
    boolean[][] after = new boolean[calls.size()][calls.size()];
    Map<Integer, List<Object[]>> reads = new HashMap<>();
    for (int i : order) {
      Map<Object, List<Step>> own = new HashMap<>();
      for (Step step : steps(calls.get(i))) {
        List<Object> known = versions.computeIfAbsent(step.key(), k -> new ArrayList<>());
        if (known.isEmpty()) {
          known.add(null);
        }
        List<Step> updates = own.computeIfAbsent(step.key(), k -> new ArrayList<>());
        if (!step.isRead()) {
          updates.add(step);
          continue;
        }
        int version = version(known, updates, step.value());
        // Who reads a list after he appended to it sees the version that he leaves.
        if (version < 0 || lists && !updates.isEmpty() && version < known.size() - 1) {
          return false;
        }
        if (updates.isEmpty() || lists) {
          reads.computeIfAbsent(i, k -> new ArrayList<>()).add(new Object[] {step.key(), version});
        }
      }
      for (Map.Entry<Object, List<Step>> entry : own.entrySet()) {
        List<Object> known = versions.get(entry.getKey());
        List<Integer> before = writers.computeIfAbsent(entry.getKey(), k -> new ArrayList<>());
        if (entry.getValue().isEmpty()) {
          continue;
        }
        List<Object[]> read = reads.getOrDefault(i, List.of());
        if (noLostUpdates && hasReadOlder(read, entry.getKey(), known.size() - 1)) {
          return false;
        }
        known.add(updated(known.getLast(), entry.getValue()));
        before.forEach(writer -> after[writer][i] = true);
        before.add(i);
      }
    }
    return !consistent || isConsistentView(after, reads, writers);
  }

  private static boolean hasReadOlder(List<Object[]> reads, Object key, int newest) {
    return reads.stream().anyMatch(read -> read[0].equals(key) && (int) read[1] != newest);
  }

  private Object updated(Object version, List<Step> updates) {
    Object value = version;
    for (Step step : updates) {
      value = updated(value, step);
    }
    return value;
  }

  /** The version that a read returned, without the updates of its own transaction, or -1. */
  private int version(List<Object> versions, List<Step> updates, Object value) {
    for (int version = 0; version < versions.size(); version++) {
      if (same(updated(versions.get(version), updates), value)) {
        return version;
      }
    }
    return -1;
  }

  /**
   * Whether nobody depends on a transaction of which he missed an update.
   *
   * @param after who wrote a key after whom
   * @param reads the keys and versions that each transaction read
   * @param writers of the versions of each key
   */
  private static boolean isConsistentView(
      boolean[][] after, Map<Integer, List<Object[]>> reads, Map<Object, List<Integer>> writers) {
    List<int[]> missed = new ArrayList<>();
    reads.forEach((reader, all) -> {
      for (Object[] read : all) {
        List<Integer> of = writers.getOrDefault(read[0], List.of());
        for (int version = 1; version <= of.size(); version++) {
          int writer = of.get(version - 1);
          if (writer != reader && version == (int) read[1]) {
            after[writer][reader] = true;
          } else if (writer != reader && version > (int) read[1]) {
            missed.add(new int[] {reader, writer});
          }
        }
      }
    });
    for (int k = 0; k < after.length; k++) {
      for (int i = 0; i < after.length; i++) {
        for (int j = 0; j < after.length; j++) {
          after[i][j] |= after[i][k] && after[k][j];
        }
      }
    }
    return missed.stream().noneMatch(pair -> after[pair[1]][pair[0]]);
  }
}
