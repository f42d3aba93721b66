package ariadne.bench.report;

import ariadne.bench.peer.Peer;
import ariadne.chaos.report.PageTemplate;
import ariadne.chaos.report.ReportPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The result page, in the style of the lab's report: one file that needs no network. */
public final class BenchPage {
  private static final String STYLE = "/ariadne/chaos/report/";

  private BenchPage() {}

  /**
   * @param failures messages; empty when all trials succeeded
   */
  public static void write(
      Path file,
      List<ResultRow> rows,
      Map<String, String> facts,
      List<Peer> peers,
      List<String> failures)
      throws IOException {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put(
        "style",
        resource(STYLE + "colours.css")
            + resource(STYLE + "page.css")
            + resource(STYLE + "charts.css")
            + resource("bench.css"));
    parts.put("facts", facts(facts));
    parts.put("peers", peers(peers));
    parts.put("failures", failures(failures));
    parts.put("rows", rows(rows));
    parts.put("data", BenchResults.json(rows).replace("<", "\\u003c"));
    parts.put("d3", ReportPage.d3());
    parts.put("script", resource("bench.js"));
    Files.writeString(file, PageTemplate.fill("/ariadne/bench/report/page.html", parts));
  }

  private static String facts(Map<String, String> facts) {
    StringBuilder out = new StringBuilder();
    facts.forEach((name, value) -> out.append(fact(name, value)));
    return out.toString();
  }

  private static String peers(List<Peer> peers) {
    return peers.stream()
        .map(peer -> fact(peer.name(), peer.comparison()))
        .collect(Collectors.joining());
  }

  private static String fact(String name, String value) {
    return "<tr><th>" + html(name) + "</th><td class=\"long\">" + html(value) + "</td></tr>\n";
  }

  private static String failures(List<String> failures) {
    if (failures.isEmpty()) {
      return "";
    }
    StringBuilder out = new StringBuilder("<ul class=\"findings\">");
    failures.forEach(failure -> out.append("<li>" + html(failure) + "</li>"));
    return out.append("</ul>").toString();
  }

  private static String rows(List<ResultRow> rows) {
    StringBuilder out = new StringBuilder();
    String before = "";
    for (ResultRow row : rows) {
      String kind = row.op() + row.loadText();
      out.append(kind.equals(before) ? "<tr>" : "<tr class=\"first\">");
      before = kind;
      out.append(
          "<td>"
              + html(row.op())
              + "</td><td class=\"n\">"
              + html(row.loadText())
              + "</td><td>"
              + html(row.peer())
              + "</td>");
      for (String cell : ResultTable.figures(row)) {
        out.append("<td class=\"n\">" + html(cell) + "</td>");
      }
      out.append("</tr>\n");
    }
    return out.toString();
  }

  static String html(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = BenchPage.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException("not on the class path: " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
