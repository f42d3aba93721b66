package ariadne.bench.peer;

import ariadne.command.ChildJvm;
import ariadne.command.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Where and how the nodes of one cluster run.
 *
 * @param dir for data and logs, on the measured disk
 * @param nodes their number
 * @param heap of each node's JVM, as {@code -Xmx} takes it
 * @param flightRecording whether each node's JVM writes one next to its log
 * @param slowLinks whether the time between two nodes can be set while they run
 */
public record ClusterSetup(
    Path dir, int nodes, String heap, boolean flightRecording, boolean slowLinks) {
  /** JDK packages that some libraries access by reflection. */
  private static final List<String> OPENED_PACKAGES =
      List.of(
          "java.base/jdk.internal.misc",
          "java.base/sun.nio.ch",
          "java.base/java.nio",
          "java.base/java.util",
          "java.base/java.lang");

  /** What Ariadne's launchers give to the JIT compiler of a node. */
  public static final List<String> COMPILER_OPTIONS =
      List.of("-XX:MaxInlineLevel=6", "-XX:InlineSmallCode=800", "-XX:FreqInlineSize=120");

  /**
   * The command of a JVM with the benchmark's class path. The options are the same for every peer.
   */
  public List<String> javaCommand(Class<?> main, Object... arguments) {
    List<String> command = jvmCommand();
    for (String packageName : OPENED_PACKAGES) {
      command.add("--add-opens=" + packageName + "=ALL-UNNAMED");
    }
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
    command.add("-Dlog4j2.middleware.log.disable=true"); // Else SOFA looks for a log4j2 binding.
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    return command;
  }

  /**
   * Starts a JVM for each node. Its arguments are its index, its directory and the ports of all.
   */
  public PeerProcesses startAll(Class<?> main, List<Integer> ports) throws IOException {
    PeerProcesses processes = newProcesses();
    for (int i = 0; i < nodes; i++) {
      List<String> command = javaCommand(main, i, nodeDirectory(i).toAbsolutePath());
      ports.forEach(port -> command.add(port.toString()));
      processes.start(command);
    }
    return processes;
  }

  /** The command of a JVM with only the class path of an Ariadne node. */
  public List<String> ariadneCommand(String... arguments) throws IOException {
    List<String> command = jvmCommand();
    command.addAll(COMPILER_OPTIONS);
    command.addAll(List.of("-cp", classPath("node-java/node"), Main.class.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** The command of {@code ./ariadne etcd}, without its flags. */
  public List<String> etcdCommand() throws IOException {
    List<String> command = jvmCommand();
    command.add("--enable-native-access=ALL-UNNAMED");
    if (Runtime.version().feature() >= 23) {
      command.add("--sun-misc-unsafe-memory-access=allow");
    }
    command.addAll(COMPILER_OPTIONS);
    command.addAll(List.of("-cp", classPath("node-java/etcd"), Main.class.getName(), "etcd"));
    return command;
  }

  private List<String> jvmCommand() {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap,
                ChildJvm.collectorOption(),
                "-XX:+ExitOnOutOfMemoryError"));
    if (flightRecording) {
      command.add("-XX:StartFlightRecording=settings=profile,filename=" + dir.resolve("%p.jfr"));
    }
    return command;
  }

  private static String classPath(String module) throws IOException {
    Path target =
        Path.of(System.getProperty("ariadne.home", "."))
            .toAbsolutePath()
            .resolve(module)
            .resolve("target");
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(target, "ariadne-*.jar")) {
      for (Path jar : jars) {
        return jar + File.pathSeparator + target.resolve("lib") + File.separator + "*";
      }
    }
    throw new IOException("no jar in " + target + "; run ./ariadne, or mvn package");
  }

  /** The directory of one node, created if needed. */
  public Path nodeDirectory(int node) throws IOException {
    return Files.createDirectories(dir.resolve("n" + (node + 1)));
  }

  /** An empty set of processes, which log next to the data. */
  public PeerProcesses newProcesses() {
    return new PeerProcesses(dir);
  }
}
