package ariadne.checker.search;

import ariadne.checker.model.Action;
import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Removes operations from the failing history of a register while it still fails.
 *
 * <p>No step can make a valid history fail, as it would if a read stayed and its write were
 * removed. So what is left fails for the same reason as the whole. The steps are:
 *
 * <ul>
 *   <li>cut off the end;
 *   <li>cut off the beginning, if the rest fails whatever the register held then;
 *   <li>remove read-only operations;
 *   <li>remove all operations on some values;
 *   <li>remove updates whose value nobody saw.
 * </ul>
 */
final class HistoryShrinker {
  private final Predicate<KeyHistory> invalid;
  private final BooleanSupplier timeIsUp;
  private KeyHistory history;
  private boolean failsFromAnyState;

  /**
   * A history that still fails.
   *
   * @param failsFromAnyState whether it fails whatever the register held when it began
   */
  record ShrunkHistory(KeyHistory history, boolean failsFromAnyState) {}

  private HistoryShrinker(
      KeyHistory history, Predicate<KeyHistory> invalid, BooleanSupplier timeIsUp) {
    this.history = history;
    this.invalid = invalid;
    this.timeIsUp = timeIsUp;
  }

  /**
   * Shrinks a history until no step helps, or the time is up.
   *
   * @param invalid whether a history fails
   */
  static ShrunkHistory shrink(
      KeyHistory history, Predicate<KeyHistory> invalid, BooleanSupplier timeIsUp) {
    HistoryShrinker shrinker = new HistoryShrinker(history, invalid, timeIsUp);
    shrinker.cutEnd();
    if (shrinker.history.calls().getFirst().action().hasSteps()) {
      return new ShrunkHistory(shrinker.history, false); // Nothing is known of its values.
    }
    shrinker.cutBeginning();
    int before;
    do {
      before = shrinker.history.calls().size();
      shrinker.removeReads();
      // An unexplained compare-and-set may have seen any update, so none can be removed safely.
      if (shrinker.history.calls().stream()
          .noneMatch(call -> call.action() instanceof Action.UnexplainedCas)) {
        shrinker.removeValues();
        shrinker.removeUnseenUpdates();
      }
    } while (shrinker.history.calls().size() < before && !timeIsUp.getAsBoolean());
    return new ShrunkHistory(shrinker.history, shrinker.failsFromAnyState);
  }

  private boolean fails(List<Call> calls, boolean fromAnyState) {
    KeyHistory part = history.withCalls(calls);
    if (!fromAnyState) {
      return invalid.test(part);
    }
    Set<Object> initialValues = new LinkedHashSet<>();
    initialValues.add(Action.OTHER_VALUE);
    calls.forEach(call ->
        initialValues.add(
            call.action() instanceof Action.UnexplainedCas cas
                ? cas.expected()
                : call.valueBefore()));
    for (Object value : initialValues) {
      List<Call> whole = new ArrayList<>(calls.size() + 1);
      whole.add(Call.startValue(history.key(), value));
      whole.addAll(calls);
      if (!invalid.test(history.withCalls(whole))) {
        return false;
      }
    }
    return true;
  }

  private boolean keepIfFails(List<Call> calls) {
    if (timeIsUp.getAsBoolean() || !fails(calls, failsFromAnyState)) {
      return false;
    }
    history = history.withCalls(calls);
    return true;
  }

  private int[] returns() {
    return history.calls().stream().filter(Call::certain).mapToInt(Call::end).sorted().toArray();
  }

