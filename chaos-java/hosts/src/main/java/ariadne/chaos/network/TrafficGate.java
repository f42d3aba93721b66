package ariadne.chaos.network;

import ariadne.chaos.lab.TrafficSource.TrafficListener;
import ariadne.faults.kinds.DirectedLink;
import java.util.Optional;

/** The point that all data between nodes passes before delivery. Any thread may use it. */
public final class TrafficGate {
  private final Runnable deliver;
  private final Stragglers stragglers = new Stragglers();
  private volatile TrafficListener listener = (link, bytes, isDatagram) -> {};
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

  public Stragglers stragglers() {
    return stragglers;
  }

  /** Whether the gate neither suspends data nor waits for a message to keep. */
  boolean isOpen() {
    return !suspended && !stragglers.awaitsMessage();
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
    private boolean offered;

    private GateLane(DirectedLink link) {
      this.link = link;
    }

    /** Whether the head of the queue, with so much data, may be delivered now. */
    boolean admits(int bytes, boolean isDatagram) {
      if (!suspended && !reported && bytes > 0) {
        reported = true;
        listener.onData(link, bytes, isDatagram);
      }
      return !suspended;
    }

    /** Returns a straggler if the admitted head must be kept; see {@link Stragglers#claim}. */
    Optional<Stragglers.Straggler> claim(int bytes, Runnable onRelease) {
      boolean isNew = !offered && bytes > 0;
      offered = true;
      return isNew ? stragglers.claim(link, bytes, onRelease) : Optional.empty();
    }

    /** The head has left the queue. */
    void advance() {
      reported = false;
      offered = false;
    }
  }
}
