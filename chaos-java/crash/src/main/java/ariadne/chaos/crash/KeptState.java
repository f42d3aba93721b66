package ariadne.chaos.crash;

import ariadne.chaos.evidence.EdnRecords;
import ariadne.checker.edn.Edn;
import ariadne.checker.edn.EdnException;
import ariadne.checker.edn.Keyword;
import ariadne.command.BadInput;
import ariadne.command.TextFile;
import ariadne.disk.DiskImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folder of a finding: the files of the state, and what {@code --replay} needs to judge them.
 *
 * @param owners of the files; in the folder all belong to the user
 * @param nodes of a cluster, each of which has a directory in the state; empty for a single node
 */
public record KeptState(
    long format,
    CrashWorkload workload,
    WriteLedger ledger,
    List<DiskImage.FileOwner> owners,
    Optional<Integer> nodes) {
  static final String STATE = "state";
  static final String FILE = "replay.edn";

  private static final String PRINTED = "printed.txt";

  /** Format 1 has no deletes and no output. */
  private static final long FORMAT = 2;

  private static final int MOST_WRITES = CrashWorkload.PROBE;

  /** Writes a state and its description into a new folder. */
  static void write(
      Path folder, DiskImage image, CrashWorkload workload, WriteLedger ledger, int clusterNodes)
      throws IOException {
    image.export(Files.createDirectories(folder.resolve(STATE)));
    Optional<PrintedOutput> output = ledger.output().filter(it -> it.bytes() > 0);
    if (output.isPresent()) {
      PrintedOutput.copy(output, folder.resolve(PRINTED));
    }
    KeptState kept =
        new KeptState(
            FORMAT,
            workload,
            ledger.with(Optional.empty()),
            image.owners(),
            Optional.of(clusterNodes).filter(count -> count > 0));
    Files.writeString(folder.resolve(FILE), kept.text());
  }

  /** The ledger, with the output that the folder has. */
  WriteLedger ledgerIn(Path folder) throws IOException {
    Path printed = folder.resolve(PRINTED);
    return ledger.with(
        Files.exists(printed) ? Optional.of(PrintedOutput.of(printed)) : Optional.empty());
  }

  String text() {
    return Edn.pretty(EdnRecords.toEdn(this)) + "\n";
  }

  /**
   * Reads the description in a folder.
   *
   * @throws BadInput if it is not the folder of a finding
   */
  public static KeptState read(Path folder) {
    BadInput.require(
        Files.isDirectory(folder.resolve(STATE)) && Files.exists(folder.resolve(FILE)),
        "--replay "
            + folder
            + " is not the folder of a finding, which has "
            + STATE
            + "/ and "
            + FILE);
    try {
      return parse(TextFile.read(folder.resolve(FILE), "file"));
    } catch (IllegalArgumentException | EdnException e) {
      throw new BadInput(folder.resolve(FILE) + ": " + e.getMessage());
    }
  }

  static KeptState parse(String text) {
    Object edn = Edn.parse(text);
    if (!(edn instanceof Map<?, ?> map)
        || !(map.get(Keyword.of("format")) instanceof Long format)
        || format < 1
        || format > FORMAT) {
      throw new IllegalArgumentException("this is not a state of :format 1 or " + FORMAT);
    }
    Map<Object, Object> current = new HashMap<>(map);
    if (format == 1 && map.get(Keyword.of("workload")) instanceof Map<?, ?> old) {
      Map<Object, Object> workload = new HashMap<>(old);
      workload.put(Keyword.of("deletes"), false);
      current.put(Keyword.of("workload"), workload);
    }
    KeptState kept = EdnRecords.fromEdn(KeptState.class, current);
    List<Integer> uncertain = kept.ledger.uncertain();
    if (kept.ledger.sent() < 0
        || kept.ledger.sent() >= MOST_WRITES
        || !uncertain.equals(
            uncertain.stream()
                .filter(it -> it >= 1 && it <= kept.ledger.sent())
                .sorted()
                .distinct()
                .toList())) {
      throw new IllegalArgumentException("a wrong value at :ledger");
    }
    return kept;
  }
}
