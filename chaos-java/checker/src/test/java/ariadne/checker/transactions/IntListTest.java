package ariadne.checker.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IntListTest {
  @Test
  void growsAndShrinksAcrossChunks() {
    int[] numbers = IntStream.range(0, 50_000).toArray();
    IntList list = new IntList();
    for (int round = 0; round < 2; round++) {
      Arrays.stream(numbers).forEach(list::push);
      assertThat(list.toArray()).isEqualTo(numbers);
      assertThat(IntStream.of(numbers).allMatch(i -> list.pop() + i == 49_999)).isTrue();
      assertThat(list.isEmpty()).isTrue();
    }
  }
}
