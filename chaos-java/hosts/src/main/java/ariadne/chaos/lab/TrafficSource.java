package ariadne.chaos.lab;

import ariadne.faults.kinds.DirectedLink;

/** A lab that can observe and suspend the traffic between nodes, whatever their protocol. */
public interface TrafficSource {

  /** Observes the data that nodes send each other. */
  @FunctionalInterface
  interface TrafficListener {
    /**
     * Called just before data is delivered, by one network thread at a time. Handshakes and bare
     * acknowledgements of TCP are not data. It must not block, and may call no method of the lab
     * but {@link TrafficSource#suspendTraffic}, which applies to this data too.
     *
     * @param isDatagram whether the data belongs to no TCP connection
     */
    void onData(DirectedLink link, int bytes, boolean isDatagram);
  }

  /**
   * Prepares the links for holding data, which the first held cut would otherwise wait for.
   *
   * @throws ariadne.command.BadInput if this machine cannot hold data in this lab
   */
  void interceptTraffic();

  /** Calls {@link #interceptTraffic}, and replaces the listener. */
  void watchTraffic(TrafficListener listener);

  /**
   * Says whether the listener or a suspension needs the traffic now. If not, the lab may leave it
   * to the kernel, unseen, on the links that neither hold nor delay data. Blocks for a few
   * milliseconds, and may wait for the listener.
   */
  void setTrafficNeeded(boolean isNeeded);

  /** Holds back all intercepted traffic until {@link #resumeTraffic}. Does not block. */
  void suspendTraffic();

  /** Delivers the suspended traffic, except on links that are now cut and hold their data. */
  void resumeTraffic();

  /**
   * The traffic so far. Takes up to a second.
   *
   * @param sinceNanos by {@link System#nanoTime}; connections that a proxy closed earlier do not
   *     count, and the times of late messages count from it
   */
  PeerTraffic peerTraffic(long sinceNanos);
}
