package ariadne.chaos.image;

import ariadne.chaos.lab.NodeProgram.NodeContext;
import ariadne.chaos.lab.SystemTool;
import ariadne.command.FileTrees;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a node has at some places of its image: its disk, and files that tell it of its network. The
 * places are found before the program runs, with all links followed inside of the image.
 */
final class ImageMounts {
  private final NodeContext node;
  private final ImageTree tree;
  private final ImageUser user;
  private final StringBuilder commands = new StringBuilder();

  ImageMounts(NodeContext node, ImageTree tree, ImageUser user) {
    this.node = node;
    this.tree = tree;
    this.user = user;
  }

  /**
   * Makes what is missing, and returns the commands of a shell that mount it all.
   *
   * @param volumes folders that are on the disk of the node, with what the image has there
   * @param data where the rest of its disk is
   */
  String commands(Iterable<String> volumes, String data) throws IOException {
    commands.append("proc=").append(quoted(tree.folder("/proc"))).append('\n');
    commands.append("dev=").append(quoted(tree.folder("/dev"))).append('\n');
    commands.append("sys=").append(quoted(tree.folder("/sys"))).append('\n');
    String names =
        node.members().entrySet().stream()
            .map(member -> member.getValue().replaceFirst(":\\d+$", "") + " " + member.getKey())
            .collect(Collectors.joining("\n", "127.0.0.1 localhost\n::1 localhost\n", "\n"));
    if (!ImageTree.exists(tree.place("/etc/mtab"))) {
      Files.createSymbolicLink(tree.place("/etc/mtab"), Path.of("/proc/mounts"));
    }
    // Without a name server a program would wait long for those of this machine.
    Map<String, String> settings =
        new TreeMap<>(Map.of("hosts", names, "resolv.conf", "", "hostname", node.name() + "\n"));
    Map<String, Path> places = new HashMap<>();
    for (String file : settings.keySet()) {
      places.put(file, tree.file("/etc/" + file));
    }
    Files.createDirectories(node.data());
    for (String volume : volumes) {
      if (!tree.folder(volume).equals(tree.root())) {
        mount(volume(volume), tree.folder(volume));
      }
    }
    Path own = node.data().resolve("lab-data");
    if (!Files.exists(own)) {
      Files.createDirectory(own);
      // Many entrypoints start as root, and become another user.
      tree.own(own, user.user(), user.group(), 01777);
    }
    mount(own, tree.folder(data));
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      Path file = Files.writeString(node.directory().resolve(setting.getKey()), setting.getValue());
      tree.own(file, 0, 0, 0644); // Entrypoints add lines.
      mount(file, places.get(setting.getKey()));
    }
    return commands.toString();
  }

  /**
   * The folder with the data of a volume. All lie beside each other, where no program of the image
   * can put a link in place of one.
   */
  private Path volume(String name) throws IOException {
    Path folder =
        node.data().resolve(name.replaceFirst("^/+", "").replace("_", "__").replace('/', '_'));
    if (!Files.exists(folder)) {
      Path draft = folder.resolveSibling("new-" + folder.getFileName());
      FileTrees.delete(draft);
      SystemTool.runLong(
          node.data(), List.of("cp", "-aT", tree.folder(name).toString(), draft.toString()));
      Files.move(draft, folder);
    }
    return folder;
  }

  private void mount(Path source, Path place) {
    commands
        .append("mount --bind ")
        .append(ShellQuotes.quote(source.toString()))
        .append(' ')
        .append(quoted(place))
        .append('\n');
  }

  /** From the root of the image. */
  private String quoted(Path place) {
    return ShellQuotes.quote("./" + tree.root().relativize(place));
  }
}
