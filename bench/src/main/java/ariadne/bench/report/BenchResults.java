package ariadne.bench.report;

import ariadne.chaos.json.JsonValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the rows as the array in {@code bench.json}. A field that does not apply is null. */
public final class BenchResults {
  private BenchResults() {}

  public static String json(List<ResultRow> rows) {
    return rows.stream().map(BenchResults::json).collect(Collectors.joining(",\n", "[", "]"));
  }

  private static String json(ResultRow row) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("peer", row.peer());
    json.put("op", row.op());
    json.put("load", row.load());
    json.put("ops_per_s", rounded(row.opsPerSecond(), 1));
    json.put("p50_us", rounded(row.p50Micros(), 10));
    json.put("p99_us", rounded(row.p99Micros(), 10));
    json.put("ratio", rounded(row.ratio(), 1000));
    json.put("rate", row.rate());
    json.put("nodes_cpu_percent", rounded(row.nodesCpu(), 10));
    json.put("client_cpu_percent", rounded(row.clientCpu(), 10));
    json.put("node_mb", rounded(row.nodeMb(), 10));
    json.put("failed", row.failed());
    return JsonValues.print(json);
  }

  private static Double rounded(double value, double parts) {
    return Double.isFinite(value) ? Math.round(value * parts) / parts : null;
  }
}
