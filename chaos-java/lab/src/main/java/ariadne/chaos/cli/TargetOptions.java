package ariadne.chaos.cli;

import static ariadne.command.BadInput.require;

import ariadne.chaos.clients.ClientFactory;
import ariadne.chaos.clients.ClientKind;
import ariadne.chaos.clients.Secrets;
import ariadne.chaos.http.HttpOptions;
import ariadne.chaos.jdbc.JdbcOptions;
import ariadne.chaos.lab.FaultFolder;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.PlainPath;
import ariadne.chaos.lab.ShellProgram;
import ariadne.chaos.plan.TestedProgram;
import ariadne.chaos.ssh.CopiedDatabase;
import ariadne.chaos.ssh.CopiedFiles;
import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.chaos.workload.JavaDatabase;
import ariadne.chaos.workload.ProgramDatabase;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.ClockShape;
import ariadne.faults.FaultKind;
import ariadne.faults.FaultTiming;
import ariadne.faults.NemesisChoice;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a test that describe somebody's own database. */
final class TargetOptions {
  private static final List<String> PROPERTIES =
      List.of(
          ("image arguments port client answer-seconds start-seconds workload read write cas header"
                  + " value-at success driver isolation nodes nemesis fault-seconds crash clock"
                  + " may-lose may-break served quorum may-exit needs-restart reopen")
              .split(" "));

  /** Such a property holds if the variable behind it has the value behind that. */
  private static final Pattern MAY_LOSE = Pattern.compile("may-lose[.]\\w+[.][\\w-]+");

  /** Those of them that may hold a #. */
  private static final Set<String> ANY_TEXT =
      Set.of("arguments", "client", "read", "write", "cas", "header", "success", "crash");

  private static final String PROGRAM = FaultKind.PROGRAM.label();
  private static final String CLOCK_JUMPS = FaultKind.CLOCK.label() + ":" + ClockShape.JUMP.label();

  /** What {@code fetch} ends with if the database can't be had on this machine. */
  private static final int UNAVAILABLE = 69;

  /** The end of the message then. */
  static final String NOT_HERE = " can't be had here";

