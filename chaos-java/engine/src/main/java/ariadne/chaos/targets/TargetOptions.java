package ariadne.chaos.targets;

import static ariadne.command.BadInput.require;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.http.EtcdClients;
import ariadne.chaos.http.HttpOptions;
import ariadne.chaos.jdbc.JdbcOptions;
import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.lab.PlainPath;
import ariadne.chaos.network.NetworkNamespaces;
import ariadne.chaos.plan.SpecRules;
import ariadne.chaos.plan.Target;
import ariadne.chaos.plan.Target.ExternalTarget;
import ariadne.chaos.plan.Target.OwnTarget;
import ariadne.chaos.plan.Target.ShellTarget;
import ariadne.chaos.plan.TargetFolder;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.workload.JavaDatabase;
import ariadne.chaos.workload.ProgramDatabase;
import ariadne.command.BadInput;
import ariadne.faults.kinds.NodeRoles.NodeRole;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a test that describe somebody's own database. */
public final class TargetOptions {
  private static final String PYTHONPATH = "PYTHONPATH";
  private static final Pattern FILE_NAME = Pattern.compile("(?:\\S*/)?([\\w.-]+)");

  private static final List<String> OF_NODES =
      List.of(
          "--port --ports --keep-stdin --client --answer-seconds --ready --start-order --log-file"
              .split(" "));

  /** A command may resolve its target several times. */
  private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

