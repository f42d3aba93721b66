package ariadne.chaos.lab;

import ariadne.chaos.lab.NodeProgram.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The program of an Ariadne node: the unmodified one or a mutant.
 *
 * @param program the words before {@code format} and {@code server}
 * @param extraServerArgs appended to {@code server --config FILE ...}
 */
public record NodeCommand(List<String> program, List<String> extraServerArgs)
    implements NodeProgram {
  private static final String REOPEN = "--lab-reopen";

  public NodeCommand {
    program = List.copyOf(program);
    extraServerArgs = List.copyOf(extraServerArgs);
  }

  /**
   * The same for a crash test. Its nodes start on copies of their data, which may come from another
   * lab, and take requests to reopen at {@link #reopenSocket}.
   */
  public NodeCommand onCopies() {
    List<String> arguments = new ArrayList<>(extraServerArgs);
    arguments.add(REOPEN);
    return new NodeCommand(program, arguments);
  }

  /** Each worker of a crash test has its own {@code /run}. */
  public static Path reopenSocket(String node) {
    return Path.of("/run", "reopen-" + node);
  }

  @Override
  public void prepare(NodeContext node) throws IOException {
    if (isOnCopies()) {
      // Data belongs to the secret that it was formatted with. Only this lab reaches these nodes.
      Files.writeString(secret(node), "id=" + "1".repeat(32) + "\nkey=" + "2".repeat(64) + "\n");
      Files.setPosixFilePermissions(secret(node), PosixFilePermissions.fromString("rw-------"));
    }
    Files.writeString(config(node), configText(node));
  }

  private boolean isOnCopies() {
    return extraServerArgs.contains(REOPEN);
  }

  private static Path secret(NodeContext node) {
    return secretFile(node.settings());
  }

  /** The secret that all nodes of a lab share. */
  public static Path secretFile(LabSettings settings) {
    return settings.directory().resolve("cluster.secret");
  }

  private static Path config(NodeContext node) {
    return node.directory().resolve("node.properties");
  }

  @Override
  public List<String> formatCommand(NodeContext node) {
    return command("format", "--config", config(node).toString());
  }

  @Override
  public List<String> startCommand(NodeContext node) {
    List<String> command =
        command(
            "server",
            "--config",
            config(node).toString(),
            "--lab-clock",
            node.labClock().toString());
    command.addAll(extraServerArgs);
    if (isOnCopies()) {
      command.add(reopenSocket(node.name()).toString());
    }
    return command;
  }

  @Override
  public boolean readsLabClock() {
    return true;
  }

  @Override
  public boolean canBeReplaced() {
    return true;
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    return command;
  }

  private String configText(NodeContext node) {
    Map<String, String> lines = new TreeMap<>();
    lines.put("cluster", node.settings().clusterId());
    lines.put("node", node.name());
    if (node.joinId() > 0) {
      lines.put("id", Integer.toString(node.joinId()));
    }
    lines.put("data", node.data().toString());
    lines.put("secret", secret(node).toString());
    if (!isOnCopies()) {
      // The checker needs the whole chain. With an archive, a node that lags needs a snapshot.
      boolean isShort = node.settings().snapshotBlocks() > 0;
      lines.put("log", isShort ? "archive" : "keep");
      lines.put("log.limits", isShort ? "small" : "standard");
    }
    lines.put("disk.reserve.bytes", "16777216"); // The minimum: all nodes share one disk.
    if (node.settings().snapshotBlocks() > 0) {
      lines.put("snapshot.blocks", Integer.toString(node.settings().snapshotBlocks()));
    }
    lines.put("insecure", "yes"); // The addresses are on loopback or in the lab's own network.
    lines.put("listen", node.listen());
    lines.put("admin", node.admin());
    node.members().forEach((member, address) -> lines.put("member." + member, address));
    StringBuilder text = new StringBuilder();
    lines.forEach((key, value) -> text.append(key).append('=').append(escaped(value)).append('\n'));
    return text.toString();
  }

  private static String escaped(String value) {
    return value
        .replace("\\", "\\\\")
        .chars()
        .mapToObj(c -> c < 0x20 || c > 0x7e ? "\\u%04x".formatted(c) : Character.toString(c))
        .collect(Collectors.joining());
  }
}
