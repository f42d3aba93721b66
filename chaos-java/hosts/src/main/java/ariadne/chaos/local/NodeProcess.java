package ariadne.chaos.local;

import ariadne.chaos.clock.NodeWallClock;
import ariadne.chaos.clock.ProcessClocks;
import ariadne.chaos.clock.StartTracer;
import ariadne.chaos.lab.DataDisks;
import ariadne.chaos.lab.DataFolders;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.NoEffectException;
import ariadne.chaos.lab.NodeEffort;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.ParallelTasks;
import ariadne.chaos.lab.SystemTool;
import ariadne.chaos.logs.NodeLog;
import ariadne.chaos.network.LocalNetwork;
import ariadne.chaos.process.BoundSocket;
import ariadne.chaos.process.FamilyNumbers;
import ariadne.chaos.process.ProcessFamily;
import ariadne.chaos.process.RunLog;
import ariadne.chaos.process.TcpTable;
import ariadne.chaos.process.WorkerWatch;
import ariadne.disk.SyncForwarder;
import ariadne.faults.kinds.ClockSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A node of a local lab: its directory, its config file and its process, which can be restarted.
 */
final class NodeProcess {
  private static final Logger LOG = LogManager.getLogger(NodeProcess.class);

  private static final long PORT_POLL_MILLIS = 100;
  private static final long WORKER_POLL_MILLIS = 250;

  /** The time for which a node's sockets must be wrong and unchanged before it fails early. */
  private static final long SETTLE_NANOS = 3_000_000_000L;

  private static final long SOCKET_POLL_NANOS = 500_000_000;

  /** A node without a port is up once it has run for this long. A failed start ends earlier. */
  private static final long PORTLESS_START_NANOS = 1_000_000_000;

  private final String name;
  private final LabSettings settings;
  private final LocalNetwork.NodeNetwork nodeNetwork;
  private final ProcessFamily family;
  private final Path directory;
  private final Path data;
  private final RunLog runs;
  private final ListenerProbe clientPort;

  /** After the lab has prepared its data; null before. */
  private volatile Instant firstStart;

  private volatile NodeProgram program;
  private volatile Process process;

  /** The process that the lab has paused; null if there is none. */
  private volatile Process paused;

  private volatile long startedNanos;

  private boolean closed;
  private long formatMillis = 60_000;

  /** Of all its processes; null if only the files change, or nothing. */
  private volatile NodeWallClock wallClock;

  /** The id under which the node joins the cluster; 0 for one of the first members. */
  private int joinId;

  /** When the lab killed the last process; empty if it did not. */
  private OptionalLong killedNanos = OptionalLong.empty();

  NodeProcess(
      String name,
      LabSettings settings,
      LocalNetwork.NodeNetwork nodeNetwork,
      ProcessFamily family,
      Path data) {
    this.name = name;
    this.data = data;
    this.settings = settings;
    this.program = settings.program().ofNode(name);
    this.nodeNetwork = nodeNetwork;
    this.family = family;
    clientPort =
        new ListenerProbe(
            nodeNetwork, () -> program.io().allowsUdp() ? namespaceSockets(true) : List.of());
    directory = settings.directory().resolve(name);
    runs = new RunLog(name, log(), pid -> family.pids().contains(pid));
    try {
      Files.createDirectories(directory);
      program.prepare(context());
    } catch (IOException e) {
      throw new LabException("cannot write to " + directory + ": " + e, e);
    }
    setClock(ClockSetting.TRUE);
  }

  Map<String, String> environment() {
    return program.environment(context());
  }

  Path log() {
    return directory.resolve(NodeLog.NAME);
  }

  RunLog runLog() {
    return runs;
  }

  synchronized boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** How long it may take to format the node. */
  synchronized void setFormatMillis(long millis) {
    formatMillis = millis;
  }

