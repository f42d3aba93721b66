package ariadne.checker.transactions;

import ariadne.checker.model.Call;
import ariadne.checker.model.KeyHistory;
import ariadne.checker.model.Step;
import ariadne.checker.verdict.CallFormatter;
import ariadne.checker.verdict.Counterexample;
import ariadne.checker.verdict.Counterexample.AnomalyKind;
import ariadne.checker.verdict.UnclearError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The anomalies that single reads show, one for each isolation level that forbids them first. */
final class Anomalies {
  private final KeyHistory history;
  private final Map<IsolationLevel, Counterexample> found = new EnumMap<>(IsolationLevel.class);

  /** Null until it is needed. */
  private Map<List<Object>, Call> failedWriters;

  Anomalies(KeyHistory history) {
    this.history = history;
  }

  /**
   * Adds an anomaly, unless one is known that the same level forbids.
   *
   * @param level the weakest one that forbids it
   * @param clause what is wrong; computed only if it is needed
   * @param transactions that show it, the guilty one first
   */
  void add(IsolationLevel level, AnomalyKind kind, Supplier<String> clause, int... transactions) {
    if (!found.containsKey(level)) {
      List<Call> calls = IntStream.of(transactions).mapToObj(history.calls()::get).toList();
      add(level, kind, clause.get(), calls);
    }
  }

  private void add(IsolationLevel level, AnomalyKind kind, String clause, List<Call> calls) {
    String sentence =
        Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + " (" + kind.label() + ").";
    List<Call> inOrder =
        calls.stream().distinct().sorted(Comparator.comparingInt(Call::start)).toList();
    found.put(level, new Counterexample(null, kind, sentence, calls.getFirst(), inOrder));
  }

  /** Adds that a transaction read something that no other can have written. */
  void addUnwritten(int reader, Object key, Object value) {
    Call read = history.calls().get(reader);
    String what = name(read) + " read " + text(value) + " in key " + text(key);
    Call failed = failedWriters().get(Arrays.asList(key, value));
    if (failed != null) {
      if (!found.containsKey(IsolationLevel.READ_COMMITTED)) {
        add(
            IsolationLevel.READ_COMMITTED,
            AnomalyKind.G1A,
            what + ", but the transaction that wrote it had failed" + UnclearError.remark(failed),
            List.of(read, failed));
      }
      return;
    }
    add(
        IsolationLevel.READ_UNCOMMITTED,
        AnomalyKind.VALUE_FROM_NOWHERE,
        () -> what + ", which was never written",
        reader);
  }

  /** Who tried to write each [key value] and failed. */
  private Map<List<Object>, Call> failedWriters() {
    if (failedWriters == null) {
      failedWriters = new HashMap<>();
      for (Call failed : history.failedUpdates()) {
        for (Step step : ListAppendCheck.steps(failed)) {
          if (!step.isRead()) {
            failedWriters.put(List.of(step.key(), step.value()), failed);
          }
        }
      }
    }
    return failedWriters;
  }

  /** Whether none was found so far. */
  boolean isEmpty() {
    return found.isEmpty();
  }

  /** Those that a level forbids, the worst first. */
  List<Counterexample> forbiddenBy(IsolationLevel level) {
    List<Counterexample> forbidden = new ArrayList<>();
    found.forEach((first, example) -> {
      if (level.compareTo(first) >= 0) {
        forbidden.add(example);
      }
    });
    return forbidden;
  }

  /** How a transaction is called in a sentence about it alone. */
  static String name(Call call) {
    return "a transaction of " + CallFormatter.client(call);
  }

  private static String text(Object value) {
    return CallFormatter.value(value);
  }
}
