package ariadne.cli;

import ariadne.command.TextFile;
import ariadne.settings.ClusterFile;
import ariadne.settings.ClusterSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import picocli.CommandLine.Option;

/** The option that names the cluster file. */
final class ClusterOption {
  @Option(
      names = "--cluster-file",
      paramLabel = "FILE",
      defaultValue = "run/cluster.properties",
      description = "File that lists the cluster's name and nodes (default: ${DEFAULT-VALUE}).")
  private Path file;

  ClusterFile load() {
    return ClusterFile.load(file);
  }

  /** Whether it is the file of a node, which clients can use, too. */
  boolean isOfNode() {
    return properties().containsKey("node");
  }

  private Properties properties() {
    return TextFile.properties(file, "cluster file", (name, value) -> false);
  }

  /** Where the secret of the cluster should be: as a node's file says, or next to this one. */
  Path secret() {
    Properties properties = properties();
    String secret = properties.getProperty("secret");
    String data = properties.getProperty("data");
    return secret != null
        ? Path.of(secret)
        : (data == null ? file : Path.of(data)).toAbsolutePath().resolveSibling(ClusterSecret.NAME);
  }

  /** Writes the current members into the file. Consoles of removed nodes are dropped. */
  void replaceMembers(Map<String, String> members) throws IOException {
    ClusterFile old = load();
    Map<String, String> admins = new LinkedHashMap<>(old.admins());
    admins.keySet().retainAll(members.keySet());
    new ClusterFile(old.cluster(), members, admins, old.certificates()).save(file);
  }

  @Override
  public String toString() {
    return file.toString();
  }

  /** The directory of the cluster file. The shells keep their histories there. */
  Path directory() {
    return file.toAbsolutePath().getParent();
  }
}
