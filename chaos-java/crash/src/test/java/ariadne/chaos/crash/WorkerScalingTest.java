package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkerScalingTest {
  @ParameterizedTest
  @CsvSource({"1, 0.3, 3", "1, 0, 4", "4, 0.6, 6", "2, 0.7, 2", "6, 1, 6", "8, 0.1, 10"})
  void workersFillIdleCoresWithinLimits(int workers, double load, int wanted) {
    assertThat(WorkerScaling.wanted(workers, load, 2)).isEqualTo(wanted);
  }
}
