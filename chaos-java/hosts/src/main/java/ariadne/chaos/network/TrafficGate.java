package ariadne.chaos.network;

import ariadne.chaos.lab.TrafficSource.TrafficListener;
import ariadne.faults.DirectedLink;

/** The point that all data between nodes passes before delivery. Any thread may use it. */
public final class TrafficGate {
  private final Runnable deliver;
  private volatile TrafficListener listener = (link, bytes) -> {};
  private volatile boolean suspended;

  /**
   * @param deliver makes the network deliver the data that has waited
   */
  TrafficGate(Runnable deliver) {
    this.deliver = deliver;
  }

  public void watch(TrafficListener newListener) {
    listener = newListener;
  }

  public void suspend() {
    suspended = true;
  }

  public void resume() {
    if (suspended) {
      suspended = false;
      deliver.run();
    }
  }

  boolean isSuspended() {
    return suspended;
  }

  /** Returns the gate for one queue of data. */
  GateLane lane(DirectedLink link) {
    return new GateLane(link);
  }

  /** Reports each element of a queue once, however often its delivery is tried. */
  final class GateLane {
    private final DirectedLink link;
    private boolean reported;

    private GateLane(DirectedLink link) {
      this.link = link;
    }

    /** Whether the head of the queue, with so much data, may be delivered now. */
    boolean admits(int bytes) {
      if (!suspended && !reported && bytes > 0) {
        reported = true;
        listener.onData(link, bytes);
      }
      return !suspended;
    }

    /** The head has left the queue. */
    void advance() {
      reported = false;
    }
  }
}