  /** Cuts off what comes after the first return at which the history has failed. */
  private void cutEnd() {
    int[] returns = returns();
    List<Call> all = history.calls();
    int low = 0;
    int high = returns.length - 1;
    while (low < high && !timeIsUp.getAsBoolean()) {
      int middle = (low + high) >>> 1;
      if (fails(until(all, returns[middle]), false)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    keepIfFails(until(all, returns[high]));
  }

  private static List<Call> until(List<Call> calls, int end) {
    List<Call> prefix = new ArrayList<>();
    for (Call call : calls) {
      if (call.start() < end && call.end() <= end) {
        prefix.add(call);
      } else if (call.start() < end && !call.action().isReadOnly()) {
        prefix.add(call.pending());
      }
    }
    return prefix;
  }

  /** Cuts off what comes before the last return after which the rest fails from any state. */
  private void cutBeginning() {
    int[] returns = returns();
    List<Call> all = history.calls();
    int low = -1;
    int high = returns.length - 1;
    while (low < high && !timeIsUp.getAsBoolean()) {
      int middle = (low + high + 1) >>> 1;
      if (fails(after(all, returns[middle]), true)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    if (low >= 0) {
      failsFromAnyState = true;
      history = history.withCalls(after(all, returns[low]));
    }
  }

  private static List<Call> after(List<Call> calls, int end) {
    List<Call> suffix = new ArrayList<>();
    for (Call call : calls) {
      if (call.start() > end) {
        suffix.add(call);
      } else if (call.end() > end && !call.action().isReadOnly()) {
        suffix.add(call.pending());
      }
    }
    return suffix;
  }

  /** Removes all operations on some values. Values that a compare-and-set links go together. */
  private void removeValues() {
    Map<Object, Object> parents = new HashMap<>();
    for (Call call : history.calls()) {
      if (call.action() instanceof Action.CompareAndSet cas) {
        parents.put(root(parents, cas.value()), root(parents, cas.expected()));
      }
    }
    // In the order of the history: the same words come from each JVM, and from a browser.
    Map<Call, Object> groups = new LinkedHashMap<>();
    history.calls().forEach(call -> groups.put(call, root(parents, call.valueAfter())));
    List<Call> all = history.calls();
    minimize(
        new ArrayList<>(new LinkedHashSet<>(groups.values())),
        kept -> {
          Set<Object> set = new HashSet<>(kept);
          return keepIfFails(all.stream().filter(call -> set.contains(groups.get(call))).toList());
        });
  }

  private static Object root(Map<Object, Object> parents, Object value) {
    Object root = value;
    while (parents.containsKey(root) && !Objects.equals(parents.get(root), root)) {
      root = parents.get(root);
    }
    return root;
  }

  private void removeReads() {
    remove(history.calls().stream().filter(call -> call.action().isReadOnly()).toList());
  }

  private void removeUnseenUpdates() {
    Set<Object> seenValues = new HashSet<>();
    for (Call call : history.calls()) {
      if (!(call.action() instanceof Action.Write)) {
        seenValues.add(call.valueBefore());
      }
    }
    remove(
        history.calls().stream()
            .filter(call -> !call.action().isReadOnly() && !seenValues.contains(call.valueAfter()))
            .toList());
  }

  private void remove(List<Call> candidates) {
    List<Call> all = history.calls();
    Set<Call> removable = new HashSet<>(candidates);
    minimize(
        candidates,
        kept -> {
          Set<Call> set = new HashSet<>(kept);
          return keepIfFails(
              all.stream()
                  .filter(call -> !removable.contains(call) || set.contains(call))
                  .toList());
        });
  }

  /**
   * Removes chunks of {@code items}, large ones first (Zeller's delta debugging).
   *
   * @param keepIfFails whether the history still fails with these items alone; if so, it keeps that
   */
  private <T> void minimize(List<T> items, Predicate<List<T>> keepIfFails) {
    List<T> kept = new ArrayList<>(items);
    for (int chunk = kept.size(); chunk >= 1; chunk /= 2) {
      for (int from = 0; from < kept.size() && !timeIsUp.getAsBoolean(); ) {
        int to = Math.min(kept.size(), from + chunk);
        List<T> fewer = new ArrayList<>(kept.subList(0, from));
        fewer.addAll(kept.subList(to, kept.size()));
        if (keepIfFails.test(fewer)) {
          kept = fewer;
        } else {
          from = to;
        }
      }
    }
  }

  /**
   * Returns the call that returned last. Since the end is cut off, no order explains its answer.
   */
  static Call culprit(KeyHistory part) {
    return part.calls().stream()
        .filter(Call::certain)
        .max(Comparator.comparingInt(Call::end))
        .orElseThrow();
  }
}
