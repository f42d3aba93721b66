package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A few hot keys and many cold ones. Hot keys expose brief stale reads. Cold keys are rarely
 * overwritten, so a lost write stays visible until someone reads it. Not thread-safe.
 */
final class SkewedKeys {
  /** The hottest of 100 keys gets 22 % of the operations and the coldest 0.3 %. */
  private static final int EXPONENT = 3;

  /** The keys in use, hottest first. */
  private final long[] keys;

  private final int[] uses;
  private final int usesPerKey;
  private final List<Long> retired = new ArrayList<>();

  SkewedKeys(int count, int usesPerKey) {
    this.keys = LongStream.range(0, count).toArray();
    this.uses = new int[count];
    this.usesPerKey = usesPerKey;
  }

  long next(Random random) {
    int rank = (int) (StrictMath.pow(random.nextDouble(), EXPONENT) * keys.length);
    if (uses[rank] == usesPerKey) {
      // Only odd registers get deletes, which need a search. The hottest key therefore stays even.
      long successor = 2L * (keys.length + retired.size()) + rank % 2;
      retired.add(keys[rank]);
      keys[rank] = successor;
      uses[rank] = 0;
    }
    uses[rank]++;
    return keys[rank];
  }

  /** All keys in use, and the most recently retired ones up to a total of {@code count}. */
  List<Long> latest(int count) {
    return Stream.concat(Arrays.stream(keys).boxed(), retired.reversed().stream())
        .limit(Math.max(count, keys.length))
        .sorted()
        .toList();
  }
}
