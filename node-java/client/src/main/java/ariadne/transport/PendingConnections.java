package ariadne.transport;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * What the connections of one transport wait for: to write their frames, to be read again, and to
 * tell their handlers that they are established or closed.
 */
public final class PendingConnections {
  public static final long READ_PAUSE_MILLIS = 10;

  private final TransportLimits limits;
  private final LongSupplier nanoClock;
  private final Function<TransportLimits, FrameQueue> queues;
  private final ClientMemory memory;
  private List<QueuedConnection> dirty = new ArrayList<>();
  private List<QueuedConnection> writing = new ArrayList<>();
  private List<Runnable> news = new ArrayList<>();

  /** Connections that are not read for now, the longest paused first. */
  private final ArrayDeque<QueuedConnection> paused = new ArrayDeque<>();

  /**
   * Those of a transport without connections.
   *
   * @param nanoClock monotonic
   * @param queues makes that of one connection
   */
  public PendingConnections(
      TransportLimits limits,
      LongSupplier nanoClock,
      Function<TransportLimits, FrameQueue> queues) {
    this.limits = limits;
    this.nanoClock = nanoClock;
    this.queues = queues;
    this.memory = new ClientMemory(limits);
  }

  public TransportLimits limits() {
    return limits;
  }

  FrameQueue newQueue() {
    return queues.apply(limits);
  }

  long nanos() {
    return nanoClock.getAsLong();
  }

  ClientMemory memory() {
    return memory;
  }

  void dirty(QueuedConnection connection) {
    dirty.add(connection);
  }

  void paused(QueuedConnection connection) {
    paused.addLast(connection);
  }

  /** Whether a poll must end soon, so that a connection is read again. */
  public boolean hasPaused() {
    return !paused.isEmpty();
  }

  /** Reads those connections again that have paused long enough. For the beginning of a poll. */
  public void resumeReading() {
    while (!paused.isEmpty()
        && nanos() - paused.getFirst().pausedNanos() >= READ_PAUSE_MILLIS * 1_000_000) {
      paused.removeFirst().resumeReading();
    }
  }

  /** Calls a handler in the next flush. */
  void tell(Runnable handler) {
    news.add(handler);
  }

  boolean hasNews() {
    return !news.isEmpty();
  }

  /** Does what {@link Transport#flush} promises. Returns the number of events that were told. */
  public int flush() {
    write();
    List<Runnable> now = news;
    if (!now.isEmpty()) {
      news = new ArrayList<>();
      now.forEach(Runnable::run);
      write();
    }
    return now.size();
  }

  private void write() {
    while (!dirty.isEmpty()) {
      List<QueuedConnection> now = dirty;
      dirty = writing;
      writing = now;
      now.forEach(QueuedConnection::flush);
      now.clear();
    }
  }
}
