package ariadne.chaos.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Writes the report page: one HTML file that needs no network and no other file. Java writes the
 * text. The scripts in the resources of this package draw the charts, with d3 from its webjar.
 */
public final class ReportPage {
  private static final String D3 = "/META-INF/maven/org.webjars.npm/d3/pom.properties";

  private static final List<String> STYLES =
      List.of(
          "colours.css",
          "page.css",
          "charts.css",
          "scenarios.css",
          "messages.css",
          "incidents.css");

  private static final List<String> SCRIPTS =
      List.of(
          ("format.js svg.js cycle.js counterexample.js data.js incidents.js tooltip.js"
                  + " bands.js axes.js charts.js overview.js scenarios.js nodes.js latency.js"
                  + " quantiles.js rate.js clocks.js timeline.js messages.js start.js")
              .split(" "));

  private ReportPage() {}

  /**
   * Writes the page of a test, and its incident timeline as text beside it. A failure leaves no
   * incomplete file.
   *
   * @throws IOException if it cannot be written, or d3 is not on the class path
   */
  public static void write(Path file, ReportData page, IncidentTimeline timeline)
      throws IOException {
    PageTemplate.write(file.resolveSibling(IncidentTimeline.TEXT_FILE), TimelineText.of(timeline));
    PageTemplate.write(file, of(page, timeline));
  }

  static String of(ReportData page) throws IOException {
    return of(page, IncidentTimeline.NONE);
  }

  static String of(ReportData page, IncidentTimeline timeline) throws IOException {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("title", PageHead.title(page));
    parts.put("style", PageTemplate.resources(STYLES));
    parts.put("verdict", PageHead.verdict(page));
    parts.put("incidents", TimelineSection.incidents(timeline));
    parts.put("traces", TimelineSection.traces(timeline));
    parts.put("findings", NodeSections.findings(page.nodes(), page.verdict().sentence()));
    parts.put("processes", NodeSections.processes(page.nodes()));
    parts.put("counterexample", PageHead.counterexample(page));
    parts.put("facts", PageHead.facts(page));
    parts.put("scenarios", new ScenarioViews(page.scenarios()).table());
    parts.put("faults", PageTables.faults(page));
    parts.put("chains", PageTables.chains(page));
    parts.put("commands", PageTables.commands(page));
    parts.put("files", PageTables.files(page.files()));
    parts.put("version", ReportFormatter.html(page.title().version()));
    parts.put("data", PageJson.of(PageData.of(page)));
    parts.put("d3", d3());
    parts.put("scripts", PageTemplate.resources(SCRIPTS));
    return PageTemplate.fill("page.html", parts);
  }

  /** The source of the library d3, for a page to embed. */
  public static String d3() throws IOException {
    Properties properties = new Properties();
    try (InputStream in = ReportPage.class.getResourceAsStream(D3)) {
      if (in == null) {
        throw new IOException("d3 is not on the class path (org.webjars.npm:d3)");
      }
      properties.load(in);
    }
    return PageTemplate.resource(
        "/META-INF/resources/webjars/d3/" + properties.getProperty("version") + "/dist/d3.min.js");
  }
}
