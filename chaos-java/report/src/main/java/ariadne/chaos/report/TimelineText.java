package ariadne.chaos.report;

import ariadne.chaos.report.IncidentTimeline.IncidentView;
import java.util.List;
import java.util.Locale;

/** The incident timeline as plain text, for terminals and CI logs. */
public final class TimelineText {
  private static final int MAX_FULL_ROWS = 2_000;
  private static final int FIRST_LINES = 60;
  private static final int MAX_KEY_ROWS = 50;

  /** Only an incident that quotes a long message gets so few. */
  private static final int MIN_KEY_ROWS = 20;

  private final IncidentTimeline timeline;
  private final StringBuilder out = new StringBuilder();

  private TimelineText(IncidentTimeline timeline) {
    this.timeline = timeline;
  }

  public static String of(IncidentTimeline timeline) {
    return new TimelineText(timeline).text();
  }

  /** The number of rows that fit into the first 60 lines, below these paragraphs. */
  public static int firstViewRows(String summary, String sentence) {
    String head =
        wrapped(summary) + "\n" + wrapped(heading(0, sentence, MAX_KEY_ROWS, Integer.MAX_VALUE));
    return Math.clamp(FIRST_LINES - head.lines().count(), MIN_KEY_ROWS, MAX_KEY_ROWS);
  }

  private static String heading(int index, String sentence, int shown, int rows) {
    return "Incident "
        + (index + 1)
        + ". "
        + sentence
        + (shown < rows ? " These are " + shown + " of its " + rows + " rows." : "");
  }

  private String text() {
    paragraph(timeline.summary());
    List<IncidentView> incidents = timeline.incidents();
    if (!incidents.isEmpty()) {
      keyRows(0);
    }
    if (!timeline.notes().isEmpty()) {
      out.append('\n');
      timeline.notes().forEach(this::paragraph);
    }
    if (!timeline.traces().isEmpty()) {
      out.append("\nStack traces and panics\n");
      timeline.traces().forEach(trace -> out.append("  " + trace.sentence() + "\n"));
    }
    if (!incidents.isEmpty()) {
      allRows(incidents.getFirst());
    }
    for (int i = 1; i < incidents.size(); i++) {
      keyRows(i);
    }
    return out.toString();
  }

  private List<TimelineEvent> rows(IncidentView incident) {
    return TimelineEvent.folded(
        timeline.events().stream().filter(it -> it.overlaps(incident.window())).toList());
  }

  private void keyRows(int index) {
    IncidentView incident = timeline.incidents().get(index);
    List<TimelineEvent> rows = rows(incident);
    int shown = incident.keySeries().size();
    out.append('\n');
    paragraph(heading(index, incident.sentence(), shown, rows.size()));
    rows.stream().filter(it -> incident.keySeries().contains(it.series())).forEach(this::row);
  }

  private void allRows(IncidentView incident) {
    List<TimelineEvent> rows = rows(incident);
    if (rows.size() > incident.keySeries().size()) {
      out.append("\nAll rows of incident 1\n");
      rows.stream().limit(MAX_FULL_ROWS).forEach(this::row);
      if (rows.size() > MAX_FULL_ROWS) {
        paragraph("The page has " + (rows.size() - MAX_FULL_ROWS) + " more.");
      }
    }
  }

  private void row(TimelineEvent row) {
    out.append(
        row.isPlaced() ? String.format(Locale.ROOT, "%8.3f ", row.nanos() / 1e9) : "       ? ");
    for (String node : timeline.nodes()) {
      boolean isHere = row.nodes().isEmpty() || row.nodes().contains(node);
      out.append(isHere ? node : "." + " ".repeat(node.length() - 1)).append(' ');
    }
    out.append(
        switch (row.role()) {
          case LOG -> "   ";
          case TRACE -> "!! ";
          case FAULT, STOP, DETAIL, PROCESS -> "** ";
          case PROOF -> ">> ";
        });
    if (!row.isPlaced()) {
      out.append(row.count() > 1 ? "[" + ReportFormatter.count(row.count()) + "x " : "[");
      out.append("unplaced" + TimelineEvent.bounds(row.nanos(), row.lastNanos()) + "] ");
    } else if (row.count() > 1) {
      out.append(
          "[%sx until %s] "
              .formatted(
                  ReportFormatter.count(row.count()), ReportFormatter.time(row.lastNanos(), 3)));
    }
    out.append(row.text()).append('\n');
  }

  private void paragraph(String text) {
    out.append(wrapped(text));
  }

  private static String wrapped(String text) {
    return text.replaceAll("(.{1,79}|\\S+)(?: |$)", "$1\n");
  }
}
