package ariadne.chaos.ssh;

import ariadne.command.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hosts of the group {@code nodes} in an Ansible inventory.
 *
 * @param hosts 3 to 9, sorted by name
 */
public record Inventory(Path file, List<InventoryHost> hosts) {
  private static final String GROUP = "nodes";
  private static final int MIN_NODES = 3;
  private static final int MAX_NODES = 9;
  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");
  private static final Pattern KNOWN_HOSTS =
      Pattern.compile("UserKnownHostsFile[=\\s]\\s*(\"[^\"]*\"|\\S+)");

  public Inventory {
    hosts = List.copyOf(hosts);
  }

  /** Their names. */
  public List<String> nodes() {
    return hosts.stream().map(InventoryHost::name).toList();
  }

  /** The file for clients that site.yml writes. */
  Path clusterFile() {
    return file.resolveSibling("cluster.properties");
  }

  /**
   * Reads an inventory file.
   *
   * @throws BadInput for any mistake in it, in one line with the name of the file
   */
  public static Inventory read(Path file) {
    InventoryFile content = InventoryFile.read(file);
    List<InventoryHost> hosts = new ArrayList<>();
    for (String name : nodeNames(content, file)) {
      hosts.add(new HostVariables(file, name, content.variablesOf(name)).host());
    }
    requireDifferentAddresses(hosts, file);
    return new Inventory(file, hosts);
  }

  /** The hosts of the group, sorted, which must be called n1, n2 and so on. */
  private static List<String> nodeNames(InventoryFile content, Path file) {
    if (!content.hasGroup(GROUP)) {
      throw new BadInput("the inventory " + file + " has no group [" + GROUP + "]");
    }
    List<String> names = content.hostsOf(GROUP).stream().sorted().toList();
    if (names.size() < MIN_NODES || names.size() > MAX_NODES) {
      throw new BadInput(
          ("the inventory %s has %d %s in [%s]; %d to %d are needed, since fewer than %d survive"
                  + " no fault")
              .formatted(
                  file,
                  names.size(),
                  names.size() == 1 ? "host" : "hosts",
                  GROUP,
                  MIN_NODES,
                  MAX_NODES,
                  MIN_NODES));
    }
    for (int i = 0; i < names.size(); i++) {
      if (!names.get(i).equals("n" + (i + 1))) {
        throw new BadInput(
            ("the inventory %s names a host \"%s\" in [%s]; its %d nodes are called n1 to n%d, and"
                    + " ansible_host says where they are")
                .formatted(file, names.get(i), GROUP, names.size(), names.size()));
      }
    }
    return names;
  }

  private static void requireDifferentAddresses(List<InventoryHost> hosts, Path file) {
    Map<String, String> names = new HashMap<>();
    for (InventoryHost host : hosts) {
      String other = names.put(host.address() + " " + host.port(), host.name());
      if (other != null) {
        throw new BadInput(
            "the inventory %s has both %s and %s at %s"
                .formatted(file, other, host.name(), host.address()));
      }
    }
  }

  /** The variables of one host. */
  private record HostVariables(Path file, String name, Map<String, String> variables) {

    InventoryHost host() {
      String user = value("ansible_user").orElseGet(() -> System.getProperty("user.name"));
      String connection = value("ansible_connection").orElse("ssh");
      if (!connection.equals("ssh")) {
        throw badVariable("ansible_connection", "is " + connection + "; this lab speaks SSH");
      }
      for (String variable : List.of("ansible_user", "ansible_host")) {
        if (value(variable).orElse("").matches(".*\\s#.*")) {
          throw badVariable(
              variable,
              "is \""
                  + value(variable).get()
                  + "\" for Ansible: a comment needs its own line here");
        }
      }
      return new InventoryHost(
          name,
          value("ansible_host").orElse(name),
          port("ansible_port", 22),
          user,
          privateKey(),
          knownHosts(),
          port("ariadne_port", 7001));
    }

    private Optional<Path> privateKey() {
      String variable = "ansible_ssh_private_key_file";
      return value(variable)
          .or(() -> value("ansible_private_key_file"))
          .map(it -> readable(variable, "names ", path(it)));
    }

    private Path readable(String variable, String what, Path path) {
      if (!Files.isReadable(path)) {
        throw badVariable(variable, what + path + ", and there is no such file that can be read");
      }
      return path;
    }

    private Path knownHosts() {
      for (String variable : List.of("ansible_ssh_common_args", "ansible_ssh_extra_args")) {
        Matcher matcher = KNOWN_HOSTS.matcher(value(variable).orElse(""));
        if (matcher.find()) {
          Path path = path(matcher.group(1).replace("\"", ""));
          return readable(variable, "names the known-hosts file ", path);
        }
      }
      return userHome().resolve(".ssh/known_hosts");
    }

    private int port(String variable, int defaultPort) {
      String value = value(variable).orElse("" + defaultPort);
      if (!value.matches("\\d{1,5}")
          || Integer.parseInt(value) < 1
          || Integer.parseInt(value) > 65_535) {
        throw badVariable(variable, "is \"" + value + "\"; a port is 1 to 65535");
      }
      return Integer.parseInt(value);
    }

    private Path path(String value) {
      return (value.startsWith("~/")
              ? userHome().resolve(value.substring(2))
              : file.toAbsolutePath().resolveSibling(value))
          .normalize();
    }

    private Optional<String> value(String variable) {
      return Optional.ofNullable(variables.get(variable))
          .filter(value -> !value.isBlank())
          .map(value -> fillTemplates(variable, value));
    }

    private String fillTemplates(String variable, String value) {
      String filled =
          TEMPLATE
              .matcher(value)
              .replaceAll(
                  match ->
                      Matcher.quoteReplacement(
                          switch (match.group(1)) {
                            case "inventory_dir" -> file.toAbsolutePath().getParent().toString();
                            case "inventory_file" -> file.toAbsolutePath().toString();
                            case "inventory_hostname" -> name;
                            default -> match.group();
                          }));
      if (filled.contains("{{") || filled.contains("{%")) {
        throw badVariable(
            variable,
            "is \""
                + value
                + "\"; of templates this lab knows"
                + " {{ inventory_dir }} and {{ inventory_hostname }} only");
      }
      return filled;
    }

    private BadInput badVariable(String variable, String what) {
      return new BadInput("the inventory " + file + ": " + variable + " of " + name + " " + what);
    }

    private static Path userHome() {
      return Path.of(System.getProperty("user.home"));
    }
  }
}
