package ariadne.chaos.http;

import ariadne.chaos.http.HttpCalibration.KeyAnswers;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Learns during a test that absent keys get other answers than before it, as when the answer names
 * the leader or the key's shard. Any thread may use it.
 */
final class LateAbsences {
  /** The least time between two experiments on a node, and the most that one searches. */
  private static final long PERIOD_NANOS = 1_000_000_000L;

  /** Enough new keys to reach each of a few shards. */
  private static final int MAX_KEYS = 32;

  private final String keyPrefix = "lab-" + ThreadLocalRandom.current().nextInt(10_000, 100_000);
  private final AtomicInteger lastValue = new AtomicInteger(800_000);

  /** The {@linkplain AnswerShape#nameOf names} of the shapes that new keys got. */
  private final Set<String> learned = ConcurrentHashMap.newKeySet();

  private final Map<String, Long> lastTryNanos = new HashMap<>();

  /** An ordinary or a local read on the node that is asked. */
  interface NodeRead {
    HttpAnswer of(String key) throws NoHttpAnswer, InterruptedException;
  }

  /**
   * Whether a read without a value has found no key. This may block for an experiment on the node
   * that answered: it reads new keys, between two reads of a stored value.
   */
  boolean include(
      HttpAnswer answer, KeyAnswers known, String name, HttpTransport node, NodeRead read)
      throws InterruptedException {
    if (answer.status() != known.absent().samples().getLast().status()) {
      return false;
    }
    String shape = AnswerShape.nameOf(answer);
    try {
      return learned.contains(shape) || (isDue(name) && learn(shape, known, node, read));
    } catch (NoHttpAnswer e) {
      return false;
    }
  }

  private synchronized boolean isDue(String node) {
    long now = System.nanoTime();
    boolean isDue = now - lastTryNanos.getOrDefault(node, now - PERIOD_NANOS) >= PERIOD_NANOS;
    if (isDue) {
      lastTryNanos.put(node, now);
    }
    return isDue;
  }

  private boolean learn(String shape, KeyAnswers known, HttpTransport node, NodeRead read)
      throws NoHttpAnswer, InterruptedException {
    String key = known.present().request().key();
    String value = known.valueOf(known.present()).orElse("");
    int number = lastValue.incrementAndGet();
    String newKey = keyPrefix + "-late" + number % 10_000;
    if (!known.shows(read.of(key), value)) { // Another shard may own it, or it may be lost.
      key = newKey;
      value = Integer.toString(number);
      if (!node.write(key, value).isSuccess() || !known.shows(read.of(key), value)) {
        return false;
      }
    }
    Optional<String> witness = newKeyWith(shape, newKey + "-absent", read);
    boolean isAbsence =
        witness.isPresent()
            && isAsWritable(witness.get(), key, value, shape, node)
            && known.shows(read.of(key), value);
    if (isAbsence) {
      learned.add(shape);
    }
    return isAbsence;
  }

  /**
   * Whether the node treats a write of the new key like one of the stored key. A wrong or dead
   * shard fails only the former, whereas a read-only replica refuses both.
   */
  private static boolean isAsWritable(
      String newKey, String storedKey, String value, String shape, HttpTransport node)
      throws NoHttpAnswer, InterruptedException {
    HttpAnswer write = node.write(newKey, value);
    String answer = AnswerShape.nameOf(write);
    return !answer.equals(shape)
        && (write.isSuccess() || answer.equals(AnswerShape.nameOf(node.write(storedKey, value))));
  }

  /** The key must get the shape several times in a row, which an error by chance would not do. */
  private static Optional<String> newKeyWith(String shape, String prefix, NodeRead read)
      throws NoHttpAnswer, InterruptedException {
    long deadlineNanos = System.nanoTime() + PERIOD_NANOS;
    for (int i = 0; i < MAX_KEYS && System.nanoTime() - deadlineNanos < 0; i++) {
      int samples = 0;
      while (AnswerShape.nameOf(read.of(prefix + i)).equals(shape)) {
        if (++samples == HttpCalibration.SAMPLES) {
          return Optional.of(prefix + i);
        }
      }
    }
    return Optional.empty();
  }
}
