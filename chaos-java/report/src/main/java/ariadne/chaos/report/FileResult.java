package ariadne.chaos.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What the check of a file found, as its page shows it.
 *
 * @param file its name
 * @param timed false if the times of the drawing stand only for the order of its operations
 * @param notes sentences below the verdict
 * @param counts how many operations it has; empty if it could not be read
 * @param checks what each check found: its name, the outcome, a summary, and the time
 * @param text all of it, as the command prints it
 */
public record FileResult(
    String file,
    ReportVerdict verdict,
    Optional<CounterexampleDrawing> counterexample,
    boolean timed,
    List<String> notes,
    String counts,
    List<List<String>> checks,
    List<String> text) {

  /** The result for the script of the page: HTML, and the data of the drawing. */
  public String json() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("kind", counts.isEmpty() ? "refused" : verdict.kind().name().toLowerCase(Locale.ROOT));
    tree.put("headline", verdict.headline());
    tree.put("html", html());
    tree.put("counterexample", counterexample.map(CounterexampleDrawing::forPage).orElse(null));
    tree.put("timed", timed);
    tree.put("text", text);
    return PageJson.of(tree);
  }

  private String html() {
    String details =
        counts.isEmpty()
            ? ""
            : "<ul class=\"test-details\"><li>" + ReportFormatter.html(counts) + "</li></ul>";
    StringBuilder page = new StringBuilder(VerdictHead.verdict(verdict, file, details));
    if (!notes.isEmpty()) {
      page.append("<section class=\"notes\" aria-label=\"Notes\">");
      notes.forEach(
          note -> page.append("<p class=\"sentence\">" + ReportFormatter.html(note) + "</p>"));
      page.append("</section>");
    }
    counterexample.ifPresent(
        drawing -> page.append(VerdictHead.counterexample(drawing, verdict.sentence(), "")));
    if (!checks.isEmpty()) {
      page.append("<h2>The checks</h2><div class=\"card wide\"><table><tbody>");
      for (List<String> check : checks) {
        page.append("<tr>");
        check.forEach(cell -> page.append("<td>" + ReportFormatter.html(cell) + "</td>"));
        page.append("</tr>");
      }
      page.append("</tbody></table></div>");
    }
    return page.toString();
  }
}
