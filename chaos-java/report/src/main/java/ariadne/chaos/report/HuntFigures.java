package ariadne.chaos.report;

import static ariadne.chaos.report.ReportFormatter.html;

import java.util.Map;

/**
 * The totals of a hunt.
 *
 * @param numbers by what they count
 * @param faults how many there were of each kind
 */
public record HuntFigures(Map<String, String> numbers, Map<String, Long> faults)
    implements RunReport.RunFigures {
  public static final HuntFigures NONE = new HuntFigures(Map.of(), Map.of());

  @Override
  public String draw() {
    if (numbers.isEmpty()) {
      return "";
    }
    return """
    <section class="facts" aria-label="Numbers">
    %s</section>
    <div class="card wide tried"><table>
    <thead><tr><th>faults</th><th class="n">number</th><th></th></tr></thead>
    <tbody>%s</tbody></table></div>
    """
        .formatted(numbers(numbers), faults(faults));
  }

  private static String numbers(Map<String, String> numbers) {
    StringBuilder tiles = new StringBuilder();
    numbers.forEach((text, value) ->
        tiles.append("<div><b>%s</b><span>%s</span></div>%n".formatted(html(value), html(text))));
    return tiles.toString();
  }

  private static String faults(Map<String, Long> faults) {
    long most = faults.values().stream().mapToLong(Long::longValue).max().orElse(1);
    StringBuilder rows = new StringBuilder();
    faults.forEach((kind, count) ->
        rows.append(
            "<tr><td>%s</td><td class=\"n\">%s</td><td><meter max=\"%d\" value=\"%d\"></meter>"
                    .formatted(html(kind), ReportFormatter.count(count), most, count)
                + "</td></tr>\n"));
    return rows.toString();
  }
}
