package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashSymptom;
import ariadne.chaos.evidence.CrashSymptom.SymptomKind;
import ariadne.chaos.workload.SeenAnswer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The values that a node has returned. An answer that the client had to interpret, as an absent key
 * or as a text that nobody wrote, may be an error, such as the 404 or the notice of a server that
 * is still starting. It proves something only if the node repeats it while it works.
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

  /** By key: the answer that the client had to interpret. */
  private final Map<String, SeenAnswer> interpreted = new TreeMap<>();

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
    read(key, retryMillis);
  }

  private void read(String key, long millis) throws SubjectFailure, InterruptedException {
    String value = node.insist(it -> it.get(key), millis, SymptomKind.READ_FAILS);
    interpreted.compute(key, (_, _) -> node.lastAnswer().orElse(null));
    values.compute(key, (_, _) -> value);
  }

  /** Repeats the reads whose answers were interpreted. Returns whether any value has changed. */
  boolean rereadInterpreted() throws SubjectFailure, InterruptedException {
    return reread(retryMillis);
  }

  private boolean reread(long millis) throws SubjectFailure, InterruptedException {
    Map<String, String> before = Map.copyOf(values);
    for (String key : List.copyOf(interpreted.keySet())) {
      read(key, millis);
    }
    return !values.equals(before);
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
      if (wrong.get().kind() == SymptomKind.FOREIGN_VALUE
          ? !interpreted.containsKey(wrong.get().quote())
          : interpreted.isEmpty()) {
        throw new SubjectFailure(wrong.get());
      }
      boolean isCredible = node.works() || interpreted.values().stream().allMatch(node::isStated);
      if (isCredible && isRepeated) {
        throw new SubjectFailure(wrong.get());
      } else if (!isCredible) {
        node.requireRunning();
        if (System.nanoTime() - end > 0) {
          String answer = interpreted.values().iterator().next().example();
          throw new SubjectFailure(
              SymptomKind.NOT_AVAILABLE, node.named(answer), startMillis / 1000);
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
      int unclear = interpreted.size();
      // The answer may have turned out to be an error by now, which lasts until the node has
      // started.
      var _ = reread(isCredible ? retryMillis : startMillis);
      isRepeated = isCredible && interpreted.size() == unclear;
    }
  }
}