  synchronized void start() {
    if (closed) {
      throw new LabException(name + " cannot be started: the lab is closed");
    }
    if (isRunning()) {
      return;
    }
    killFamily(); // What an earlier start has left.
    format();
    List<String> command = new ArrayList<>(nodeNetwork.launcher());
    if (settings.disks() != DataDisks.ORDINARY) {
      command.addAll(SyncForwarder.launcher(data, settings.directory()));
    }
    command.addAll(program.startCommand(context()));
    firstStart = firstStart == null ? Instant.now() : firstStart;
    Optional<StartTracer> tracer =
        Optional.ofNullable(wallClock).flatMap(NodeWallClock::traceStart);
    tracer.ifPresent(it -> command.addAll(0, it.launcher()));
    ProcessBuilder builder = builder(command);
    if (program.io().keepsStdin()) {
      builder.redirectInput(ProcessBuilder.Redirect.PIPE); // Java closes it when the node exits.
    }
    Process started = runs.start(() -> family.start(builder));
    process = started;
    startedNanos = System.nanoTime();
    killedNanos = OptionalLong.empty();
    Thread.ofPlatform()
        .daemon()
        .name(name + " starts")
        .start(() -> {
          watchPort(started, tracer);
          watchWorkers(started);
        });
    LOG.debug("{} started, pid {}", name, process.pid());
  }

  Optional<Instant> firstStart() {
    return Optional.ofNullable(firstStart);
  }

  /** As {@link NodeProgram#dataHint}, once it has started. */
  String dataHint() {
    return program.dataHint(context(), firstStart);
  }

