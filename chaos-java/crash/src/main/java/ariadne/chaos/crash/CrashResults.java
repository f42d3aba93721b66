package ariadne.chaos.crash;

import ariadne.chaos.crash.CrashCoverage.CoverageCount;
import ariadne.chaos.crash.CrashCoverage.CoverageEntry;
import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.report.CallTimeline;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a worker, or an earlier run, has tried and found.
 *
 * @param workload empty until the program is calibrated
 * @param files the roles of the files that the runs without faults wrote to
 * @param timelines empty until the worker ends
 * @param firstFailure the answer to the first request that failed in those runs; may be empty
 */
public record CrashResults(
    Optional<CrashWorkload> workload,
    List<CoverageEntry> coverage,
    List<String> files,
    List<CrashEvidence> evidence,
    List<NamedTimeline> timelines,
    String firstFailure) {
  static final CrashResults NONE =
      new CrashResults(Optional.empty(), List.of(), List.of(), List.of(), List.of(), "");

  /** The timeline of the finding in a folder, or of a run without faults if that is empty. */
  public record NamedTimeline(String folder, CallTimeline timeline) {}

  /** After the folders of its evidence were renamed. Timelines of other folders are dropped. */
  CrashResults renamed(Map<String, String> folders) {
    return new CrashResults(
        workload,
        coverage,
        files,
        evidence.stream().map(it -> it.inFolder(folders.get(it.folder()))).toList(),
        timelines.stream()
            .filter(it -> it.folder.isEmpty() || folders.containsKey(it.folder))
            .map(it -> new NamedTimeline(folders.getOrDefault(it.folder, ""), it.timeline))
            .toList(),
        firstFailure);
  }

  /** For a run that records again: groups keep their names, but single crash points do not. */
  CrashResults withoutMoments() {
    List<CoverageEntry> kept =
        coverage.stream()
            .filter(it ->
                it.count() != CoverageCount.MOMENTS
                    && it.count() != CoverageCount.MOMENTS_TRIED
                    && it.count() != CoverageCount.GROUPS_UNFINISHED)
            .toList();
    return new CrashResults(workload, kept, files, evidence, timelines, firstFailure);
  }
}
