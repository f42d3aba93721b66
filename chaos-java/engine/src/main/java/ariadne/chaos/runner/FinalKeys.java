package ariadne.chaos.runner;

import ariadne.chaos.analysis.RequestCoverage;
import ariadne.chaos.service.RequestLog;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import ariadne.checker.history.ReplyOutcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of a history, and what their final reads showed. */
final class FinalKeys {
  private final Set<Object> changed = new HashSet<>();

  /** For each key that got an update, the number of errors since its last answered one. */
  private final Map<Object, Integer> trailingErrors = new LinkedHashMap<>();

  /** For each key that got a final read, the distinct answers. */
  private final Map<Object, Set<Object>> answers = new HashMap<>();

  /**
   * @param workedNanos when the workload ended
   * @param finalReadsNanos when the final reads began
   */
  FinalKeys(List<Op> ops, long workedNanos, long finalReadsNanos) {
    Map<Object, Op> open = new HashMap<>();
    for (Op op : ops) {
      if (op.byClient() && op.type() == OpType.INVOKE) {
        open.put(op.process(), op);
      } else if (op.byClient()) {
        Op invocation = open.remove(op.process());
        if (invocation.timeNanos() >= finalReadsNanos) {
          keysOf(invocation).forEach(key -> addRead(key, op));
        } else if (invocation.timeNanos() < workedNanos && RequestLog.isWrite(invocation)) {
          keysOf(invocation).forEach(key -> addUpdate(key, op));
        }
      }
    }
  }

  private void addRead(Object key, Op completion) {
    Set<Object> values = answers.computeIfAbsent(key, it -> new HashSet<>());
    if (completion.outcome() == ReplyOutcome.DONE) {
      values.add(completion.value());
    }
  }

  private void addUpdate(Object key, Op completion) {
    trailingErrors.put(
        key,
        completion.outcome() == ReplyOutcome.DONE ? 0 : trailingErrors.getOrDefault(key, 0) + 1);
    if (completion.type() != OpType.FAIL) {
      changed.add(key);
    }
  }

  static Stream<Object> keysOf(Op op) {
    return op.f().equals("txn")
        ? ((List<?>) op.value()).stream().map(step -> ((List<?>) step).get(1))
        : Stream.of(op.key());
  }

  /**
   * Whether this final read has a key that may have changed, and for which no node has answered.
   */
  boolean lacks(Op read) {
    return keysOf(read).anyMatch(key -> changed.contains(key) && isUnread(key));
  }

  /** Whether the final reads of a key got no answer, although those of another key did. */
  boolean lacksSomeAnswers() {
    return answers.keySet().stream().anyMatch(this::isUnread)
        && !answers.keySet().stream().allMatch(this::isUnread);
  }

  private boolean isUnread(Object key) {
    return answers.getOrDefault(key, Set.of()).isEmpty();
  }

  /** The number of keys that got an update. */
  int updatedCount() {
    return (int) trailingErrors.keySet().stream().filter(Objects::nonNull).count();
  }

  /**
   * The keys that got an update, and on which no nodes disagree. The most errors come first.
   *
   * @param areComparable false if the final reads consume what they return
   */
  Stream<Object> undisputed(boolean areComparable) {
    return trailingErrors.keySet().stream()
        .filter(key -> !areComparable || answers.getOrDefault(key, Set.of()).size() <= 1)
        .sorted(Comparator.comparing(key -> -trailingErrors.get(key)));
  }

  /** The coverage of a workload whose final reads are known in advance. */
  RequestCoverage.KeyCoverage coverage(List<Op> finalReads, int unprobed) {
    return coverage(
        changed,
        finalReads.stream().flatMap(FinalKeys::keysOf).filter(changed::contains).toList(),
        unprobed);
  }

  /** The coverage of any other workload, by the final reads that it attempted. */
  RequestCoverage.KeyCoverage coverage(int unprobed) {
    return coverage(answers.keySet(), answers.keySet(), unprobed);
  }

  private RequestCoverage.KeyCoverage coverage(
      Set<Object> all, Collection<Object> sample, int unprobed) {
    return new RequestCoverage.KeyCoverage(
        all.size(), sample.size(), (int) sample.stream().filter(this::isUnread).count(), unprobed);
  }
}
