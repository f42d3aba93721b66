package ariadne.chaos.incident;

import ariadne.chaos.analysis.TestFixture;
import ariadne.chaos.logs.LogTimes;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.report.IncidentTimeline;
import ariadne.chaos.report.NodeFacts;
import ariadne.chaos.report.NodeFacts.MeasuredOffset;
import ariadne.chaos.report.TimelineEvent;
import ariadne.chaos.report.TimelineEvent.EventRole;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Logs with recorded times, in the directory of a test whose incident is at second 10. */
final class TimelineFixture {
  private final Path directory;
  private final Map<String, ByteArrayOutputStream> texts = new HashMap<>();
  private final Map<String, LogTimes> times = new HashMap<>();

  TimelineFixture(Path directory) {
    this.directory = directory;
  }

  TimelineFixture log(double second, String node, String text) {
    ByteArrayOutputStream log = texts.computeIfAbsent(node, it -> new ByteArrayOutputStream());
    log.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
    times.computeIfAbsent(node, it -> new LogTimes()).add(log.size(), Math.round(second * 1e9));
    return this;
  }

  Path file(String node) throws IOException {
    return Files.createDirectories(directory.resolve(node)).resolve(NodeLog.NAME);
  }

  void write() throws IOException {
    for (String node : texts.keySet()) {
      Files.write(file(node), texts.get(node).toByteArray());
      times.get(node).write(file(node), 0);
    }
  }

  TimelineBuilder builder(MeasuredOffset... clocks) throws IOException {
    write();
    return new TimelineBuilder(
        directory, TestFixture.valid().result(directory).test(), NodeFacts.NONE, List.of(clocks));
  }

  IncidentTimeline build(MeasuredOffset... clocks) throws IOException {
    Incident incident = Incident.ofNode("n3", 10 * TestFixture.SECOND, "It failed.", "fails");
    return builder(clocks).build(TestIncidents.NONE.plus(List.of(incident)), List.of());
  }

  /** The folded rows that come from logs. */
  static List<TimelineEvent> rows(IncidentTimeline timeline) {
    return TimelineEvent.folded(timeline.events()).stream()
        .filter(it -> it.role() == EventRole.LOG || it.role() == EventRole.TRACE)
        .toList();
  }
}
