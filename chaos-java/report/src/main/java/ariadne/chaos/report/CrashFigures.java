package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The recorded calls of a crash test, with the crash points that passed and failed.
 *
 * @param files that were written; they show whether a snapshot or a compaction was reached
 * @param timelines of the runs without faults
 */
public record CrashFigures(List<String> files, List<CallTimeline> timelines)
    implements RunReport.RunFigures {
  private static final int MAX_FILES = 50;
  private static final int LABEL_WIDTH = 190;
  private static final int COLUMN_WIDTH = 3;
  private static final int ROW_HEIGHT = 18;
  private static final int LONGEST_LABEL = 28;

  @Override
  public String draw() {
    String written =
        files.stream().limit(MAX_FILES).collect(Collectors.joining(", "))
            + (files.size() > MAX_FILES ? "; more in crash-test.edn" : "");
    return """
    <h2>Recorded calls</h2>
    %s<dl class="mechanisms">%s</dl>
    """
        .formatted(
            timelines.stream()
                .map(it -> "<div class=\"card\">" + drawing(it) + "</div>\n")
                .collect(Collectors.joining()),
            files.isEmpty()
                ? ""
                : RunNote.draw(List.of(NoteKind.STATISTIC.note("files written", written))));
  }

  static String drawing(CallTimeline timeline) {
    int height = (timeline.rows().size() + 2) * ROW_HEIGHT;
    StringBuilder svg = new StringBuilder();
    for (int column : timeline.failed()) {
      svg.append(box("band", column, ROW_HEIGHT, height - ROW_HEIGHT));
    }
    svg.append(stages(timeline.stages(), height));
    int y = ROW_HEIGHT;
    for (CallTimeline.TimelineRow row : timeline.rows()) {
      svg.append(label(row.file(), y));
      for (CallTimeline.TimelineTick tick : row.ticks()) {
        svg.append(
            box(
                tick.style().name().toLowerCase(Locale.ROOT),
                tick.column(),
                y + 3,
                ROW_HEIGHT - 6));
      }
      y += ROW_HEIGHT;
    }
    svg.append(label("crashes", y));
    for (int column : timeline.passed()) {
      svg.append(box("passed", column, y + 6, ROW_HEIGHT - 12));
    }
    for (int column : timeline.failed()) {
      svg.append(box("failed", column, y, ROW_HEIGHT));
    }
    return """
    <figure class="calls wide"><figcaption>%1$s, %2$s calls</figcaption>
    <svg viewBox="0 0 %3$s %4$s" role="img" aria-label="%1$s">%5$s</svg></figure>
    <p class="soft legend">Calls from left to right, one row for each kind of file:
    <i class="write"></i>write <i class="fsync"></i>sync
    <i class="name_change"></i>other call
    <i class="passed"></i>recovered from a crash here <i class="failed"></i>failed</p>
    """
        .formatted(
            html(timeline.title()), timeline.calls(), x(CallTimeline.COLUMNS + 1), height, svg);
  }

  private static String stages(List<CallTimeline.TimelineStage> stages, int height) {
    StringBuilder svg = new StringBuilder();
    for (int i = 0; i < stages.size(); i++) {
      int from = x(stages.get(i).column());
      int to = x(i + 1 < stages.size() ? stages.get(i + 1).column() : CallTimeline.COLUMNS);
      String name = html(stages.get(i).name());
      svg.append("<path d=\"M%s 0v%s\"><title>%s</title></path>".formatted(from, height, name));
      if (to - from > 7 * name.length()) {
        svg.append("<text x=\"%s\" y=\"12\">%s</text>".formatted(from + 4, name));
      }
    }
    return svg.toString();
  }

  private static int x(int column) {
    return LABEL_WIDTH + column * COLUMN_WIDTH;
  }

  private static String label(String text, int y) {
    String shown =
        text.length() <= LONGEST_LABEL ? text : "…" + text.substring(text.length() - LONGEST_LABEL);
    return "<text x=\"0\" y=\"%s\">%s<title>%s</title></text>"
        .formatted(y + 13, html(shown), html(text));
  }

  private static String box(String style, int column, int y, int height) {
    return "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>"
        .formatted(style, x(column), y, COLUMN_WIDTH, height);
  }
}
