package ariadne.bench;

import ariadne.bench.report.ResultRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Computes the rows of the result table from samples. */
final class Medians {
  private record SampleKind(String op, int load, int rate) {}

  /** A trial that is so much faster than the end of its warm-up was not warm yet. */
  private static final double MAX_RISE = 1.1;

  private Medians() {}

  /** Names the trials whose throughput was still rising, in the median of the rounds. */
  static Optional<String> risingThroughput(List<BenchSample> samples) {
    Map<String, List<BenchSample>> trials = new LinkedHashMap<>();
    samples.stream()
        .filter(sample -> sample.warmUpOpsPerSecond() > 0)
        .forEach(sample ->
            trials
                .computeIfAbsent(
                    sample.peer() + " " + sample.op() + " " + sample.load(),
                    it -> new ArrayList<>())
                .add(sample));
    List<String> rising = new ArrayList<>();
    trials.forEach((trial, rounds) -> {
      double rise = median(rounds, it -> it.opsPerSecond() / it.warmUpOpsPerSecond());
      if (rise > MAX_RISE) {
        rising.add(trial + " (+" + Math.round(100 * (rise - 1)) + " %)");
      }
    });
    return rising.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "throughput was still rising after the warm-up: "
                + String.join(", ", rising)
                + "; raise --warm-up");
  }

  /** Rows by kind of load in the order of first appearance. Within a kind, Ariadne comes first. */
  static List<ResultRow> rows(List<BenchSample> samples, String ours) {
    Map<SampleKind, Map<String, List<BenchSample>>> kinds = new LinkedHashMap<>();
    for (BenchSample sample : samples) {
      kinds
          .computeIfAbsent(
              new SampleKind(sample.op(), sample.load(), sample.rate()),
              kind -> new LinkedHashMap<>())
          .computeIfAbsent(sample.peer(), peer -> new ArrayList<>())
          .add(sample);
    }
    List<ResultRow> rows = new ArrayList<>();
    kinds.forEach((kind, peers) -> {
      List<BenchSample> mine = peers.remove(ours);
      ResultRow reference = mine == null ? null : row(kind, ours, mine);
      if (reference != null) {
        rows.add(reference.withRatioTo(reference));
      }
      peers.forEach((peer, theirs) -> rows.add(row(kind, peer, theirs).withRatioTo(reference)));
    });
    return List.copyOf(rows);
  }

  private static ResultRow row(SampleKind kind, String peer, List<BenchSample> samples) {
    boolean longest = kind.op().equals("failover") || kind.op().equals("start");
    return new ResultRow(
        peer,
        kind.op(),
        kind.load(),
        kind.rate(),
        median(samples, BenchSample::opsPerSecond),
        median(samples, BenchSample::p50Micros),
        longest
            ? samples.stream().mapToDouble(BenchSample::p99Micros).max().orElseThrow()
            : median(samples, BenchSample::p99Micros),
        Double.NaN,
        median(samples, BenchSample::nodesCpu),
        median(samples, BenchSample::clientCpu),
        median(samples, BenchSample::nodeMb),
        samples.stream().mapToLong(BenchSample::failed).sum());
  }

  /** The median. For an even number of samples it is the mean of the middle two. */
  static double median(List<BenchSample> samples, ToDoubleFunction<BenchSample> what) {
    double[] sorted = samples.stream().mapToDouble(what).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
