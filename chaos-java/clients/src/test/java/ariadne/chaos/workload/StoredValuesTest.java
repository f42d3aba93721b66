package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class StoredValuesTest {
  @Test
  void largeTextsAreReadBackAsTheirShortValues() {
    List<Long> large =
        LongStream.range(0, 10_000)
            .boxed()
            .filter(value -> StoredValues.text(value).length() == StoredValues.LARGE_BYTES)
            .toList();
    assertThat(large).hasSizeBetween(60, 160);
    for (Object value :
        List.of(
            large.getFirst(),
            large.getLast(),
            7L,
            -1L,
            List.of(1L, 2L),
            List.of(),
            LongStream.range(0, 200).boxed().toList())) {
      assertThat(StoredValues.value(StoredValues.text(value))).isEqualTo(value);
    }
  }

  /** They are other texts, though they are the same numbers. */
  @Test
  void otherWaysToWriteAValueStayAsTheyAre() {
    for (String text : List.of("007", "1e3", "10e2", "1234e56789012345", "[1,2]")) {
      assertThat(StoredValues.small(StoredValues.large(text))).isEqualTo(text);
    }
    assertThat(StoredValues.value(StoredValues.large("17 "))).isEqualTo(17L);
  }

  @Test
  void oneCorruptByteIsNoticed() {
    String large =
        LongStream.range(0, 10_000)
            .mapToObj(StoredValues::text)
            .filter(t -> t.length() == StoredValues.LARGE_BYTES)
            .findFirst()
            .orElseThrow();
    String corrupt = large.substring(0, 50_000) + "x" + large.substring(50_001);
    for (String text :
        List.of(corrupt, large.substring(1), large + large, large.substring(0, 9000))) {
      assertThat(StoredValues.value(text))
          .asString()
          .hasSizeLessThan(300)
          .endsWith("characters that no client wrote)");
    }
  }
}
