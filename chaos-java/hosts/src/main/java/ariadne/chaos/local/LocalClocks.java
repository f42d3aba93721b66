package ariadne.chaos.local;

import ariadne.chaos.clock.ProcessClocks;
import ariadne.chaos.lab.FaultCapability;
import java.io.IOException;
import java.util.Collection;

/**
 * How a local lab makes clocks wrong. A database that reads the file {@code LAB_CLOCK} changes both
 * of its clocks by itself. For every other one the lab changes the wall clock of each process.
 */
final class LocalClocks implements AutoCloseable {
  private final boolean readsLabClock;
  private ProcessClocks clocks;

  /** Why the clocks of programs can't be changed here; empty until somebody has tried. */
  private String refusal = "";

  LocalClocks(boolean readsLabClock) {
    this.readsLabClock = readsLabClock;
  }

  /** Whether it works is known after {@link #prepare}. */
  synchronized FaultCapability capability() {
    if (!refusal.isEmpty()) {
      return new FaultCapability.Unavailable(refusal);
    } else if (!readsLabClock) {
      return new FaultCapability.Available(
          "the wall clock of all processes of the node, in their copies of the vDSO");
    }
    return new FaultCapability.Available(
        "the node's lab clock file: offset of the wall clock, rate of wall and monotonic clock");
  }

  /** Gives these nodes clocks that can be changed. To be called before they start. */
  synchronized void prepare(Collection<NodeProcess> nodes) {
    if (readsLabClock || clocks != null) {
      return;
    }
    try {
      clocks = ProcessClocks.open();
      nodes.forEach(node -> node.useWallClock(clocks));
    } catch (IOException e) {
      refusal = e.getMessage();
    }
  }

  @Override
  public synchronized void close() {
    if (clocks != null) {
      clocks.close();
    }
  }
}
