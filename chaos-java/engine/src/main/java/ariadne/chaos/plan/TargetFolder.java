package ariadne.chaos.plan;

import static ariadne.command.BadInput.require;

import ariadne.chaos.lab.FaultFolder;
import ariadne.chaos.secrets.SecretFiles;
import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.verdict.Contract;
import ariadne.chaos.verdict.Contract.ContractKey;
import ariadne.chaos.verdict.LossAllowance;
import ariadne.command.BadInput;
import ariadne.command.ShellQuotes;
import ariadne.command.TextFile;
import ariadne.faults.kinds.ClockShape;
import ariadne.faults.kinds.FaultAims;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.NemesisChoice;
import ariadne.faults.kinds.NodeRoles;
import ariadne.faults.kinds.ProgramFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs of a target, and its {@code target.properties}.
 *
 * @param path null in {@link #NONE}
 * @param properties with references in place of their secrets
 * @param role whose own keys and programs replace the common ones; empty for the whole target
 */
public record TargetFolder(Path path, Map<String, String> properties, String role) {
  /** For a target without a folder: no programs and no properties. */
  public static final TargetFolder NONE = new TargetFolder(null, Map.of(), "");

  /** The value of {@code port.ROLE} for a role that does not listen. */
  public static final String NO_PORT = "none";

  private static final List<String> PROPERTIES =
      List.of(
          ("image arguments port client answer-seconds start-seconds workload read write cas header"
                  + " failure refusal version-at tls-ca tls-cert tls-key start-order log-file ports"
                  + " roles clients keep-stdin append append-order local-read require"
                  + " delete value-at success driver isolation nodes nemesis"
                  + " fault-seconds crash clock"
                  + " may-lose may-break served quorum primary may-exit needs-restart reopen"
                  + " may-lag level maintain programs lag-writes lag-bytes upgrade"
                  + " upgrade-image hunt-faults hunt-workloads hunt-options survives-corruption")
              .split(" "));

  /** Such a property holds if the variable behind it has the value behind that. */
  private static final Pattern MAY_LOSE = Pattern.compile("may-lose[.]\\w+[.][\\w-]+");

  /** Those of them that may hold a #. */
  private static final Set<String> ANY_TEXT =
      Set.of(
          ("arguments client read write cas delete append local-read header success failure crash"
                  + " refusal")
              .split(" "));

  private static final Set<String> PATTERNS = Set.of("success", "failure", "refusal", "crash");

  /**
   * One quoted text, or several in a list. JSON such as {@code "status":"ok"} does not match, nor
   * does a command such as {@code "$CLI" get "{key}"}.
   */
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?s)([\"'`])(?:(?!\\1).)*+\\1((\\w|\\1|\\s*[|,\\n]\\s*[\"'`]).*[\"'`]|\\1)?(\\s+#.*)?");

  private static final String EVENT = "event[.][a-z][a-z0-9-]*";
  private static final List<String> DECLARABLE = List.of("leave", "join", "transfer", "recover");
  private static final String PROGRAM = FaultKind.PROGRAM.label();
  private static final String CLOCK_JUMPS = FaultKind.CLOCK.label() + ":" + ClockShape.JUMP.label();

  private static final Pattern OWN_PORT = Pattern.compile("\\$\\{?LAB_IP\\b}?:(\\d{1,5})\\b");

  public static TargetFolder read(Path folder) {
    return read(folder, text -> {});
  }

  /** Reads a folder, and tells the listener each warning about it. */
  public static TargetFolder read(Path folder, Consumer<String> warnings) {
    Path file = folder.resolve("target.properties");
    Properties read =
        Files.exists(file)
            ? TextFile.properties(
                file,
                "file",
                (name, value) -> ANY_TEXT.contains(RoleKeys.base(name)) || name.matches(EVENT),
                name -> PATTERNS.contains(RoleKeys.base(name)),
                key ->
                    warnings.accept(
                        file
                            + ": the key "
                            + key
                            + " is repeated, and only its last line counts;"
                            + " join patterns by |, and headers or variables by \\n"),
                warnings)
            : new Properties();
    Map<String, String> properties = new HashMap<>();
    for (String name : read.stringPropertyNames()) {
      // A pattern that was copied from a web page would never match with its no-break spaces.
      properties.put(name, read.getProperty(name).replace('\u00a0', ' ').strip());
      require(
          PROPERTIES.contains(RoleKeys.base(name))
              || MAY_LOSE.matcher(name).matches()
              || name.matches(EVENT),
          file
              + ": unknown property "
              + name
              + (read.containsKey(Contract.ROLES) && name.contains(".")
                  ? "; only these can name a role: " + String.join(", ", RoleKeys.KEYS)
                  : "; there are: " + String.join(", ", PROPERTIES)));
      refuseQuotes(file, name, properties.get(name));
    }
    try {
      SecretFiles.noticeTarget(folder);
    } catch (IOException e) {
      throw new BadInput(folder + " can't be read: " + e.getMessage());
    }
    TargetFolder target =
        RoleKeys.completed(
            new TargetFolder(folder, Map.copyOf(Secrets.hideProperties(properties)), ""));
    if (!properties.containsKey(Contract.CLIENTS) && target.list(Contract.CLIENTS).size() > 1) {
      warnings.accept(
          "clients use the roles %s; if only some serve them, say so with clients= in %s"
              .formatted(String.join(", ", target.list(Contract.CLIENTS)), file));
    }
    // Reject bad values now, not in the middle of a test.
    var _ =
        List.of(
            target.maintenance(),
            target.declaredProgram(""),
            target.events(),
            target.lagWrites(),
            target.lagBytes());
    return target;
  }

  /** A shell removes the quotation marks around an option's value, but here they would be text. */
  private static void refuseQuotes(Path file, String name, String value) {
    String plain = value.replaceAll("[“”„‟«»＂]", "\"").replaceAll("[‘’‚‛‹›´]", "'");
    String[] texts =
        name.equals("hunt-options") ? plain.split("(^|\\s)--[a-z-]+=") : new String[] {plain};
    String remedy =
        PATTERNS.contains(RoleKeys.base(name))
            ? ". To match the marks too, put the pattern in parentheses"
            : name.matches(EVENT) ? ". If the log has them, remove only the last" : "";
    require(
        Stream.of(texts).noneMatch(text -> QUOTED.matcher(text.strip()).matches()),
        "%s: the value of %s is in quotation marks, which would be a part of it; remove them%s"
            .formatted(file, name, remedy));
  }

  /**
   * A property of the folder.
   *
   * @return {@code otherwise} if the folder does not say it
   */
  public String property(String name, String otherwise) {
    return properties.getOrDefault(name + "." + role, properties.getOrDefault(name, otherwise));
  }

  /** The declared roles; one without a name and without nodes if there are none. */
  public NodeRoles roles() {
    return properties.containsKey(Contract.ROLES)
        ? NodeRoles.parse(property(Contract.ROLES, ""), property(Contract.CLIENTS, ""))
        : NodeRoles.ofEqual(List.of());
  }

  /** The folder as the nodes of one role see it. */
  public TargetFolder ofRole(String name) {
    return new TargetFolder(path, properties, name);
  }

  /** Whether the role has a program of its own with this name. */
  public boolean hasOwnProgram(String name) {
    return !role.isEmpty()
        && RoleKeys.PROGRAMS.contains(name)
        && Files.isRegularFile(path.resolve(name + "." + role));
  }

  private Path programFile(String name) {
    return path.resolve(hasOwnProgram(name) ? name + "." + role : name);
  }

  /**
   * The declared port, or else the one in the program {@code start}; 0 if there is none. A program
   * that roles share says nothing about the port of one of them.
   */
  public int port() {
    String text = property("port", "0");
    if (!role.isEmpty() && text.equals(NO_PORT)) {
      return 0;
    }
    require(
        text.matches("\\d{1,5}") && Integer.parseInt(text) <= 65_535,
        "port " + text + ": 1 to 65535");
    boolean isShared = properties.containsKey(Contract.ROLES) && !hasOwnProgram("start");
    return Integer.parseInt(text.equals("0") && !isShared ? portInStart() : text);
  }

  /** The same folder with a property replaced; unchanged if the value is null. */
  public TargetFolder with(String name, String value) {
    Map<String, String> changed = new HashMap<>(properties);
    changed.compute(name, (key, old) -> value == null ? old : value);
    return new TargetFolder(path, Map.copyOf(changed), role);
  }

  /** The parts of a property between its commas. */
  public List<String> list(String name) {
    return Stream.of(property(name, "").split(","))
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** The declared tasks of the program {@code maintain}; empty if it must not run. */
  public List<String> maintenance() {
    List<String> tasks = list("maintain");
    tasks.forEach(task ->
        require(
            task.matches(ProgramFault.NAME),
            "target.properties: maintain " + task + ": a task is one word, such as compact"));
    require(
        tasks.isEmpty() || !program("maintain").isEmpty(),
        "target.properties declares maintain, but there is no such program in " + path);
    return tasks;
  }

  /** The command of a program such as {@code leave}; empty unless it is declared. */
  public String declaredProgram(String name) {
    for (String declared : list("programs")) {
      require(
          DECLARABLE.contains(declared),
          "target.properties: programs " + declared + ": any of " + String.join(", ", DECLARABLE));
      require(
          !program(declared).isEmpty(),
          "target.properties declares " + declared + ", but there is no such program in " + path);
    }
    return list("programs").contains(name) ? program(name) : "";
  }

  /** The text that a node logs at each declared event, by the name of the event. */
  public SortedMap<String, String> events() {
    SortedMap<String, String> events = new TreeMap<>();
    properties.forEach((key, text) -> {
      if (key.matches(EVENT)) {
        require(
            text.lines().count() == 1,
            "target.properties: " + key + " needs a part of one log line");
        events.put(key.substring(key.indexOf('.') + 1), text);
      }
    });
    return events;
  }

  /** How many extra writes a lagging node misses. */
  public int lagWrites() {
    return number("lag-writes", 300);
  }

  /** The size of the value of each of those writes. */
  public int lagBytes() {
    return Math.max(1, number("lag-bytes", 1));
  }

  private int number(String name, int otherwise) {
    String text = property(name, Integer.toString(otherwise));
    require(text.matches("\\d{1,6}"), "target.properties: " + name + " " + text + ": 0 to 999999");
    return Integer.parseInt(text);
  }

  /** The variables that select the second version of an upgrade. */
  public Map<String, String> upgradeVariables() {
    Map<String, String> variables = new HashMap<>();
    for (String line : property("upgrade", "").lines().toList()) {
      String[] parts = line.strip().split("=", 2);
      require(
          parts.length == 2 && parts[0].matches("\\w+"),
          "upgrade " + line + ": expected NAME=VALUE");
      variables.put(parts[0], Secrets.reveal(parts[1]));
    }
    return variables;
  }

  /** Whether its nodes take their time from the file {@code LAB_CLOCK}. */
  public boolean readsLabClock() {
    String clock = property("clock", "");
    require(clock.isEmpty() || clock.equals("file"), "target.properties: clock can only be file");
    return !clock.isEmpty();
  }

  /** Whether its client can close the database and open another directory. */
  public boolean reopens() {
    String reopen = property("reopen", "no");
    require(reopen.matches("yes|no"), "target.properties: reopen can be yes or no");
    return reopen.equals("yes");
  }

  /**
   * The same faults with the shapes that this database gets if none is named: all programs of the
   * folder, and clocks without strobe, which has no meaning for most.
   */
  public List<String> withShapes(List<String> nemeses, boolean isRemote) {
    List<String> roles = roles().names();
    return nemeses.stream()
        .map(nemesis ->
            FaultAims.NONE
                .plus(List.of(nemesis), roles)
                .addTo(withShapes(FaultAims.strip(nemesis, roles), isRemote)))
        .toList();
  }

  private String withShapes(String nemesis, boolean isRemote) {
    if (nemesis.equals(FaultKind.MAINTAIN.label()) && !maintenance().isEmpty()) {
      return nemesis + ":" + String.join("+", maintenance());
    }
    if (nemesis.equals(PROGRAM) && path != null) {
      return PROGRAM + ":" + String.join("+", new FaultFolder(path).names());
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
    } else if (choice.kind() == FaultKind.MAINTAIN) {
      choice.shapes().forEach(shape -> requireTask(shape.name()));
    }
  }

  void requireTask(String task) {
    require(
        maintenance().contains(task),
        "the target declares no maintenance task "
            + task
            + "; list it under maintain in target.properties");
  }

  /** Looks for a program that is a fault; an empty name needs none. */
  void requireProgram(String name) {
    if (!name.isEmpty()) {
      require(
          path != null,
          "the fault program "
              + name
              + " needs --target DIR, with the executable file DIR/faults/"
              + name);
      var _ = new FaultFolder(path).program(name);
    }
  }

  /** The file with that path; if there is none, the one in the folder of the database. */
  public Path file(Path file) {
    boolean isFile = Files.exists(file) && !Files.isDirectory(file); // It may be a pipe.
    return path == null || isFile ? file : path.resolve(file);
  }

  /** The command that runs a program of the folder; empty if there is no such program. */
  public String program(String name) {
    if (path == null || !Files.isRegularFile(programFile(name))) {
      return "";
    }
    Path file = programFile(name);
    require(Files.isExecutable(file), file + " can't be executed; try: chmod +x " + file);
    return ShellQuotes.quote(file.toString());
  }

  /** The port after {@code $LAB_IP} in the program {@code start}, as in a command; 0 if unclear. */
  private String portInStart() {
    if (path == null || !Files.isReadable(programFile("start"))) {
      return "0";
    }
    try {
      String text = Files.readString(programFile("start"), StandardCharsets.ISO_8859_1);
      Matcher matcher = OWN_PORT.matcher(text);
      return !text.contains("LAB_LISTEN") && matcher.find() ? matcher.group(1) : "0";
    } catch (IOException e) {
      return "0";
    }
  }

  /** What the folder declares. Of several settings that allow a loss, the most lenient counts. */
  public Contract contract(Map<String, String> environment) {
    Map<String, String> keys = new HashMap<>();
    for (ContractKey key : ContractKey.values()) {
      keys.put(key.label(), property(key.label(), ""));
      for (String name : roles().names()) {
        keys.put(key.label() + "." + name, property(key.label() + "." + name, ""));
      }
    }
    List.of(Contract.ROLES, Contract.CLIENTS).forEach(key -> keys.put(key, property(key, "")));
    try {
      environment.entrySet().stream()
          .map(variable -> "may-lose." + variable.getKey() + "." + variable.getValue())
          .filter(properties::containsKey)
          .map(name -> Map.entry(name, LossAllowance.parse(name, property(name, "")).seconds()))
          .max(Map.Entry.comparingByValue())
          .ifPresent(it -> keys.put(ContractKey.MAY_LOSE.label(), property(it.getKey(), "")));
      return Contract.of(keys);
    } catch (IllegalArgumentException e) {
      throw new BadInput("target.properties: " + e.getMessage());
    }
  }

  /** The time limit for a node's start, unless the user gives one. */
  public int startSeconds() {
    String text = property("start-seconds", "" + TestSpec.DEFAULT_START_SECONDS);
    require(text.matches("\\d{1,4}"), "target.properties: start-seconds " + text + ": 1 to 3600");
    return Integer.parseInt(text);
  }
}
