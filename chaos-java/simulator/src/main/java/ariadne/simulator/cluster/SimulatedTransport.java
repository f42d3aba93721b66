package ariadne.simulator.cluster;

import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.FrameQueue;
import ariadne.transport.PendingConnections;
import ariadne.transport.Transport;
import ariadne.transport.TransportLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The simulated network as one process sees it. */
final class SimulatedTransport implements Transport {
  final SimulatedNetwork network;
  final SimulatedHost host;
  private final ArrayDeque<Runnable> arrived = new ArrayDeque<>();
  private final Set<SimulatedConnection> connections = new LinkedHashSet<>();
  private final PendingConnections pending;
  private ConnectionHandler listener;
  private boolean ended;
  private boolean withoutPower;

  /** Whether a poll is due that reads paused connections again. */
  private boolean resumes;

  SimulatedTransport(
      SimulatedNetwork network,
      SimulatedHost host,
      TransportLimits limits,
      Function<TransportLimits, FrameQueue> queues) {
    this.network = network;
    this.host = host;
    this.pending = new PendingConnections(limits, host::nanoTime, queues);
  }

  @Override
  public InetSocketAddress listen(InetSocketAddress address, ConnectionHandler handler)
      throws IOException {
    network.listen(this);
    listener = handler;
    return address;
  }

  @Override
  public Connection dial(InetSocketAddress address, ConnectionHandler handler) {
    int remote = SimulatedNetwork.id(address);
    SimulatedConnection connection =
        new SimulatedConnection(this, handler, remote, network.areNodes(host.id, remote), address);
    connections.add(connection);
    network.dial(connection);
    return connection;
  }

  @Override
  public int poll(long timeoutMillis) {
    pending.resumeReading();
    flush();
    int events = arrived.size();
    for (int i = 0; i < events && !ended; i++) {
      arrived.removeFirst().run();
    }
    flush();
    return events;
  }

  @Override
  public void flush() {
    pending.flush();
    connections.forEach(SimulatedConnection::checkFlow);
    if (pending.hasPaused() && !resumes) {
      resumes = true;
      network.after(PendingConnections.READ_PAUSE_MILLIS * SimulationPlan.MILLI, this::resume);
    }
  }

  private void resume() {
    resumes = false;
    if (!ended) {
      host.wake();
    }
  }

  @Override
  public void wakeup() {
    host.wake();
  }

  @Override
  public Object thread() {
    return host.thread();
  }

  @Override
  public TransportLimits limits() {
    return pending.limits();
  }

  @Override
  public void close() {
    endProcess(false);
  }

  PendingConnections pending() {
    return pending;
  }

  boolean isEnded() {
    return ended;
  }

  /** Ends the process. When the power is cut, the kernel closes no connection. */
  void endProcess(boolean power) {
    if (!ended) {
      ended = true;
      withoutPower = power;
      List.copyOf(connections).forEach(connection -> connection.close("the process has ended"));
      network.unlisten(this);
    }
  }

  boolean isWithoutPower() {
    return withoutPower;
  }

  void forget(SimulatedConnection connection) {
    connections.remove(connection);
  }

  /** All open connections. */
  Collection<SimulatedConnection> connections() {
    return connections;
  }

  /** All open connections to another host. */
  List<SimulatedConnection> to(int remote) {
    return connections.stream().filter(connection -> connection.remote == remote).toList();
  }

  /** Adds an event for the next poll. */
  void arrive(Runnable event) {
    if (!ended) {
      arrived.addLast(event);
      host.wake();
    }
  }

  /** Accepts a connection. The process learns of it in its next poll. */
  SimulatedConnection accept(int from) {
    SimulatedConnection connection =
        new SimulatedConnection(this, listener, from, network.areNodes(host.id, from), null);
    connections.add(connection);
    arrive(() -> listener.onAccepted(connection));
    return connection;
  }

  /** The handler of accepted connections. */
  ConnectionHandler listener() {
    return listener;
  }
}
