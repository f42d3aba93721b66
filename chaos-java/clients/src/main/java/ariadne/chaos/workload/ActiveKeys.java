package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys that clients use now: few at a time, each for a limited number of operations. So a
 * search per key stays feasible, and each fault meets new keys.
 */
final class ActiveKeys {
  private static final Pattern COUNT = Pattern.compile("keys=([1-9]\\d{0,3})");
  private static final int DEFAULT_SKEWED_KEYS = 100;

  private int active;
  private boolean isCountGiven;
  private final int usesPerKey;
  private long uses;

  /** Null if all keys are equally likely. */
  private SkewedKeys skewed;

  /**
   * @param active number of keys in use at a time
   * @param usesPerKey operations on a key before a new key replaces it
   */
  ActiveKeys(int active, int usesPerKey) {
    this.active = active;
    this.usesPerKey = usesPerKey;
  }

  /** Applies {@code keys=N} or {@code skewed}. Returns false for any other setting. */
  synchronized boolean set(String setting) {
    Matcher count = COUNT.matcher(setting);
    boolean skews = setting.equals(Workloads.SKEWED);
    if (count.matches()) {
      active = Integer.parseInt(count.group(1));
      isCountGiven = true;
    } else if (!skews) {
      return false;
    }
    if (skews || skewed != null) {
      skewed = new SkewedKeys(isCountGiven ? active : DEFAULT_SKEWED_KEYS, usesPerKey);
    }
    return true;
  }

  /** One of the keys in use, at random. */
  synchronized long next(Random random) {
    if (skewed != null) {
      return skewed.next(random);
    }
    long oldest = oldest();
    uses++;
    return oldest + random.nextInt(active);
  }

  /** Takes a key out of use if it is a cold one, and returns whether it was. */
  synchronized boolean retireIfCold(long key) {
    return skewed != null && skewed.retireIfCold(key);
  }

  private long oldest() {
    return uses / usesPerKey;
  }

  /**
   * The newest keys: {@code count} of them, or all keys in use if those are more. Fewer if the test
   * has not used as many.
   */
  synchronized List<Long> latest(int count) {
    if (skewed != null) {
      return skewed.latest(count);
    }
    List<Long> keys = new ArrayList<>();
    long newest = oldest() + active - 1;
    for (long key = Math.max(0, newest - Math.max(count, active) + 1); key <= newest; key++) {
      keys.add(key);
    }
    return keys;
  }
}
