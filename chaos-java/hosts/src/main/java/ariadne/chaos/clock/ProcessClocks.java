package ariadne.chaos.clock;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The wall clocks of the nodes of a lab. A thread looks for new processes all the time, so that
 * each has the clock of its node within some ms.
 */
public final class ProcessClocks implements AutoCloseable {

  private final PatchedProcess.PatchTools tools;
  private final List<NodeWallClock> nodes = new CopyOnWriteArrayList<>();
  private final Thread thread = new Thread(this::lookAll, "wall clocks");
  private volatile boolean closed;

  private ProcessClocks(PatchedProcess.PatchTools tools) {
    this.tools = tools;
    thread.setDaemon(true);
  }

  /**
   * For the programs that this process starts.
   *
   * @throws IOException if their clocks can't be changed here; the message says why, and what helps
   */
  public static ProcessClocks open() throws IOException {
    ProcessClocks clocks =
        new ProcessClocks(new PatchedProcess.PatchTools(new ClockPatch(VdsoImage.own())));
    try {
      clocks.tryOne();
    } catch (IOException e) {
      clocks.close();
      throw new IOException(ClockRefusal.reason(e), e);
    }
    clocks.thread.start();
    return clocks;
  }

  private void tryOne() throws IOException {
    Process program = new ProcessBuilder("sh", "-c", "echo; read line").start();
    try {
      // A process may have no vDSO yet when its start returns, but it has one once it prints.
      var _ = program.getInputStream().read();
      PatchedProcess.of(program.pid(), tools, WallClock.TRUE).orElseThrow().close();
    } finally {
      program.destroyForcibly();
    }
  }

  /**
   * The clock of one more node.
   *
   * @param family gives the numbers of its processes, quickly
   */
  public NodeWallClock ofNode(Supplier<? extends Collection<Long>> family) {
    NodeWallClock clock = new NodeWallClock(tools, family, () -> LockSupport.unpark(thread));
    nodes.add(clock);
    return clock;
  }

  private void lookAll() {
    Map<NodeWallClock, Long> lastLooks = new HashMap<>();
    while (!closed) {
      long waitNanos = NodeWallClock.UNSKEWED_PERIOD_NANOS;
      for (NodeWallClock node : nodes) {
        long now = System.nanoTime();
        if (!lastLooks.containsKey(node) || now - lastLooks.get(node) >= node.periodNanos()) {
          lastLooks.put(node, now);
          node.look();
        }
        waitNanos = Math.min(waitNanos, node.periodNanos());
      }
      LockSupport.parkNanos(waitNanos);
    }
  }

  /** Leaves the processes as they are. */
  @Override
  public void close() {
    closed = true;
    nodes.forEach(NodeWallClock::close);
    tools.close();
  }
}
