package ariadne.chaos.ssh;

import ariadne.chaos.lab.LabException;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What Ansible installed on a machine, as its systemd unit and its config file say.
 *
 * @param program the program of the node
 * @param user the user that runs it
 * @param clusterId from the config file
 * @param data the data directory
 * @param members the hosts of all nodes by name, as this machine reaches them
 */
record Deployment(
    String program, String user, String clusterId, String data, Map<String, String> members) {
  static final String UNIT = "ariadne.service";
  static final String CONFIG = "/etc/ariadne/node.properties";
  static final String LOG = "/var/log/ariadne/node.log";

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
    RootShell.CommandResult config = machine.attempt("cat " + CONFIG);
    if (config.exitCode() != 0 || program.equals(execStart)) {
      throw new LabException(
          machine.host()
              + ": "
              + (config.exitCode() != 0
                  ? SshMachine.oneLine(config.output())
                  : UNIT + " starts \"" + execStart + "\""));
    }
    return parseConfig(machine, program, properties.getOrDefault("User", ""), config.output());
  }

  private static Deployment parseConfig(
      SshMachine machine, String program, String user, String config) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(config));
    } catch (IOException | IllegalArgumentException e) {
      throw new LabException(machine.host() + ": " + CONFIG + ": " + e.getMessage(), e);
    }
    if (properties.containsKey("tls.cert")) {
      throw new LabException(
          machine.host()
              + " is deployed with TLS, but the lab's clients have no certificate; deploy without"
              + " ariadne_tls, or run the Jepsen suite");
    }
    Map<String, String> members = new LinkedHashMap<>();
    for (String key : properties.stringPropertyNames().stream().sorted().toList()) {
      if (key.startsWith("member.")) {
        members.put(
            key.substring("member.".length()),
            properties.getProperty(key).strip().replaceAll(":\\d+$", ""));
      }
    }
    String data = properties.getProperty("data", "").strip();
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
    // The lab deletes this directory before a test. A wrong path must not delete other files.
    if (!data.matches("(/[\\w.-]+){3,}") || data.contains("/..")) {
      throw new LabException(
          machine.host()
              + ": data="
              + data
              + " in "
              + CONFIG
              + ": this lab only deletes directories that are at least three levels deep");
    }
    return new Deployment(
        program,
        user.isEmpty() ? "root" : user,
        properties.getProperty("cluster", "").strip(),
        data,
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
