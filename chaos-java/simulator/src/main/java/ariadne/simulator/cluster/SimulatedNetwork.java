package ariadne.simulator.cluster;

import ariadne.simulator.EventQueue;
import ariadne.simulator.SeededRandom;
import java.net.InetSocketAddress;
import java.util.Arrays;

/**
 * Delivers what connections send, as TCP does: in order, with a delay, and held back while a link
 * is cut. Between nodes it also loses, repeats and reorders frames, which the protocol must
 * survive. Every link and direction has random numbers of its own.
 */
final class SimulatedNetwork {
  /** Frames that open a connection, in each direction. They are neither lost nor reordered. */
  private static final int GREETING_FRAMES = 2;

  /**
   * First byte of a forwarded write. It is never repeated: a refusal is final only because TCP
   * repeats nothing.
   */
  private static final byte FORWARD = 0x30;

  /** The same of a write by a client, which may run on the machine of another node. */
  private static final byte SUBMIT = 0x40;

  private static final long FIRST_RETRY_MICROS = 200_000;
  private static final long LAST_RETRY_MICROS = 3_000_000;
  private static final long DIAL_RETRY_MICROS = 1_000_000;

  private final EventQueue eventQueue;
  private final FaultCounts faultCounts;
  private final Trace trace;
  private final SimulatedHost[] hosts;
  private final int nodes;
  private final SeededRandom[][] linkRandoms;
  private final boolean[][] cut;
  private final long[][] clogMicros;

  /** Until when a link is busy with earlier frames. */
  private final long[][] busyMicros;

  private final SimulatedTransport[] listeners;

  /** How often each node has moved to another address. */
  private final int[] moves;

  private final boolean[] powered;
  private final SimulatedConnection[][] current;
  private final NodeTraffic traffic;

  private SimulationPlan plan;

  /** The hosts 1 to {@code plan.machines()} are nodes, those above are clients. */
  SimulatedNetwork(
      long seed,
      SimulationPlan plan,
      EventQueue eventQueue,
      FaultCounts faultCounts,
      Trace trace,
      SimulatedHost[] hosts) {
    int size = hosts.length;
    this.eventQueue = eventQueue;
    this.faultCounts = faultCounts;
    this.trace = trace;
    this.hosts = hosts;
    this.plan = plan;
    this.nodes = plan.machines();
    this.linkRandoms = new SeededRandom[size][size];
    for (int from = 1; from < size; from++) {
      for (int to = 1; to < size; to++) {
        linkRandoms[from][to] = new SeededRandom(seed, "link/" + from + ">" + to);
      }
    }
    this.cut = new boolean[size][size];
    this.clogMicros = new long[size][size];
    this.busyMicros = new long[size][size];
    this.listeners = new SimulatedTransport[size];
    this.moves = new int[size];
    this.powered = new boolean[size];
    this.current = new SimulatedConnection[size][size];
    this.traffic = new NodeTraffic();
    Arrays.fill(powered, true);
  }

  static InetSocketAddress address(int id) {
    return new InetSocketAddress("10.0.0." + id, 4000);
  }

  /** The number by which nodes tell their clients apart. */
  static long client(int id) {
    return 10L << 24 | id;
  }

  static int id(InetSocketAddress address) {
    return address.getAddress().getAddress()[3];
  }

  /** The address of a node that has moved so often. */
  static String address(int id, int moves) {
    return "10.0." + moves + "." + id + ":4000";
  }

  int moves(int id) {
    return moves[id];
  }

  void move(int id) {
    moves[id]++;
  }

  /**
   * Whether nobody listens at an address any more. Clients find a node by its name, wherever it is.
   */
  private boolean hasLeft(SimulatedConnection connection) {
    return connection.peers
        && connection.dialed.getAddress().getAddress()[2] != moves[connection.remote];
  }

  String name(int id) {
    return hosts[id].name;
  }

  boolean areNodes(int a, int b) {
    return a <= nodes && b <= nodes;
  }

