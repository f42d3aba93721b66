package ariadne.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FindingGroupTest {
  @ParameterizedTest
  @ValueSource(strings = {"level=FATAL msg=\"%s\" key=\"%s\"", "{\"msg\":\"%s\",\"key\":\"%s\"}"})
  void aQuotedMessageSeparatesGroupsButQuotedDataDoesNot(String line) {
    assertThat(FindingGroup.generalized(line.formatted("gap at 7", "a")))
        .isEqualTo(FindingGroup.generalized(line.formatted("gap at 9", "b")))
        .isNotEqualTo(FindingGroup.generalized(line.formatted("bad term 7", "a")));
  }
}
