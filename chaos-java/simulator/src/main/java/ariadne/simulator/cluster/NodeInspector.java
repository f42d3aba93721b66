package ariadne.simulator.cluster;

import ariadne.chain.Sha256Hasher;
import ariadne.paxos.Hash;
import ariadne.paxos.Replica;
import ariadne.process.ConsolePages;
import ariadne.server.Node;
import ariadne.server.RecentResults;
import ariadne.simulator.Violation;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.LocalConnection;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/**
 * Requests every console page and each kind of chain data from one node, whenever the node is in a
 * state that is new to it, and periodically. Each request must be answered or refused, and must
 * leave the node as it was.
 *
 * <p>The requests bypass the simulated network and take no time, so they reach even a state that
 * lasts for one turn.
 */
final class NodeInspector implements ConnectionHandler {
  private static final int PERIOD_TURNS = 2000;
  private static final int RESPONSE_BYTES = 16 << 10;

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;
  private final FrameCodec codec;
  private final Set<Integer> seenStates = new HashSet<>();
  private final List<ClientResponse> responses = new ArrayList<>();
  private int turns;

  NodeInspector(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
    this.codec = new FrameCodec(cluster.plan().limits().wire(), new Sha256Hasher());
  }

  void afterTurn(ConnectionHandler port) {
    if (seenStates.add(state()) || ++turns % PERIOD_TURNS == 0) {
      cluster.faultCounts().add(SimulatedFault.INSPECTED);
      machine.fileSystem.withoutReadError(() -> inspect(port));
    }
  }

  private int state() {
    Node node = machine.node();
    if (node == null) {
      return -machine.incarnation(); // It repairs its log.
    }
    Replica replica = machine.replica();
    long blocks = node.stateMachine.applied() - replica.firstHeight() + 1;
    boolean[] properties = {
      machine.isLeader(),
      replica.knownLeader() != 0,
      replica.canVote(),
      replica.recovering(),
      node.directory.isMember(),
      node.waitsForSpace(),
      node.notServingReason().isEmpty(),
      machine.fileSystem.badSectors.hasDamage(),
      replica.firstHeight() > 1,
      blocks == 0,
      blocks < RecentResults.BLOCKS
    };
    int state = 0;
    for (boolean property : properties) {
      state = 2 * state + (property ? 1 : 0);
    }
    return state;
  }

  private void inspect(ConnectionHandler port) {
    int id = machine.host.id;
    List<?> before = fingerprint();
    List<ClientRequest> requests = requests();
    boolean accepted;
    try {
      if (machine.isServing()) {
        ConsolePages.printAll(machine.node());
      }
      accepted = send(port, requests);
    } catch (RuntimeException | Error e) {
      throw new Violation("a read-only request crashes node " + id + ": " + e, e);
    }
    Violation.check(
        !accepted || responses.size() == requests.size(),
        "node %d ignores a read-only request",
        id);
    Violation.check(before.equals(fingerprint()), "a read-only request changes node %d", id);
  }

  private List<?> fingerprint() {
    return List.of(
        machine.fileSystem.changes(),
        machine.isServing()
            ? List.of(machine.replica().acceptorState(), machine.applied().stateHash())
            : List.of());
  }

  private List<ClientRequest> requests() {
    List<ClientRequest> requests = new ArrayList<>();
    long first = machine.chain().firstHeight();
    long tip = machine.chain().tip();
    for (long height :
        new TreeSet<>(
            List.of(0L, first - 1, first, (first + tip) / 2, tip, tip + 1, Long.MAX_VALUE))) {
      if (machine.isServing() && cluster.plan().keepsHistory() && isArchived(height)) {
        continue; // The archive is read in the background, which HistoryPhase covers.
      }
      Hash hash = cluster.oracle().hash(Math.min(height, cluster.oracle().height()));
      requests.add(new ClientRequest.Blocks(height, RESPONSE_BYTES));
      requests.add(
          new ClientRequest.BlocksByHash(
              List.of(new ClientRequest.BlocksByHash.Range(height, hash, Math.max(0, height - 2))),
              RESPONSE_BYTES));
    }
    requests.add(new ClientRequest.FetchSnapshot(0, 0, RESPONSE_BYTES));
    requests.add(new ClientRequest.FetchSnapshot(0, Long.MAX_VALUE, RESPONSE_BYTES));
    requests.add(new ClientRequest.FetchSnapshot(tip + 1, 0, 0));
    requests.add(new ClientRequest.Status());
    return requests;
  }

  /** A repair may truncate the log below blocks that the archive has. */
  private boolean isArchived(long height) {
    return Math.max(1, height) < machine.chain().firstHeight()
        || (height > machine.appliedHeight() && machine.node().history().stored().contains(height));
  }

  /** Returns false if the node had no room for another connection. */
  private boolean send(ConnectionHandler port, List<ClientRequest> requests) {
    responses.clear();
    Queue<Runnable> tasks = new ArrayDeque<>();
    Connection connection = LocalConnection.dial(this, port, tasks::add, machine.host::nanoTime);
    runAll(tasks);
    boolean accepted = connection.isOpen();
    connection.send(
        codec.encode(
            new Frame.Hello(
                codec.version(),
                SimulatedMachine.CLUSTER,
                Frame.DialerKind.CLIENT,
                0,
                "inspector")));
    requests.forEach(request -> connection.send(codec.encode(new Frame.Request(1, request))));
    runAll(tasks);
    connection.close("inspected");
    runAll(tasks);
    return accepted;
  }

  private static void runAll(Queue<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Override
  public void onObject(Connection connection, Object message) {
    responses.add(((Frame.Response) message).response());
  }

  @Override
  public void onFrame(Connection connection, ByteBuffer helloResponse) {}

  @Override
  public void onClosed(Connection connection, String reason) {}
}
