package ariadne.chaos.network;

import ariadne.chaos.lab.FaultCapability;
import ariadne.chaos.lab.LabException;
import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.ParallelTasks;
import ariadne.chaos.lab.SystemTool;
import ariadne.command.BadInput;
import ariadne.faults.kinds.DirectedLink;
import ariadne.faults.kinds.FaultKind;
import ariadne.faults.kinds.Grudge;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One network namespace per node, connected by a bridge. To cut a link, the sender gets a wrong
 * link-layer address for the receiver. Then its packets get lost, on old and new connections alike.
 * Harness and clients are on the bridge itself; no cut separates them from a node. If their links
 * are to fail, what they send to the port of a node goes to a proxy.
 *
 * <p>While a test holds, delays or watches packets, the senders have the link-layer addresses of a
 * {@link PacketRelay}. With fixed ports, {@link SharedLocalhost} routes loopback traffic over the
 * same links.
 */
public final class NamespaceNetwork implements LocalNetwork {
  static final String SUBNET = "10.77.0.";

  /** Each address here is routed to the node with the same last byte, which discards the packet. */
  private static final String PROBE_SUBNET = "10.77.1.";

  public static final int DEFAULT_PORT = 7000;
  private static final int ADMIN_PORT = 7001;

  /**
   * Starts a command in a PID namespace. When its first process ends, the kernel kills all others
   * there. That is a shell, which also waits for processes that have lost their parent, as every
   * first process must.
   *
   * <p>The numbers continue from outside. Else the programs of all nodes would have the same, after
   * each restart, too: JVMs share files in /tmp that are named so, and some programs take the
   * number in an old file for another process of theirs. Where that can't be had, a node gets no
   * PID namespace.
   */
  private static final String IN_PID_NAMESPACE =
      "exec unshare --pid --fork --kill-child --mount-proc /bin/sh -c"
          + " 'echo \"$0\" >/proc/sys/kernel/ns_last_pid && \"$@\"; exit $?'"
          + " $$ \"$@\"";

  private static final List<String> FIRST_PROCESS =
      List.of("/bin/sh", "-c", IN_PID_NAMESPACE, "sh");

  /**
   * Sends datagrams from some nodes to one of them, for an address that it does not have. Its
   * kernel counts them. So this needs no answer, which another cut might stop, and no node that
   * runs. A closed port would not do: the datagrams of a database reach one whenever a node is
   * down.
   */
  private static final String SEND_AND_COUNT =
      """
      count() {
        while read -r name _ _ _ _ value _; do
          [ "$name" != Ip: ] || misaddressed=$value
        done </proc/net/snmp
        while read -r name value _; do
          [ "$name" != IpExt: ] || unroutable=$value
        done </proc/net/netstat
        count=$((misaddressed + unroutable))
      }
      for from in %1$s; do
        count
        before=$count
        ip netns exec $from bash -c 'for i in {1..99}; do echo >/dev/udp/%2$s/9; done' 2>/dev/null
        count
        [ $((count - before)) -lt 5 ] || echo "$from>%3$s carries"
      done
      """;

  /**
   * Leads all connections to the port of a node into this machine, where a proxy has the node's own
   * address. So a database that tells its clients where its nodes are does not lead them past it.
   * Only what comes from the lab's own address, as the proxy does, gets to the node.
   */
  private static final String LEAD_CLIENTS =
      """
      set -e
      ip route add %1$s0/24 dev ariadne0 table 1
      ip rule add pref 1 from %2$s lookup 1
      for address in %3$s; do
        node=${address%%:*}
        ip rule add pref 2 to $node ipproto tcp dport ${address#*:} lookup 2
        ip rule add pref 3 to $node lookup 1
        ip route add local $node dev lo src %1$s1 table 2
      done
      ip rule add pref 4 lookup local
      ip rule del pref 0
      for address in %3$s; do
        ip addr add ${address%%:*}/32 dev lo
      done
      """;

  /** The lab's links form a group, because the kernel takes 20 ms for each separate deletion. */
  private static final String ADD_BRIDGE =
      """
      ip -batch - <<END
      link add ariadne0 group 77 address %s type bridge
      addr add %s/24 dev ariadne0
      addr add %s/24 dev ariadne0
      link set ariadne0 up
      END
      """;

  private static final String ADD_NODE =
      """
      ip -batch - <<END && ip -n %1$s -batch - <<END
      netns add %1$s
      link add veth-%1$s group 77 type veth peer name eth0 netns %1$s
      END
      addr add %2$s/24 dev eth0
      link set eth0 address %3$s up
      link set lo up
      END
      """;

