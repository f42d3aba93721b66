package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.report.CallTimeline;
import ariadne.chaos.report.PageTemplate;
import ariadne.checker.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a worker has found so far. It passes from the worker's process to the command's in a file
 * that is deleted when the test ends.
 *
 * @param workload empty until the program is calibrated
 * @param files the roles of the files that its runs without faults wrote to
 * @param settled the confirmed failures as they were screened, for the other workers
 * @param timelines empty until the worker ends
 * @param refusal why the program can't be tested; else empty
 */
public record WorkerReport(
    Optional<CrashWorkload> workload,
    List<CrashCoverage.CoverageEntry> coverage,
    List<String> files,
    List<CrashEvidence> evidence,
    List<CrashEvidence> settled,
    List<NamedTimeline> timelines,
    String refusal) {
  static final WorkerReport NONE = refusing("");

  /** The timeline of the finding in a folder, or of a run without faults if that is empty. */
  public record NamedTimeline(String folder, CallTimeline timeline) {}

  static WorkerReport refusing(String reason) {
    return new WorkerReport(
        Optional.empty(), List.of(), List.of(), List.of(), List.of(), List.of(), reason);
  }

  void write(Path file) throws IOException {
    PageTemplate.write(file, Edn.print(EdnRecords.toEdn(this)));
  }

  static WorkerReport read(Path file) throws IOException {
    return Files.exists(file)
        ? EdnRecords.fromEdn(WorkerReport.class, Edn.parse(Files.readString(file)))
        : NONE;
  }
}
