package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The keys that clients use now: few at a time, each for a limited number of operations. So a
 * search per key stays feasible, and each fault meets new keys.
 */
final class ActiveKeys {
  private final int active;
  private final int usesPerKey;
  private long uses;

  /**
   * @param active number of keys in use at a time
   * @param usesPerKey operations on a key before a new key replaces it
   */
  ActiveKeys(int active, int usesPerKey) {
    this.active = active;
    this.usesPerKey = usesPerKey;
  }

  /** One of the keys in use, at random. */
  synchronized long next(Random random) {
    long oldest = oldest();
    uses++;
    return oldest + random.nextInt(active);
  }

  private long oldest() {
    return uses / usesPerKey;
  }

  /**
   * The newest keys: {@code count} of them, or all keys in use if those are more. Fewer if the test
   * has not used as many.
   */
  synchronized List<Long> latest(int count) {
    List<Long> keys = new ArrayList<>();
    long newest = oldest() + active - 1;
    for (long key = Math.max(0, newest - Math.max(count, active) + 1); key <= newest; key++) {
      keys.add(key);
    }
    return keys;
  }
}
