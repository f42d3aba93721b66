package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class StoredValuesTest {
  /** They are other texts, though they are the same numbers. */
  @Test
  void otherWaysToWriteAValueStayAsTheyAre() {
    for (String text : List.of("007", "1e3", "10e2", "1234e56789012345", "[1,2]", "17 ")) {
      assertThat(StoredValues.value(text)).isEqualTo(text);
    }
    assertThat(StoredValues.value("[1 2]")).isEqualTo(List.of(1L, 2L));
  }

  @Test
  void onlyAValueLosesTheWhiteSpaceAroundIt() {
    assertThat(StoredValues.trimmed(" 17\n")).isEqualTo("17");
    assertThat(StoredValues.trimmed("no leader\n")).isEqualTo("no leader\n");
  }
}
