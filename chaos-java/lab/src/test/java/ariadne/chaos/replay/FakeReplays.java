package ariadne.chaos.replay;

import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.RunResult.TestCoverage;
import ariadne.chaos.verdict.Standing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Files and results for tests that start no cluster. */
final class FakeReplays {
  private FakeReplays() {}

  /** A file whose finding is {@code bug}. A semicolon separates lines. */
  static RegressionFile file(String lines) {
    return RegressionFile.parse(
        "ariadne replay 1\nfinding bug\n" + lines.replace("; ", "\n"), Path.of("/project"));
  }

  /**
   * @param ending {@code pass}, {@code unknown}, {@code suspected}, {@code missed} for a pass whose
   *     triggers did not fire, or the group of a proved finding
   */
  static RunResult result(String ending, Path directory) {
    VerdictKind kind =
        switch (ending) {
          case "pass", "missed" -> VerdictKind.VALID;
          case "unknown", "suspected" -> VerdictKind.UNKNOWN;
          default -> VerdictKind.INVALID;
        };
    StoredFinding finding =
        new StoredFinding(
            Standing.PROVED,
            true,
            List.of(),
            ending,
            "",
            ending,
            "",
            0,
            Optional.empty(),
            FindingStatus.NEW,
            ".");
    return new RunResult(
        "test",
        directory,
        new ReportVerdict(kind, "Headline", "Sentence."),
        "",
        "",
        kind == VerdictKind.INVALID || ending.equals("suspected") ? List.of(finding) : List.of(),
        new TestCoverage(Map.of(), List.of(), ending.equals("missed") ? 1 : 0, 1, 1, ""),
        Map.of());
  }
}
