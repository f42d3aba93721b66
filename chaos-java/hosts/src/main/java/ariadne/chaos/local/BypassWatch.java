package ariadne.chaos.local;

import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.PeerTraffic;
import ariadne.chaos.process.ProcessTable;
import ariadne.chaos.process.TcpTable;
import ariadne.faults.DirectedLink;
import ariadne.faults.Grudge;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;

/**
 * Finds traffic between nodes that bypasses the proxies, in Linux's lists of sockets. It remembers
 * what it has seen, because connections may be brief. Thread-safe.
 */
final class BypassWatch {
  private final Map<String, NodeProcess> nodes;
  private final Set<DirectedLink> directLinks = new ConcurrentSkipListSet<>();
  private final Set<PeerTraffic.SidePort> sidePorts = new CopyOnWriteArraySet<>();

  BypassWatch(Map<String, NodeProcess> nodes) {
    this.nodes = nodes;
  }

  /** The links, in both directions, on which a direct connection was ever seen. */
  Set<DirectedLink> directLinks() {
    return new TreeSet<>(directLinks);
  }

  List<PeerTraffic.SidePort> sidePorts() {
    return List.copyOf(sidePorts);
  }

  /**
   * Reads the sockets, and returns the links that have a direct connection now.
   *
   * @param millis how long to keep reading until there is a first sign of a bypass
   */
  Set<DirectedLink> sample(long millis) {
    if (!ProcessTable.seesEnvironments()) {
      return Set.of();
    }
    Map<String, Set<Long>> pids = new TreeMap<>();
    nodes.forEach((node, process) -> pids.put(node, process.pids()));
    long deadline = System.nanoTime() + millis * 1_000_000;
    while (true) {
      Map<String, Set<Long>> sockets = new TreeMap<>();
      pids.forEach(
          (node, own) ->
              sockets.put(
                  node,
                  own.stream()
                      .flatMap(pid -> ProcessTable.sockets(pid).stream())
                      .collect(Collectors.toSet())));
      Set<DirectedLink> direct = readTcp(sockets);
      readUdp(sockets);
      directLinks.addAll(direct);
      if (!directLinks.isEmpty() || !sidePorts.isEmpty() || System.nanoTime() - deadline >= 0) {
        return direct;
      }
      LabException.sleepOrThrow(2, "the sockets of the nodes");
    }
  }

  private Set<DirectedLink> readTcp(Map<String, Set<Long>> sockets) {
    TcpTable table = TcpTable.inAnyState(ProcessHandle.current().pid(), "tcp");
    Set<DirectedLink> direct = new TreeSet<>();
    for (String to : nodes.keySet()) {
      for (int port : table.listeningPorts(sockets.get(to))) {
        List<String> callers =
            nodes.keySet().stream()
                .filter(from -> table.connects(sockets.get(from), port))
                .toList();
        direct.addAll(Grudge.between(callers, List.of(to)).cuts());
        // A closed connection has no owner, so it shows only that the port was used.
        if (port != nodes.get(to).address().getPort()
            && table.connections().stream()
                .anyMatch(
                    it ->
                        it.socket() == 0 && (it.localPort() == port || it.remotePort() == port))) {
          sidePorts.add(new PeerTraffic.SidePort(to, "TCP", port));
        }
      }
    }
    return direct;
  }

  private void readUdp(Map<String, Set<Long>> sockets) {
    TcpTable table = TcpTable.inAnyState(ProcessHandle.current().pid(), "udp");
    sockets.forEach(
        (node, own) ->
            table
                .listeningPorts(own)
                .forEach(port -> sidePorts.add(new PeerTraffic.SidePort(node, "UDP", port))));
  }
}
