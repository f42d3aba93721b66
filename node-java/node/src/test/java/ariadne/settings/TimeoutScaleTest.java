package ariadne.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeoutScaleTest {
  @ParameterizedTest
  @CsvSource({"'', 1", "1, 1", "5, 5", "99, 99"})
  void acceptsSmallIntegers(String text, int factor) {
    assertThat(TimeoutScale.parse(text).factor()).isEqualTo(factor);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "100", "-1", "1.5", " 2", "02", "fast"})
  void rejectsOtherValues(String text) {
    assertThatThrownBy(() -> TimeoutScale.parse(text))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("ARIADNE_TIMEOUT_SCALE=" + text + ": must be an integer");
  }
}