  private final Set<String> warnings = new LinkedHashSet<>();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--start",
      paramLabel = "COMMAND",
      description =
          "Test your own database: the command that starts one node. Its name, addresses and data"
              + " directory are in $LAB_NODE, $LAB_IP, $LAB_IPS, $LAB_LISTEN, $LAB_PEERS and"
              + " $LAB_DATA.")
  private String start;

  @Option(
      names = "--target",
      paramLabel = "DIR",
      description =
          "The database to test: a directory of programs (see docs/databases.md), the name of a"
              + " bundled target such as redis, or a Java class that implements TestedStore.")
  private Path target;

  @Option(
      names = "--env",
      paramLabel = "NAME=VALUE",
      description = "An environment variable for the database's programs. Repeatable.")
  private Map<String, String> environment = new LinkedHashMap<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "With --start: the port on which each node listens (default: the port after $LAB_IP in"
              + " the command, or else a free port in $LAB_LISTEN).")
  private Integer port;

  @Option(
      names = "--ports",
      paramLabel = "PORTS",
      description =
          "For nodes with fixed ports on localhost, such as 8001,8002,8003: node N listens at the"
              + " Nth port, and reaches its peers at theirs, by TCP or UDP. 8001+9001 gives a node"
              + " a client port and a peer port. Sets the number of nodes.")
  private String ports;

  @Option(
      names = "--keep-stdin",
      description = "Keep each node's standard input open, for a program that reads a console.")
  private boolean keepStdin;

  @Option(
      names = "--client",
      paramLabel = "KIND",
      description =
          "How the lab talks to the database: http (the default), redis, etcd, command (each"
              + " request runs a CLI), a URL such as 'jdbc:postgresql://$LAB_ADDRESS/db', or a"
              + " program that speaks JSON lines on stdin and stdout. A jdbc: URL without --start"
              + " tests a database that is already running, or embedded.")
  private String client;

  @Option(
      names = "--answer-seconds",
      paramLabel = "SECONDS",
      description =
          "Timeout of an operation, 0.1 to 60 (default: 2.5; 1.5 for http and redis; 5 for"
              + " jdbc; 10 for Java; in a crash test always at least 5; longer for a database that"
              + " is measured to be slow). After a timeout, the next operation uses a new client.")
  private String answerSeconds;

  @Mixin private HttpOptions http = new HttpOptions();
  @Mixin private JdbcOptions jdbc = new JdbcOptions();

  @Option(
      names = "--ready",
      paramLabel = "COMMAND",
      description =
          "A readiness check that exits with 0 if the node at $LAB_ADDRESS is available. The lab"
              + " waits for it before it probes the node with a write and a read.")
  private String ready;

  @Option(
      names = "--start-order",
      paramLabel = "NODES",
      description =
          "Nodes such as n1,n2, or roles, that a new cluster starts one by one, each until it"
              + " listens, before the others (default: all start together).")
  private String startOrder;

  @Option(
      names = "--log-file",
      paramLabel = "FILE",
      description =
          "A log that each node writes itself, which is read like its output. The path is relative"
              + " to $LAB_DATA, and may contain $LAB_NODE or *. Repeatable.")
  private List<String> logFiles;

  @Mixin private ImageOptions image = new ImageOptions();

  private final FaultOptions faults = new FaultOptions();
  private TargetFolder folder = TargetFolder.NONE;
  private TestedStore javaStore;

  /** Names the database by a folder, name or class, as {@code --target} does. */
  public void setTarget(Path folderOrName) {
    require(target == null, "--target " + target + " and " + folderOrName + ": name one database");
    target = folderOrName;
  }

  /** Takes the first positional argument as the target, unless it is an argument of an image. */
  public void setTargetArgument(Path folderOrName) {
    if (folderOrName != null && !image.isGiven()) {
      setTarget(folderOrName);
      image.dropFirstWord();
    }
  }

  public void setArguments(List<String> arguments) {
    image.setArguments(arguments);
  }

  /** A command with timed faults declares these as a mixin of its own. */
  public FaultOptions faults() {
    return faults;
  }

  /** A command may resolve its options several times, and again inside namespaces. */
  private void warn(String text) {
    warnings.add(text);
    if (!NetworkNamespaces.isInside() && WARNED.add(text)) {
      System.err.println("ariadne: warning: " + text);
    }
  }

  /** The warnings that were printed about these options. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Whether the test is of somebody's own database. */
  public boolean isGiven() {
    return start != null || target != null || image.isGiven() || isRunningAlready();
  }

  /** Whether the lab only connects to the database, and starts no node. */
  private boolean isRunningAlready() {
    return start == null
        && target == null
        && !image.isGiven()
        && client != null
        && jdbc.isNamedBy(client);
  }

  /**
   * Checks the options and reads the target's folder. Downloads nothing.
   *
   * @param mutant the value of {@code --mutant}; empty if there is none
   * @param level the value of {@code --level}; null if there is none
   * @param isRemote whether the nodes run on other machines
   * @param overrides applies the options that change the declared contract
   * @throws BadInput if an option or the folder is wrong
   */
  public Target resolve(
      String mutant, String level, boolean isRemote, UnaryOperator<Contract> overrides) {
    Secrets.requireVariables(spec.commandLine().getParseResult().originalArgs());
    require(start == null || target == null, "--target DIR replaces --start COMMAND");
    require(start == null || !image.isGiven(), "--image IMAGE replaces --start COMMAND");
    require(start == null || !start.isBlank(), "--start needs the command that starts one node");
    if (!isGiven()) {
      require(!isGiven("--volume"), "--volume belongs to --image IMAGE");
      require(!isGiven("--env"), "--env belongs to --start COMMAND or --target DIR");
      refuseOptionsOfNodes();
      return new OwnTarget(mutant, overrides.apply(OwnTarget.CONTRACT));
    }
    require(mutant.isEmpty(), "--mutant " + mutant + " is a bug of Ariadne's own database");
    if (target != null && isClass(target)) {
      javaStore = JavaDatabase.store(target.toString());
    } else if (target != null) {
      Path path = KnownTargets.folder(target).toAbsolutePath().normalize();
      folder = TargetFolder.read(path, this::warn);
    }
    boolean hasRoles = folder.roles().areNamed();
    if (hasRoles) {
      refuseWithRoles(isRemote);
    } else {
      image.setDefaults(folder);
      folder = faults.addUpgradeImage(folder, image);
    }
    folder =
        folder.with("upgrade", faults.upgrade == null ? null : String.join("\n", faults.upgrade));
    folder = folder.with("log-file", logFiles == null ? null : String.join(",", logFiles));
    Path place = folder.path() == null ? Path.of("").toAbsolutePath() : folder.path();
    DatabaseCache caches = new DatabaseCache(KnownTargets.cache());
    Path cache =
        isRemote ? caches.forMachines(place) : caches.of(place, start == null ? "" : start);
    TestedProgram program = program(level, environment(cache), isRemote);
    Contract contract = overrides.apply(folder.contract(variables()));
    Target resolved = target(program, contract, cache);
    require(
        resolved.images().isEmpty()
            || folder.list("log-file").stream().noneMatch(it -> it.startsWith("/")),
        "with an image, --log-file needs a path in $LAB_DATA; or let the node log to standard"
            + " error");
    return resolved;
  }

  private Target target(TestedProgram program, Contract contract, Path cache) {
    if (image.isGiven()) {
      return image.target(program, contract, folder, variables());
    }
    image.refuseWords(spec.commandLine().getCommandName());
    if (isRunningAlready()) {
      return new ExternalTarget(program, contract);
    }
    ShellTarget shell = new ShellTarget(program, contract, folder, variables(), cache);
    return folder.roles().areNamed() ? new RoleTargets(shell, image.volumes()).resolve() : shell;
  }

  /** These options have one value for all nodes. */
  private void refuseWithRoles(boolean isRemote) {
    require(!isRemote, "--lab ssh" + SpecRules.NO_ROLES);
    require(ports == null, "--ports" + SpecRules.NO_ROLES);
    for (String key : List.of("image", "port", "upgrade-image")) {
      require(
          !isGiven("--" + key),
          "--%s%s; set %1$s.ROLE in target.properties".formatted(key, SpecRules.NO_ROLES));
    }
  }

  /** Resolves a program written for Maelstrom, which shares a few of these options. */
  public Target resolve(MaelstromOptions maelstrom, UnaryOperator<Contract> overrides) {
    require(!isGiven(), "--maelstrom PROGRAM can't be combined with --start or --target");
    image.takeWords();
    long answerMillis = answerMillis(ProgramDatabase.ANSWER_MILLIS);
    return maelstrom.target(
        TestedProgram.of(maelstrom.name(), null, answerMillis, faults.timing(folder)),
        overrides.apply(Contract.NEVER_STOPS),
        image.revealedArguments());
  }

  private TestedProgram program(String level, Map<String, String> variables, boolean isRemote) {
    int portNumber = folder.with("port", port == null ? null : port.toString()).port();
    Map<String, String> readyByRole = new LinkedHashMap<>();
    for (NodeRole role : folder.roles().all()) {
      readyByRole.put(
          role.name(),
          ready != null
              ? Secrets.reveal("ready", ready)
              : folder.ofRole(role.name()).program("ready"));
    }
    ClientFactory clients = clients(level, variables);
    NodeIo io = io(isRemote);
    return new TestedProgram(
        name(),
        target == null ? "" : target.toString(),
        start(),
        portNumber == 0 || !io.ports().isEmpty() ? OptionalInt.empty() : OptionalInt.of(portNumber),
        io,
        variables,
        clients,
        answerMillis(clients.answerMillis()),
        answerSeconds == null && !folder.properties().containsKey("answer-seconds"),
        folder.program("setup"),
        folder.program("primaries"),
        readyByRole,
        startOrder(),
        faults.timing(folder));
  }

  private NodeIo io(boolean isRemote) {
    String list = ports != null ? ports : folder.property("ports", null);
    String stdin = keepStdin ? "yes" : folder.property("keep-stdin", "no");
    require(stdin.matches("yes|no"), "target.properties: keep-stdin can be yes or no");
    require(
        list == null || port == null,
        "--ports replaces --port; give a node a client port and a peer port as 8001+9001");
    if (list != null || stdin.equals("yes")) {
      String option = list != null ? "--ports" : "--keep-stdin";
      require(!isRemote, option + " is for nodes on this machine, not for --lab ssh");
      require(!image.isGiven(), option + " can't be combined with --image");
      require(!isRunningAlready(), option + " belongs to --start COMMAND or --target DIR");
    }
    boolean hasOwnClient =
        javaStore != null
            || client().equals(HttpOptions.COMMAND)
            || !(http.isNamedBy(client())
                || jdbc.isNamedBy(client())
                || List.of("redis", EtcdClients.NAME).contains(client()));
    return new NodeIo(
        list == null ? LocalhostPorts.NONE : LocalhostPorts.parse(list),
        stdin.equals("yes"),
        hasOwnClient,
        folder.list("log-file"));
  }

  private List<String> startOrder() {
    String text = startOrder == null ? folder.property("start-order", "") : startOrder;
    List<String> nodes = new ArrayList<>();
    for (String name : text.isEmpty() ? new String[0] : text.split("\\s*,\\s*", -1)) {
      List<NodeRole> named = folder.roles().select(it -> !name.isEmpty() && it.name().equals(name));
      nodes.addAll(named.isEmpty() ? List.of(name) : named.getFirst().nodes());
    }
    require(
        nodes.stream().filter(node -> node.matches("n[1-9]")).distinct().count() == nodes.size(),
        "--start-order " + text + ": different nodes, such as n1,n2");
    return List.copyOf(nodes);
  }

  private String required(String name) {
    String command = folder.program(name);
    require(
        !command.isEmpty(),
        "--target " + target + " has no program " + name + "; docs/databases.md names all");
    return command;
  }

  /** Refuses the options that describe a node or its client. */
  public void refuseOptionsOfNodes() {
    List<String> options = new ArrayList<>(OF_NODES);
    options.addAll(optionsOf(faults));
    options.addAll(optionsOf(http));
    for (String option : options) {
      require(!isGiven(option), option + " belongs to --start COMMAND or --target DIR");
    }
    refuseOptionsOf(jdbc);
    image.refuseWords(spec.commandLine().getCommandName());
  }

  private static List<String> optionsOf(Object mixin) {
    return Arrays.stream(mixin.getClass().getDeclaredFields())
        .filter(field -> field.isAnnotationPresent(Option.class))
        .map(field -> field.getAnnotation(Option.class).names()[0])
        .toList();
  }

  private void refuseOptionsOf(ClientKind kind) {
    for (String option : optionsOf(kind)) {
      require(!isGiven(option), option + " belongs to --client " + kind.label());
    }
  }

  /** The variables of {@code --env}, with their secrets. */
  public Map<String, String> variables() {
    Map<String, String> variables = new LinkedHashMap<>();
    environment.forEach(
        (name, value) -> variables.put(Secrets.reveal(name), Secrets.reveal(value)));
    return Collections.unmodifiableMap(variables);
  }

  /** The command that becomes a node; empty if that is an image, or depends on its role. */
  private String start() {
    if (image.isGiven() || isRunningAlready() || folder.roles().areNamed()) {
      return "";
    }
    return javaStore != null
        ? JavaDatabase.startCommand(javaStore)
        : folder.path() == null ? Secrets.reveal("start", start) : required("start");
  }

  /** Whether a target is the name of a class, as {@code com.example.MyStore} or {@code MyStore}. */
  private static boolean isClass(Path target) {
    String name = target.toString();
    return !Files.isDirectory(target)
        && (name.matches("([a-z]\\w*\\.)+[A-Z][\\w.$]*") || JavaDatabase.hasClass(name));
  }

  private String client() {
    if (client != null) {
      return client;
    }
    String named = folder.property("client", "");
    String chosen = named.isEmpty() && folder.path() != null ? folder.program("client") : named;
    return chosen.isEmpty() ? "http" : chosen;
  }

  private ClientFactory clients(String level, Map<String, String> variables) {
    String named = javaStore == null ? client() : "";
    List<ClientKind> kinds = List.of(http, jdbc);
    kinds.stream().filter(kind -> !kind.isNamedBy(named)).forEach(this::refuseOptionsOf);
    ClientKind.ClientContext context =
        new ClientKind.ClientContext(
            name -> folder.property(name, null),
            level,
            !isRunningAlready(),
            KnownTargets.cache(),
            variables,
            folder::file);
    for (ClientKind kind : kinds) {
      if (kind.isNamedBy(named)) {
        return kind.factory(named, context);
      }
    }
    if (javaStore != null) {
      return ClientFactory.ofJava(javaStore);
    }
    return switch (named) {
      case "redis" -> ClientFactory.ofRedis();
      case EtcdClients.NAME ->
          new EtcdClients(
              Optional.of(folder.program("client"))
                  .filter(program -> !program.isEmpty())
                  .map(program -> ClientFactory.ofProgram(program, clientVariables())));
      default -> ClientFactory.ofProgram(Secrets.reveal("client", named), clientVariables());
    };
  }

  private long answerMillis(long usualMillis) {
    String text =
        answerSeconds == null
            ? folder.property("answer-seconds", usualMillis / 1000.0 + "")
            : answerSeconds;
    boolean isNumber = text.matches("\\d{1,2}([.]\\d{1,3})?");
    long millis = isNumber ? Math.round(Double.parseDouble(text) * 1000) : 0;
    require(
        millis >= 100 && millis <= 60_000,
        "--answer-seconds " + text + ": a number from 0.1 to 60");
    return millis;
  }

  private Map<String, String> environment(Path cache) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("LAB_CACHE", PlainPath.of(cache).toString());
    if (folder.path() != null) { // Programs that folders share.
      all.put("PATH", System.getenv("PATH") + File.pathSeparator + KnownTargets.programs());
    }
    all.putAll(variables());
    if (folder.path() != null) {
      all.putAll(clientVariables());
    }
    return all;
  }

  /** Lets a bundled client or a copy of one import {@code lab_client}, with any kind of target. */
  private Map<String, String> clientVariables() {
    String own = variables().getOrDefault(PYTHONPATH, System.getenv().getOrDefault(PYTHONPATH, ""));
    Path modules = KnownTargets.programs().resolve("python");
    return Map.of(PYTHONPATH, (own.isEmpty() ? "" : own + File.pathSeparator) + modules);
  }

  /** The name of the folder or program. */
  private String name() {
    if (target != null) {
      return folder.path() == null
          ? target.toString().replaceFirst(".*[.$]", "")
          : folder.path().getFileName().toString();
    }
    if (image.isGiven()) {
      return image.name();
    }
    if (isRunningAlready()) {
      return JdbcOptions.subprotocol(client);
    }
    Matcher matcher = FILE_NAME.matcher(Secrets.hide("start", start).strip());
    return matcher.lookingAt() ? matcher.group(1) : "program";
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }
}