  /** Notes when a process begins to listen, and then ends the tracing of its start. */
  private void watchPort(Process started, Optional<StartTracer> tracer) {
    try {
      while (!started.waitFor(PORT_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (listens()) {
          runs.listens(started);
          return;
        }
      }
    } catch (InterruptedException | LabException e) {
      LOG.debug("the port of {} is no longer watched", name, e);
    } finally {
      tracer.ifPresent(StartTracer::close);
    }
  }

  private void watchWorkers(Process started) {
    try (WorkerWatch workers = new WorkerWatch(family, started.pid(), () -> address().getPort())) {
      do {
        runs.polled(started, workers.exitCodes());
      } while (!started.waitFor(WORKER_POLL_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException | LabException e) {
      LOG.debug("the processes of {} are no longer watched", name, e);
    }
  }

  // The marker is outside of the data directory: a node that lost its data must not be formatted
  // again.
  private void format() {
    if (Files.exists(formattedMarker())) {
      return;
    }
    List<String> command = program.formatCommand(context());
    int exitCode = command.isEmpty() ? 0 : SystemTool.exitCode(builder(command), formatMillis);
    if (exitCode == SystemTool.TIMED_OUT) {
      throw new LabException(
          "formatting " + name + " takes longer than " + formatMillis + " ms, see " + log());
    } else if (exitCode != 0) {
      throw new LabException(
          "formatting "
              + name
              + " failed with exit code "
              + exitCode
              + runs.excerpt().quoted(": "));
    }
    setFormatted(true);
  }

  private ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = SystemTool.logged(family.builder(command), log());
    builder.environment().putAll(NodeLog.UNBUFFERED);
    builder.environment().putAll(environment());
    return builder;
  }

  InetSocketAddress address() {
    return LocalNetwork.NodeNetwork.parse(clientAddress());
  }

  String clientAddress() {
    return clientPort.address();
  }

  boolean answers() {
    if (family.runs()) {
      return true;
    }
    Process now = running();
    return TcpTable.accepts(
        () -> nodeNetwork.socket(address()),
        address(),
        Optional.ofNullable(now).map(it -> () -> TcpTable.of(it.pid())));
  }

  /** Null if it does not run. */
  private synchronized Process running() {
    return isRunning() ? process : null;
  }

  private List<BoundSocket> namespaceSockets(boolean isUdp) {
    Process now = running();
    return now == null ? List.of() : BoundSocket.of(now.pid(), isUdp);
  }

  /** The node's server sockets. UDP sockets on ephemeral ports count only if it has no others. */
  List<BoundSocket> sockets() {
    Set<Long> own = family.sockets();
    List<BoundSocket> all =
        Stream.concat(namespaceSockets(false).stream(), namespaceSockets(true).stream())
            .filter(socket -> own.contains(socket.inode()))
            .toList();
    List<BoundSocket> fixed =
        all.stream()
            .filter(it -> !it.isUdp() || it.port() < LocalhostPorts.FIRST_EPHEMERAL)
            .toList();
    return fixed.isEmpty() ? all : fixed;
  }

  boolean listens() {
    return settings.program().hasPort(name)
        ? clientPort.isOpen()
        : isRunning() && System.nanoTime() - startedNanos >= PORTLESS_START_NANOS;
  }

  void awaitReady(long timeoutMillis, SetupAdvice advice, Optional<Consumer<String>> early) {
    boolean mayAdvise = early.isPresent() && !settings.roles().areNamed();
    long began = System.nanoTime();
    long polled = began;
    long changed = began;
    List<BoundSocket> seen = List.of();
    while (!isRunning() || !listens()) {
      if (!isRunning()) {
        throw new LabException(
            settings.roles().label(name)
                + " exited before it became available, with code "
                + exitCode()
                + (exitCode().equals("0") ? " (it must stay in the foreground)" : "")
                + program.commandHint()
                + runs.excerpt().quoted(": "));
      }

      long now = System.nanoTime();
      if (now - began >= timeoutMillis * 1_000_000) {
        throw notListening(timeoutMillis + " ms", advice);
      } else if (mayAdvise && now - polled >= SOCKET_POLL_NANOS) {
        List<BoundSocket> sockets = sockets();
        changed = sockets.equals(seen) ? changed : now;
        seen = sockets;
        polled = now;
        if (now - changed >= SETTLE_NANOS && advice.isMisplaced(seen, address().getPort())) {
          mayAdvise = false;
          early
              .orElseThrow()
              .accept(
                  name + " is not reachable yet" + advice.addressHint(seen, address().getPort()));
        }
      }
      LabException.sleepOrThrow(20, name);
    }
    Optional.ofNullable(running()).ifPresent(runs::listens);
  }

  private LabException notListening(String waited, SetupAdvice advice) {
    String role = settings.roles().of(name).name();
    return new LabException(
        "%s does not listen on %s after %s"
                .formatted(settings.roles().label(name), nodeNetwork.listen(), waited)
            + (role.isEmpty()
                ? advice.addressHint(sockets(), address().getPort())
                : "; its ports are %s. Check port.%s, and that it binds $LAB_IP"
                    .formatted(sockets().stream().map(BoundSocket::port).distinct().toList(), role))
            + runs.excerpt().quoted("; it logged "));
  }

  /** Zero if it runs, or ended by itself. */
  synchronized Duration killedFor() {
    return Duration.ofNanos(
        killedNanos.isPresent() ? System.nanoTime() - killedNanos.getAsLong() : 0);
  }

  /** Signals all nodes before it waits for any, so that none outlives the others. */
  static void killAll(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::aboutToKill);
    ProcessFamily.sendKill(families(nodes));
    ParallelTasks.forEach(nodes, NodeProcess::kill);
  }

  /** Signals all nodes before it waits for any. */
  static void pauseAll(List<NodeProcess> nodes) {
    List<NodeProcess> running = nodes.stream().filter(NodeProcess::isRunning).toList();
    sendPause(running);
    ParallelTasks.forEach(running, NodeProcess::pause);
  }

  /**
   * Stops the nodes, which count as killed from now on; {@link #kill} must follow for each. It does
   * not wait: a process whose write has cut the power stays in that call until it is killed.
   */
  static void stopBeforeKill(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::aboutToKill);
    sendPause(nodes);
  }

  private static void sendPause(List<NodeProcess> nodes) {
    for (NodeProcess node : nodes) {
      if (node.wallClock != null) {
        node.wallClock.pause(() -> {}); // Patching a clock would resume the process.
      }
    }
    ProcessFamily.sendPause(families(nodes));
  }

