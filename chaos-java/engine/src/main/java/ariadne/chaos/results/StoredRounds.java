package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnMap;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads the {@code rounds.edn} of a test. */
public final class StoredRounds {
  private StoredRounds() {}

  /**
   * The finished rounds in their order; none if the file is missing.
   *
   * @throws BadInput if a complete line is malformed
   */
  public static List<EdnMap> read(Path directory) throws IOException {
    Path file = directory.resolve(TestFiles.ROUNDS);
    String text =
        Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    try {
      // The last line may still be being written.
      return text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> !line.isBlank())
          .map(line -> new EdnMap((Map<?, ?>) Edn.parse(line)))
          .toList();
    } catch (EdnException | ClassCastException e) {
      throw new BadInput(file + " can't be read: " + e.getMessage());
    }
  }
}
