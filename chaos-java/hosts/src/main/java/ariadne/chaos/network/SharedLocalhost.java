package ariadne.chaos.network;

import ariadne.chaos.lab.LocalhostPorts;
import ariadne.chaos.lab.SystemTool;
import ariadne.command.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Makes the namespaces of the nodes and of the lab look like one localhost.
 *
 * <p>Each namespace owns its listed ports and a share of the ephemeral ports. Routing rules send a
 * loopback packet to the owner of its destination port, with the owner's address on the bridge as
 * the next hop. The packet is not rewritten, and meets the same faults as any other on that link.
 */
final class SharedLocalhost implements AutoCloseable {
  /** The source addresses of the lab's own connections, which bypass the proxy for clients. */
  static final String LAB_HOST = "127.77.0.2";

  static final String LAB_HOST_6 = "fd77::2";

  /** Lets loopback addresses cross a link. As on loopback, ICMP errors have no rate limit. */
  private static final String IPV4 =
      """
      cd /proc/sys/net/ipv4
      echo 1 >conf/$dev/route_localnet
      echo 1 >conf/$dev/accept_local
      echo 2 >conf/$dev/arp_announce
      echo 0 >conf/$dev/rp_filter
      echo 0 >conf/all/rp_filter
      echo 0 >icmp_ratemask
      echo 1 >fwmark_reflect
      echo %s >ip_local_port_range
      echo %s >ip_local_reserved_ports
      """;

  /** Linux accepts ::1 only on lo, so such packets are moved there as they arrive. */
  private static final String IPV6 =
      """
      echo 1 >/proc/sys/net/ipv6/fwmark_reflect
      echo 0 >/proc/sys/net/ipv6/icmp/ratelimit
      move="action mirred ingress redirect dev lo"
      tc -batch - <<END
      qdisc add dev $dev ingress
      filter add dev $dev ingress protocol ipv6 u32 match ip6 dst ::1/128 $move
      filter add dev $dev ingress protocol ipv6 u32 match ip6 src ::1/128 $move
      END
      """;

  /**
   * One namespace.
   *
   * @param node empty for the lab
   * @param number the last part of its addresses, and the mark of its packets
   */
  private record PortOwner(String node, int number, List<Integer> ports, String ephemeral) {
    int table() {
      return 100 + number;
    }
  }

  private final List<PortOwner> owners = new ArrayList<>();
  private final LocalhostPorts ports;

  /** The commands that remove rules from the lab's namespace, which outlives this network. */
  private final StringBuilder cleanUp = new StringBuilder();

  private String ipv6Failure = "";

  SharedLocalhost(List<String> nodes, LocalhostPorts ports) {
    this.ports = ports;
    int share = (LocalhostPorts.MAX_PORT - LocalhostPorts.FIRST_EPHEMERAL) / (nodes.size() + 1);
    owners.add(new PortOwner("", 1, List.of(), nextRange(share)));
    for (String node : nodes) {
      owners.add(
          new PortOwner(node, NamespaceNetwork.hostNumber(node), ports.of(node), nextRange(share)));
    }
  }

  private String nextRange(int size) {
    int first = LocalhostPorts.FIRST_EPHEMERAL + owners.size() * size;
    return first + "-" + (first + size - 1);
  }

  /** Configures all namespaces. IPv4 must work; IPv6 and iptables are used if they do. */
  void connect() {
    String reserved = ports.toString().replace('+', ',');
    for (PortOwner owner : owners) {
      String settings = IPV4.formatted(owner.ephemeral().replace('-', ' '), reserved);
      require(run(owner, settings + batch(owner, false, routing(owner, false))));
      run(owner, marking(owner, false));
      if (hasIpv6()) {
        ipv6Failure = run(owner, IPV6 + batch(owner, true, routing(owner, true)));
        run(owner, marking(owner, true));
      }
    }
  }

  boolean hasIpv6() {
    return ipv6Failure.isEmpty();
  }

  String description() {
    return "; the nodes share localhost" + (hasIpv6() ? "" : ", but not ::1 (" + ipv6Failure + ")");
  }

  /** The addresses that a server may mean by localhost. Debian gives its host name the second. */
  List<String> hosts() {
    return List.of("127.0.0.1", "127.0.1.1", "[::1]").subList(0, hasIpv6() ? 3 : 2);
  }

  static String ipv6NextHop(int hostNumber) {
    return "fe80::" + hostNumber;
  }

  private List<String> routing(PortOwner self, boolean isIpv6) {
    List<String> lines = new ArrayList<>();
    PortOwner lab = owners.getFirst();
    if (isIpv6) {
      lines.add("rule add oif lo ipproto tcp pref 5 lookup local"); // For resets; see marking.
      lines.add("addr add " + ipv6NextHop(self.number()) + "/64 dev $dev nodad");
      lines.add(
          self.equals(lab)
              ? "addr add " + LAB_HOST_6 + " dev $dev nodad"
              : "route add " + LAB_HOST_6 + " via " + ipv6NextHop(lab.number()) + " dev $dev");
    }
    for (PortOwner owner : owners) {
      String table = owner.equals(self) ? "local" : "" + owner.table();
      if (!owner.equals(self)) {
        String route =
            isIpv6
                ? "::1 via " + ipv6NextHop(owner.number())
                : "127.0.0.0/8 src 127.0.0.1 via " + NamespaceNetwork.SUBNET + owner.number();
        lines.add("route add " + route + " dev $dev table " + table);
        lines.addAll(rules(50, "fwmark " + owner.number(), table, isIpv6));
      }
      owner.ports().forEach(port -> lines.addAll(rules(20, "dport " + port, table, isIpv6)));
      lines.addAll(rules(30, "dport " + owner.ephemeral(), table, isIpv6));
    }
    if (!self.equals(lab)) { // A client may bind a fixed port for its replies.
      lines.addAll(rules(40, "sport " + self.ports().getFirst(), "" + lab.table(), isIpv6));
    }
    lines.addAll(List.of("rule add pref 60 lookup local", "rule del pref 0 lookup local"));
    return lines;
  }

