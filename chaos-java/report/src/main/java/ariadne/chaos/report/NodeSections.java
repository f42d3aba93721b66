package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import ariadne.chaos.report.NodeFacts.ProcessRow;
import java.util.List;

/** The findings of a test and the processes of its nodes, as HTML. */
final class NodeSections {
  private NodeSections() {}

  /** A card for each finding; empty if the verdict has said all there is. */
  static String findings(NodeFacts facts, String said) {
    StringBuilder cards = new StringBuilder();
    for (FindingCard finding : facts.findings()) {
      if (!said.contains(finding.sentence()) || !finding.evidence().processes().isEmpty()) {
        cards.append(finding.draw(said, finding.equals(facts.findings().getFirst())));
      }
    }
    return cards.isEmpty() ? "" : PageTables.section("Findings", cards.toString());
  }

  /** All processes; empty if none ended. */
  static String processes(NodeFacts facts) {
    return facts.processes().stream().allMatch(row -> row.endNanos().isEmpty())
        ? ""
        : PageTables.section(
            "Starts and exits",
            "<div class=\"card tall\">" + table(facts.processes()) + "</div>\n");
  }

  static String table(List<ProcessRow> processes) {
    StringBuilder rows = new StringBuilder();
    for (ProcessRow row : processes) {
      rows.append(
          """
          <tr><td>%s</td><td class="n">%s</td><td class="n">%s</td><td class="n">%s</td>
          <td class="long">%s</td></tr>
          """
              .formatted(
                  html(row.node()),
                  time(row.startNanos()),
                  row.listeningNanos().map(NodeSections::time).orElse("never"),
                  row.endNanos().map(NodeSections::time).orElse(""),
                  html(row.ending())));
    }
    return """
    <div class="wide"><table>
    <thead><tr><th>node</th><th class="n">started</th><th class="n">listening</th>
    <th class="n">exited</th><th>status</th></tr></thead>
    <tbody>%s</tbody></table></div>
    """
        .formatted(rows);
  }

  private static String time(long nanos) {
    return nanos < 0 ? "before 0 s" : ReportFormatter.time(nanos, 1);
  }
}
