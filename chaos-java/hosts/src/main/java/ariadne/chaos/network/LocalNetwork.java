package ariadne.chaos.network;

import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.TrafficSource;
import ariadne.command.BadInput;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.FaultKind;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The network between the nodes of one machine, and its faults. */
public sealed interface LocalNetwork extends AutoCloseable permits NamespaceNetwork, ProxyNetwork {
  /** The end of a link that is no node. */
  String CLIENTS = "clients";

  /**
   * The addresses of one node.
   *
   * @param listen HOST:PORT for clients and other nodes
   * @param admin HOST:PORT of the console
   * @param members HOST:PORT at which this node reaches each member, itself included, by name
   * @param launcher what to put before the command that starts the node
   * @param labHost from where the lab itself connects, past the faults of clients; empty for
   *     anywhere
   * @param candidates each HOST:PORT at which the node may listen, beginning with {@code listen}
   */
  record NodeNetwork(
      String listen,
      String admin,
      Map<String, String> members,
      List<String> launcher,
      String labHost,
      List<String> candidates) {

    /** Parses HOST:PORT. */
    public static InetSocketAddress parse(String address) {
      int colon = address.lastIndexOf(':');
      return new InetSocketAddress(
          address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    InetSocketAddress source(InetSocketAddress target) {
      boolean isIpv6 = target.getAddress() instanceof Inet6Address;
      return new InetSocketAddress(isIpv6 ? SharedLocalhost.LAB_HOST_6 : labHost, 0);
    }

    /** An unconnected socket for a connection of the lab itself to the target. */
    public Socket socket(InetSocketAddress target) throws IOException {
      Socket socket = new Socket();
      if (!labHost.isEmpty()) {
        socket.bind(source(target));
      }
      return socket;
    }
  }

  String name();

  String description();

  NodeNetwork nodeNetwork(String node);

  /** What to put before a command that runs where the node does, besides its processes. */
  default List<String> besides(String node) {
    return List.of();
  }

  /**
   * Leads clients through a proxy, from {@link #CLIENTS} to each node. To be called before they
   * connect.
   *
   * @return HOST:PORT where they reach each node then
   * @throws BadInput if that is impossible here
   */
  Map<String, String> leadClients(LinkProxy proxy);

  void cut(String from, String to);

  /** Cuts a link, and keeps its data until it heals. */
  void hold(String from, String to);

  /**
   * Leads all traffic between nodes through the {@link #gate}, if it does not pass there yet.
   *
   * @throws BadInput if that is impossible here
   */
  default void intercept() {}

  /**
   * Ends {@link #intercept} for the links that hold, delay and keep no data, if that saves work.
   * Both methods block for a few milliseconds.
   */
  default void bypassIdleLinks() {}

  TrafficGate gate();

  /** Empty if this network cannot disconnect a whole node. */
  default Optional<BridgePorts> bridge() {
    return Optional.empty();
  }

  /** Whether a node has used a link to another; see {@link TrafficSource#peerTraffic}. */
  boolean isUsed(long sinceNanos);

  /** The packets that the network lost without a fault, since the last call. */
  default long takeDroppedPackets() {
    return 0;
  }

  /** Throws a {@link ariadne.chaos.lab.LabException} if the network itself has failed. */
  default void requireWorking() {}

  void heal(String from, String to);

  /** Those of the cut links that let something through all the same. */
  List<DirectedLink> carrying(Collection<DirectedLink> cuts);

  /** 0 ends the delay. */
  void setDelay(String from, String to, long millis);

  /** 0 ends the loss. */
  void setLoss(String from, String to, double probability);

  /** Of partitions, delays and losses. The methods above get only 0 for an unavailable one. */
  Map<FaultKind, FaultCapability> capabilities();

  @Override
  void close();
}
