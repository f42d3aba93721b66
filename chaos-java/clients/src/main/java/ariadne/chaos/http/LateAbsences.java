package ariadne.chaos.http;

import ariadne.chaos.http.HttpCalibration.KeyAnswers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Learns during a test that absent keys get another answer than before it, as when the answer names
 * the leader. Any thread may use it.
 */
final class LateAbsences {
  private static final long RETRY_NANOS = 1_000_000_000L;

  private final String keyPrefix = "lab-" + ThreadLocalRandom.current().nextInt(10_000, 100_000);
  private final AtomicInteger lastValue = new AtomicInteger(800_000);
  private final List<AnswerShape> learned = new CopyOnWriteArrayList<>();

  /** The shapes that a working node did not give for an absent key. */
  private final Set<String> others = ConcurrentHashMap.newKeySet();

  private final Map<String, Long> lastTryNanos = new HashMap<>();

  /**
   * Whether a read without a value has found no key. This may block for an experiment on the node
   * that answered: it reads new keys, between two reads of a stored value.
   */
  boolean include(HttpAnswer read, KeyAnswers known, String name, HttpTransport node)
      throws InterruptedException {
    if (learned.stream().anyMatch(it -> it.fits(read))) {
      return true;
    }
    boolean isCandidate =
        read.status() == known.absent().samples().getLast().status()
            && !others.contains(AnswerShape.nameOf(read));
    try {
      return isCandidate && isDue(name) && learn(read, known, node);
    } catch (NoHttpAnswer e) {
      return false;
    }
  }

  private synchronized boolean isDue(String node) {
    long now = System.nanoTime();
    boolean isDue = now - lastTryNanos.getOrDefault(node, now - RETRY_NANOS) >= RETRY_NANOS;
    if (isDue) {
      lastTryNanos.put(node, now);
    }
    return isDue;
  }

  private boolean learn(HttpAnswer read, KeyAnswers known, HttpTransport node)
      throws NoHttpAnswer, InterruptedException {
    String key = known.present().request().key();
    String value = known.valueOf(known.present()).orElse("");
    String newKey = keyPrefix + "-late" + lastValue.incrementAndGet() % 10_000;
    if (!known.shows(node.read(key), value)) { // Another shard may own it, or it may be lost.
      key = newKey;
      value = lastValue.toString();
      if (!node.write(key, value).isSuccess() || !known.shows(node.read(key), value)) {
        return false;
      }
    }
    List<HttpAnswer> samples = new ArrayList<>();
    while (samples.size() < HttpCalibration.SAMPLES) {
      samples.add(node.read(newKey + "-absent" + samples.size()));
      if (known.absent().fits(samples.getLast())) {
        others.add(AnswerShape.nameOf(read));
        return false;
      }
    }
    AnswerShape shape = new AnswerShape(samples);
    return shape.fits(read) && known.shows(node.read(key), value) && learned.add(shape);
  }
}
