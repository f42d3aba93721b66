package ariadne.chaos.crash;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.report.VerdictKind;
import ariadne.chaos.results.RunResult;
import ariadne.chaos.verdict.Contract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CrashSummaryTest {
  @TempDir private Path directory;
  private boolean isMerged;

  /** A minute's test of a program with 200 groups, 30 exempt ones, and 100 failing calls. */
  private CrashSummary summary(int groups, int calls, int parts, double minCoverage) {
    CrashCoverage coverage = new CrashCoverage();
    List.of(CoverageCount.WRITES, CoverageCount.CALLS, CoverageCount.STATES)
        .forEach(it -> coverage.add(it, 9));
    coverage.add(CoverageCount.GROUPS, 230);
    coverage.add(CoverageCount.GROUPS_EXEMPT, 30);
    coverage.add(CoverageCount.GROUPS_JUDGED, groups);
    coverage.add(CoverageCount.GROUPS_TRIED, groups + 30L);
    coverage.add(CoverageCount.GROUPS_EXHAUSTED, groups / 3);
    coverage.add(CoverageCount.FAULTS, 100);
    coverage.add(CoverageCount.FAULTS_TRIED, calls);
    CrashPlan plan =
        new CrashPlan(
            "cp",
            new CrashPlan.FileCommands("", "", "", Map.of()),
            Contract.NONE,
            60,
            false,
            OptionalInt.empty(),
            OptionalInt.empty(),
            5,
            new CrashPlan.WorkShare(0, parts),
            minCoverage);
    CrashOutcome outcome =
        new CrashOutcome(Optional.empty(), coverage, List.of(), List.of(), List.of(), "");
    return new CrashSummary(
        CrashScope.of(plan, "", List.of()), isMerged, minCoverage, outcome, directory, 60);
  }

  @Test
  void aPartialPassStatesItsCoverage() throws IOException {
    CrashSummary summary = summary(7, 0, 1, 0);
    summary.write(List.of());
    String coverage =
        "7 of 200 groups of crash points, 0 of 100 failing calls; about 43 minutes for all."
            + " Groups exhausted: 2; only sampled: 5.";
    assertThat(RunResult.read(directory).sentence())
        .isEqualTo("Valid. No bug was proved in 9 crash states. Partial coverage: " + coverage);
    assertThat(directory.resolve("index.html")).content().contains("verdict partial", coverage);
  }

  @ParameterizedTest
  @CsvSource({"10, 90, UNKNOWN", "10, 0, PARTIAL", "1, 90, VALID"})
  void theMinCoverageOfAMergeNeedsAllParts(int parts, double min, VerdictKind kind) {
    isMerged = true;
    assertThat(summary(200, 100, parts, min).verdict().kind()).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({
    "200, 100, 1, 100, VALID, 0",
    "200, 99, 1, 100, PARTIAL, 0",
    "200, 100, 2, 100, PARTIAL, 0",
    "199, 100, 1, 99.5, PARTIAL, 0",
    "199, 100, 1, 100, UNKNOWN, 2",
    "0, 0, 1, 0, PARTIAL, 0"
  })
  void coverageDecidesTheKindOfAPass(
      int groups, int calls, int parts, double min, VerdictKind kind, int exitCode)
      throws IOException {
    CrashSummary summary = summary(groups, calls, parts, min);
    summary.write(List.of());
    assertThat(summary.verdict().kind()).isEqualTo(kind);
    assertThat(summary.verdict().sentence()).contains(groups + " of 200 groups");
    assertThat(RunResult.read(directory).validity().exitCode()).isEqualTo(exitCode);
  }
}