  /**
   * Connects the relay's interface to the bridge. With ARP, the interface would answer for the
   * lab's addresses.
   */
  private static final String CONNECT_RELAY =
      """
      ip -batch - <<END
      link add veth-relay group 77 type veth peer name relay
      link set relay arp off up
      link set veth-relay master ariadne0 up
      END
      """;

  /** Without an address of its own, a bridge changes it when ports come and go. */
  private static final String BRIDGE_ADDRESS = "02:00:00:01:00:01";

  private static final String LAB_HOST = SUBNET + "2";

  private final Function<String, OptionalInt> portOfNode;
  private final LocalhostPorts ports;

  /** Null unless the nodes have fixed ports. */
  private final SharedLocalhost localhost;

  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, NeighbourTable> neighbourTables = new LinkedHashMap<>();
  private final Map<String, PacketFilter> filters = new LinkedHashMap<>();
  private final PacketRelay relay = new PacketRelay();
  private final BridgePorts bridge = new BridgePorts();
  private volatile boolean hasRelay;

  /** The links whose senders have the relay's addresses. */
  private final Set<DirectedLink> relayed = new HashSet<>();

  /** Why nodes get no PID namespaces; empty if they do. */
  private final String withoutPids;

  /** The ports on localhost, if there are any, replace the nodes' own ports. */
  public NamespaceNetwork(
      List<String> nodes, Function<String, OptionalInt> portOfNode, LocalhostPorts ports) {
    this.ports = ports;
    localhost = ports.isEmpty() ? null : new SharedLocalhost(nodes, ports);
    this.portOfNode = portOfNode;
    if (!NetworkNamespaces.isInside()) {
      throw new LabException("the lab \"namespaces\" must run in its own namespaces");
    }
    requireOwnNetwork();
    for (String node : nodes) {
      addresses.put(node, SUBNET + hostNumber(node));
      neighbourTables.put(node, new NeighbourTable(node));
      filters.put(node, new PacketFilter(node));
    }
    try {
      SystemTool.run("/bin/sh", "-c", ADD_BRIDGE.formatted(BRIDGE_ADDRESS, SUBNET + 1, LAB_HOST));
      addresses.forEach(this::connect);
      for (DirectedLink link : Grudge.between(nodes, nodes).cuts()) {
        neighbourTables
            .get(link.from())
            .addRoute(PROBE_SUBNET + hostNumber(link.to()), addresses.get(link.to()));
      }
      if (localhost != null) {
        localhost.connect();
        intercept(); // IPv6 needs fixed neighbours: discovery fails across a one-way cut.
      }
      withoutPids = tryFirstProcess(nodes.getFirst());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The last part of a node's addresses. */
  static int hostNumber(String node) {
    return 10 + Integer.parseInt(node.substring(1));
  }

  /** The addresses under which the neighbour tables of the other nodes know a node. */
  private List<String> nextHops(String node) {
    return localhost != null && localhost.hasIpv6()
        ? List.of(addresses.get(node), SharedLocalhost.ipv6NextHop(hostNumber(node)))
        : List.of(addresses.get(node));
  }

  /** Each HOST:PORT at which a node may listen; the lab tells it the first. */
  private List<String> candidates(String node) {
    return localhost == null
        ? List.of(addresses.get(node) + ":" + portOfNode.apply(node).orElse(DEFAULT_PORT))
        : localhost.hosts().stream().map(host -> host + ":" + ports.of(node).getFirst()).toList();
  }

  // Somebody may have set the environment variable by hand. The host's network must stay as it is.
  private static void requireOwnNetwork() {
    List<String> foreignLinks =
        usedLinks(SystemTool.run("ip", "-o", "link"), SystemTool.run("ip", "-o", "addr"));
    if (!foreignLinks.isEmpty()) {
      throw new LabException(
          "this network namespace is not the lab's own: it has " + String.join(", ", foreignLinks));
    }
  }

  /**
   * The interfaces besides lo that are up or have an address, from the output of {@code ip -o}.
   * Linux adds an idle tunl0, sit0 or gre0 to every namespace once their module is loaded.
   */
  static List<String> usedLinks(String links, String addresses) {
    return Stream.concat(
            links.lines().filter(line -> line.matches(".*[<,]UP[,>].*")), addresses.lines())
        .filter(line -> line.matches("\\d+: .*"))
        .map(line -> line.split("[:@ ]+", 3)[1])
        .filter(link -> !link.equals("lo"))
        .distinct()
        .toList();
  }

  private void connect(String node, String address) {
    SystemTool.run(
        "/bin/sh", "-c", ADD_NODE.formatted(node, address, RelayedFrame.nodeAddress(node)));
    bridge.add(node);
  }

  private static List<String> launcher(String node, List<String> firstProcess) {
    List<String> launcher = new ArrayList<>(List.of("ip", "netns", "exec", node));
    launcher.addAll(firstProcess);
    return launcher;
  }

  /** What to put before a command so that it gets a PID namespace; empty if it can have none. */
  public static List<String> pidNamespace() {
    List<String> command = new ArrayList<>(FIRST_PROCESS);
    command.add("true");
    return SystemTool.attempt(command).exitCode() == 0 ? FIRST_PROCESS : List.of();
  }

  private static String tryFirstProcess(String node) {
    List<String> command = launcher(node, FIRST_PROCESS);
    command.add("true");
    SystemTool.ToolResult result = SystemTool.attempt(command);
    return result.exitCode() == 0 ? "" : result.output().strip().replace('\n', ' ');
  }

  @Override
  public String name() {
    return "namespaces";
  }

  @Override
  public String description() {
    String namespaces =
        withoutPids.isEmpty()
            ? "one network namespace and one PID namespace per node, a bridge with no route out"
            : "one network namespace per node, a bridge with no route out; no PID namespaces here ("
                + withoutPids
                + ")";
    return namespaces + (localhost == null ? "" : localhost.description());
  }

  @Override
  public List<String> besides(String node) {
    return launcher(node, List.of());
  }

  @Override
  public NodeNetwork nodeNetwork(String node) {
    Map<String, String> members = new LinkedHashMap<>();
    addresses.keySet().forEach(member -> members.put(member, candidates(member).getFirst()));
    return new NodeNetwork(
        members.get(node),
        addresses.get(node) + ":" + ADMIN_PORT,
        members,
        launcher(node, withoutPids.isEmpty() ? FIRST_PROCESS : List.of()),
        localhost == null ? LAB_HOST : SharedLocalhost.LAB_HOST,
        candidates(node));
  }

  @Override
  public Map<String, String> leadClients(LinkProxy proxy) {
    if (localhost == null) {
      takeOverNodeAddresses();
    } else {
      localhost.leadClients();
    }
    Map<String, String> clientAddresses = new LinkedHashMap<>();
    for (String node : addresses.keySet()) {
      NodeNetwork network = nodeNetwork(node);
      for (String candidate : network.candidates()) {
        InetSocketAddress address = NodeNetwork.parse(candidate);
        InetAddress source = network.source(address).getAddress();
        DirectedLink link = new DirectedLink(CLIENTS, node);
        proxy.open(new LinkProxy.LinkListener(link, address, source), address);
      }
      clientAddresses.put(node, network.listen());
    }
    return clientAddresses;
  }

  private void takeOverNodeAddresses() {
    String nodes =
        addresses.keySet().stream()
            .map(node -> candidates(node).getFirst())
            .collect(Collectors.joining(" "));
    SystemTool.ToolResult result =
        SystemTool.attempt(
            List.of("/bin/sh", "-c", LEAD_CLIENTS.formatted(SUBNET, LAB_HOST, nodes)));
    if (result.exitCode() != 0) {
      throw new BadInput(
          "the kernel can't lead clients through a proxy here ("
              + result.output().strip()
              + "); --lab proxy can");
    }
  }

  @Override
  public void cut(String from, String to) {
    nextHops(to).forEach(neighbourTables.get(from)::block);
  }

  @Override
  public void heal(String from, String to) {
    nextHops(to).forEach(neighbourTables.get(from)::unblock);
    relay.setHeld(new DirectedLink(from, to), false);
  }

  @Override
  public synchronized void hold(String from, String to) {
    intercept();
    relay.setHeld(new DirectedLink(from, to), true);
    nextHops(to).forEach(neighbourTables.get(from)::unblock);
  }

  @Override
  public synchronized void intercept() {
    if (!hasRelay) {
      startRelay();
    }
    if (relayed.size() < addresses.size() * (addresses.size() - 1)) {
      List<String> nodes = List.copyOf(addresses.keySet());
      Set<DirectedLink> direct = new HashSet<>(Grudge.between(nodes, nodes).cuts());
      direct.removeAll(relayed);
      redirect(direct, RelayedFrame::relayAddress);
      relayed.addAll(direct);
    }
  }

  @Override
  public synchronized void bypassIdleLinks() {
    List<DirectedLink> idle = relay.idle(relayed);
    redirect(idle, RelayedFrame::nodeAddress);
    idle.forEach(relayed::remove);
  }

  private void startRelay() {
    SystemTool.run("/bin/sh", "-c", CONNECT_RELAY);
    String index = SystemTool.run("ip", "-o", "link", "show", "dev", "relay").split(":", 2)[0];
    try {
      relay.start(new PacketSocket(Integer.parseInt(index)));
    } catch (IOException e) {
      SystemTool.run("ip", "link", "del", "relay");
      throw new BadInput(
          "the lab can't hold or delay packets here ("
              + e.getMessage()
              + (localhost == null ? "); --lab proxy can" : "), which --ports needs"));
    }
    hasRelay = true;
  }

  /** Gives the sender of each link the MAC address at which its frames are to arrive. */
  private void redirect(Collection<DirectedLink> links, UnaryOperator<String> macOfReceiver) {
    Map<String, Map<String, String>> bySender = new HashMap<>();
    for (DirectedLink link : links) {
      Map<String, String> macs = bySender.computeIfAbsent(link.from(), _ -> new HashMap<>());
      nextHops(link.to()).forEach(hop -> macs.put(hop, macOfReceiver.apply(link.to())));
    }
    bySender.forEach((sender, macs) -> neighbourTables.get(sender).redirect(macs));
  }

  @Override
  public TrafficGate gate() {
    return relay.gate();
  }

  @Override
  public Optional<BridgePorts> bridge() {
    return Optional.of(bridge);
  }

  @Override
  public boolean isUsed(long sinceNanos) {
    return relay.hasReceived()
        || neighbourTables.values().stream()
            .anyMatch(table -> addresses.values().stream().anyMatch(table::hasResolved));
  }

  @Override
  public long takeDroppedPackets() {
    return relay.takeDropped();
  }

  @Override
  public void requireWorking() {
    relay.requireWorking();
  }

  @Override
  public List<DirectedLink> carrying(Collection<DirectedLink> cuts) {
    Map<String, List<String>> senders = new TreeMap<>();
    // A held link would deliver the datagrams later, during the probe of another cut.
    cuts.stream()
        .filter(cut -> !relay.isHeld(cut))
        .forEach(cut -> senders.computeIfAbsent(cut.to(), to -> new ArrayList<>()).add(cut.from()));
    Set<String> output = new ConcurrentSkipListSet<>();
    ParallelTasks.forEach(
        List.copyOf(senders.keySet()),
        to -> {
          String script =
              SEND_AND_COUNT.formatted(
                  String.join(" ", senders.get(to)), PROBE_SUBNET + hostNumber(to), to);
          output.addAll(
              SystemTool.run("ip", "netns", "exec", to, "bash", "-c", script).lines().toList());
        });
    return cuts.stream()
        .filter(cut -> output.contains(cut.from() + ">" + cut.to() + " carries"))
        .toList();
  }

  @Override
  public synchronized void setDelay(String from, String to, long millis) {
    if (millis > 0) {
      intercept();
    }
    relay.setDelay(new DirectedLink(from, to), millis);
  }

  @Override
  public void setLoss(String from, String to, double probability) {
    if (localhost == null) {
      filters.get(to).setLoss(addresses.get(from), probability);
    } else {
      filters.get(to).setLossByMark(hostNumber(from), localhost.hasIpv6(), probability);
    }
  }

  @Override
  public Map<FaultKind, FaultCapability> capabilities() {
    return Map.of(
        FaultKind.PARTITION,
        new FaultCapability.Available(
            hasRelay
                ? "a wrong link-layer address (ip neigh) in the sender's network namespace:"
                    + " a held cut leads packets to a relay, and any other cut drops them"
                : "a wrong link-layer address (ip neigh) in the sender's network"
                    + " namespace: the kernel loses each packet, silently and in one direction"),
        FaultKind.DELAY,
        new FaultCapability.Available("a relay between the network namespaces delays each packet"),
        FaultKind.LATE,
        new FaultCapability.Available(
            "a relay between the network namespaces keeps a message and resets its sender, or"
                + " copies a datagram"),
        FaultKind.LOSS,
        filters.values().iterator().next().capability());
  }

  /** Removes what it can. The kernel removes the rest together with the namespaces. */
  @Override
  public void close() {
    relay.close();
    bridge.close();
    if (localhost != null) {
      localhost.close();
    }
    neighbourTables.values().forEach(NeighbourTable::close);
    SystemTool.attempt(List.of("ip", "link", "del", "group", "77"));
    addresses.keySet().forEach(node -> SystemTool.attempt(List.of("ip", "netns", "del", node)));
  }
}
