package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.CrashFinding;
import ariadne.chaos.verdict.CrashJudge;
import ariadne.chaos.verdict.RunFinding;
import ariadne.chaos.verdict.Standing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of all workers and earlier runs, judged.
 *
 * @param workload empty if no worker got so far
 */
record CrashOutcome(
    Optional<CrashWorkload> workload,
    CrashCoverage coverage,
    List<String> files,
    List<CrashFinding> findings,
    List<CrashResults.NamedTimeline> timelines,
    String firstFailure) {

  static CrashOutcome of(List<CrashResults> reports, Contract contract) {
    CrashCoverage coverage = CrashCoverage.of(reports);
    // Files outside $LAB_DATA are shared by all runs and workers, so their contents prove nothing.
    List<CrashEvidence> evidence =
        reports.stream()
            .flatMap(it -> it.evidence().stream())
            .filter(it -> coverage.get(CoverageCount.CALLS) > 0 || !it.symptom().isWrongData())
            .toList();
    return new CrashOutcome(
        reports.stream().flatMap(report -> report.workload().stream()).findFirst(),
        coverage,
        reports.stream().flatMap(report -> report.files().stream()).distinct().sorted().toList(),
        CrashJudge.findings(evidence, contract),
        reports.stream().flatMap(report -> report.timelines().stream()).toList(),
        reports.stream()
            .map(CrashResults::firstFailure)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(""));
  }

  /** Maps each kept state's folder to its name in the report. */
  Map<String, String> folders() {
    Map<String, String> folders = new HashMap<>();
    for (int i = 0; i < findings.size(); i++) {
      List<CrashEvidence> examples = findings.get(i).evidence();
      for (int j = 0; j < examples.size(); j++) {
        folders.put(
            examples.get(j).folder(),
            j == 0 ? CrashSummary.folder(i) : "also-" + (i + 1) + "-" + j);
      }
    }
    return folders;
  }

  /** Keeps all examples, so that a resumed or merged test names the same events. */
  CrashResults toStore() {
    List<CrashEvidence> examples = findings.stream().flatMap(it -> it.evidence().stream()).toList();
    return new CrashResults(workload, coverage.entries(), files, examples, timelines, firstFailure)
        .renamed(folders());
  }

  long count(Standing standing) {
    return findings.stream().filter(finding -> finding.standing() == standing).count();
  }

  /** Whether the program wrote anything to its data directory, and acknowledged a write. */
  boolean hasRecordedWrite() {
    return coverage.get(CoverageCount.CALLS) > 0 && coverage.get(CoverageCount.WRITES) > 0;
  }

  Validity validity(boolean reachesMinCoverage) {
    return RunFinding.verdict(
        findings,
        hasRecordedWrite() && coverage.get(CoverageCount.STATES) > 0 && reachesMinCoverage);
  }
}
