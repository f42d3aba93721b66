package ariadne.chaos.image;

import ariadne.chaos.lab.DataFolders;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.NodeProgram.NodeContext;
import ariadne.chaos.lab.ProxyBypass;
import ariadne.chaos.lab.ShellProgram;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.logs.NodeLog;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program of a container image. All nodes share the unpacked image, which none of them changes:
 * what a node writes goes to a layer of its own, and what it writes to its volumes to its disk.
 */
public final class ImageProgram implements NodeProgram {
  /** Where the program finds the directory of its node. */
  private static final String DATA = "/lab-data";

  private static final int MAX_NAMED_FILES = 3;

  private static final String PATH =
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** As users write it in arguments. */
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(LAB_\\w+)}|(LAB_\\w+))");

  /** What a shell can export, besides those that some keep for themselves. */
  private static final Pattern FOR_SHELL =
      Pattern.compile("(?!(?:E?UID|PPID|(?:SHELL|BASH)OPTS|BASH_VERSINFO)=)[A-Za-z_]\\w*=(?s:.*)");

  /** Each node has its own layer on the same files; where the kernel refuses, a copy. */
  private static final String MOUNT_ROOT =
      """
      [ ! -e layer ] || { umount -l root && rm -rf layer; } || exit
      mkdir -p -m 700 layer && mkdir -p root layer/work layer/files && {
        chown --reference=../$0/files layer/files && chmod --reference=../$0/files layer/files
        options=userxattr,lowerdir=../$0/files,upperdir=layer/files,workdir=layer/work
        mount -t overlay -o "$options" image root || {
          cp -a --reflink=auto ../$0/files/. layer/files && mount --bind layer/files root
        }
      }
      """;

  /** In the folder of the test. What the nodes wrote to their disks is the user's afterwards. */
  private static final String CLEAN_UP =
      """
      for root in */root; do
        umount -l "$root"
      done
      rm -rf image-* */root */layer
      chown -hR 0:0 */data */hosts */hostname */resolv.conf
      chmod -R u+rwX */data
      """;

  private final ContainerImage image;
  private final List<String> arguments;
  private final List<String> volumes;
  private final Map<String, String> variables;
  private final ShellProgram place;

  /**
   * @param arguments of the program, in place of those that the image names; may be empty
   * @param volumes directories for the disk, beside those that the image declares
   * @param variables for the program
   * @param others for the programs that run beside it on this machine, as clients
   * @param port at which it listens; if empty, the only one that the image names
   * @param folder with the programs of the user, if there is one
   */
  public ImageProgram(
      ContainerImage image,
      List<String> arguments,
      List<String> volumes,
      Map<String, String> variables,
      Map<String, String> others,
      OptionalInt port,
      Optional<Path> folder) {
    this.image = image;
    this.arguments = List.copyOf(arguments);
    this.volumes =
        Stream.concat(
                image.config().volumes().stream(),
                Stream.concat(volumes.stream(), assumedVolume(image, volumes).stream()))
            .map(path -> path.replaceFirst("/+$", ""))
            .distinct()
            .sorted()
            .toList();
    this.variables = Map.copyOf(variables);
    place =
        new ShellProgram(
            "", port.isPresent() ? port : port(image), others, false, folder, NodeIo.DEFAULT);
  }

  /** Many images declare no volume, and keep their data in the working directory. */
  public static Optional<String> assumedVolume(ContainerImage image, List<String> volumes) {
    return Optional.of(image.config().workingFolder())
        .filter(folder -> volumes.isEmpty() && image.config().volumes().isEmpty())
        .filter(folder -> !folder.matches("/*"));
  }

  private static OptionalInt port(ContainerImage image) {
    List<String> ports =
        image.config().ports().stream().filter(port -> port.matches("\\d{1,5}(/tcp)?")).toList();
    if (ports.size() != 1) {
      throw new BadInput(
          "the image names "
              + (ports.isEmpty() ? "no port" : "the ports " + String.join(", ", ports))
              + "; say which one clients use: --port PORT");
    }
    return OptionalInt.of(Integer.parseInt(ports.getFirst().replace("/tcp", "")));
  }

  @Override
  public OptionalInt port() {
    return place.port();
  }

  @Override
  public Optional<Path> folder() {
    return place.folder();
  }

  @Override
  public Map<String, String> environment(NodeContext node) {
    return place.environment(node);
  }

  @Override
  public void prepare(NodeContext node) throws IOException {
    place.prepare(node);
    // An upgrade brings a second image, and gives the node a new layer.
    String name = DataFolders.IMAGE + Integer.toHexString(image.config().layers().hashCode());
    Path unpacked = node.settings().directory().resolve(name);
    boolean isFirst = !Files.exists(unpacked);
    if (isFirst) {
      unpack(Files.createDirectory(unpacked));
    }
    SystemTool.runLong(node.directory(), List.of("/bin/sh", "-c", MOUNT_ROOT, name));
    if (isFirst) {
      requireWalls(new ImageTree(node.directory().resolve(DataFolders.IMAGE_ROOT), IdRange.here()));
    }
  }

  /** Starts nothing behind them. Some machines lack a program, or their kernel refuses. */
  private static void requireWalls(ImageTree tree) throws IOException {
    ImageUser root = new ImageUser(0, 0, List.of(), "/");
    tree.folder("/proc");
    tree.folder("/dev");
    tree.folder("/sys");
    String mounts = "proc=./proc dev=./dev sys=./sys";
    // As for a node: when the first process of such a namespace ends, all others do.
    List<String> words = new ArrayList<>(List.of("unshare", "--pid", "--fork", "--mount-proc"));
    words.addAll(
        ImageWalls.command(
            tree.root().toString(), IdRange.here(), "n", mounts, root, "/", List.of(), List.of()));
    try {
      SystemTool.runLong(tree.root(), words);
    } catch (IOException e) {
      throw new BadInput(
          "--image needs a sandbox, which this machine can't create: " + e.getMessage());
    }
  }

  /** Nobody but this user may look into it: it has programs that change who they are. */
  private void unpack(Path folder) throws IOException {
    Files.setAttribute(folder, "unix:mode", 0700);
    ImageTree tree = new ImageTree(Files.createDirectory(folder.resolve("files")), IdRange.here());
    tree.own(tree.root(), 0, 0, 0755);
    LayerUnpacker unpacker = new LayerUnpacker(tree);
    for (int i = 0; i < image.layers().size(); i++) {
      try (InputStream layer = image.files().open(image.layers().get(i))) {
        unpacker.unpack(layer, Sha256.digits(image.config().layers().get(i)));
      }
    }
  }

  @Override
  public List<String> startCommand(NodeContext node) {
    ImageTree tree =
        new ImageTree(node.directory().resolve(DataFolders.IMAGE_ROOT), IdRange.here());
    try {
      ImageUser user = ImageUser.find(image.config().user(), tree);
      Map<String, String> known = known(node);
      String folder =
          image.config().workingFolder().isEmpty() ? "/" : image.config().workingFolder();
      tree.folder(folder);
      List<String> all = environment(node, user, known);
      List<String> program = new ArrayList<>();
      if (!all.stream().allMatch(each -> FOR_SHELL.matcher(each).matches())) {
        program.add("env");
        all.stream().filter(each -> !FOR_SHELL.matcher(each).matches()).forEach(program::add);
      }
      program.addAll(image.config().entrypoint());
      program.addAll(
          arguments.isEmpty()
              ? image.config().command()
              : arguments.stream().map(word -> replaced(word, known)).toList());
      return ImageWalls.command(
          tree.root().toString(),
          IdRange.here(),
          node.name(),
          new ImageMounts(node, tree, user).commands(volumes, DATA),
          user,
          folder,
          all.stream().filter(each -> FOR_SHELL.matcher(each).matches()).toList(),
          program);
    } catch (IOException e) {
      throw new LabException(node.name() + " can't be started: " + e.getMessage(), e);
    }
  }

  /** The variables of the lab, as the program sees them. */
  private Map<String, String> known(NodeContext node) {
    Map<String, String> known = new LinkedHashMap<>(place.environment(node));
    known.keySet().removeIf(name -> !name.startsWith("LAB_") || name.equals("LAB_CACHE"));
    known.remove("LAB_CLOCK");
    known.remove("LAB_SHARED");
    known.put("LAB_DATA", DATA);
    return known;
  }

  /** Later ones win. */
  private List<String> environment(NodeContext node, ImageUser user, Map<String, String> known) {
    Map<String, String> all = new LinkedHashMap<>(NodeLog.UNBUFFERED);
    List<String> said =
        new ArrayList<>(List.of(PATH, "HOME=" + user.home(), "HOSTNAME=" + node.name()));
    said.addAll(image.config().environment());
    for (String each : said) {
      int equals = each.indexOf('=');
      all.put(equals < 0 ? each : each.substring(0, equals), each.substring(equals + 1));
    }
    all.putAll(known);
    variables.forEach((name, value) -> all.put(name, replaced(value, known)));
    if (ProxyBypass.hasProxy(
        all)) { // It is the image's or the user's; the host's is not passed on.
      List<String> hosts = new ArrayList<>(node.hosts());
      hosts.addAll(node.members().keySet());
      all.putAll(ProxyBypass.variables(all, variables, hosts));
    }
    return all.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  private static String replaced(String text, Map<String, String> known) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> {
          String name = found.group(1) == null ? found.group(2) : found.group(1);
          return Matcher.quoteReplacement(known.getOrDefault(name, found.group()));
        });
  }

  @Override
  public String cleanUpCommand(LabSettings settings) {
    return "cd " + ShellQuotes.quote(settings.directory().toString()) + " || exit\n" + CLEAN_UP;
  }

  @Override
  public String addressHint(int port, Collection<Integer> ports) {
    String others = ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return ports.isEmpty() || ports.contains(port)
        ? "; its address is $LAB_IP, which it may need as an argument after --"
        : "; it listens on port " + others + ". Say which one clients use: --port";
  }

  /** Names the largest files that the node has written to its own layer. */
  @Override
  public String dataHint(NodeContext node, Instant since) {
    Path layer = node.directory().resolve(DataFolders.IMAGE_LAYER).resolve("files");
    BiPredicate<Path, BasicFileAttributes> isWritten =
        (path, file) ->
            file.isRegularFile()
                && file.size() > 0
                && !file.lastModifiedTime().toInstant().isBefore(since);
    try (Stream<Path> files = Files.find(layer, Integer.MAX_VALUE, isWritten)) {
      Map<String, Long> sizes =
          files.collect(
              Collectors.toMap(
                  file -> "/" + layer.relativize(file), file -> file.toFile().length()));
      List<String> largest =
          sizes.keySet().stream()
              .sorted(Comparator.comparing(file -> -sizes.get(file)))
              .limit(MAX_NAMED_FILES)
              .toList();
      return largest.isEmpty()
          ? ""
          : "; it wrote "
              + String.join(", ", largest)
              + ", which --volume DIRECTORY puts on that disk";
    } catch (IOException | UncheckedIOException e) {
      return ""; // The node has deleted a file meanwhile.
    }
  }

  @Override
  public boolean readsLabClock() {
    return false;
  }
}
