package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.evidence.CrashEvidence.Confirmation;
import ariadne.chaos.evidence.Validity;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.CrashFinding;
import ariadne.chaos.verdict.CrashJudge;
import ariadne.chaos.verdict.Standing;
import java.util.List;
import java.util.Optional;

/**
 * The reports of all workers, judged.
 *
 * @param workload empty if no worker got so far
 */
record CrashOutcome(
    Optional<CrashWorkload> workload,
    CrashCoverage coverage,
    List<String> files,
    List<CrashFinding> findings,
    List<WorkerReport.NamedTimeline> timelines) {

  static CrashOutcome of(List<WorkerReport> reports, Contract contract) {
    CrashCoverage coverage = new CrashCoverage();
    reports.forEach(report -> coverage.merge(report.coverage()));
    return new CrashOutcome(
        reports.stream().flatMap(report -> report.workload().stream()).findFirst(),
        coverage,
        reports.stream().flatMap(report -> report.files().stream()).distinct().sorted().toList(),
        CrashJudge.findings(
            reports.stream().flatMap(it -> it.evidence().stream()).toList(), contract),
        reports.stream().flatMap(report -> report.timelines().stream()).toList());
  }

  long count(Standing standing) {
    return findings.stream().filter(finding -> finding.standing() == standing).count();
  }

  /** Whether the program wrote anything to its data directory, and acknowledged a write. */
  boolean hasRecordedWrite() {
    return coverage.get(CoverageCount.CALLS) > 0 && coverage.get(CoverageCount.WRITES) > 0;
  }

  /** Whether a state failed whose control failed too, which leaves open what the test shows. */
  boolean hasFailedControl() {
    return findings.stream()
        .anyMatch(it -> it.example().confirmation() == Confirmation.CONTROL_FAILED);
  }

  Validity validity() {
    if (count(Standing.PROVED) > 0) {
      return Validity.INVALID;
    }
    return hasRecordedWrite() && coverage.get(CoverageCount.STATES) > 0 && !hasFailedControl()
        ? Validity.VALID
        : Validity.UNKNOWN;
  }
}
