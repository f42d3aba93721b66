package ariadne.chaos.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The page with all tests of a store: one file that needs no network. */
public final class StorePage {
  private StorePage() {}

  /**
   * One test.
   *
   * @param directory below the store, with slashes
   * @param hasReport whether the directory has a page
   * @param database its name, and the mutant if there was one
   * @param start local time, as {@code 2026-12-21T20:32:11}
   * @param nodes 0 if their number is not known
   * @param figures empty for a crash test, and for a test that did not finish
   * @param sentence what was found; empty for a valid test
   */
  public record StoredRow(
      String directory,
      boolean hasReport,
      String workload,
      String database,
      String pace,
      String start,
      VerdictKind verdict,
      long nodes,
      OptionalLong seed,
      Optional<RowFigures> figures,
      String sentence) {

    private Map<String, Object> json() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("directory", directory);
      json.put("page", hasReport ? RunReport.PAGE : "");
      json.put("workload", workload);
      json.put("database", database);
      json.put("pace", pace);
      json.put("start", start);
      json.put("verdict", verdict.name().toLowerCase(Locale.ROOT));
      json.put("nodes", nodes);
      // A seed may be larger than the whole numbers of JavaScript.
      json.put("seed", seed.isPresent() ? Long.toString(seed.getAsLong()) : "");
      json.put("figures", figures.map(RowFigures::json).orElse(null));
      json.put("sentence", sentence);
      return json;
    }
  }

  /**
   * The numbers of a test whose workload ran. They are formatted as in its report.
   *
   * @param faults how many there were of each kind
   * @param workedNanos the length of the workload; 0 if the test did not store it
   */
  public record RowFigures(
      Map<String, Integer> faults,
      long workedNanos,
      long limitSeconds,
      long okOperations,
      double availableShare) {

    private Map<String, Object> json() {
      String length = ReportFormatter.duration(workedNanos);
      if (workedNanos == 0) {
        length = "limit " + limitSeconds + " s";
      } else if (workedNanos < limitSeconds * 1_000_000_000L) {
        length += " of " + limitSeconds + " s";
      }
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("faults", faults);
      json.put("seconds", workedNanos == 0 ? limitSeconds : workedNanos / 1e9);
      json.put("length", length);
      json.put("ok", okOperations);
      json.put("share", availableShare);
      json.put("available", Exercise.percent(availableShare));
      return json;
    }
  }

  /**
   * Writes the page.
   *
   * @param older number of tests that are left out
   */
  public static void write(Path file, List<StoredRow> tests, int older) throws IOException {
    PageTemplate.write(file, of(tests, older));
  }

  static String of(List<StoredRow> tests, int older) throws IOException {
    return PageTemplate.fill(
        "store.html",
        Map.of(
            "style",
            PageTemplate.resources(List.of("colours.css", "page.css", "store.css")),
            "older",
            older == 0
                ? ""
                : "The page has the newest tests; " + older + " older ones are left out.",
            "data",
            PageJson.of(tests.stream().map(StoredRow::json).toList()),
            "scripts",
            PageTemplate.resources(List.of("store.js"))));
  }
}
