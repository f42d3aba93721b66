package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LatencyTest {
  @ParameterizedTest
  @CsvSource({"constant, 10, 10", "uniform, 19, 20", "exponential, 50, 200"})
  void distributionsShareTheMeanAndDifferInTheMaximum(String name, double from, double to) {
    Latency latency = Latency.of(10, name);
    Random random = new Random(1);
    LongSummaryStatistics nanos =
        LongStream.generate(() -> latency.nanos(random)).limit(10_000).summaryStatistics();
    assertThat(nanos.getAverage()).isCloseTo(10e6, withinPercentage(5));
    assertThat(nanos.getMax() / 1e6).isBetween(from, to);
  }

  @Test
  void anUnknownDistributionIsRejected() {
    assertThatThrownBy(() -> Latency.of(10, "normal"))
        .hasMessageEndingWith("\"normal\"; known are: constant, uniform, exponential");
  }
}
