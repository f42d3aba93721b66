package ariadne.bench.peer;

import ariadne.command.ChildJvm;
import java.io.IOException;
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

  /** The command of Ariadne's launcher, so that nodes run with the options that users get. */
  public List<String> ariadneCommand(String... arguments) {
    Path home = Path.of(System.getProperty("ariadne.home", ".")).toAbsolutePath();
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "ARIADNE_NO_BUILD=yes",
                "ARIADNE_HEAP=" + heap,
                "JAVA_HOME=" + System.getProperty("java.home")));
    if (flightRecording) {
      String inherited = System.getenv().getOrDefault("JDK_JAVA_OPTIONS", "");
      command.add("JDK_JAVA_OPTIONS=%s \"%s\"".formatted(inherited, recordingOption()));
    }
    command.add(home.resolve("ariadne").toString());
    command.addAll(List.of(arguments));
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
      command.add(recordingOption());
    }
    return command;
  }

  private String recordingOption() {
    return "-XX:StartFlightRecording=settings=profile,filename=" + dir.resolve("%p.jfr");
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
