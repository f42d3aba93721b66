package ariadne.chaos.ssh;

import ariadne.chaos.lab.ClientCertificate;
import ariadne.chaos.lab.LabException;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What Ansible installed on a machine, as its systemd unit and its config file say.
 *
 * @param program the program of the node
 * @param user the user that runs it
 * @param command the command line of the unit, which may select a mutant
 * @param config the settings in the config file
 * @param members the hosts of all nodes by name, as this machine reaches them
 */
record Deployment(
    String program,
    String user,
    String command,
    Map<String, String> config,
    Map<String, String> members) {
  static final String UNIT = "ariadne.service";
  static final String CONFIG = "/etc/ariadne/node.properties";

  String clusterId() {
    return config.getOrDefault("cluster", "");
  }

  /**
   * Finds the certificate that the cluster file on this machine names. Empty without TLS.
   *
   * @throws BadInput if the node needs one, and there is none
   */
  Optional<ClientCertificate> clientCertificate(Path clusterFile) {
    if (!config.containsKey("tls.cert")) {
      return Optional.empty();
    }
    Properties client =
        Files.exists(clusterFile)
            ? TextFile.properties(clusterFile, "cluster file", (name, value) -> false)
            : new Properties();
    return Optional.of(
        new ClientCertificate(
            pemFile(clusterFile, client, "tls.cert"),
            pemFile(clusterFile, client, "tls.key"),
            pemFile(clusterFile, client, "tls.ca")));
  }

  private static Path pemFile(Path clusterFile, Properties client, String key) {
    Path file = clusterFile.toAbsolutePath().resolveSibling(client.getProperty(key, "").strip());
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new BadInput(
          ("the nodes use TLS, but %s is missing or names no readable %s; ansible-playbook"
                  + " site.yml sets up the client certificate")
              .formatted(clusterFile, key));
    }
    return file;
  }

  /** The fingerprint of the release's sources. Empty if its archive has none. */
  String readSources(SshMachine machine) {
    String file = program.replaceAll("/bin/[^/]*$", "/release.properties");
    String text = machine.attempt("cat " + ShellQuotes.quote(file)).output();
    return parseProperties(text).getOrDefault("sources", "");
  }

  /**
   * Reads what is installed on a machine.
   *
   * @throws LabException if this lab can't use it
   */
  static Deployment readFrom(SshMachine machine) {
    RootShell.CommandResult unit =
        machine.attempt("systemctl show -p LoadState -p User -p ExecStart " + UNIT);
    Map<String, String> properties = parseProperties(unit.output());
    if (unit.exitCode() != 0 || !"loaded".equals(properties.get("LoadState"))) {
      throw new LabException(
          machine.host()
              + " has no "
              + UNIT
              + "; deploy the nodes first,"
              + " by ansible-playbook site.yml");
    }
    String execStart = properties.getOrDefault("ExecStart", "");
    String program = execStart.replaceAll("(?s).*?path=([^ ;]+).*", "$1");
    String command = execStart.replaceAll("(?s).*?argv\\[]=(.*?) [;}].*", "$1");
    RootShell.CommandResult config = machine.attempt("cat " + CONFIG);
    if (config.exitCode() != 0 || program.equals(execStart) || !command.contains(CONFIG)) {
      throw new LabException(
          machine.host()
              + ": "
              + (config.exitCode() != 0
                  ? SshMachine.oneLine(config.output())
                  : UNIT + " starts \"" + execStart + "\""));
    }
    return parseConfig(
        machine, program, command, properties.getOrDefault("User", ""), config.output());
  }

  private static Deployment parseConfig(
      SshMachine machine, String program, String command, String user, String config) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(config));
    } catch (IOException | IllegalArgumentException e) {
      throw new LabException(machine.host() + ": " + CONFIG + ": " + e.getMessage(), e);
    }
    Map<String, String> members = new LinkedHashMap<>();
    for (String key : properties.stringPropertyNames().stream().sorted().toList()) {
      if (key.startsWith("member.")) {
        members.put(
            key.substring("member.".length()),
            properties.getProperty(key).strip().replaceAll(":\\d+$", ""));
      }
    }
    String name = properties.getProperty("node", "").strip();
    if (!name.equals(machine.name())) {
      throw new LabException(
          machine.host()
              + " is "
              + machine.name()
              + " in the inventory, and node="
              + name
              + " in its "
              + CONFIG);
    }
    return new Deployment(
        program,
        user.isEmpty() ? "root" : user,
        command,
        properties.stringPropertyNames().stream()
            .collect(Collectors.toMap(key -> key, key -> properties.getProperty(key).strip())),
        members);
  }

  /** Parses the lines {@code Name=value} that systemctl prints. */
  static Map<String, String> parseProperties(String text) {
    return text.lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, last) -> last));
  }
}
