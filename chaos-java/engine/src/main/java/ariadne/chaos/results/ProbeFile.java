package ariadne.chaos.results;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.chaos.evidence.RecordedRequest;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The file {@code probes.edn}: the requests that are not in the history, one per line. */
public final class ProbeFile {
  public static final String NAME = "probes.edn";

  private static final String HEADER = "{:format 1}";

  private ProbeFile() {}

  static void write(Path directory, List<RecordedRequest> requests) throws IOException {
    Stream<String> lines = requests.stream().map(it -> Edn.print(EdnRecords.toEdn(it)));
    Files.write(directory.resolve(NAME), Stream.concat(Stream.of(HEADER), lines).toList());
  }

  /**
   * Reads the file in the directory of a test.
   *
   * @throws BadInput if it is malformed or has another format
   */
  public static List<RecordedRequest> read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    try {
      List<String> lines = Files.readAllLines(file).stream().filter(it -> !it.isBlank()).toList();
      BadInput.require(
          !lines.isEmpty() && Edn.parse(HEADER).equals(Edn.parse(lines.getFirst())),
          file + " can't be read: it does not begin with " + HEADER);
      return lines.stream()
          .skip(1)
          .map(line -> EdnRecords.fromEdn(RecordedRequest.class, Edn.parse(line)))
          .toList();
    } catch (EdnException | IllegalArgumentException | CharacterCodingException e) {
      throw new BadInput(file + " can't be read: " + e.getMessage());
    }
  }
}
