package ariadne.chaos.crash;

import ariadne.chaos.evidence.CrashEvidence;
import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.lab.SystemTool;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import ariadne.command.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The file {@code progress.edn}, from which {@code --resume} and {@code --merge} start.
 *
 * @param millis how long all runs took that it covers
 * @param results with the examples of each finding; format 1 has only the first, and no exhausted
 *     groups
 */
public record CrashProgress(long format, CrashScope scope, long millis, CrashResults results) {
  static final String FILE = "progress.edn";
  static final long FORMAT = 2;

  String text() {
    return Edn.print(EdnRecords.toEdn(this)) + "\n";
  }

  /**
   * Reads it from the folder of a crash test.
   *
   * @throws BadInput if it is missing or malformed
   */
  public static CrashProgress read(Path folder) {
    Path file = folder.resolve(FILE);
    BadInput.require(
        Files.exists(file),
        folder + " has no " + FILE + "; name the folder of a finished crash test");
    try {
      CrashProgress progress = parse(TextFile.read(file, "file"));
      for (CrashEvidence example : progress.results.evidence()) {
        BadInput.require(
            Files.isDirectory(folder.resolve(example.folder())),
            folder + " lacks " + example.folder() + "; copy the whole folder");
      }
      return progress;
    } catch (IllegalArgumentException | EdnException e) {
      throw new BadInput(file + ": " + e.getMessage());
    }
  }

  static CrashProgress parse(String text) {
    if (!(Edn.parse(text) instanceof Map<?, ?> map)
        || !(map.get(Keyword.of("format")) instanceof Long format)
        || format < 1
        || format > FORMAT) {
      throw new IllegalArgumentException("this is not a crash test of :format 1 or " + FORMAT);
    }
    CrashProgress progress = EdnRecords.fromEdn(CrashProgress.class, map);
    CrashScope scope = progress.scope;
    var _ = scope.contract();
    if (!scope.name().matches("[^/\\x00]+")
        || scope.parts().isEmpty()
        || scope.missingParts() < 0) {
      throw new IllegalArgumentException("a wrong value at :scope");
    }
    List<CrashEvidence> examples = progress.results.evidence();
    if (examples.stream()
            .map(CrashEvidence::folder)
            .filter(it -> it.matches("(finding|also-\\d+)-\\d+"))
            .distinct()
            .count()
        < examples.size()) {
      throw new IllegalArgumentException("a wrong value at :results :evidence :folder");
    }
    return progress;
  }

  /** Copies the findings from the test's folder, and returns results that refer to the copies. */
  CrashResults copyFindings(Path folder, Path target) throws IOException {
    Map<String, String> names = new HashMap<>();
    for (CrashEvidence example : results.evidence()) {
      String name = "part" + scope.parts().getFirst() + "-" + example.folder();
      SystemTool.runLong(
          folder, List.of("cp", "-a", example.folder() + "/.", target.resolve(name).toString()));
      names.put(example.folder(), name);
    }
    return results.renamed(names);
  }
}
