package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables below the charts as HTML: faults, chains, commands, files. */
final class PageTables {
  private PageTables() {}

  static String faults(ReportData page) {
    List<FaultBand> bands = FaultBand.of(page.test().faults(), page.endNanos());
    if (bands.isEmpty()) {
      return section("Faults", "<p class=\"soft\">This test had no nemesis.</p>");
    }
    boolean hasEffects = bands.stream().anyMatch(band -> !band.fault().effect().isEmpty());
    ScenarioViews scenarios = new ScenarioViews(page.scenarios());
    StringBuilder rows = new StringBuilder();
    for (FaultBand band : bands) {
      rows.append(row(band, scenarios));
    }
    return section(
        "Faults",
        """
        <div class="card wide tall"><table class="faults">
        <thead><tr><th></th><th class="n">from</th><th class="n">to</th><th>fault</th>
        %s<th>target</th><th>%s</th></tr></thead>
        <tbody>%s</tbody></table></div>
        <dl class="mechanisms">%s</dl>
        """
            .formatted(
                scenarios.faultHeading(),
                hasEffects ? "measured effect" : "",
                rows,
                mechanisms(page.test().faults())));
  }

  /**
   * How the lab caused the faults, once for each kind: it is usually the same for all of a kind.
   */
  private static String mechanisms(List<FaultRecord> faults) {
    Map<String, Set<String>> byKind = new LinkedHashMap<>();
    faults.stream()
        .filter(fault -> !fault.mechanism().isEmpty())
        .forEach(fault ->
            byKind
                .computeIfAbsent(fault.kind(), k -> new LinkedHashSet<>())
                .add(fault.mechanism()));
    StringBuilder list = new StringBuilder();
    byKind.forEach((kind, mechanisms) ->
        list.append(
            "<dt>%s</dt><dd>%s</dd>%n"
                .formatted(html(kind), html(String.join("; or ", mechanisms)))));
    return list.toString();
  }

  private static String row(FaultBand band, ScenarioViews scenarios) {
    FaultRecord fault = band.fault();
    String end =
        fault.endNanos() < fault.startNanos()
            ? "end of test"
            : ReportFormatter.time(fault.endNanos(), 1);
    return """
    <tr><td><button type="button" class="badge %s" data-start="%d" data-end="%d"
    aria-label="Show %s in the charts">%s</button></td>
    <td class="n">%s</td><td class="n">%s</td><td>%s</td>%s
    <td class="long">%s</td><td class="long">%s</td></tr>
    """
        .formatted(
            band.colour() + (band.isIneffective() ? " ineffective" : ""),
            fault.startNanos() / 1000,
            band.endNanos() / 1000,
            html(band.label()),
            html(band.label()),
            ReportFormatter.time(fault.startNanos(), 1),
            end,
            html(fault.kind()) + shape(fault),
            scenarios.faultCell(fault),
            html(fault.target()),
            html(fault.effect()));
  }

  private static String shape(FaultRecord fault) {
    return fault.shape().isEmpty()
        ? ""
        : " <span class=\"soft\">" + html(fault.shape()) + "</span>";
  }

  static String chains(ReportData page) {
    StringBuilder body = new StringBuilder();
    if (!page.findings().isEmpty()) {
      body.append(page.test().finalStates().isEmpty() ? "<ul>\n" : "<ul class=\"findings\">\n");
      page.findings().forEach(f -> body.append("<li>").append(html(f)).append("</li>\n"));
      body.append("</ul>\n");
    }
    if (!page.test().finalStates().isEmpty()) {
      body.append(
          """
          <div class="card wide"><table>
          <thead><tr><th>node</th><th></th><th class="n">height</th><th>tip</th>
          <th>state</th></tr></thead>
          <tbody>
          """);
      page.test().finalStates().forEach(f -> body.append(row(f, page.chainsAgree())));
      body.append("</tbody></table></div>\n");
    }
    String title = page.test().finalStates().isEmpty() ? "Remarks" : "Chains";
    return body.isEmpty() ? "" : section(title, body.toString());
  }

  private static String row(NodeState node, boolean agrees) {
    String mark =
        agrees
            ? "<span class=\"agrees\">✓ agrees</span> <span class=\"soft\">at every height"
            : "<span class=\"differs\">✕ differs</span> <span class=\"soft\">see above";
    return """
    <tr><td>%s</td><td>%s</span></td><td class="n">%s</td>
    <td>%s</td><td>%s</td></tr>
    """
        .formatted(
            html(node.node()),
            mark,
            ReportFormatter.count(node.applied()),
            hash(node.tipHash()),
            hash(node.stateHash()));
  }

  /** The first twelve digits in groups of four. The tooltip has the whole hash. */
  private static String hash(String hash) {
    String head = hash.substring(0, Math.min(12, hash.length()));
    return "<code title=\"%s\">%s</code>"
        .formatted(html(hash), html(head.replaceAll("(.{4})(?=.)", "$1 ")));
  }

  static String commands(ReportData page) {
    if (page.commands().isEmpty()) {
      return "";
    }
    StringBuilder body = new StringBuilder();
    for (String command : page.commands()) {
      body.append(command(command));
    }
    return section("Run it again", body.toString());
  }

  static String command(String command) {
    return "<div class=\"command\"><code>"
        + spans(command)
        + "</code><button type=\"button\" class=\"copy\">copy</button></div>\n";
  }

  /** Wraps each word in a span, so that no line breaks inside an option. */
  private static String spans(String command) {
    return Stream.of(command.split(" "))
        .map(word -> "<span>" + html(word) + "</span>")
        .collect(Collectors.joining(" "));
  }

  static String files(List<FileLink> files) {
    if (files.isEmpty()) {
      return "";
    }
    StringBuilder body = new StringBuilder("<ul class=\"files\">\n");
    for (FileLink file : files) {
      body.append(
          "<li><a href=\"%s\">%s</a> <span class=\"soft\">%s</span></li>%n"
              .formatted(
                  html(reference(file.path())), html(file.path()), html(file.description())));
    }
    return section("Files", body.append("</ul>\n").toString());
  }

  /** A path as a relative link. It never has a scheme, and special characters are escaped. */
  private static String reference(String path) {
    try {
      return new URI(null, null, "./" + path, null).toASCIIString();
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("the page can't link to this path: " + path, e);
    }
  }

  static String section(String title, String body) {
    String id = title.toLowerCase(Locale.ROOT).replace(' ', '-');
    return """
    <section aria-labelledby="%s">
    <h2 id="%s">%s</h2>
    %s</section>
    """
        .formatted(id, id, title, body);
  }
}
