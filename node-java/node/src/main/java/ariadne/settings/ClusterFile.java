package ariadne.settings;

import ariadne.command.BadInput;
import ariadne.command.TextFile;
import ariadne.transport.CertificateFiles;
import ariadne.transport.Endpoint;
import ariadne.transport.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The part of a config file that nodes and clients share: the lines {@code cluster=}, {@code
 * member.NAME=HOST:PORT} and {@code admin.NAME=HOST:PORT}. A node has more settings, see {@link
 * NodeConfig}.
 *
 * @param cluster id of the cluster
 * @param members addresses by name, shorter names first
 * @param admins addresses of the consoles, in the same order; some may be missing
 * @param certificates for TLS; null for none
 */
public record ClusterFile(
    String cluster,
    Map<String, String> members,
    Map<String, String> admins,
    CertificateFiles certificates) {
  /** The file for clients. It lies next to the config files of the nodes. */
  public static final String NAME = "cluster.properties";

  static final String MEMBER_PREFIX = "member.";
  static final String ADMIN_PREFIX = "admin.";

  /** A cluster without TLS. */
  public ClusterFile(String cluster, Map<String, String> members, Map<String, String> admins) {
    this(cluster, members, admins, null);
  }

  /**
   * Reads the certificates. Returns null without TLS.
   *
   * @throws BadInput if they can't be used
   */
  public TlsSettings tls() {
    return TlsProperties.read(certificates);
  }

  /** Reads the file of a client. Each mistake is reported in one line. */
  public static ClusterFile load(Path file) {
    if (!Files.exists(file)) {
      throw new BadInput(
          "no cluster file at "
              + file
              + "; start one with ./ariadne up, or give --cluster-file FILE");
    }
    ClusterFile found;
    try {
      found =
          of(
              TextFile.properties(file, "cluster file", (name, value) -> false),
              file.toAbsolutePath().getParent());
    } catch (BadInput e) {
      throw e.getMessage().contains(file.toString())
          ? e
          : new BadInput(file + ": " + e.getMessage());
    }
    if (found.cluster.isEmpty() || found.members.isEmpty()) {
      throw new BadInput(file + " names no cluster= or no member.NAME=HOST:PORT");
    }
    return found;
  }

  static ClusterFile of(Properties properties, Path directory) {
    return new ClusterFile(
        properties.getProperty("cluster", "").trim(),
        addresses(properties, MEMBER_PREFIX),
        addresses(properties, ADMIN_PREFIX),
        TlsProperties.parse(properties, directory));
  }

  private static Map<String, String> addresses(Properties properties, String prefix) {
    Map<String, String> found = new LinkedHashMap<>();
    properties.stringPropertyNames().stream()
        .filter(key -> key.startsWith(prefix))
        .sorted(Comparator.comparingInt(String::length).thenComparing(key -> key))
        .forEach(key ->
            found.put(
                key.substring(prefix.length()),
                endpoint(key, key, properties.getProperty(key).trim()).address()));
    return found;
  }

  /** Parses the HOST:PORT of a setting. */
  public static Endpoint endpoint(String key, String name, String address) {
    try {
      return Endpoint.parse(name, address);
    } catch (IllegalArgumentException e) {
      throw new BadInput(key + "=" + e.getMessage());
    }
  }

  /** The same members, with the addresses that the other file has for them. */
  public ClusterFile withAddressesOf(ClusterFile other) {
    Map<String, String> moved = new LinkedHashMap<>(members);
    moved.replaceAll((name, address) -> other.members.getOrDefault(name, address));
    Map<String, String> movedAdmins = new LinkedHashMap<>(admins);
    movedAdmins.replaceAll((name, address) -> other.admins.getOrDefault(name, address));
    return new ClusterFile(cluster, moved, movedAdmins, certificates);
  }

  /** Writes the file of a client, or with more settings that of a node. */
  public void save(Path file, String... settings) throws IOException {
    List<String> lines = new ArrayList<>(List.of("cluster=" + cluster));
    members.forEach((name, address) -> lines.add(MEMBER_PREFIX + name + "=" + address));
    admins.forEach((name, address) -> lines.add(ADMIN_PREFIX + name + "=" + address));
    List<String> others = new ArrayList<>(List.of(settings));
    others.addAll(TlsProperties.lines(certificates, file.toAbsolutePath().getParent()));
    for (String setting : others) {
      // A properties file reads a backslash as the start of an escape.
      lines.add(setting.replace("\\", "\\\\"));
    }
    Files.write(file, lines);
  }
}
