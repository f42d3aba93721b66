package ariadne.bench.etcd;

import ariadne.bench.peer.ClusterSetup;
import ariadne.bench.peer.Peer;
import ariadne.bench.peer.PeerCluster;
import ariadne.bench.peer.PeerProcesses;
import ariadne.chaos.network.LinkProxy;
import ariadne.command.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Servers that speak etcd's API: etcd's own, or ours. Both get the same flags. */
public final class EtcdPeer implements Peer {
  /** The other end of the proxy before a node. */
  static final String OTHERS = "others";

  private final boolean ours;

  private EtcdPeer(boolean ours) {
    this.ours = ours;
  }

  /** The etcd that is installed here. */
  public static EtcdPeer installed() {
    return new EtcdPeer(false);
  }

  /** Nodes as {@code ./ariadne etcd} runs them. */
  public static EtcdPeer ariadne() {
    return new EtcdPeer(true);
  }

  @Override
  public String name() {
    return ours ? "ariadne" : "etcd";
  }

  @Override
  public String version() throws IOException {
    if (ours) {
      return Peer.super.version();
    }
    Process etcd = new ProcessBuilder(program().orElseThrow().toString(), "--version").start();
    try (BufferedReader lines = etcd.inputReader()) {
      return lines.lines().findFirst().orElse("unknown").replaceFirst("^etcd Version: ", "");
    }
  }

  @Override
  public String comparison() {
    return ours
        ? "./ariadne etcd with etcd's flags; a put is fsynced on three of five nodes; a get is"
            + " confirmed by a quorum"
        : "a put is fsynced on three of five nodes (default settings); a get is linearizable (read"
            + " index, its default)";
  }

  @Override
  public Optional<String> whyUnavailable() {
    return ours || program().isPresent()
        ? Optional.empty()
        : Optional.of("etcd is not installed; install it by: apt-get install etcd-server");
  }

  private static Optional<Path> program() {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "etcd"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private List<String> command(ClusterSetup setup) {
    return new ArrayList<>(
        ours
            ? setup.ariadneCommand("etcd")
            : List.of(program().orElseThrow().toAbsolutePath().toString()));
  }

  @Override
  public PeerCluster start(ClusterSetup setup) throws Exception {
    List<Integer> ports = FreePorts.free(2 * setup.nodes());
    LinkProxy links = setup.slowLinks() ? new LinkProxy() : null;
    List<String> advertised = new ArrayList<>();
    StringJoiner members = new StringJoiner(",");
    for (int i = 0; i < setup.nodes(); i++) {
      int port = ports.get(setup.nodes() + i);
      advertised.add(
          address(
              links == null
                  ? port
                  : links.open(
                      OTHERS,
                      nodeName(i),
                      new InetSocketAddress(InetAddress.getLoopbackAddress(), port))));
      members.add(nodeName(i) + "=" + advertised.getLast());
    }
    PeerProcesses processes = setup.newProcesses();
    for (int i = 0; i < setup.nodes(); i++) {
      String client = address(ports.get(i));
      String peer = address(ports.get(setup.nodes() + i));
      List<String> command = command(setup);
      command.addAll(
          List.of(
              "--name",
              nodeName(i),
              "--data-dir",
              setup.dir().resolve(nodeName(i)).toString(),
              "--listen-client-urls",
              client,
              "--advertise-client-urls",
              client,
              "--listen-peer-urls",
              peer,
              "--initial-advertise-peer-urls",
              advertised.get(i),
              "--initial-cluster",
              members.toString(),
              "--initial-cluster-state",
              "new",
              "--initial-cluster-token",
              "bench",
              "--log-level",
              "warn"));
      processes.start(command);
    }
    return new EtcdCluster(processes, ports.subList(0, setup.nodes()), links);
  }

  static String nodeName(int node) {
    return "n" + (node + 1);
  }

  static String address(int port) {
    return "http://127.0.0.1:" + port;
  }
}