  /**
   * An IPv6 route can't name ::1 as its source. But if the lookup without a source fails, Linux
   * chooses ::1 itself and looks again.
   */
  private static List<String> rules(int priority, String match, String table, boolean isIpv6) {
    String rule = "rule add iif lo " + match + " pref ";
    if (!isIpv6 || table.equals("local")) {
      return List.of(rule + priority + " lookup " + table);
    }
    return List.of(
        rule + priority + " from ::1 lookup " + table,
        rule + priority + " from " + LAB_HOST_6 + " lookup " + table,
        rule + (priority + 1) + " to ::1 unreachable");
  }

  /**
   * Marks incoming packets with their sender. Packet loss selects by that mark, and ICMP errors,
   * which have no port, return by it. A new mark also reroutes the packets that Linux ties to lo: a
   * datagram for 0.0.0.0, and the reset that refuses a connection from ::1.
   */
  private String marking(PortOwner self, boolean isIpv6) {
    List<String> ephemeral = new ArrayList<>();
    List<String> listed = new ArrayList<>();
    for (PortOwner owner : owners) {
      String mark = " -j MARK --set-mark " + owner.number() + "\n";
      for (String protocol : List.of("tcp", "udp")) {
        String from = "-A INPUT -p " + protocol + " --sport ";
        ephemeral.add(from + owner.ephemeral().replace('-', ':') + mark);
        owner.ports().forEach(port -> listed.add(from + port + mark));
      }
      if (!isIpv6 && !owner.equals(self)) {
        owner.ports().forEach(port -> listed.add("-A OUTPUT -o lo -p udp --dport " + port + mark));
      }
    }
    if (isIpv6) {
      listed.add("-A OUTPUT -o lo -p tcp --tcp-flags RST RST -j MARK --xor-mark 256\n");
    }
    return (isIpv6 ? "ip6tables" : "iptables")
        + "-restore -w <<END\n*mangle\n"
        + String.join("", ephemeral)
        + String.join("", listed)
        + "COMMIT\nEND\n";
  }

  /** Keeps the TCP connections of clients in the lab's namespace, where a proxy accepts them. */
  void leadClients() {
    PortOwner lab = owners.getFirst();
    for (boolean isIpv6 : hasIpv6() ? List.of(false, true) : List.of(false)) {
      List<String> lines = new ArrayList<>();
      for (PortOwner node : owners.subList(1, owners.size())) {
        String rule = "rule add ipproto tcp dport " + node.ports().getFirst();
        String source = isIpv6 ? LAB_HOST_6 : LAB_HOST;
        lines.add(rule + " pref 10 from " + source + " lookup " + node.table());
        lines.add(rule + " pref 11 lookup local");
      }
      require(run(lab, batch(lab, isIpv6, lines)));
    }
  }

  /** Returns a script that runs commands of {@code ip}, and notes how to undo the lab's rules. */
  private String batch(PortOwner owner, boolean isIpv6, List<String> lines) {
    String ip = "ip " + (isIpv6 ? "-6" : "-4");
    if (owner.node().isEmpty()) {
      cleanUp.append(
          lines.reversed().stream()
              .filter(line -> line.startsWith("rule "))
              .map(it -> it.contains(" add ") ? it.replace("add", "del") : it.replace("del", "add"))
              .collect(Collectors.joining("\n", ip + " -force -batch - <<END\n", "\nEND\n")));
    }
    return ip + " -batch - <<END\n" + String.join("\n", lines) + "\nEND\n";
  }

  /** Runs a script in a namespace. Returns the reason if it fails, and else an empty string. */
  private static String run(PortOwner owner, String script) {
    boolean isLab = owner.node().isEmpty();
    List<String> command =
        new ArrayList<>(isLab ? List.of() : List.of("ip", "netns", "exec", owner.node()));
    String variables = "PATH=$PATH:/usr/sbin:/sbin dev=" + (isLab ? "ariadne0" : "eth0");
    command.addAll(List.of("/bin/sh", "-ec", variables + "\n" + script));
    SystemTool.ToolResult result = SystemTool.attempt(command);
    return result.exitCode() == 0
        ? ""
        : "exit code " + result.exitCode() + ", " + result.output().strip().replace('\n', ' ');
  }

  private static void require(String failure) {
    BadInput.require(
        failure.isEmpty(),
        "--ports needs Linux 4.17 or later and a writable /proc/sys/net: " + failure);
  }

  @Override
  public void close() {
    run(owners.getFirst(), "set +e\n" + cleanUp);
  }
}
