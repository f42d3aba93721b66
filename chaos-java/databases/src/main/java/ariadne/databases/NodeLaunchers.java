package ariadne.databases;

import ariadne.chaos.lab.NodeCommand;
import ariadne.command.BadInput;
import ariadne.command.ChildJvm;
import ariadne.command.Main;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that start nodes and mutants, from the built source tree or from an archive. */
final class NodeLaunchers {
  private static final String NODE_MODULE = "node-java/node";
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx192m",
          "-Xss512k",
          ChildJvm.collectorOption(),
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError");

  private NodeLaunchers() {}

  /**
   * The command of a node.
   *
   * @param mutant empty for the unmodified node
   */
  static NodeCommand command(String mutant) {
    return mutant.isEmpty()
        ? new NodeCommand(javaCommand(NODE_MODULE, JVM_OPTIONS), List.of())
        : new NodeCommand(
            javaCommand("chaos-java/mutants", JVM_OPTIONS, "mutant"), List.of("--mutant", mutant));
  }

  /** Starts a JVM with the class path of a module. */
  private static List<String> javaCommand(
      String module, List<String> options, String... firstWords) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    // The archive halves the time of a start. Naming a missing one would disable the JDK's own.
    Path classData = targetDirectory(NODE_MODULE).resolve("classes.jsa");
    if (Files.exists(classData)) {
      command.addAll(List.of("-XX:SharedArchiveFile=" + classData, "-Xlog:cds*=off"));
    }
    command.addAll(List.of("-cp", classPath(module), Main.class.getName()));
    command.addAll(List.of(firstWords));
    return command;
  }

  private static Path home() {
    return Path.of(System.getProperty("ariadne.home", ".")).toAbsolutePath();
  }

  private static Path targetDirectory(String module) {
    return home().resolve(module).resolve("target");
  }

  /** Begins with the class path of the node, so that its class-data archive applies. */
  private static String classPath(String module) {
    Path lib = home().resolve("lib");
    if (Files.isDirectory(lib)) { // Of an archive; the launcher says what is where.
      return module.equals(NODE_MODULE)
          ? lib + "/*"
          : Stream.of("", "/lab", "/etcd", "/simulator")
              .map(folder -> lib + folder + "/*")
              .collect(Collectors.joining(File.pathSeparator));
    }
    String jars = builtJars(module);
    return module.equals(NODE_MODULE) ? jars : builtJars(NODE_MODULE) + File.pathSeparator + jars;
  }

  private static String builtJars(String module) {
    Path target = targetDirectory(module);
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(target, "ariadne-*.jar")) {
      for (Path jar : jars) {
        return jar + File.pathSeparator + target.resolve("lib") + File.separator + "*";
      }
    } catch (IOException e) {
      throw new BadInput("nothing is built in " + target + "; run ./ariadne, or mvn package");
    }
    throw new BadInput("no jar in " + target + "; run ./ariadne, or mvn package");
  }

  /**
   * What the module of the mutants says about one.
   *
   * @param labResult whether the lab catches it: "yes", "by chance", or "no: " and why
   * @param bug one phrase
   */
  record KnownMutant(String labResult, String bug) {
    boolean isAlwaysCaught() {
      return labResult.equals("yes");
    }

    boolean canBeCaught() {
      return isAlwaysCaught() || labResult.equals("by chance");
    }
  }

  /**
   * Tests mutants in the simulator.
   *
   * @param names empty for all mutants
   * @return the exit code: 0 if it caught all, 1 if it missed some
   */
  static int runSimulator(List<String> names) throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of("-Xmx1500m", ChildJvm.collectorOption()));
    options.add(ChildJvm.DISTINCT_EXIT_OPTION);
    // The launcher passes this option to JVMs that know it. Without it they warn about protobuf.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("--sun-misc-unsafe-memory-access="))
        .forEach(options::add);
    List<String> command =
        javaCommand(
            "chaos-java/mutants",
            options,
            "mutant",
            "simulate",
            "--jobs",
            Integer.toString(Runtime.getRuntime().availableProcessors()));
    command.addAll(names);
    return ChildJvm.exitCode(new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  /** All mutants by name. */
  static Map<String, KnownMutant> mutants() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(javaCommand("chaos-java/mutants", JVM_OPTIONS, "mutant"))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("the mutants can't be listed");
    }
    Map<String, KnownMutant> mutants = new LinkedHashMap<>();
    text.lines()
        .map(line -> line.split("\t", 3))
        .forEach(columns -> mutants.put(columns[0], new KnownMutant(columns[1], columns[2])));
    return mutants;
  }

  /** Allows the empty name, for the unmodified node. */
  static void requireMutant(String name) throws IOException, InterruptedException {
    if (!name.isEmpty() && !mutants().containsKey(name)) {
      throw new BadInput(
          "unknown mutant " + name + "; there are: " + String.join(", ", mutants().keySet()));
    }
  }
}
