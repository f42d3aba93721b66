package ariadne.chaos.network;

import ariadne.chaos.lab.SystemTool;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Takes nodes off the bridge, as machines without power. A disabled port drops the frames of all
 * protocols in both directions, and leaves the node's routes, cuts and delays as they are.
 * Thread-safe; calls block, and fail with a {@link ariadne.chaos.lab.LabException}.
 */
public final class BridgePorts implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(BridgePorts.class);

  /**
   * Destroys the TCP sockets of dead processes, and drops the packets that wait for ARP. Then lists
   * the sockets that would still retransmit their FIN.
   */
  private static final String FORGET =
      """
      ss -K -tan >/dev/null 2>&1
      ip neigh flush dev eth0 nud incomplete
      ss -Htn state fin-wait-1 state last-ack state closing
      """;

  private final IpSession ip = new IpSession();
  private final Set<String> disabled = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  BridgePorts() {}

  /** Adds the node's port to the bridge. This also starts the session, so that no cut is late. */
  void add(String node) {
    ip.execute("link set veth-" + node + " master ariadne0 up");
  }

  public synchronized void disable(String node) {
    if (disabled.add(node)) {
      ip.execute("link set veth-" + node + " nomaster");
    }
  }

  public boolean isDisabled(String node) {
    return disabled.contains(node);
  }

  /** Discards the connections of a dead node. Its disabled port keeps the resets from the peers. */
  public void forgetConnections(String node) {
    SystemTool.ToolResult left =
        SystemTool.attempt(List.of("ip", "netns", "exec", node, "/bin/sh", "-c", FORGET));
    if (!left.output().isBlank() && !hasWarned.getAndSet(true)) {
      LOG.debug("after ss -K on {}: {}", node, left.output());
      LOG.warn(
          "after a silent power cut, peers may see old connections close when the node restarts,"
              + " because ss -K failed; it needs a kernel with CONFIG_INET_DIAG_DESTROY");
    }
  }

  public synchronized void enable(String node) {
    if (disabled.contains(node)) {
      add(node);
      disabled.remove(node);
    }
  }

  @Override
  public void close() {
    ip.close();
  }
}
