package ariadne.chaos.lab;

import ariadne.command.BadInput;
import ariadne.faults.kinds.NodeRoles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any program that a shell can start. It learns its place in the cluster from variables: {@code
 * LAB_NODE}, {@code LAB_IP}, {@code LAB_LISTEN}, {@code LAB_NODES}, {@code LAB_IPS}, {@code
 * LAB_PEERS}, {@code LAB_DATA}, {@code LAB_SHARED} and {@code LAB_CLOCK}.
 *
 * @param start the command of one node; a shell reads it
 * @param port at which each node listens; if empty, the port after {@code $LAB_IP} in the command
 * @param variables more of them
 * @param readsLabClock whether it takes its time from the file {@code LAB_CLOCK}
 * @param folder with the programs of the user, if there is one
 */
public record ShellProgram(
    String start,
    OptionalInt port,
    Map<String, String> variables,
    boolean readsLabClock,
    Optional<Path> folder,
    NodeIo io)
    implements NodeProgram {
  private static final Pattern OWN_PORT = Pattern.compile("\\$\\{?LAB_IP\\b}?:(\\d{1,5})\\b");

  public ShellProgram {
    variables = Map.copyOf(variables);
    Matcher matcher = OWN_PORT.matcher(start);
    if (port.isEmpty() && io.ports().isEmpty() && matcher.find()) {
      port = OptionalInt.of(Integer.parseInt(matcher.group(1)));
    }
  }

  /** A TCP server without a folder, which listens where the lab tells it to. */
  public ShellProgram(
      String start, OptionalInt port, Map<String, String> variables, boolean readsLabClock) {
    this(start, port, variables, readsLabClock, Optional.empty(), NodeIo.DEFAULT);
  }

  @Override
  public void prepare(NodeContext node) throws IOException {
    if (port().isPresent() && !node.listen().endsWith(":" + port().getAsInt())) {
      throw new BadInput(
          "without network namespaces all nodes have one IP address, so they can't all listen on"
              + " port "
              + port().getAsInt()
              + "; use $LAB_LISTEN and $LAB_PEERS, which have a port for each node");
    }
    Files.createDirectories(node.data());
    Files.createDirectories(node.settings().directory().resolve(DataFolders.SHARED));
  }

  @Override
  public List<String> startCommand(NodeContext node) {
    return List.of("/bin/sh", "-c", start);
  }

  @Override
  public Map<String, String> environment(NodeContext node) {
    Map<String, String> environment = new LinkedHashMap<>(variables);
    environment.putAll(ProxyBypass.variables(System.getenv(), variables, node.hosts()));
    environment.put("LAB_NODE", node.name());
    environment.put("LAB_IP", ip(node.listen()));
    environment.put("LAB_LISTEN", node.listen());
    addMembers(environment, "", List.copyOf(node.members().keySet()), node);
    NodeRoles roles = node.settings().roles();
    if (roles.areNamed()) {
      environment.put("LAB_ROLE", roles.of(node.name()).name());
      roles.all().forEach(it -> addMembers(environment, it.variableSuffix(), it.nodes(), node));
    }
    Path disk = PlainPath.of(node.data().getParent());
    Path directory = PlainPath.of(node.directory());
    environment.put("LAB_DATA", disk.resolve(node.data().getFileName()).toString());
    environment.put("LAB_CLOCK", directory.resolve(node.labClock().getFileName()).toString());
    environment.put(
        "LAB_SHARED",
        PlainPath.of(node.settings().directory()).resolve(DataFolders.SHARED).toString());
    if (node.joinId() > 0) {
      environment.put("LAB_JOIN", "yes");
    }
    return environment;
  }

  private static void addMembers(
      Map<String, String> environment, String suffix, List<String> names, NodeContext node) {
    Map<String, String> members = node.members();
    List<String> ips = names.stream().map(name -> ip(members.get(name))).toList();
    List<String> peers = names.stream().map(name -> name + "=" + members.get(name)).toList();
    environment.put("LAB_NODES" + suffix, String.join(",", names));
    environment.put("LAB_IPS" + suffix, String.join(",", ips));
    environment.put("LAB_PEERS" + suffix, String.join(",", peers));
  }

  /** Whether the command, or the folder's {@code start}, uses an address that the lab assigns. */
  public boolean mentionsAddress() {
    String text = start + folder.map(it -> KernelFiles.read(it.resolve("start"))).orElse("");
    return Stream.of("LAB_IP", "LAB_LISTEN", "LAB_PEERS").anyMatch(text::contains);
  }

  private static String ip(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }

  @Override
  public String addressHint(int expected, Collection<Integer> ports) {
    if (ports.isEmpty()) {
      return (commandHint().isEmpty()
              ? io.ports().isEmpty() ? "; does its command use $LAB_LISTEN or $LAB_IP?" : "."
              : commandHint() + ".")
          + " If it only needs more time, --start-seconds gives it";
    } else if (ports.contains(expected)) {
      return "; it has that port at another address, and should use $LAB_LISTEN or $LAB_IP";
    }
    String others = ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return "; it listens on port "
        + others
        + ". Say which one clients use: --port, or port= in target.properties";
  }

  @Override
  public String commandHint() {
    return start.contains("LAB_") || !start.contains(" ")
        ? ""
        : "; its command names no $LAB_ variable: if you wrote one, use single quotes, since your"
            + " shell expands variables in double quotes";
  }
}
