package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.json.JsonValues;
import ariadne.chaos.results.RunResult.StoredFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes a result for other programs. {@code docs/builds.md} documents the format. */
public final class JsonResult {
  public static final String FILE = "results.json";
  private static final long FORMAT = 1;

  private JsonResult() {}

  /** Writes {@link #FILE} into the directory of the run. */
  public static void write(RunResult result) throws IOException {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    json.put("command", result.command());
    json.put("verdict", EdnRecords.keyword(result.validity()).name());
    json.put("summary", result.summary());
    json.put("findings", result.findings().stream().map(JsonResult::json).toList());
    RunNotes.addTo(json, result.notes());
    json.put("next", result.next());
    Files.writeString(result.directory().resolve(FILE), JsonValues.print(json) + "\n");
  }

  private static Map<String, Object> json(StoredFinding finding) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("standing", finding.standing().label());
    json.put("status", EdnRecords.keyword(finding.status()).name());
    json.put("affectsVerdict", finding.affectsVerdict());
    json.put("tags", finding.tags());
    json.put("title", finding.title());
    json.put("description", finding.sentence());
    json.put("directory", finding.directory());
    return json;
  }
}
