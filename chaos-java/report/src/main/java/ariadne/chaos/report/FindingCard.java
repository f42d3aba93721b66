package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import ariadne.chaos.report.NodeFacts.ProcessRow;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A finding of a test, a hunt or a crash test, for people. Empty parts are not drawn.
 *
 * @param standing {@code proved}, {@code suspected} or {@code allowed}; in a recheck, its outcome
 * @param support how well it is established
 * @param command that reproduces it
 * @param links the most important first
 */
public record FindingCard(
    String standing,
    String title,
    String sentence,
    String support,
    CardEvidence evidence,
    String command,
    List<FileLink> links) {
  /**
   * The part of a card that can be collapsed.
   *
   * @param lines of a log, a schedule or a trace
   */
  public record CardEvidence(
      String caption,
      List<String> lines,
      List<ProcessRow> processes,
      List<CallTimeline> timelines) {}

  public boolean isAllowed() {
    return standing.equals("allowed");
  }

  /** The card as HTML, without its sentence if the verdict has {@code said} that. */
  String draw(String said, boolean isOpen) {
    String details =
        (evidence.processes.isEmpty() ? "" : NodeSections.table(evidence.processes))
            + evidence.timelines.stream().map(CrashFigures::drawing).collect(Collectors.joining())
            + part("<pre><code>", html(String.join("\n", evidence.lines)), "</code></pre>");
    String summary =
        "<details%s><summary>%s</summary>".formatted(isOpen ? " open" : "", html(evidence.caption));
    return "<div class=\"card finding\"><h3><span class=\"standing %1$s\">%1$s</span> %2$s</h3>\n"
            .formatted(html(standing), html(title))
        + part("<p>", said.contains(sentence) ? "" : html(sentence), "</p>")
        + part("<p class=\"soft\">", html(support), "</p>")
        + part(summary, details, "</details>")
        + part("<div class=\"command\"><code>", html(command), "</code></div>")
        + part(
            "<p>", links.stream().map(FileLink::anchor).collect(Collectors.joining(" · ")), "</p>")
        + "</div>\n";
  }

  private static String part(String before, String content, String after) {
    return content.isEmpty() ? "" : before + content + after + "\n";
  }
}
