package ariadne.chaos.network;

import ariadne.chaos.lab.LabException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
  private Process ip;

  NeighbourTable(String namespace) {
    this.namespace = namespace;
  }

  /** Starts the process now, so that the first cut is not late. */
  synchronized void prepare() {
    execute("");
  }

  /** From now on everything sent to the IP address gets lost. */
  synchronized void block(String address) {
    if (!blocked.contains(address)) {
      execute("neigh replace " + address + " lladdr " + UNUSED_ADDRESS + " dev eth0 nud permanent");
      blocked.add(address);
    }
  }

  /** Ends {@link #block}. The entry is deleted, so the kernel resolves the address again. */
  synchronized void unblock(String address) {
    if (blocked.contains(address)) {
      execute("neigh del " + address + " dev eth0");
      blocked.remove(address);
    }
  }

  private void execute(String command) {
    try {
      if (ip == null || !ip.isAlive()) {
        ip =
            new ProcessBuilder("ip", "-o", "-n", namespace, "-batch", "-")
                .redirectErrorStream(true)
                .start();
      }
      ip.outputWriter().append(command + "\n" + END_COMMAND + "\n").flush();
      BufferedReader output = ip.inputReader();
      List<String> errors = new ArrayList<>();
      String line = output.readLine();
      while (line != null && !line.startsWith(END_OUTPUT)) {
        errors.add(line);
        line = output.readLine();
      }
      if (line == null || !errors.isEmpty()) {
        throw new IOException(String.join(" ", errors));
      }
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
