package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import ariadne.chaos.report.IncidentTimeline.IncidentView;
import ariadne.chaos.report.IncidentTimeline.LoggedTrace;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The incident timeline and the stack traces as HTML. {@code incidents.js} draws the rows. */
final class TimelineSection {
  private TimelineSection() {}

  static String incidents(IncidentTimeline timeline) throws IOException {
    if (timeline.incidents().isEmpty()) {
      return "";
    }
    Map<String, Object> data =
        Map.of(
            "nodes",
            timeline.nodes(),
            "incidents",
            timeline.incidents().stream().map(TimelineSection::incident).toList(),
            "unbounded",
            TimelineEvent.UNBOUNDED_NANOS / 1000,
            "events",
            timeline.events().stream().map(TimelineSection::event).toList());
    return PageTemplate.fill(
        "incidents.html",
        Map.of(
            "summary",
            html(timeline.summary()),
            "notes",
            html(String.join(" ", timeline.notes())),
            "data",
            PageJson.of(data)));
  }

  private static Map<String, Object> incident(IncidentView incident) {
    return Map.of(
        "sentence",
        incident.sentence(),
        "at",
        incident.nanos() / 1000,
        "revealed",
        incident.revealedNanos() / 1000,
        "from",
        incident.window().startNanos() / 1000,
        "to",
        incident.window().endNanos() / 1000,
        "keySeries",
        incident.keySeries());
  }

  private static List<Object> event(TimelineEvent event) {
    return List.of(
        event.role().name().toLowerCase(Locale.ROOT),
        event.nodes(),
        event.nanos() / 1000,
        event.lastNanos() / 1000,
        event.text(),
        event.count(),
        event.series(),
        event.isPlaced() ? 1 : 0);
  }

  static String traces(IncidentTimeline timeline) {
    StringBuilder items = new StringBuilder();
    for (LoggedTrace trace : timeline.traces()) {
      items.append(
          "<details><summary>%s%s</summary><pre><code>%s</code></pre></details>\n"
              .formatted(
                  trace.isNew()
                      ? "<span class=\"standing suspected\">new at incident 1</span> "
                      : "",
                  html(trace.sentence()),
                  html(trace.text())));
    }
    String notes = timeline.incidents().isEmpty() ? html(String.join(" ", timeline.notes())) : "";
    return items.isEmpty()
        ? ""
        : PageTables.section(
            "Stack traces and panics",
            "<div class=\"card finding traces\">%s</div>".formatted(items)
                + "<p class=\"soft\">Only a trace that ended its node is a finding. %s</p>\n"
                    .formatted(notes));
  }
}
