package ariadne.chaos.cluster;

import ariadne.chaos.lab.KernelFiles;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The names and addresses by which a node on localhost may refer to its peers. */
final class MachineNames {
  private MachineNames() {}

  /** Those of this machine. It asks no name server, which a namespace could not reach. */
  static Set<String> read() {
    return of(
        KernelFiles.read(Path.of("/proc/sys/kernel/hostname")).strip(),
        KernelFiles.read(Path.of("/etc/hosts")));
  }

  /**
   * @param hostname may be empty
   * @param hosts the content of /etc/hosts
   */
  static Set<String> of(String hostname, String hosts) {
    Set<String> names =
        new LinkedHashSet<>(List.of("localhost", "[::1]", "::1", "0.0.0.0", "[::]"));
    names.add(hostname);
    for (String line : hosts.lines().toList()) {
      List<String> words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+"));
      if (words.contains("localhost") || words.contains(hostname)) {
        names.addAll(words);
      }
    }
    names.remove("");
    return names;
  }
}
