package ariadne.chaos.report;

import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The data for the charts, as a tree for {@link PageJson}. Times are in microseconds. */
final class PageData {
  static final int POINT_BUDGET = 18_000;
  static final int CLOCK_BUDGET = 400;

  private PageData() {}

  static Map<String, Object> of(ReportData page) {
    long endNanos = page.endNanos();
    List<FaultBand> bands = FaultBand.of(page.test().faults(), endNanos);
    List<OperationSpan> operations = page.operations();
    List<PointThinning.Point> points = PointThinning.points(operations, endNanos, POINT_BUDGET);
    OperationColumns columns = new OperationColumns();
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("end", endNanos / 1000);
    tree.put("clients", page.title().clients());
    tree.put("nodes", page.test().nodes());
    tree.put("unavailable", span(page.test().unavailable()));
    tree.put("outage", page.test().outageNanos() / 1000);
    tree.put("points", columns.of(points.stream().map(PointThinning.Point::operation).toList()));
    tree.put("represents", points.stream().mapToInt(PointThinning.Point::represents).toArray());
    tree.put("allPoints", operations.stream().filter(OperationSpan::returned).count());
    tree.put("windows", windows(ThroughputWindows.of(operations, endNanos)));
    tree.put("faults", bands.stream().map(PageData::fault).toList());
    tree.put("scenarios", new ScenarioViews(page.scenarios()).band());
    tree.put("phases", page.phases().stream().map(PageData::phase).toList());
    tree.put("leaderships", page.leaderships().stream().map(PageData::leadership).toList());
    tree.put("down", page.nodes().downtimes().stream().map(it -> down(it, endNanos)).toList());
    List<MeasuredOffset> readings = page.nodes().clockReadings();
    // Without a clock fault, a measured offset is mostly the delay of its poll.
    boolean hasSkew = page.test().faults().stream().anyMatch(it -> it.kind().equals("clock"));
    tree.put(
        "clocks",
        !hasSkew
            ? List.of()
            : readings.isEmpty() ? clocks(page.test().samples()) : sparseClocks(readings));
    List<OperationTimeline> timelines = OperationTimeline.of(page, bands, endNanos);
    tree.put("timelines", timelines.stream().map(timeline -> timeline(timeline, columns)).toList());
    tree.put(
        "counterexample", page.counterexample().map(CounterexampleDrawing::forPage).orElse(null));
    tree.put("texts", columns.texts());
    return tree;
  }

  private static Map<String, Object> span(TimeSpan span) {
    return Map.of("start", span.startNanos() / 1000, "end", span.endNanos() / 1000);
  }

  private static Map<String, Object> windows(ThroughputWindows windows) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("width", windows.widthNanos() / 1000);
    tree.put("p50", windows.p50Micros());
    tree.put("p95", windows.p95Micros());
    tree.put("p99", windows.p99Micros());
    tree.put("perSecond", Arrays.asList(windows.perSecond()));
    return tree;
  }

  private static Map<String, Object> fault(FaultBand band) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("label", band.label());
    tree.put("kind", band.fault().kind());
    tree.put("colour", band.colour());
    tree.put("description", ReportFormatter.joined(band.fault().shape(), band.fault().target()));
    tree.put("ineffective", band.isIneffective());
    tree.put("lanes", band.fault().lanes());
    tree.put("start", band.fault().startNanos() / 1000);
    tree.put("end", band.endNanos() / 1000);
    return tree;
  }

  private static Map<String, Object> phase(PhaseMark mark) {
    return Map.of("label", mark.label(), "time", mark.timeNanos() / 1000);
  }

  private static Map<String, Object> leadership(Leadership leadership) {
    return Map.of(
        "node",
        leadership.node(),
        "start",
        leadership.startNanos() / 1000,
        "end",
        leadership.endNanos() / 1000,
        "ballot",
        leadership.ballot());
  }

  private static Map<String, Object> down(NodeFacts.Downtime downtime, long runEndNanos) {
    return Map.of(
        "node", downtime.node(),
        "start", downtime.startNanos() / 1000,
        "end", Math.min(downtime.endNanos(), runEndNanos) / 1000,
        "letter", downtime.look().letter(),
        "colour", downtime.look().colour(),
        "kind", downtime.cause());
  }

  /** The clock offsets of each node, in segments without gaps, thinned. */
  private static List<Map<String, Object>> clocks(List<NodeState> all) {
    Map<String, List<NodeState>> byNode = new TreeMap<>();
    for (NodeState sample : all) {
      byNode.computeIfAbsent(sample.node(), n -> new ArrayList<>()).add(sample);
    }
    List<Map<String, Object>> trees = new ArrayList<>();
    byNode.forEach((node, samples) -> {
      List<Map<String, Object>> segments = new ArrayList<>();
      for (List<NodeState> segment : ClockOffsets.segments(samples, CLOCK_BUDGET / 4)) {
        List<NodeState> kept =
            ClockOffsets.thin(segment, Math.max(4, CLOCK_BUDGET * segment.size() / samples.size()));
        segments.add(
            Map.of(
                "time", kept.stream().mapToLong(s -> s.timeNanos() / 1000).toArray(),
                "millis", kept.stream().mapToLong(NodeState::offsetMillis).toArray()));
      }
      trees.add(Map.of("node", node, "segments", segments));
    });
    return trees;
  }

  /** Each node's readings as one segment, which the chart draws as dots and steps. */
  private static List<Map<String, Object>> sparseClocks(List<MeasuredOffset> all) {
    List<Map<String, Object>> trees = new ArrayList<>();
    for (String node : all.stream().map(MeasuredOffset::node).distinct().sorted().toList()) {
      List<MeasuredOffset> readings = all.stream().filter(it -> it.node().equals(node)).toList();
      Map<String, Object> segment =
          Map.of(
              "time", readings.stream().mapToLong(it -> it.timeNanos() / 1000).toArray(),
              "millis", readings.stream().mapToLong(MeasuredOffset::offsetMillis).toArray());
      trees.add(Map.of("node", node, "sparse", true, "segments", List.of(segment)));
    }
    return trees;
  }

  private static Map<String, Object> timeline(
      OperationTimeline timeline, OperationColumns columns) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("label", timeline.label());
    tree.put("at", timeline.atNanos() / 1000);
    tree.put("start", timeline.startNanos() / 1000);
    tree.put("end", timeline.endNanos() / 1000);
    tree.put("onlyKey", timeline.onlyKey());
    tree.put("onlyClients", timeline.clients());
    tree.put("all", timeline.all());
    tree.put("operations", columns.of(timeline.operations()));
    return tree;
  }
}
