package ariadne.etcd;

import ariadne.command.ChildJvm;
import ariadne.command.FreePorts;
import ariadne.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Nodes that speak etcd's API, each a process on loopback. */
final class EtcdProcesses implements AutoCloseable {
  private static final long START_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long PAUSE_MILLIS = 50;

  private final Path dir;
  private final List<String> flags;
  final List<Integer> peerPorts = new ArrayList<>();
  private final List<Integer> clientPorts = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();

  /** Starts them and waits until each serves clients. */
  EtcdProcesses(Path dir, int nodes, String... flags) throws IOException, InterruptedException {
    this.flags = List.of(flags);
    this.dir = dir;
    List<String> members = new ArrayList<>();
    for (int id = 1; id <= nodes; id++) {
      clientPorts.add(FreePorts.next());
      peerPorts.add(FreePorts.next());
      members.add("n%d=http://127.0.0.1:%d".formatted(id, peerPorts.getLast()));
    }
    for (int id = 1; id <= nodes; id++) {
      start(id, peerPorts.get(id - 1), String.join(",", members));
    }
    for (int id = 1; id <= nodes; id++) {
      awaitReady(id);
    }
  }

  private void start(int id, int peerPort, String members) throws IOException {
    List<String> command =
        List.of(
            ProcessHandle.current().info().command().orElse("java"),
            "-Xmx128m",
            ChildJvm.collectorOption(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "etcd",
            "--name=n" + id,
            "--data-dir=" + dir.resolve("n" + id),
            "--listen-client-urls=" + url(id),
            "--listen-peer-urls=http://127.0.0.1:" + peerPort,
            "--initial-cluster=" + members);
    processes.add(
        new ProcessBuilder(Stream.concat(command.stream(), flags.stream()).toList())
            .redirectErrorStream(true)
            .redirectOutput(log(id).toFile())
            .start());
  }

  private void awaitReady(int id) throws IOException, InterruptedException {
    long began = System.nanoTime();
    while (!Files.readString(log(id)).contains("ready to serve client requests")) {
      if (!processes.get(id - 1).isAlive() || System.nanoTime() - began > START_NANOS) {
        close();
        throw new IllegalStateException("node %d: %s".formatted(id, Files.readString(log(id))));
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  Path log(int id) {
    return dir.resolve("n" + id + ".log");
  }

  /** Where a node serves clients. */
  String url(int id) {
    return "http://127.0.0.1:" + clientPorts.get(id - 1);
  }

  String[] urls() {
    return clientPorts.stream().map(port -> "http://127.0.0.1:" + port).toArray(String[]::new);
  }

  /** By SIGKILL. */
  void kill(int id) throws InterruptedException {
    processes.get(id - 1).destroyForcibly().waitFor();
  }

  /** Stops it for a while, or lets it go on. */
  void pause(int id, boolean stops) throws IOException, InterruptedException {
    String signal = stops ? "-STOP" : "-CONT";
    new ProcessBuilder("kill", signal, Long.toString(processes.get(id - 1).pid()))
        .start()
        .waitFor();
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
  }
}
