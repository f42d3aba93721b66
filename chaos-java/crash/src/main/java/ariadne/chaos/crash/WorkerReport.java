package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.report.PageTemplate;
import ariadne.checker.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The status of a worker. It passes from the worker's process to the command's in a file that is
 * deleted when the test ends.
 *
 * @param settled the confirmed failures as they were screened, for the other workers
 * @param activity what it waits for before it explores; empty afterwards
 * @param refusal why the program can't be tested; else empty
 */
public record WorkerReport(
    CrashResults results, List<CrashEvidence> settled, String activity, String refusal) {
  static final WorkerReport NONE = refusing("");

  static WorkerReport refusing(String reason) {
    return new WorkerReport(CrashResults.NONE, List.of(), "the first start", reason);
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
