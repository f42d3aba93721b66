package ariadne.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RunningCheckTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 100, 3_000})
  void checksOfAnyCostTakeASmallPartOfTheTime(long millis) {
    long elapsed = 0;
    long checked = 0;
    while (elapsed < 3_600_000_000_000L) {
      elapsed += RunningCheck.pauseNanos(elapsed, checked) + millis * 1_000_000;
      checked += millis * 1_000_000;
    }
    assertThat((double) checked / elapsed).isLessThan(0.025);
  }
}
