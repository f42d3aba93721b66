package ariadne.simulator.cluster;

import ariadne.chain.MemoryFile;
import ariadne.simulator.Violation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The archive of a lost node, whose disk the operator gives to the node that replaces it. */
final class SurvivingArchive {
  /** The content of each file, by its name without the directory. */
  private final Map<String, byte[]> files = new TreeMap<>();

  SurvivingArchive(SimulatedMachine lost) {
    for (String path : StoragePhase.archiveFiles(lost)) {
      files.put(name(path), content(lost.fileSystem.files().get(path)));
    }
  }

  private static String name(String path) {
    return Path.of(path).getFileName().toString();
  }

  private static byte[] content(MemoryFile file) {
    return file.bytes(0, file.size());
  }

  /** Adds the files to a machine that has never started. */
  void attachTo(SimulatedMachine heir) {
    Map<String, byte[]> disk = heir.fileSystem.copy();
    Path archive = SimulatedMachine.data(heir.host.id).resolve("archive");
    files.forEach((name, bytes) -> disk.put(archive.resolve(name).toString(), bytes));
    heir.fileSystem.restore(disk);
  }

  /** Every segment must still be on that disk, unchanged. A copy may be replaced by its blocks. */
  void checkKept(SimulatedMachine heir) {
    Map<String, byte[]> lost = new TreeMap<>(files);
    lost.keySet().removeIf(name -> !name.endsWith(".seg"));
    heir.fileSystem
        .files()
        .forEach((path, file) -> {
          if (Arrays.equals(lost.get(name(path)), content(file))) {
            lost.remove(name(path));
          }
        });
    Violation.check(
        lost.isEmpty(), "node %d has lost the surviving files %s", heir.host.id, lost.keySet());
  }
}
