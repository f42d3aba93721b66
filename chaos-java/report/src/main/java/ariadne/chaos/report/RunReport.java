package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The page of a hunt or a crash test.
 *
 * @param verdict its notes follow the findings
 * @param sections the findings under each heading
 */
public record RunReport(
    String subject,
    ReportVerdict verdict,
    Map<String, List<FindingCard>> sections,
    RunFigures figures) {
  public static final String PAGE = "index.html";

  /** The end of the page, which the terminal omits. */
  public sealed interface RunFigures permits CrashFigures, HuntFigures, FileList {
    /** Returns HTML. */
    String draw();
  }

  /** Writes {@link #PAGE} into the directory of the run. */
  public void write(Path directory) throws IOException {
    StringBuilder findings = new StringBuilder();
    sections.forEach((heading, cards) -> {
      findings.append("<h2>" + html(heading) + "</h2>\n");
      cards.forEach(card -> findings.append(card.draw("", !card.isAllowed())));
    });
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("title", html(subject + ": " + verdict.headline()));
    parts.put("style", PageTemplate.resources(List.of("colours.css", "page.css", "run.css")));
    parts.put("verdict", VerdictHead.verdict(verdict.withNotes(List.of()), subject, ""));
    parts.put("findings", findings.toString());
    String notes = RunNote.draw(verdict.brief().notes());
    parts.put(
        "coverage",
        notes.isEmpty() ? "" : "<h2>Coverage</h2>\n<dl class=\"mechanisms\">\n" + notes + "</dl>");
    parts.put("figures", figures.draw());
    PageTemplate.write(directory.resolve(PAGE), PageTemplate.fill("run.html", parts));
  }
}