  NodeTraffic traffic() {
    return traffic;
  }

  /** Bytes that a kernel takes before a process must wait. */
  long kernelBytes() {
    return plan.kernelBytes();
  }

  /** Runs a task at a later time. */
  void after(long micros, Runnable task) {
    eventQueue.after(micros, task);
  }

  void setPlan(SimulationPlan now) {
    plan = now;
  }

  void cut(int from, int to) {
    cut[from][to] = true;
  }

  void heal() {
    for (boolean[] row : cut) {
      Arrays.fill(row, false);
    }
  }

  /** Delays everything between two hosts. */
  void setDelay(int a, int b, long micros) {
    clogMicros[a][b] = micros;
    clogMicros[b][a] = micros;
  }

  void setPowered(int id, boolean on) {
    powered[id] = on;
  }

  void listen(SimulatedTransport transport) {
    listeners[transport.host.id] = transport;
  }

  void unlisten(SimulatedTransport transport) {
    if (listeners[transport.host.id] == transport) {
      listeners[transport.host.id] = null;
    }
  }

  void dial(SimulatedConnection connection) {
    int from = connection.transport.host.id;
    eventQueue.at(
        connection.transport.host.nowMicros() + latency(from, connection.remote),
        () -> connect(connection));
  }

  private void connect(SimulatedConnection connection) {
    int from = connection.transport.host.id;
    int to = connection.remote;
    if (!connection.isOpen()) {
      return;
    }
    if (cut[from][to] || cut[to][from] || !powered[to]) {
      eventQueue.after(DIAL_RETRY_MICROS, () -> connect(connection));
      return;
    }
    SimulatedTransport listener = listeners[to];
    if (listener == null || hasLeft(connection)) {
      eventQueue.after(
          latency(to, from),
          () -> connection.transport.arrive(() -> connection.close("Connection refused")));
      return;
    }
    SimulatedConnection accepted = listener.accept(from);
    accepted.establish(connection);
    eventQueue.after(
        latency(to, from),
        () -> {
          if (connection.isOpen()) {
            connection.transport.arrive(() -> connected(connection, accepted));
          } else {
            reset(accepted, "closed by the other side");
          }
        });
  }

  private void connected(SimulatedConnection connection, SimulatedConnection accepted) {
    if (connection.isOpen()) {
      connection.establish(accepted);
      current[connection.transport.host.id][connection.remote] = connection;
      connection.tellConnected();
    }
  }

  private long latency(int from, int to) {
    return plan.leastMicros()
        + clogMicros[from][to]
        + (plan.jitterMicros() == 0 ? 0 : linkRandoms[from][to].skewed(plan.jitterMicros()));
  }

  /** Returns when a link has transmitted these bytes. */
  private long transmittedMicros(int from, int to, long sentMicros, int bytes) {
    if (plan.bandwidth() == 0) {
      return sentMicros;
    }
    busyMicros[from][to] =
        Math.max(sentMicros, busyMicros[from][to])
            + bytes * SimulationPlan.SECOND / plan.bandwidth();
    return busyMicros[from][to];
  }

  /** Takes a frame or a signal from a process. */
  void send(SimulatedConnection connection, byte[] payload) {
    int from = connection.transport.host.id;
    SeededRandom random = linkRandoms[from][connection.remote];
    long sentMicros = connection.transport.host.nowMicros();
    boolean frame =
        connection.peers && payload.length > 0 && connection.sentFrames++ >= GREETING_FRAMES;
    if (frame && plan.loss() > 0 && random.happens(plan.loss())) {
      faultCounts.add(SimulatedFault.LOST);
      connection.acknowledged(payload);
      return;
    }
    long at =
        transmittedMicros(from, connection.remote, sentMicros, payload.length)
            + latency(from, connection.remote);
    if (frame
        && payload[0] != FORWARD
        && plan.repeat() > 0
        && random.happens(plan.repeat())
        && payload[0] != SUBMIT) {
      faultCounts.add(SimulatedFault.REPEATED);
      eventQueue.at(
          at + random.skewed(plan.strayMicros()),
          () -> deliverStray(connection, payload, sentMicros));
    }
    if (frame && plan.stray() > 0 && random.happens(plan.stray())) {
      faultCounts.add(SimulatedFault.REORDERED);
      connection.acknowledged(payload);
      eventQueue.at(
          at + random.between(0, plan.strayMicros()),
          () -> deliverStray(connection, payload, sentMicros));
      return;
    }
    at = Math.max(at, connection.lastArrivalMicros);
    connection.lastArrivalMicros = at;
    eventQueue.at(at, () -> arrive(connection, payload, sentMicros));
  }

