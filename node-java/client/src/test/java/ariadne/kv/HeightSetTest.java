package ariadne.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeightSetTest {
  @Test
  void agreesWithABitSetAndParsesItsText() {
    long seed = Long.getLong("ariadne.seed", System.nanoTime());
    System.out.println("HeightSetTest: replay with -Dariadne.seed=" + seed);
    Random random = new Random(seed);
    HeightSet set = HeightSet.EMPTY;
    BitSet model = new BitSet();
    for (int i = 0; i < 500; i++) {
      int first = 1 + random.nextInt(50);
      int end = first + random.nextInt(8);
      HeightSet range = HeightSet.of(first, end - 1);
      assertThat(set.intersection(range)).isEqualTo(set.minus(set.minus(range)));
      boolean adds = random.nextBoolean();
      set = adds ? set.union(range) : set.minus(range);
      model.set(first, end, adds);
      assertThat(IntStream.range(0, 60).filter(set::contains).toArray())
          .isEqualTo(model.stream().toArray());
      assertThat(HeightSet.parse(set.toString())).isEqualTo(set);
    }
  }

  @Test
  void joinsAdjacentRangesAndRejectsMalformedText() {
    assertThat(HeightSet.parse("9-9,1-4,5-7")).hasToString("1-7,9-9");
    for (String text : List.of("", "1", "-1-2", "1-2,", " 1-2", "١-٢", "1-" + Long.MAX_VALUE)) {
      assertThatThrownBy(() -> HeightSet.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
  }
}
