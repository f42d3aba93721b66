package ariadne.chaos.workload;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The keys that clients use now: few at a time, each for a limited number of operations. So a
 * search per key stays feasible, and each fault meets new keys.
 */
final class ActiveKeys {
  private static final Pattern COUNT = Pattern.compile("keys=([1-9]\\d{0,3})");
  private static final int DEFAULT_SKEWED_KEYS = 100;
  static final int MAX_RETIRED_KEYS_READ = 5_000;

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

  /** The keys in use, and all retired keys or an even sample of them, in ascending order. */
  synchronized List<Long> forFinalReads() {
    List<Long> inUse = skewed != null ? skewed.inUse() : range(oldest(), oldest() + active);
    List<Long> retired = skewed != null ? skewed.retired() : range(0, oldest());
    return Stream.concat(inUse.stream(), sample(retired)).sorted().toList();
  }

  private static List<Long> range(long from, long until) {
    return LongStream.range(from, until).boxed().toList();
  }

  /** Draws one key from each of equally long parts. A fixed stride could skip a whole shard. */
  private static Stream<Long> sample(List<Long> keys) {
    long parts = Math.min(keys.size(), MAX_RETIRED_KEYS_READ);
    SplittableRandom random = new SplittableRandom(0); // All nodes must get the same sample.
    return LongStream.range(0, parts)
        .map(part -> random.nextLong(part * keys.size() / parts, (part + 1) * keys.size() / parts))
        .mapToObj(index -> keys.get((int) index));
  }
}