  private void arrive(SimulatedConnection connection, byte[] payload, long sentMicros) {
    if (connection.heldBack.isEmpty() && !cut[connection.transport.host.id][connection.remote]) {
      deliver(connection, payload, sentMicros);
      return;
    }
    faultCounts.add(SimulatedFault.HELD_BACK);
    connection.heldBack.addLast(payload);
    if (connection.heldBack.size() == 1) {
      connection.retryMicros = FIRST_RETRY_MICROS;
      eventQueue.after(connection.retryMicros, () -> retry(connection));
    }
  }

  /** Sends again what was not acknowledged. */
  private void retry(SimulatedConnection connection) {
    if (cut[connection.transport.host.id][connection.remote]) {
      connection.retryMicros = Math.min(2 * connection.retryMicros, LAST_RETRY_MICROS);
      eventQueue.after(connection.retryMicros, () -> retry(connection));
      return;
    }
    while (!connection.heldBack.isEmpty()) {
      deliver(connection, connection.heldBack.removeFirst(), eventQueue.nowMicros());
    }
  }

  private void deliver(SimulatedConnection connection, byte[] payload, long sentMicros) {
    SimulatedConnection to = connection.other;
    if (to.readsNoMore() && to.isOpen()) {
      return;
    }
    if (payload != SimulatedConnection.FIN) {
      connection.acknowledged(payload);
    }
    if (to.transport.isEnded() || !to.isOpen()) {
      if (payload != SimulatedConnection.FIN && powered[connection.remote]) {
        eventQueue.after(
            latency(connection.remote, connection.transport.host.id),
            () -> reset(connection, "Connection reset"));
      }
      return;
    }
    trace.carried(connection, payload, sentMicros);
    traffic.carried(connection.transport.host.id, connection.remote, payload);
    to.transport.arrive(() -> to.read(payload));
  }

  /** Delivers a frame out of order, on the connection that exists by then. */
  private void deliverStray(SimulatedConnection connection, byte[] payload, long sentMicros) {
    SimulatedConnection now = current[connection.transport.host.id][connection.remote];
    if (now == null
        || now.other == null
        || cut[connection.transport.host.id][connection.remote]
        || now.other.transport.isEnded()
        || !now.other.isOpen()
        || now.sentFrames < GREETING_FRAMES) {
      return;
    }
    trace.carried(now, payload, sentMicros);
    traffic.carried(now.transport.host.id, now.remote, payload);
    SimulatedConnection to = now.other;
    to.transport.arrive(() -> {
      if (to.attachment() != null) {
        to.read(payload);
      }
    });
  }

  private void reset(SimulatedConnection connection, String reason) {
    if (connection.isOpen() && !connection.transport.isEnded()) {
      connection.transport.arrive(() -> connection.close(reason));
    }
  }

  /** Resets all connections between two hosts. What is on its way is lost. */
  void reset(int a, int b) {
    for (int[] pair : new int[][] {{a, b}, {b, a}}) {
      SimulatedTransport transport = listeners[pair[0]];
      if (transport != null) {
        for (SimulatedConnection connection : transport.to(pair[1])) {
          reset(connection, "Connection reset");
        }
      }
    }
  }
}
