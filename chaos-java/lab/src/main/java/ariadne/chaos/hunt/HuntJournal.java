package ariadne.chaos.hunt;

import ariadne.chaos.evidence.EdnMap;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.command.BadInput;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** All that a hunt has seen, a line each, so that the next one can go on where it ended. */
final class HuntJournal {
  /** Of the file, in the folder of the hunt. */
  static final String NAME = "hunt.edn";

  private final Path file;
  private final HuntRecord record;

  private HuntJournal(Path file, HuntRecord record) {
    this.file = file;
    this.record = record;
  }

  /** Opens the journal in a folder, which may have none yet. */
  static HuntJournal open(Path folder) throws IOException {
    Files.createDirectories(folder);
    HuntRecord record = new HuntRecord();
    if (Files.exists(folder.resolve(NAME))) {
      read(folder, record, "");
      repairEnd(folder.resolve(NAME));
    }
    return new HuntJournal(folder.resolve(NAME), record);
  }

  /**
   * Adds what another hunt has seen to a record.
   *
   * @param place the path to its folder, with a slash behind it, for whoever looks from elsewhere
   * @throws BadInput if there is no journal, or it can't be read
   */
  static void read(Path folder, HuntRecord record, String place) throws IOException {
    Path file = folder.resolve(NAME);
    if (!Files.exists(file)) {
      throw new BadInput("there is no hunt in " + folder);
    }
    // Files.readAllLines would refuse a file that ends within a character.
    List<String> lines =
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      try {
        if (!line.isBlank() && Edn.parse(line) instanceof Map<?, ?> map) {
          record.add(new EdnMap(map), place);
        }
      } catch (EdnException e) {
        if (number < lines.size()) { // The last one may have been cut off.
          throw new BadInput(file + ": line " + number + " can't be read: " + e.getMessage());
        }
      }
    }
  }

  /** Ends the last line, or removes it if it is torn. Else it would corrupt the next one. */
  private static void repairEnd(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int start = bytes.length;
    while (start > 0 && bytes[start - 1] != '\n') {
      start--;
    }
    String last = new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    if (last.isBlank()) {
      return;
    }
    try {
      var _ = Edn.parse(last);
      Files.writeString(file, "\n", StandardOpenOption.APPEND);
    } catch (EdnException torn) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate(start);
      }
    }
  }

  /** Writes a line, and adds it to the record. */
  void add(EdnMap line) throws IOException {
    Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    record.add(line, "");
  }

  HuntRecord record() {
    return record;
  }
}
