package ariadne.chaos.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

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
      retire(rank);
    }
    uses[rank]++;
    return keys[rank];
  }

  /** Replaces a key if it is a cold one, and returns whether it was. */
  boolean retireIfCold(long key) {
    for (int rank = Math.ceilDiv(keys.length, 3); rank < keys.length; rank++) {
      if (keys[rank] == key) {
        retire(rank);
        return true;
      }
    }
    return false;
  }

  private void retire(int rank) {
    // The setting "deletes" makes odd registers need a search, so the hottest key stays even.
    long successor = 2L * (keys.length + retired.size()) + rank % 2;
    retired.add(keys[rank]);
    keys[rank] = successor;
    uses[rank] = 0;
  }

  List<Long> inUse() {
    return Arrays.stream(keys).boxed().toList();
  }

  /** The keys that are no longer in use, in the order of their retirement. */
  List<Long> retired() {
    return List.copyOf(retired);
  }
}
