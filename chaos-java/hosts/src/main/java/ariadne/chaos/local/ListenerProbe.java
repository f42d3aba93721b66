package ariadne.chaos.local;

import ariadne.chaos.network.LocalNetwork.NodeNetwork;
import ariadne.chaos.process.BoundSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.Supplier;

/** Finds out whether a node listens for clients, and learns its address and protocol. */
final class ListenerProbe {
  /** A server with both protocols may bind UDP first, and is not ready until it accepts TCP. */
  private static final long TCP_GRACE_NANOS = 3_000_000_000L;

  private final NodeNetwork network;
  private final Supplier<List<BoundSocket>> udpSockets;
  private volatile String address;
  private volatile boolean usesTcp;
  private volatile Long firstUdpNanos;

  /** The supplier returns no sockets if the clients can't use UDP. */
  ListenerProbe(NodeNetwork network, Supplier<List<BoundSocket>> udpSockets) {
    this.network = network;
    this.udpSockets = udpSockets;
    address = network.listen();
  }

  /** The HOST:PORT at which the node was last found, or is expected. */
  String address() {
    return address;
  }

  boolean isOpen() {
    if (usesTcp) {
      return accepts(address);
    }
    for (String candidate : network.candidates()) {
      if (accepts(candidate)) {
        // The node may have bound the wildcard address just after the first attempt.
        boolean isUsual = candidate.equals(network.listen()) || accepts(network.listen());
        address = isUsual ? network.listen() : candidate;
        usesTcp = true;
        return true;
      }
    }
    List<BoundSocket> sockets = udpSockets.get();
    for (String candidate : network.candidates()) {
      if (sockets.stream().anyMatch(it -> receives(it, NodeNetwork.parse(candidate)))) {
        firstUdpNanos = firstUdpNanos == null ? Long.valueOf(System.nanoTime()) : firstUdpNanos;
        if (System.nanoTime() - firstUdpNanos < TCP_GRACE_NANOS) {
          return false;
        }
        address = candidate;
        return true;
      }
    }
    return false;
  }

  private static boolean receives(BoundSocket socket, InetSocketAddress address) {
    return socket.port() == address.getPort()
        && (socket.host().isAnyLocalAddress() || socket.host().equals(address.getAddress()));
  }

  private boolean accepts(String candidate) {
    InetSocketAddress target = NodeNetwork.parse(candidate);
    try (Socket socket = network.socket(target)) {
      socket.connect(target, 500);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