  private static List<ProcessFamily> families(List<NodeProcess> nodes) {
    return nodes.stream().map(node -> node.family).toList();
  }

  private synchronized void aboutToKill() {
    if (isRunning() && killedNanos.isEmpty()) {
      runs.aboutToKill();
      killedNanos = OptionalLong.of(System.nanoTime());
    }
  }

  /** Returns when none of its processes is left. */
  synchronized void kill() {
    aboutToKill();
    killFamily();
    try {
      if (process != null) {
        process.waitFor(); // It has ended, but Java may not know yet.
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while killing " + name, e);
    }
  }

  synchronized void terminate() {
    if (isRunning()) {
      runs.aboutToStop();
      family.terminate();
    }
  }

  private void killFamily() {
    if (wallClock == null) {
      family.kill();
    } else {
      wallClock.resume(family::kill);
    }
  }

  /** Restarts the node with an empty directory, as a new member with this id. */
  synchronized void replace(int newId) {
    kill();
    joinId = newId;
    try {
      Files.deleteIfExists(formattedMarker());
      if (Files.exists(data)) {
        Files.move(data, data.resolveSibling(DataFolders.FORMER_DATA + newId));
      }
      program.prepare(context());
    } catch (IOException e) {
      throw new LabException("cannot replace the data in " + directory + ": " + e, e);
    }
    start();
  }

  synchronized void upgrade(NodeProgram next) {
    program = next.ofNode(name);
    try {
      program.prepare(context());
    } catch (IOException e) {
      throw new LabException("cannot upgrade " + name + ": " + e, e);
    }
  }

  synchronized void setFormatted(boolean isFormatted) {
    try {
      if (isFormatted) {
        Files.writeString(formattedMarker(), "");
      } else {
        Files.deleteIfExists(formattedMarker());
      }
    } catch (IOException e) {
      throw new LabException("cannot write to " + directory + ": " + e, e);
    }
  }

  private Path formattedMarker() {
    return directory.resolve("formatted");
  }

  boolean isPaused() {
    return paused != null && paused == process;
  }

  synchronized void pause() {
    paused = process;
    if (isRunning() && wallClock != null) {
      wallClock.pause(family::pause);
    } else if (isRunning()) {
      family.pause();
    }
  }

  synchronized void resume() {
    if (isRunning() && wallClock != null) {
      wallClock.resume(family::resume);
    } else if (isRunning()) {
      family.resume();
    }
    paused = null;
  }

  /**
   * From now on its processes get their wall clock from the lab, and the files stay as they are.
   */
  void useWallClock(ProcessClocks clocks) {
    wallClock = clocks.ofNode(new FamilyNumbers(family));
  }

  synchronized void setClock(ClockSetting setting) {
    if (wallClock != null) {
      String problem = wallClock.set(setting.offsetMillis(), setting.rate());
      if (!problem.isEmpty() && !setting.equals(ClockSetting.TRUE)) {
        throw new NoEffectException(name + ": " + problem);
      }
    } else {
      replace(context().labClock(), setting.labClockLine());
    }
  }

  synchronized void close() {
    closed = true;
    kill();
  }

  private NodeProgram.NodeContext context() {
    return new NodeProgram.NodeContext(
        name,
        directory,
        data,
        nodeNetwork.listen(),
        nodeNetwork.admin(),
        nodeNetwork.members(),
        joinId,
        settings);
  }

  private static void replace(Path file, String text) {
    try {
      Path temporary = file.resolveSibling(file.getFileName() + ".new");
      Files.writeString(temporary, text);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized String exitCode() {
    return process == null || process.isAlive() ? "unknown" : "" + process.exitValue();
  }

  /** The numbers of all its processes. */
  Set<Long> pids() {
    return family.pids();
  }

  NodeEffort effort() {
    return NodeEffort.of(family.pids());
  }
}
