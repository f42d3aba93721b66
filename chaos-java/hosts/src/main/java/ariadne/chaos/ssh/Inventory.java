package ariadne.chaos.ssh;

import ariadne.command.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
      Pattern.compile("UserKnownHostsFile[=\\s]\\s*(\"[^\"]*\"|[^\\s']+)");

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
    List<InventoryHost> hosts =
        hosts(file, Set.of()).stream().sorted(Comparator.comparing(InventoryHost::name)).toList();
    Inventory inventory = new Inventory(file, hosts);
    requireNodeNames(inventory.nodes(), file);
    requireDifferentAddresses(hosts, file);
    for (InventoryHost host : hosts) {
      host.key().ifPresent(key -> requireReadable(file, host, "key", key));
      if (!host.knownHosts().equals(usualKnownHosts())) {
        requireReadable(file, host, "known-hosts", host.knownHosts());
      }
    }
    return inventory;
  }

  /**
   * The hosts of the group in the file's order, whatever their names and number. The Jepsen suite
   * calls this, and fails as {@link #read} does.
   */
  public static List<InventoryHost> machines(Path file) {
    return hosts(file, Set.of("ariadne_address", "ariadne_port")); // It reads the cluster file.
  }

  private static List<InventoryHost> hosts(Path file, Set<String> ignored) {
    InventoryFile content = InventoryFile.read(file);
    BadInput.require(
        content.hasGroup(GROUP), "the inventory " + file + " has no group [" + GROUP + "]");
    List<InventoryHost> hosts = new ArrayList<>();
    for (String name : content.hostsOf(GROUP)) {
      Map<String, String> variables = new HashMap<>(content.variablesOf(name));
      variables.keySet().removeAll(ignored);
      hosts.add(new HostVariables(file, name, variables).host());
    }
    return hosts;
  }

  private static void requireReadable(Path file, InventoryHost host, String what, Path path) {
    BadInput.require(
        Files.isReadable(path),
        "the inventory %s names the %s file %s for %s, and there is no such file that can be read"
            .formatted(file, what, path, host.name()));
  }

  private static Path usualKnownHosts() {
    return Path.of(System.getProperty("user.home"), ".ssh/known_hosts");
  }

  private static void requireNodeNames(List<String> names, Path file) {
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
      String connection = value("ansible_connection").orElse("ssh");
      if (!connection.matches("(ansible[.]builtin[.])?ssh|smart")) {
        throw badVariable("ansible_connection", "is " + connection + "; this lab speaks SSH");
      }
      String address = word(spelling("host")).orElse(name);
      return new InventoryHost(
          name,
          address,
          port(spelling("port"), 22),
          word(spelling("user")).orElseGet(() -> System.getProperty("user.name")),
          value(spelling("private_key_file")).map(this::path),
          knownHosts(),
          word("ariadne_address").orElse(address),
          port("ariadne_port", 7001));
    }

    /**
     * Ansible prefers the name with {@code ssh}, even if a group sets it and the host the other.
     */
    private String spelling(String setting) {
      String preferred = "ansible_ssh_" + setting;
      return variables.containsKey(preferred) ? preferred : "ansible_" + setting;
    }

    private Optional<String> word(String variable) {
      Optional<String> word = value(variable);
      if (word.orElse("").matches(".*\\s#.*")) {
        throw badVariable(
            variable, "is \"" + word.get() + "\" for Ansible: a comment needs its own line here");
      }
      return word;
    }

    private Path knownHosts() {
      for (String arguments : List.of("args", "common_args", "extra_args")) {
        Matcher matcher = KNOWN_HOSTS.matcher(value("ansible_ssh_" + arguments).orElse(""));
        if (matcher.find()) {
          return path(matcher.group(1).replace("\"", ""));
        }
      }
      return usualKnownHosts();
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

    /** Ansible resolves a path in the current directory. A missing one is next to the inventory. */
    private Path path(String value) {
      Path path =
          value.startsWith("~/")
              ? Path.of(System.getProperty("user.home"), value.substring(2))
              : Path.of(value);
      return (Files.exists(path)
              ? path.toAbsolutePath()
              : file.toAbsolutePath().resolveSibling(path))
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
              .replaceAll(match ->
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
  }
}
