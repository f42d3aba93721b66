package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.count;
import static ariadne.chaos.report.ReportFormatter.counted;
import static ariadne.chaos.report.ReportFormatter.html;

import ariadne.chaos.report.ReportVerdict.VerdictBrief;
import ariadne.chaos.report.RunNote.NotePriority;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** A verdict and its counterexample as HTML, for the page of a test and for that of a file. */
final class VerdictHead {
  private VerdictHead() {}

  /**
   * The head of a page.
   *
   * @param subject what was judged
   * @param details HTML that follows the sentence
   */
  static String verdict(ReportVerdict verdict, String subject, String details) {
    VerdictKind kind = verdict.kind();
    return """
    <header class="verdict %s">
    <p class="brand"><svg viewBox="0 0 22 22" aria-hidden="true"><path d="%s"/></svg>
    Ariadne <span>%s</span></p>
    <div class="result"><svg class="icon" viewBox="0 0 48 48" role="img" aria-label="%s">
    <circle cx="24" cy="24" r="22"/><path d="%s"/></svg>
    <div><h1>%s</h1>%s<p>%s</p>%s</div></div>
    %s
    </header>
    """
        .formatted(
            kind.name().toLowerCase(Locale.ROOT),
            LOGO,
            html(subject),
            label(kind),
            icon(kind),
            html(verdict.headline()),
            lead(verdict.brief()),
            html(verdict.sentence()),
            parts(verdict) + notes(verdict.brief()),
            details);
  }

  private static String lead(VerdictBrief brief) {
    return brief.lead().stream()
        .map(line -> "<p class=\"lead\">" + html(line) + "</p>")
        .collect(Collectors.joining());
  }

  /** The page draws the evidence further down, so its notes are collapsed. */
  private static String notes(VerdictBrief brief) {
    Map<Boolean, List<RunNote>> isCollapsed =
        brief.notes().stream()
            .collect(
                Collectors.partitioningBy(
                    it -> it.kind() == NoteKind.EVIDENCE || it.priority() == NotePriority.VERBOSE));
    String next =
        brief.next().isEmpty()
            ? ""
            : "<dt>next</dt><dd>" + PageTables.command(brief.next()) + "</dd>";
    String details = list(RunNote.draw(isCollapsed.get(true)));
    return list(RunNote.draw(isCollapsed.get(false)) + next)
        + (details.isEmpty()
            ? ""
            : "<details><summary>More details</summary>" + details + "</details>");
  }

  private static String list(String items) {
    return items.isEmpty() ? "" : "<dl class=\"verdict-notes\">" + items + "</dl>";
  }

  private static String parts(ReportVerdict verdict) {
    StringBuilder items = new StringBuilder();
    for (ReportVerdict part : verdict.parts()) {
      items.append(
          "<li class=\"%s\"><b>%s</b> %s</li>"
              .formatted(
                  part.kind().name().toLowerCase(Locale.ROOT),
                  html(part.headline()),
                  html(part.sentence())));
    }
    return items.isEmpty() ? "" : "<ul class=\"checkers\">" + items + "</ul>";
  }

  /** The logo: Ariadne's thread, wound to a labyrinth. */
  private static final String LOGO = "M11 11h3v-3h-6v6h9v-9h-12v12h15v-15h-18v18h9";

  private static String label(VerdictKind kind) {
    return switch (kind) {
      case VALID -> "Verdict: valid";
      case PARTIAL -> "Verdict: valid, with partial coverage";
      case INVALID -> "Verdict: invalid";
      case UNKNOWN -> "Verdict: unknown";
    };
  }

  private static String icon(VerdictKind kind) {
    return switch (kind) {
      case VALID -> "M14 25l7 7 13-15";
      case PARTIAL -> "M14 24h.1M24 24h.1M34 24h.1";
      case INVALID -> "M16 16l16 16M32 16l-16 16";
      case UNKNOWN -> "M18 19a6 6 0 1 1 9 5c-2 1.500-3 2.500-3 5M24 34.500v.1";
    };
  }

  /**
   * The section with the counterexample.
   *
   * @param said the sentence that stands above it already
   * @param context the leaders and faults at the main operation; may be empty
   */
  static String counterexample(CounterexampleDrawing drawing, String said, String context) {
    if (drawing.operations().isEmpty()) {
      return "";
    }
    // Usually the verdict has said it already.
    String sentence =
        drawing.sentence().equals(said)
            ? ""
            : "<p class=\"sentence\">" + html(drawing.sentence()) + "</p>";
    StringBuilder rows = new StringBuilder();
    for (CounterexampleDrawing.DrawnOperation operation : drawing.operations()) {
      rows.append(row(operation));
    }
    String of =
        drawing.historySize() > 0 ? " of " + counted(drawing.historySize(), "operation") : "";
    String key = drawing.key().isEmpty() ? "" : ", all on key " + drawing.key();
    return """
    <section id="counterexample-section" aria-labelledby="counterexample-title">
    <h2 id="counterexample-title">Counterexample</h2>
    %s
    <div class="card"><div id="counterexample"></div></div>
    <p class="soft">No order explains these %s: %s%s%s.
    <span id="counterexample-scale"></span></p>
    %s
    <details><summary>The operations as a table</summary>
    <div class="card wide"><table>
    <thead><tr><th>process</th><th>node</th><th>operation</th><th>outcome</th>
    <th class="n">invoked</th><th class="n">returned</th><th class="n">latency</th></tr>
    </thead>
    <tbody>%s</tbody></table></div></details>
    </section>
    """
        .formatted(
            sentence,
            drawing.isCycle() ? "transactions" : "operations",
            count(drawing.operations().size()),
            of,
            html(key),
            context.isEmpty() ? "" : "<p class=\"soft\">" + html(context) + "</p>",
            rows);
  }

  private static String row(CounterexampleDrawing.DrawnOperation operation) {
    String returned =
        operation.returned() ? ReportFormatter.time(operation.returnNanos(), 6) : "never";
    String latency =
        operation.returned()
            ? ReportFormatter.duration(operation.returnNanos() - operation.invokeNanos())
            : "";
    return ("<tr><td>%s</td><td>%s</td><td>%s</td><td>%s</td><td class=\"n\">%s</td>"
            + "<td class=\"n\">%s</td><td class=\"n\">%s</td></tr>\n")
        .formatted(
            operation.isFinalRead() ? "final read" : operation.process(),
            html(operation.node()),
            html(operation.text()),
            operation.outcome().word(),
            ReportFormatter.time(operation.invokeNanos(), 6),
            returned,
            latency);
  }
}
