package ariadne.chaos.network;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** The kernel's table of link-layer addresses in one network namespace. */
final class NeighbourTable implements AutoCloseable {
  private static final String UNUSED_ADDRESS = "02:00:00:00:de:ad";

  private final Set<String> blocked = new HashSet<>();
  private final Map<String, String> redirections = new HashMap<>();
  private final Set<String> resolved = new HashSet<>();
  private final IpSession ip;

  NeighbourTable(String namespace) {
    ip = new IpSession("-n", namespace);
  }

  /** Adds a route. This also starts the process, so that the first cut is not late. */
  synchronized void addRoute(String destination, String nextHop) {
    ip.execute("route add " + destination + " via " + nextHop);
  }

  /** From now on everything sent to the IP address gets lost. */
  synchronized void block(String address) {
    if (!blocked.contains(address)) {
      replace(Map.of(address, UNUSED_ADDRESS));
      blocked.add(address);
    }
  }

  /** Ends {@link #block}. Unless the address is redirected, the kernel resolves it again. */
  synchronized void unblock(String address) {
    if (blocked.contains(address)) {
      if (redirections.containsKey(address)) {
        replace(Map.of(address, redirections.get(address)));
      } else {
        ip.execute("neigh del " + address + " dev eth0");
      }
      blocked.remove(address);
    }
  }

  /** Sends packets for each IP address to its MAC address whenever it is not blocked. */
  synchronized void redirect(Map<String, String> macAddresses) {
    Map<String, String> open = new HashMap<>(macAddresses);
    open.keySet().removeAll(blocked);
    replace(open);
    redirections.putAll(macAddresses);
  }

  /** Whether the node has ever looked the IP address up, as it must before it sends there. */
  synchronized boolean hasResolved(String address) {
    if (!resolved.contains(address)
        && !blocked.contains(address)
        && !redirections.containsKey(address)
        && !ip.query("neigh show to " + address).isEmpty()) {
      resolved.add(address);
    }
    return resolved.contains(address);
  }

  private void replace(Map<String, String> macAddresses) {
    StringJoiner commands = new StringJoiner("\n");
    macAddresses.forEach((address, mac) -> {
      if (resolved.isEmpty()) {
        var _ = hasResolved(address); // The new entry hides the kernel's.
      }
      commands.add("neigh replace " + address + " lladdr " + mac + " dev eth0 nud permanent");
    });
    if (!macAddresses.isEmpty()) {
      ip.execute(commands.toString());
    }
  }

  @Override
  public void close() {
    ip.close();
  }
}
