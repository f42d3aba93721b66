package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The report of a hunt or a crash test, for its page and for the terminal.
 *
 * @param sections the findings under each heading; empty sections are dropped
 * @param coverage notes without a sentence are dropped
 */
public record RunReport(
    String subject,
    ReportVerdict verdict,
    Map<String, List<FindingCard>> sections,
    List<RunNote> coverage,
    RunFigures figures) {
  public static final String PAGE = "index.html";

  public RunReport {
    sections = new LinkedHashMap<>(sections);
    sections.values().removeIf(List::isEmpty);
    coverage = coverage.stream().filter(note -> !note.text().isEmpty()).toList();
  }

  /** The same, preceded by the notes that arose during the run. */
  public RunReport after(List<RunNote> earlier) {
    return new RunReport(
        subject,
        verdict,
        sections,
        Stream.concat(earlier.stream(), coverage.stream()).distinct().toList(),
        figures);
  }

  /** The end of the page, which the terminal omits. */
  public sealed interface RunFigures permits CrashFigures, HuntFigures {
    /** Returns HTML. */
    String draw();
  }

  /** Writes {@link #PAGE} into the directory of the run. */
  public void write(Path directory) throws IOException {
    StringBuilder findings = new StringBuilder();
    sections.forEach(
        (heading, cards) -> {
          findings.append("<h2>" + html(heading) + "</h2>\n");
          cards.forEach(card -> findings.append(card.draw("", !card.isAllowed())));
        });
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("title", html(subject + ": " + verdict.headline()));
    parts.put("style", PageTemplate.resources(List.of("colours.css", "page.css", "run.css")));
    parts.put("verdict", VerdictHead.verdict(verdict, subject, ""));
    parts.put("findings", findings.toString());
    parts.put("coverage", RunNote.draw(coverage));
    parts.put("figures", figures.draw());
    PageTemplate.write(directory.resolve(PAGE), PageTemplate.fill("run.html", parts));
  }
}
