package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.workload.SeenAnswer;
import ariadne.chaos.workload.StoredValues;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The values that a node has returned. An answer that the client had to interpret as an absent key
 * may be an error, such as the 404 of a server that is still starting. As in a test, it proves a
 * loss only if the node repeats it while it works.
 */
final class KeyReads {
  private static final long RETRY_MILLIS = 25;

  /** Finds what is wrong with the values by key. Absent keys are left out. */
  interface ValueCheck {
    Optional<CrashSymptom> violation(Map<String, String> values);
  }

  private final DatabaseNode node;
  private final long retryMillis;
  private final Map<String, String> values = new TreeMap<>();

  /** By key: the answer that the client took for an absence. */
  private final Map<String, SeenAnswer> absences = new TreeMap<>();

  /**
   * @param retryMillis how long a read that fails is repeated
   */
  KeyReads(DatabaseNode node, long retryMillis) {
    this.node = node;
    this.retryMillis = retryMillis;
  }

  Map<String, String> values() {
    return Collections.unmodifiableMap(values);
  }

  /** Adds what a transaction has read; null for an absent key. */
  void add(String key, String value) {
    if (value != null) {
      values.put(key, value);
    }
  }

  void read(String key) throws SubjectFailure, InterruptedException {
    String value = node.insist(it -> it.get(key), retryMillis, SymptomKind.READ_FAILS);
    absences.remove(key);
    if (value == null) {
      node.lastAnswer().ifPresent(answer -> absences.put(key, answer));
    } else {
      values.put(key, StoredValues.small(value));
    }
  }

  /** Repeats the reads that were taken for absences. Returns whether any found a value. */
  boolean rereadAbsences() throws SubjectFailure, InterruptedException {
    int known = values.size();
    for (String key : List.copyOf(absences.keySet())) {
      read(key);
    }
    return values.size() > known;
  }

  /**
   * Blocks until the values pass a check, or until their violation rests on no answer in doubt.
   *
   * @param startMillis how long the node may give only answers in doubt
   * @throws SubjectFailure with the violation, or because the node has not begun to work
   */
  void require(ValueCheck check, long startMillis) throws SubjectFailure, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(startMillis);
    boolean isRepeated = false;
    for (Optional<CrashSymptom> wrong = check.violation(values);
        wrong.isPresent();
        wrong = check.violation(values)) {
      if (absences.isEmpty() || wrong.get().kind() == SymptomKind.FOREIGN_VALUE) {
        throw new SubjectFailure(wrong.get());
      }
      boolean isCredible = node.works() || absences.values().stream().allMatch(node::isStated);
      if (isCredible && isRepeated) {
        throw new SubjectFailure(wrong.get());
      } else if (!isCredible) {
        node.requireRunning();
        if (System.nanoTime() - end > 0) {
          String answer = absences.values().iterator().next().example();
          throw new SubjectFailure(
              SymptomKind.NOT_AVAILABLE, node.named(answer), startMillis / 1000);
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
      isRepeated = !rereadAbsences() && isCredible;
    }
  }
}
