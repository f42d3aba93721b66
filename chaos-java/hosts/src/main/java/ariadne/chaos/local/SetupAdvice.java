package ariadne.chaos.local;

import ariadne.chaos.lab.KernelFiles;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.NodeIo;
import ariadne.chaos.lab.NodeProgram;
import ariadne.chaos.lab.ShellProgram;
import ariadne.chaos.process.BoundSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives the options that a program lacks from the sockets and reads of its running nodes. */
final class SetupAdvice {
  private static final long SAMPLE_MILLIS = 100;
  private static final long MIN_EMPTY_READS = 300;

  private final NodeProgram program;
  private final Map<String, NodeProcess> nodes;

  SetupAdvice(NodeProgram program, Map<String, NodeProcess> nodes) {
    this.program = program;
    this.nodes = nodes;
  }

  /** Whether these sockets look final. A slow server may open others before its client port. */
  boolean isMisplaced(List<BoundSocket> sockets, int clientPort) {
    if (!(program instanceof ShellProgram shell) || sockets.isEmpty()) {
      return false;
    }
    return (shell.folder().isEmpty() && sockets.stream().anyMatch(it -> it.port() == clientPort))
        || (!shell.mentionsAddress()
            && program.io().ports().isEmpty()
            && sockets.stream().allMatch(BoundSocket::isOnLocalhost))
        || (!program.io().ports().isEmpty() && sockets.stream().noneMatch(this::isListed));
  }

  private boolean isListed(BoundSocket socket) {
    return program.io().ports().byNode().stream().anyMatch(it -> it.contains(socket.port()));
  }

  /** The advice for a node with these sockets that clients can't reach; begins with a semicolon. */
  String addressHint(List<BoundSocket> sockets, int clientPort) {
    List<Integer> ports = ports(sockets.stream());
    if (!(program instanceof ShellProgram) || sockets.isEmpty()) {
      return program.addressHint(clientPort, ports(sockets.stream().filter(it -> !it.isUdp())));
    }
    String udp =
        sockets.stream().allMatch(BoundSocket::isUdp) && !program.io().allowsUdp()
            ? "; it uses only UDP, which needs a client of your own: --client PROGRAM"
            : "";
    boolean hasList = !program.io().ports().isEmpty();
    if (!udp.isEmpty()
        && ports.contains(clientPort)
        && (hasList || sockets.stream().noneMatch(it -> it.host().isLoopbackAddress()))) {
      return udp;
    } else if (hasList) {
      return udp + "; it has the ports " + ports + ". Check --ports, and that it binds localhost";
    }
    if (sockets.stream().noneMatch(BoundSocket::isOnLocalhost)) {
      return udp + program.addressHint(clientPort, ports);
    }
    LocalhostPorts seen = observedPorts();
    boolean mayShareAPort =
        (seen.isEmpty() || nodes.size() == 1)
            && sockets.stream().anyMatch(it -> !it.host().isLoopbackAddress());
    return udp
        + (mayShareAPort
            ? program.addressHint(clientPort, ports)
            : "; it listens on localhost at " + ports + ", not on $LAB_LISTEN")
        + ". If each node has a fixed port on localhost, list them: --ports "
        + (seen.isEmpty() ? "PORT,PORT,PORT" : seen + (nodes.size() == 1 ? ",..." : ""))
        + (ports.size() > 1 ? " (each node's client port first)" : "");
  }

  private static List<Integer> ports(Stream<BoundSocket> sockets) {
    return sockets.map(BoundSocket::port).distinct().sorted().toList();
  }

  /** Each node's listed ports, and the others that it alone has; empty if a node has neither. */
  private LocalhostPorts observedPorts() {
    List<List<Integer>> bound =
        nodes.values().stream()
            .map(node -> ports(node.sockets().stream().filter(BoundSocket::isOnLocalhost)))
            .toList();
    LocalhostPorts listed = program.io().ports();
    List<List<Integer>> all = new ArrayList<>();
    for (int i = 0; i < bound.size(); i++) {
      Stream<Integer> own =
          bound.get(i).stream()
              .filter(port -> bound.stream().filter(it -> it.contains(port)).count() == 1);
      Stream<Integer> first = listed.isEmpty() ? Stream.empty() : listed.byNode().get(i).stream();
      all.add(Stream.concat(first, own).distinct().toList());
    }
    return all.contains(List.<Integer>of()) ? LocalhostPorts.NONE : new LocalhostPorts(all);
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    LocalhostPorts listed = program.io().ports();
    LocalhostPorts seen = listed.isEmpty() || nodes.size() == 1 ? listed : observedPorts();
    if (!seen.equals(listed)) {
      warnings.add(
          "the nodes also listen on ports that their peers can't reach; if those are peer ports,"
              + " use --ports "
              + seen);
    }
    if (program instanceof ShellProgram && !program.io().keepsStdin() && spinsOnEmptyReads()) {
      warnings.add("a node keeps reading without getting data. Its " + NodeIo.STDIN_ADVICE);
    }
    return warnings;
  }

  private boolean spinsOnEmptyReads() {
    List<Long> pids = nodes.values().stream().flatMap(node -> node.pids().stream()).toList();
    List<Long> before = pids.stream().map(SetupAdvice::readsMinusBytes).toList();
    LabException.sleepOrThrow(SAMPLE_MILLIS, "the nodes");
    for (int i = 0; i < pids.size(); i++) {
      long now = readsMinusBytes(pids.get(i));
      if (now != 0 && now - before.get(i) > MIN_EMPTY_READS) {
        return true;
      }
    }
    return false;
  }

  /** This difference grows only by reads that return nothing. It is 0 after the process exits. */
  private static long readsMinusBytes(long pid) {
    return KernelFiles.read(Path.of("/proc/" + pid + "/io"))
        .lines()
        .filter(line -> line.matches("(syscr|rchar): \\d+"))
        .mapToLong(it -> (it.startsWith("syscr") ? 1 : -1) * Long.parseLong(it.split(" ", 2)[1]))
        .sum();
  }
}
