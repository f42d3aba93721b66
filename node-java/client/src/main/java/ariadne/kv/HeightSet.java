package ariadne.kv;

import java.util.Arrays;
import java.util.StringJoiner;
import java.util.function.LongPredicate;

/** An immutable set of block heights, stored as ranges. Its text is {@code 1-400,900-950}. */
public final class HeightSet {
  public static final HeightSet EMPTY = new HeightSet(new long[0]);

  private static final String NONE = "none";

  /** Ascending pairs: the first height of a range, and the first height after it. */
  private final long[] bounds;

  private HeightSet(long[] bounds) {
    this.bounds = bounds;
  }

  /** Both ends are included. The set is empty if {@code last < first}. */
  public static HeightSet of(long first, long last) {
    return last < first ? EMPTY : new HeightSet(new long[] {first, last + 1});
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static HeightSet parse(String text) {
    HeightSet set = EMPTY;
    for (String part : text.equals(NONE) ? new String[0] : text.split(",", -1)) {
      if (!part.matches("\\d{1,18}-\\d{1,18}")) {
        throw new IllegalArgumentException(part + " is not FIRST-LAST");
      }
      String[] ends = part.split("-", 2);
      set = set.union(of(Long.parseLong(ends[0]), Long.parseLong(ends[1])));
    }
    return set;
  }

  public boolean isEmpty() {
    return bounds.length == 0;
  }

  /** The number of heights. */
  public long size() {
    long size = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      size += bounds[i + 1] - bounds[i];
    }
    return size;
  }

  public boolean contains(long height) {
    int found = Arrays.binarySearch(bounds, height);
    return (found >= 0 ? found : -found - 2) % 2 == 0;
  }

  /** The lowest height. The set must not be empty. */
  public long first() {
    return bounds[0];
  }

  /** The greatest height. The set must not be empty. */
  public long last() {
    return bounds[bounds.length - 1] - 1;
  }

  /** The highest ranges, at most {@code count} of them. */
  public HeightSet lastRanges(int count) {
    return new HeightSet(
        Arrays.copyOfRange(bounds, Math.max(0, bounds.length - 2 * count), bounds.length));
  }

  public HeightSet union(HeightSet other) {
    return combine(other, height -> contains(height) || other.contains(height));
  }

  public HeightSet intersection(HeightSet other) {
    return combine(other, height -> contains(height) && other.contains(height));
  }

  public HeightSet minus(HeightSet other) {
    return combine(other, height -> contains(height) && !other.contains(height));
  }

  private HeightSet combine(HeightSet other, LongPredicate inResult) {
    long[] all = Arrays.copyOf(bounds, bounds.length + other.bounds.length);
    System.arraycopy(other.bounds, 0, all, bounds.length, other.bounds.length);
    Arrays.sort(all);
    int count = 0;
    for (long bound : all) {
      if (inResult.test(bound) == (count % 2 == 0)) {
        all[count++] = bound;
      }
    }
    return new HeightSet(Arrays.copyOf(all, count));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HeightSet set && Arrays.equals(bounds, set.bounds);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bounds);
  }

  @Override
  public String toString() {
    StringJoiner text = new StringJoiner(",").setEmptyValue(NONE);
    for (int i = 0; i < bounds.length; i += 2) {
      text.add(bounds[i] + "-" + (bounds[i + 1] - 1));
    }
    return text.toString();
  }
}
