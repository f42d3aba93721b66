package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.json.JsonValues;
import ariadne.chaos.terminal.RunCaveats;
import ariadne.chaos.verdict.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The result of any command, for other programs. {@code docs/builds.md} documents the format.
 *
 * @param command {@code test}, {@code hunt}, {@code recheck} or {@code crash-test}
 */
public record JsonResult(
    String command,
    Validity verdict,
    String summary,
    List<JsonFinding> findings,
    RunCaveats caveats) {
  public static final String FILE = "results.json";
  private static final long FORMAT = 1;

  /** How a finding relates to earlier runs in the same store. */
  public enum FindingStatus {
    NEW,
    SEEN_AGAIN,
    NOT_SEEN,
    STILL_FAILS,
    FAILS_DIFFERENTLY,
    INCONCLUSIVE,
    NOT_REPRODUCED
  }

  /**
   * A finding.
   *
   * @param directory of its evidence, relative to the result
   */
  public record JsonFinding(
      Standing standing,
      FindingStatus status,
      boolean affectsVerdict,
      List<String> tags,
      String title,
      String description,
      String directory) {}

  /**
   * The result of a test or a crash test.
   *
   * @param directories returns the directory of the finding with an index
   */
  public static JsonResult of(String command, RunResult result, IntFunction<String> directories) {
    List<JsonFinding> findings = new ArrayList<>();
    for (RunResult.StoredFinding finding : result.findings()) {
      findings.add(
          new JsonFinding(
              finding.standing(),
              FindingStatus.NEW,
              finding.affectsVerdict(),
              finding.tags(),
              finding.title(),
              finding.sentence(),
              directories.apply(findings.size())));
    }
    return new JsonResult(command, result.validity(), result.summary(), findings, result.caveats());
  }

  /** Writes {@link #FILE} into the directory of the run. */
  public void write(Path directory) throws IOException {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    json.put("command", command);
    json.put("verdict", EdnRecords.keyword(verdict).name());
    json.put("summary", summary);
    json.put("findings", findings.stream().map(JsonResult::json).toList());
    json.put("warnings", caveats.warnings());
    json.put("assumptions", caveats.assumptions());
    Files.writeString(directory.resolve(FILE), JsonValues.print(json) + "\n");
  }

  private static Map<String, Object> json(JsonFinding finding) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("standing", finding.standing().label());
    json.put("status", EdnRecords.keyword(finding.status()).name());
    json.put("affectsVerdict", finding.affectsVerdict());
    json.put("tags", finding.tags());
    json.put("title", finding.title());
    json.put("description", finding.description());
    json.put("directory", finding.directory());
    return json;
  }
}
