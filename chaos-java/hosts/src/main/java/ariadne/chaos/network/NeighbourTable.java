package ariadne.chaos.network;

import ariadne.chaos.lab.LabException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The kernel's table of link-layer addresses in one network namespace.
 *
 * <p>One {@code ip} process takes all commands. A new process for each takes up to a hundred
 * milliseconds, and a partition of five nodes needs twelve commands.
 */
final class NeighbourTable implements AutoCloseable {
  private static final String UNUSED_ADDRESS = "02:00:00:00:de:ad";
  // ip prints nothing for a command that succeeds. The output of this one marks the end.
  private static final String END_COMMAND = "link show dev lo";
  private static final String END_OUTPUT = "1: lo";

  private final String namespace;
  private final Set<String> blocked = new HashSet<>();
  private final Map<String, String> redirections = new HashMap<>();
  private final Set<String> resolved = new HashSet<>();
  private Process ip;

  NeighbourTable(String namespace) {
    this.namespace = namespace;
  }

  /** Adds a route. This also starts the process, so that the first cut is not late. */
  synchronized void addRoute(String destination, String nextHop) {
    execute("route add " + destination + " via " + nextHop);
  }

  /** From now on everything sent to the IP address gets lost. */
  synchronized void block(String address) {
    if (!blocked.contains(address)) {
      replace(address, UNUSED_ADDRESS);
      blocked.add(address);
    }
  }

  /** Ends {@link #block}. Unless the address is redirected, the kernel resolves it again. */
  synchronized void unblock(String address) {
    if (blocked.contains(address)) {
      if (redirections.containsKey(address)) {
        replace(address, redirections.get(address));
      } else {
        execute("neigh del " + address + " dev eth0");
      }
      blocked.remove(address);
    }
  }

  /** Sends packets for the IP address to this MAC address whenever it is not blocked. */
  synchronized void redirect(String address, String macAddress) {
    if (!blocked.contains(address)) {
      replace(address, macAddress);
    }
    redirections.put(address, macAddress);
  }

  /** Whether the node has ever looked the IP address up, as it must before it sends there. */
  synchronized boolean hasResolved(String address) {
    if (!resolved.contains(address)
        && !blocked.contains(address)
        && !redirections.containsKey(address)
        && !query("neigh show to " + address).isEmpty()) {
      resolved.add(address);
    }
    return resolved.contains(address);
  }

  private void replace(String address, String macAddress) {
    if (resolved.isEmpty()) {
      var unused = hasResolved(address); // The new entry hides the kernel's.
    }
    execute("neigh replace " + address + " lladdr " + macAddress + " dev eth0 nud permanent");
  }

  private void execute(String command) {
    List<String> errors = query(command);
    if (!errors.isEmpty()) {
      close();
      throw new LabException(
          "ip -n " + namespace + " " + command + ": " + String.join(" ", errors));
    }
  }

  private List<String> query(String command) {
    try {
      if (ip == null || !ip.isAlive()) {
        ip =
            new ProcessBuilder("ip", "-o", "-n", namespace, "-batch", "-")
                .redirectErrorStream(true)
                .start();
      }
      ip.outputWriter().append(command + "\n" + END_COMMAND + "\n").flush();
      BufferedReader output = ip.inputReader();
      List<String> lines = new ArrayList<>();
      String line = output.readLine();
      while (line != null && !line.startsWith(END_OUTPUT)) {
        lines.add(line);
        line = output.readLine();
      }
      if (line == null) {
        throw new IOException(String.join(" ", lines));
      }
      return lines;
    } catch (IOException e) {
      close();
      throw new LabException("ip -n " + namespace + " " + command + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void close() {
    if (ip != null) {
      ip.destroyForcibly();
      ip = null;
    }
  }
}
