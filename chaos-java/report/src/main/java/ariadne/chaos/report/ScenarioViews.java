package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The scenarios of a test on its page: the data of the band above the charts, their table, and
 * their cells in the table of faults. A button refers to an attempt by its index in the band.
 */
final class ScenarioViews {
  private final List<ScenarioAttempt> all;
  private final List<ScenarioAttempt> played;

  ScenarioViews(List<ScenarioAttempt> attempts) {
    all = attempts;
    played =
        attempts.stream()
            .filter(it -> it.span().isPresent())
            .sorted(Comparator.comparingLong(it -> it.span().orElseThrow().startNanos()))
            .toList();
  }

  /** The played attempts in the order of time, with times in microseconds. */
  List<Map<String, Object>> band() {
    return played.stream().map(ScenarioViews::tree).toList();
  }

  private static Map<String, Object> tree(ScenarioAttempt attempt) {
    TimeSpan span = attempt.span().orElseThrow();
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("name", attempt.name());
    tree.put("purpose", attempt.purpose());
    tree.put("happened", attempt.hasHappened());
    tree.put("outcome", attempt.outcome());
    tree.put("start", span.startNanos() / 1000);
    tree.put("end", span.endNanos() / 1000);
    return tree;
  }

  /** A section with a row for each scenario; empty if the test has none. */
  String table() {
    if (all.isEmpty()) {
      return "";
    }
    String rows =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    ScenarioAttempt::name, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(this::row)
            .collect(Collectors.joining());
    boolean hasPurposes = all.stream().anyMatch(it -> !it.purpose().isEmpty());
    return PageTables.section(
        "Scenarios",
        """
        <div class="card wide"><table class="scenarios">
        <thead><tr><th>scenario</th><th>%s</th><th>attempts</th></tr></thead>
        <tbody>%s</tbody></table></div>
        """
            .formatted(hasPurposes ? "explanation" : "", rows));
  }

  private String row(List<ScenarioAttempt> attempts) {
    ScenarioAttempt first = attempts.getFirst();
    return "<tr><th scope=\"row\">%s</th><td>%s</td><td><ul>%s</ul></td></tr>\n"
        .formatted(
            html(first.name()),
            html(first.purpose()),
            attempts.stream().map(this::item).collect(Collectors.joining()));
  }

  private String item(ScenarioAttempt attempt) {
    String time =
        attempt
            .span()
            .map(it -> button(attempt, ReportFormatter.time(it.startNanos(), 1)) + " ")
            .orElse("");
    return "<li%s>%s%s</li>"
        .formatted(attempt.hasHappened() ? "" : " class=\"soft\"", time, html(attempt.outcome()));
  }

  /** The heading of the column in the table of faults; empty if no scenario was played. */
  String faultHeading() {
    return played.isEmpty() ? "" : "<th>scenario</th>";
  }

  /** The cell below {@link #faultHeading}. */
  String faultCell(FaultRecord fault) {
    if (played.isEmpty()) {
      return "";
    }
    String button =
        played.stream()
            .filter(it -> it.includes(fault))
            .findFirst()
            .map(it -> button(it, it.name()))
            .orElse("");
    return "<td class=\"during\">" + button + "</td>";
  }

  private String button(ScenarioAttempt attempt, String text) {
    return """
    <button type="button" class="tool" data-attempt="%d" \
    aria-label="Show the scenario %s at %s in the charts">%s</button>\
    """
        .formatted(
            played.indexOf(attempt),
            html(attempt.name()),
            ReportFormatter.time(attempt.span().orElseThrow().startNanos(), 1),
            html(text));
  }
}
