package ariadne.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.command.BadInput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageDelayTest {
  @ParameterizedTest
  @CsvSource({"0, 0, 1", "50ms, 50, 1", "0.55s, 550, 6", "2s, 2000, 20", "10s, 10000, 100"})
  void theTimeoutsGrowWithTheDelay(String text, int millis, int factor) {
    MessageDelay delay = MessageDelay.parse(text);
    assertThat(delay.millis()).isEqualTo(millis);
    assertThat(delay.timeoutFactor()).isEqualTo(factor);
    assertThat(MessageDelay.parse(delay.toString())).isEqualTo(delay);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2", "-1s", "11s", "2m", "99999999999s"})
  void aBadDurationIsRefused(String text) {
    assertThatThrownBy(() -> MessageDelay.parse(text))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("such as 2s or 500ms");
  }
}
