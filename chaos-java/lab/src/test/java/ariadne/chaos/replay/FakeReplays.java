package ariadne.chaos.replay;

import ariadne.chaos.report.ReportVerdict;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.FindingStatus;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.results.RunResult.StoredFinding;
import ariadne.chaos.results.RunResult.TestCoverage;
import ariadne.chaos.results.TestReach;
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
    return parse(
        "ariadne replay 2\nfinding bug\n" + lines.replace("; ", "\n"), Path.of("/project"));
  }

  static RegressionFile parse(String text, Path place) {
    return RegressionFormat.parse(text, place, _ -> {});
  }

  /** A rate whose failures needed a hundred writes. */
  static Measurement measured(int failed, int runs) {
    return failed == 0
        ? Measurement.NONE
        : new Measurement(new FailureRate(failed, runs), Optional.of(new TestReach(2, 0, 100)), "");
  }

  static RunResult result(String ending, Path directory) {
    return result(ending, directory, 100);
  }

  /**
   * @param ending {@code pass}, {@code unknown}, {@code suspected}, {@code missed} for a pass whose
   *     triggers did not fire, or the group of a proved finding
   */
  static RunResult result(String ending, Path directory, long writes) {
    VerdictKind kind =
        switch (ending) {
          case "pass", "missed" -> VerdictKind.VALID;
          case "unknown", "suspected", "slow, suspected" -> VerdictKind.UNKNOWN;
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
        kind == VerdictKind.UNKNOWN ? "answers were corrupt" : "",
        kind == VerdictKind.INVALID || ending.endsWith("suspected") ? List.of(finding) : List.of(),
        new TestCoverage(
            Map.of(), new TestReach(2, 0, writes), ending.equals("missed") ? 1 : 0, 1, 1, ""),
        Map.of());
  }
}
