package ariadne.bench;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.bench.report.BenchResults;
import ariadne.bench.report.ResultRow;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MediansTest {
  private static BenchSample closed(String peer, int outstanding, double ops, double p50) {
    return new BenchSample(peer, "put", outstanding, 0, ops, ops, p50, 2 * p50, 80, 20, 100, 0, "");
  }

  @Test
  void medianOfAnEvenNumberIsTheMeanOfTheMiddleTwo() {
    List<BenchSample> samples =
        List.of(
            closed("a", 1, 40, 1),
            closed("a", 1, 10, 1),
            closed("a", 1, 20, 1),
            closed("a", 1, 1000, 1));
    assertThat(Medians.median(samples, BenchSample::opsPerSecond)).isEqualTo(30);
    assertThat(Medians.median(samples.subList(0, 3), BenchSample::opsPerSecond)).isEqualTo(20);
  }

  @Test
  void ariadneIsFirstUnderEachLoadAndRatiosCompareWithIt() {
    List<ResultRow> rows =
        Medians.rows(
            List.of(
                closed("etcd", 1, 100, 9), closed("ariadne", 1, 400, 3),
                closed("ariadne", 64, 900, 5), closed("etcd", 64, 300, 9)),
            "ariadne");
    assertThat(rows)
        .extracting(ResultRow::peer)
        .containsExactly("ariadne", "etcd", "ariadne", "etcd");
    assertThat(rows).extracting(ResultRow::ratio).containsExactly(1.0, 4.0, 1.0, 3.0);
  }

  @Test
  void failoverRatioComparesDurations() {
    BenchSample ours = BenchSample.ofDuration("ariadne", "failover", 200_000_000);
    BenchSample slow = BenchSample.ofDuration("ariadne", "failover", 400_000_000);
    BenchSample theirs = BenchSample.ofDuration("etcd", "failover", 1_200_000_000);
    List<ResultRow> rows = Medians.rows(List.of(ours, slow, theirs), "ariadne");
    assertThat(rows.getFirst().p50Micros()).isEqualTo(300_000);
    assertThat(rows.getFirst().p99Micros()).isEqualTo(400_000);
    assertThat(rows.getLast().ratio()).isEqualTo(0.25);
  }

  @Test
  void openLoopRatioComparesMedianLatency() {
    BenchSample ours =
        new BenchSample("ariadne", "get", 0, 500, 500, Double.NaN, 100, 300, 1, 1, 1, 0, "");
    BenchSample theirs =
        new BenchSample("etcd", "get", 0, 500, 480, Double.NaN, 400, 900, 1, 1, 1, 0, "");
    assertThat(Medians.rows(List.of(ours, theirs), "ariadne").getLast().ratio()).isEqualTo(0.25);
  }

  @Test
  void missingValuesAreNullInJson() throws IOException {
    String json =
        BenchResults.json(
            Medians.rows(
                List.of(
                    closed("ariadne", 64, 1234.56, 7.04),
                    BenchSample.ofDuration("ariadne", "start", 5_000_000)),
                "ariadne"));
    assertThat(json)
        .contains(
            "\"peer\":\"ariadne\"",
            "\"load\":64",
            "\"ops_per_s\":1235",
            "\"p50_us\":7.0",
            "\"ratio\":1.0",
            "\"ops_per_s\":null",
            "\"p50_us\":5000.0");
    assertThat(json).doesNotContain("NaN");
  }

  private static BenchSample afterWarmUp(String peer, double warmUpOps) {
    return new BenchSample(peer, "put", 512, 0, 1200, warmUpOps, 1, 1, 1, 1, 1, 0, "");
  }

  @Test
  void aTrialThatIsFasterThanItsWarmUpInMostRoundsGetsAWarning() {
    List<BenchSample> samples =
        List.of(
            afterWarmUp("cold", 1000),
            afterWarmUp("cold", 900),
            afterWarmUp("cold", 1200),
            afterWarmUp("warm", 600),
            afterWarmUp("warm", 1150),
            afterWarmUp("warm", 1250),
            afterWarmUp("none", Double.NaN));
    assertThat(Medians.risingThroughput(samples).orElseThrow())
        .contains("cold put 512 (+20 %)")
        .doesNotContain("warm put", "none");
    assertThat(Medians.risingThroughput(samples.subList(3, 7))).isEmpty();
  }
}
