package ariadne.bench;

import ariadne.bench.load.TrialResult;

/**
 * One measurement. What does not apply is NaN.
 *
 * @param load operations outstanding, or what grows; 0 in an open loop
 * @param rate requested operations a second; 0 in a closed loop
 * @param warmUpOpsPerSecond in the second half of the warm-up of this trial
 * @param p50Micros for a failover or a start: its duration
 * @param nodesCpu percent of one core, all nodes together
 * @param clientCpu percent of one core
 * @param nodeMb resident memory of the largest node
 */
record BenchSample(
    String peer,
    String op,
    int load,
    int rate,
    double opsPerSecond,
    double warmUpOpsPerSecond,
    double p50Micros,
    double p99Micros,
    double nodesCpu,
    double clientCpu,
    double nodeMb,
    long failed,
    String firstFailure) {
  static BenchSample ofTrial(
      String peer,
      String op,
      int load,
      int rate,
      TrialResult result,
      double warmUpOpsPerSecond,
      ProcessUsage.UsageSince usage) {
    return new BenchSample(
        peer,
        op,
        load,
        rate,
        result.opsPerSecond(),
        warmUpOpsPerSecond,
        result.micros(50),
        result.micros(99),
        usage.nodes(),
        usage.client(),
        usage.nodeMb(),
        result.failed(),
        result.firstFailure());
  }

  static BenchSample ofDuration(String peer, String op, long nanos) {
    return new BenchSample(
        peer,
        op,
        0,
        0,
        Double.NaN,
        Double.NaN,
        nanos / 1000.0,
        nanos / 1000.0,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        0,
        "");
  }

  static BenchSample ofIdle(String peer, ProcessUsage.UsageSince usage) {
    return new BenchSample(
        peer,
        "idle",
        0,
        0,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        Double.NaN,
        usage.nodes(),
        usage.client(),
        usage.nodeMb(),
        0,
        "");
  }
}