  private static final Pattern FILE_NAME = Pattern.compile("(?:\\S*/)?([\\w.-]+)");
  private static final Pattern OWN_PORT = Pattern.compile("\\$\\{?LAB_IP\\b}?:(\\d{1,5})\\b");
  private static final Pattern SECONDS = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");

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
      description =
          "With --start, --target or --image: an environment variable for the database's programs."
              + " Repeatable.")
  private Map<String, String> environment = new LinkedHashMap<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "With --start: the port on which each node listens (default: the port after $LAB_IP in"
              + " the command, or else a free port in $LAB_LISTEN).")
  private Integer port;

  @Option(
      names = "--client",
      paramLabel = "KIND",
      converter = HiddenPasswords.class,
      description =
          "How the lab talks to the database: http (the default), redis, a URL such as"
              + " 'jdbc:postgresql://$LAB_ADDRESS/db', or the command of a client that speaks JSON"
              + " lines on stdin and stdout. A jdbc: URL without --start tests a database that is"
              + " already running, or embedded.")
  private String client;

  /** Replaces the passwords in a URL by references to them. */
  static final class HiddenPasswords implements CommandLine.ITypeConverter<String> {
    @Override
    public String convert(String client) {
      return client.matches("(?s)\\s*[\\w+.-]+:.*") ? Secrets.hidePasswords(client) : client;
    }
  }

  @Option(
      names = "--answer-seconds",
      paramLabel = "SECONDS",
      description =
          "Timeout of an operation, 0.1 to 60 (default: 2.5; 1.5 for http and redis; 5 for jdbc; 10"
              + " for Java). After a timeout, the next operation uses a new client.")
  private String answerSeconds;

  @Mixin private HttpOptions http = new HttpOptions();
  @Mixin private JdbcOptions jdbc = new JdbcOptions();

  @Option(
      names = "--fault-seconds",
      paramLabel = "MIN-MAX",
      description = "With --start or --target: the duration of each fault (default: 2-5).")
  private String faultSeconds;

  @Option(
      names = "--ready",
      paramLabel = "COMMAND",
      description =
          "With --start or --target: a readiness check that exits with 0 if the node at"
              + " $LAB_ADDRESS is available (default: the lab probes each node with a write and a"
              + " read).")
  private String ready;

  @Mixin private ImageOptions image = new ImageOptions();

  private Properties properties = new Properties();

  /** The folder that {@code --target} means; null if it means a class. */
  private Path folder;

  private TestedStore javaStore;

  private ClientFactory clients;

  /** Whether the nodes run on other machines. */
  private boolean isRemote;

  /** To be called before {@link #program}. */
  void setRemote(boolean remote) {
    isRemote = remote;
  }

  /** Takes a folder or name that stands alone, without {@code --target}. */
  void setTarget(Path folderOrName) {
    require(target == null, "--target " + target + " and " + folderOrName + ": name one database");
    target = folderOrName;
  }

  /** Whether the test is of somebody's own database. */
  boolean isGiven() {
    return start != null || target != null || image.isGiven() || isRunningAlready();
  }

  /** Whether the lab only connects to the database, and starts no node. */
  boolean isRunningAlready() {
    return start == null
        && target == null
        && !image.isGiven()
        && client != null
        && jdbc.isNamedBy(client);
  }

  /**
   * A property of the folder.
   *
   * @return {@code otherwise} if the folder does not say it
   */
  String property(String name, String otherwise) {
    String value = properties.getProperty(name, otherwise);
    return value == null ? null : value.strip();
  }

  /** Whether its nodes take their time from the file {@code LAB_CLOCK}. */
  boolean readsLabClock() {
    String clock = property("clock", "");
    require(clock.isEmpty() || clock.equals("file"), "target.properties: clock can only be file");
    return !clock.isEmpty();
  }

  /** The folder with the programs of the database; empty if there is none. */
  Optional<Path> folder() {
    return Optional.ofNullable(folder);
  }

  /**
   * The same faults with the shapes that this database gets if none is named: all programs of the
   * folder, and clocks without strobe, which has no meaning for most.
   */
  List<String> withShapes(List<String> nemeses) {
    return nemeses.stream().map(nemesis -> withShapes(nemesis.strip())).toList();
  }

  private String withShapes(String nemesis) {
    if (nemesis.equals(PROGRAM) && folder != null) {
      return PROGRAM + ":" + String.join("+", new FaultFolder(folder).names());
    }
    if (nemesis.equals(FaultKind.CLOCK.label()) && !readsLabClock()) {
      // The clock of a VM can be set, but it can't be made to drift.
      return isRemote ? CLOCK_JUMPS : CLOCK_JUMPS + "+" + ClockShape.DRIFT.label();
    }
    return nemesis;
  }

  /** Looks for the programs that faults need. */
  void requirePrograms(NemesisChoice choice) {
    if (choice.kind() == FaultKind.PROGRAM) {
      choice.shapes().forEach(shape -> requireProgram(shape.name()));
    }
  }

  /** Looks for a program that is a fault; an empty name needs none. */
  void requireProgram(String name) {
    if (!name.isEmpty()) {
      require(
          folder != null,
          "the fault program "
              + name
              + " needs --target DIR, with the executable file DIR/faults/"
              + name);
      var unused = new FaultFolder(folder).program(name);
    }
  }

  /** The file with that path; if there is none, the one in the folder of the database. */
  Path file(Path path) {
    return folder == null || Files.exists(path) ? path : folder.resolve(path);
  }

  /**
   * Checks the options, and reads the folder if one was named.
   *
   * @param level the value of {@code --level}; null if there is none
   * @return the database; null if the test is of Ariadne
   */
  TestedProgram program(String level) {
    require(start == null || target == null, "--target DIR replaces --start COMMAND");
    require(start == null || !image.isGiven(), "--image IMAGE replaces --start COMMAND");
    if (!isGiven()) {
      require(!isGiven("--volume"), "--volume belongs to --image IMAGE");
      require(!isGiven("--env"), "--env belongs to --start COMMAND or --target DIR");
      refuseOptionsOfNodes();
      return null;
    }
    javaStore = target != null && isClass(target) ? JavaDatabase.store(target.toString()) : null;
    folder =
        target == null || javaStore != null
            ? null
            : KnownTargets.folder(target).toAbsolutePath().normalize();
    properties = folder == null ? new Properties() : readProperties();
    image.setDefaults(folder, property("image", ""), property("arguments", ""));
    require(start == null || !start.isBlank(), "--start needs the command that starts one node");
    String portText = port == null ? property("port", "0") : port.toString();
    require(
        portText.matches("\\d{1,5}") && Integer.parseInt(portText) <= 65_535,
        "port " + portText + ": 1 to 65535");
    int portNumber = Integer.parseInt(portText.equals("0") ? portInStart() : portText);
    clients = clients(level);
    return new TestedProgram(
        name(),
        target == null ? "" : target.toString(),
        start(),
        portNumber == 0 ? OptionalInt.empty() : OptionalInt.of(portNumber),
        environment(),
        clients,
        answerMillis(clients.answerMillis()),
        folder == null ? "" : program("setup", false),
        folder == null ? "" : program("primaries", false),
        ready != null ? ready : folder == null ? "" : program("ready", false),
        timing());
  }

  /** Refuses the options that describe a node or its client. */
  void refuseOptionsOfNodes() {
    List<String> options =
        new ArrayList<>(
            List.of("--port", "--client", "--answer-seconds", "--fault-seconds", "--ready"));
    options.addAll(optionsOf(http));
    for (String option : options) {
      require(!isGiven(option), option + " belongs to --start COMMAND or --target DIR");
    }
    refuseOptionsOf(jdbc);
  }

  private static List<String> optionsOf(ClientKind kind) {
    return Arrays.stream(kind.getClass().getDeclaredFields())
        .filter(field -> field.isAnnotationPresent(Option.class))
        .map(field -> field.getAnnotation(Option.class).names()[0])
        .toList();
  }

  private void refuseOptionsOf(ClientKind kind) {
    for (String option : optionsOf(kind)) {
      require(!isGiven(option), option + " belongs to --client " + kind.label());
    }
  }

  /** Those of {@code --env}. */
  Map<String, String> variables() {
    return environment;
  }

  /** The program of the folder that repairs the data of a node; empty if there is none. */
  String repair() {
    return folder == null ? "" : program("repair", false);
  }

  /** Whether its client can close the database and open another directory. */
  boolean reopens() {
    String reopen = property("reopen", "no");
    require(reopen.matches("yes|no"), "target.properties: reopen can be yes or no");
    return reopen.equals("yes");
  }

  /** The command that becomes a node; empty if that is an image. */
  private String start() {
    if (image.isGiven() || isRunningAlready()) {
      return "";
    }
    return javaStore != null ? javaStore.start() : folder == null ? start : program("start", true);
  }

  /** What the lab starts as a node. */
  NodeProgram node(TestedProgram program) {
    return image.isGiven() ? image.node(program, environment, folder()) : shellProgram(program);
  }

  private ShellProgram shellProgram(TestedProgram program) {
    return new ShellProgram(
        program.start(), program.port(), program.environment(), readsLabClock(), folder());
  }

  /** What the lab copies to other machines, once it is fetched. */
  CopiedDatabase copied(TestedProgram program, Path store) throws IOException {
    return new CopiedDatabase(
        shellProgram(program),
        folder == null ? program.start() : "exec \"$PWD/start\"",
        folder == null
            ? CopiedFiles.namedBy(program.start(), Path.of("").toAbsolutePath())
            : CopiedFiles.of(folder, store),
        CopiedFiles.of(cache(), store),
        CopiedFiles.of(KnownTargets.programs(), store),
        environment);
  }

  private Path cache() {
    Path place = folder == null ? Path.of("").toAbsolutePath() : folder;
    DatabaseCache caches = new DatabaseCache(KnownTargets.cache());
    return isRemote ? caches.forMachines(place) : caches.of(place, start == null ? "" : start);
  }

  ImageOptions image() {
    return image;
  }

  /** A program for Maelstrom, with those of these options that it has, too. */
  TestedProgram maelstromProgram(MaelstromOptions maelstrom) {
    image.takeWords();
    return TestedProgram.of(
        maelstrom.name(), null, answerMillis(ProgramDatabase.ANSWER_MILLIS), timing());
  }

  /** Whether a target is the name of a class, as {@code com.example.MyStore}. */
  private static boolean isClass(Path target) {
    return target.toString().matches("([a-z]\\w*\\.)+[A-Z][\\w.$]*") && !Files.exists(target);
  }

  private Properties readProperties() {
    Path file = folder.resolve("target.properties");
    Properties read =
        Files.exists(file)
            ? TextFile.properties(file, "file", (name, value) -> ANY_TEXT.contains(name))
            : new Properties();
    for (String name : read.stringPropertyNames()) {
      require(
          PROPERTIES.contains(name) || MAY_LOSE.matcher(name).matches(),
          file + ": unknown property " + name + "; there are: " + String.join(", ", PROPERTIES));
    }
    return read;
  }

  /**
   * The command of a program in the folder.
   *
   * @return empty if there is none and it is not required
   */
  private String program(String name, boolean required) {
    Path file = folder.resolve(name);
    if (!Files.isRegularFile(file)) {
      require(
          !required,
          "--target " + target + " has no program " + name + "; docs/databases.md names all");
      return "";
    }
    require(Files.isExecutable(file), file + " can't be executed; try: chmod +x " + file);
    return ShellQuotes.quote(file.toString());
  }

  /** The port after {@code $LAB_IP} in the program {@code start}, as in a command; 0 if unclear. */
  private String portInStart() {
    if (folder == null || !Files.isReadable(folder.resolve("start"))) {
      return "0";
    }
    try {
      String text = Files.readString(folder.resolve("start"), StandardCharsets.ISO_8859_1);
      Matcher matcher = OWN_PORT.matcher(text);
      return !text.contains("LAB_LISTEN") && matcher.find() ? matcher.group(1) : "0";
    } catch (IOException e) {
      return "0";
    }
  }

  private String client() {
    if (client != null) {
      return client;
    }
    String named = new HiddenPasswords().convert(property("client", ""));
    return folder == null ? "http" : named.isEmpty() ? program("client", true) : named;
  }

  private ClientFactory clients(String level) {
    String named = javaStore == null ? client() : "";
    List<ClientKind> kinds = List.of(http, jdbc);
    kinds.stream().filter(kind -> !kind.isNamedBy(named)).forEach(this::refuseOptionsOf);
    ClientKind.ClientContext context =
        new ClientKind.ClientContext(
            name -> property(name, null),
            level,
            !isRunningAlready(),
            KnownTargets.cache(),
            environment());
    return kinds.stream()
        .filter(kind -> kind.isNamedBy(named))
        .findFirst()
        .map(kind -> kind.factory(named, context))
        .orElseGet(
            () ->
                javaStore != null
                    ? ClientFactory.ofJava(javaStore)
                    : named.equals("redis")
                        ? ClientFactory.ofRedis()
                        : ClientFactory.ofProgram(named));
  }

  private long answerMillis(long usualMillis) {
    String text =
        answerSeconds == null
            ? property("answer-seconds", usualMillis / 1000.0 + "")
            : answerSeconds;
    boolean isNumber = text.matches("\\d{1,2}([.]\\d{1,3})?");
    long millis = isNumber ? Math.round(Double.parseDouble(text) * 1000) : 0;
    require(
        millis >= 100 && millis <= 60_000,
        "--answer-seconds " + text + ": a number from 0.1 to 60");
    return millis;
  }

  /** What the folder declares. Of several settings that allow a loss, the most lenient counts. */
  Contract contract() {
    Map<String, String> keys = new HashMap<>();
    for (ContractKey key : ContractKey.values()) {
      keys.put(key.label(), property(key.label(), ""));
    }
    try {
      environment.entrySet().stream()
          .map(variable -> "may-lose." + variable.getKey() + "." + variable.getValue())
          .filter(properties::containsKey)
          .map(name -> property(name, ""))
          .max(Comparator.comparingDouble(value -> LossAllowance.parse(value).seconds()))
          .ifPresent(value -> keys.put(ContractKey.MAY_LOSE.label(), value));
      return Contract.of(keys);
    } catch (IllegalArgumentException e) {
      throw new BadInput("target.properties: " + e.getMessage());
    }
  }

  private FaultTiming timing() {
    String text = faultSeconds == null ? property("fault-seconds", "2-5") : faultSeconds;
    Matcher matcher = SECONDS.matcher(text);
    require(matcher.matches(), "--fault-seconds " + text + ": a number, or a range such as 2-5");
    long min = Long.parseLong(matcher.group(1)) * 1000;
    long max = matcher.group(2) == null ? min : Long.parseLong(matcher.group(2)) * 1000;
    require(
        min > 0 && max >= min,
        "--fault-seconds " + text + ": MIN must be at least 1, and at most MAX");
    return FaultTiming.ofActive(min, max);
  }

  private Map<String, String> environment() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("LAB_CACHE", PlainPath.of(cache()).toString());
    if (folder != null) { // Programs that folders share.
      all.put("PATH", System.getenv("PATH") + File.pathSeparator + KnownTargets.programs());
    }
    all.putAll(environment);
    return all;
  }

  /**
   * Runs the program {@code fetch} of the folder, if it has one. Call it where the network can be
   * reached.
   */
  void fetch() throws IOException, InterruptedException {
    image.fetch();
    String fetch = folder == null ? "" : program("fetch", false);
    if (!fetch.isEmpty()) {
      runFetch(fetch);
    }
    if (clients != null) {
      clients.fetch();
    }
  }

  private void runFetch(String fetch) throws IOException, InterruptedException {
    Files.createDirectories(KnownTargets.cache());
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", fetch + " >&2").inheritIO();
    builder.environment().putAll(environment());
    builder.environment().put("LAB_REMOTE", isRemote ? "yes" : "");
    builder.environment().put("LAB_IMAGE", image.isGiven() ? image.name() : "");
    int exitCode = new DatabaseCache(KnownTargets.cache()).fetch(name(), builder);
    require(exitCode != UNAVAILABLE, name() + NOT_HERE);
    require(exitCode == 0, folder.resolve("fetch") + " failed with exit code " + exitCode);
  }

  /** The name of the folder or program. */
  private String name() {
    if (target != null) {
      return folder == null
          ? target.toString().replaceFirst(".*[.$]", "")
          : folder.getFileName().toString();
    }
    if (image.isGiven()) {
      return image.name();
    }
    if (isRunningAlready()) {
      return JdbcOptions.subprotocol(client);
    }
    Matcher matcher = FILE_NAME.matcher(start.strip());
    return matcher.lookingAt() ? matcher.group(1) : "program";
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }
}
