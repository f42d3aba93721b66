package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.client.ClientSettings;
import ariadne.command.BadInput;
import ariadne.transport.Endpoint;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeoutScaleTest {
  @ParameterizedTest
  @CsvSource({"'', 1500, 700", "1, 1500, 700", "5, 7500, 3500", "99, 148500, 69300"})
  void multipliesBothTimeouts(String text, long operationMillis, long attemptMillis) {
    ClientSettings settings =
        ClientSettings.standard("c", List.of(Endpoint.parse("n1", "127.0.0.1:1")));
    assertThat(TimeoutScale.parse(text).apply(settings.withTimeouts(1500, 700)))
        .isEqualTo(settings.withTimeouts(operationMillis, attemptMillis));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "100", "-1", "1.5", " 2", "02", "fast"})
  void rejectsOtherValues(String text) {
    assertThatThrownBy(() -> TimeoutScale.parse(text))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("ARIADNE_TIMEOUT_SCALE=" + text + ": must be an integer");
  }
}
