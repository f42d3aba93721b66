package ariadne.chaos.network;

import ariadne.chaos.lab.SystemTool;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Takes nodes off the bridge, as machines without power. A disabled port drops the frames of all
 * protocols in both directions, and leaves the node's routes, cuts and delays as they are.
 * Thread-safe; calls block, and fail with a {@link ariadne.chaos.lab.LabException}.
 */
public final class BridgePorts implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger(BridgePorts.class);

  private static final String DESTROY_SOCKETS = "ss -K -tan";

  /** Drops the packets that wait for ARP, and lists the sockets that would retransmit their FIN. */
  private static final String LIST_LEFTOVERS =
      """
      ip neigh flush dev eth0 nud incomplete
      ss -Htn state fin-wait-1 state last-ack state closing
      """;

  private final IpSession ip = new IpSession();
  private final Set<String> disabled = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final Function<List<String>, SystemTool.ToolResult> tools;

  BridgePorts() {
    this(SystemTool::attempt);
  }

  BridgePorts(Function<List<String>, SystemTool.ToolResult> tools) {
    this.tools = tools;
  }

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

  /**
   * Kills a node and discards its connections. Its disabled port keeps the resets from the peers.
   * The sockets are destroyed while their processes exist: on older kernels, {@code ss -K} leaves
   * an orphaned socket open. The processes are stopped first, so that they open no new ones.
   */
  public void killSilently(String node, Runnable stop, Runnable kill) {
    try {
      stop.run();
      var _ = run(node, DESTROY_SOCKETS); // The leftovers show whether it worked.
    } finally {
      kill.run();
    }
    SystemTool.ToolResult left = run(node, LIST_LEFTOVERS);
    if (!left.output().isBlank() && !hasWarned.getAndSet(true)) {
      LOG.debug("after ss -K on {}: {}", node, left.output());
      LOG.warn(
          "after a silent power cut, peers may see old connections close when the node restarts,"
              + " because ss -K failed; it needs a kernel with CONFIG_INET_DIAG_DESTROY");
    }
  }

  private SystemTool.ToolResult run(String node, String script) {
    return tools.apply(List.of("ip", "netns", "exec", node, "/bin/sh", "-c", script));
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
