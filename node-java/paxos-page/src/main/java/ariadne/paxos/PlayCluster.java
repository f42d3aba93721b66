package ariadne.paxos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Five replicas that somebody moves by one message at a time. Their disks are in memory, and a
 * force takes no time. Heartbeats and their answers arrive at once, so that only the messages of
 * Paxos are under way. The same actions always lead to the same states.
 */
final class PlayCluster {
  static final int SIZE = 5;

  /** After so many ticks without a message nothing more is going to happen. */
  private static final int QUIET_TICKS = 300;

  /** The same while a leader and all that it reaches agree: it may still lose them. */
  private static final int SETTLED_TICKS = 15;

  record MessageUnderWay(int from, int to, Message message) {}

  /** What one step of one replica did. */
  record Effects(int node, Output output) {}

  private static final class PlayedNode {
    Replica replica;
    ModelDisk disk = ModelDisk.EMPTY;
    boolean halted;

    /** Why this node stopped by itself; empty while it did not. */
    String broken = "";
  }

  private final ReplicaRules rules;
  private final PlayedNode[] nodes = new PlayedNode[SIZE + 1];
  private final boolean[][] cut = new boolean[SIZE + 1][SIZE + 1];
  private final List<MessageUnderWay> underWay = new ArrayList<>();
  private final Deque<MessageUnderWay> heartbeats = new ArrayDeque<>();

  /** What the current action has done so far. */
  private List<Effects> effects = new ArrayList<>();

  /** Whether a node has stopped leading or campaigning since time began to pass. */
  private boolean steppedDown;

  /** The node whose clock ticks next. */
  private int ticking = 1;

  private int random = 1;

  /** A new cluster, whose nodes hear each other already. */
  PlayCluster(ReplicaRules rules) {
    this.rules = rules;
    for (int self = 1; self <= SIZE; self++) {
      nodes[self] = new PlayedNode();
      nodes[self].replica = startedReplica(self);
    }
    for (int i = 0; i < SIZE * settings(1).heartbeatTicks(); i++) {
      tick();
    }
  }

  private static ReplicaSettings settings(int self) {
    return new ReplicaSettings(self, 2, 6, 6, 8, 100_000, 100);
  }

  private Replica startedReplica(int self) {
    return rules.replica(
        settings(self),
        nodes[self].disk.persistedState(firstVoters(), false),
        height -> nodes[self].disk.chain().get((int) height - 1),
        SaltedHasher.PLAIN,
        Reconfigurations.none(),
        this::randomBelow);
  }

  private static VoterSet firstVoters() {
    return VoterSet.first(IntStream.rangeClosed(1, SIZE).boxed().toList());
  }

  /** The same numbers on every machine. */
  private int randomBelow(int bound) {
    random = random * 1_103_515_245 + 12_345;
    return (random >>> 16) % bound;
  }

  Replica replica(int self) {
    return nodes[self].replica;
  }

  /** Whether the node does not run. Its replica then has what its disk holds. */
  boolean halted(int self) {
    return nodes[self].halted;
  }

  String broken(int self) {
    return nodes[self].broken;
  }

  boolean linked(int a, int b) {
    return !cut[a][b];
  }

  List<MessageUnderWay> underWay() {
    return underWay;
  }

  /** Returns what has happened since the last call. */
  List<Effects> takeEffects() {
    List<Effects> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  void deliver(MessageUnderWay sent) {
    underWay.remove(sent);
    receive(sent);
    deliverHeartbeats();
  }

  void lose(MessageUnderWay sent) {
    underWay.remove(sent);
  }

  /** Lets time pass until a message is under way, or a node stops leading. */
  void waitForMessages() {
    steppedDown = false;
    for (int i = 0; i < SIZE * QUIET_TICKS && underWay.isEmpty() && !steppedDown; i++) {
      if (i == SIZE * SETTLED_TICKS && isSettled()) {
        return;
      }
      tick();
    }
  }

  /** Whether somebody leads, and all nodes that it reaches hold its chain under its ballot. */
  private boolean isSettled() {
    return IntStream.rangeClosed(1, SIZE)
        .filter(self -> replica(self).leader != null)
        .anyMatch(leader ->
            IntStream.rangeClosed(1, SIZE)
                .filter(peer -> linked(leader, peer) && !halted(peer))
                .mapToObj(peer -> replica(peer).acceptorState())
                .allMatch(replica(leader).acceptorState()::equals));
  }

  /** One clock ticks. So no two nodes lose their patience at once. */
  private void tick() {
    step(ticking, new Input.Tick());
    ticking = ticking % SIZE + 1;
    deliverHeartbeats();
  }

  void campaign(int self) {
    step(self, new Input.Campaign());
    deliverHeartbeats();
  }

  void propose(int self, byte[] transaction) {
    step(self, new Input.Propose(List.of(transaction)));
    deliverHeartbeats();
  }

  /** Cuts a link. What is under way on it is lost. */
  void cut(int a, int b) {
    cut[a][b] = true;
    cut[b][a] = true;
    underWay.removeIf(sent -> cut[sent.from][sent.to]);
  }

  void mend(int a, int b) {
    cut[a][b] = false;
    cut[b][a] = false;
    reconnect(a, b);
    deliverHeartbeats();
  }

  /** Ends a node's process. The others notice. What is under way to it or from it is lost. */
  void halt(int self) {
    nodes[self].halted = true;
    nodes[self].replica = startedReplica(self);
    underWay.removeIf(sent -> sent.to == self || sent.from == self);
    for (int peer = 1; peer <= SIZE; peer++) {
      if (peer != self && linked(self, peer)) {
        step(peer, new Input.Disconnected(self));
      }
    }
    deliverHeartbeats();
  }

  /** Starts a node again, with what its disk holds. */
  void wake(int self) {
    nodes[self].halted = false;
    nodes[self].broken = "";
    for (int peer = 1; peer <= SIZE; peer++) {
      if (peer != self && linked(self, peer)) {
        reconnect(self, peer);
      }
    }
    deliverHeartbeats();
  }

  private void reconnect(int a, int b) {
    if (!halted(a) && !halted(b)) {
      step(a, new Input.Reconnected(b));
      step(b, new Input.Reconnected(a));
    }
  }

  private void receive(MessageUnderWay sent) {
    step(sent.to, new Input.Received(sent.from, sent.message));
  }

  private void deliverHeartbeats() {
    while (!heartbeats.isEmpty()) {
      receive(heartbeats.poll());
    }
  }

  /** Steps a replica and carries out what it returns. A node that finds itself broken stops. */
  private void step(int self, Input input) {
    if (halted(self)) {
      return;
    }
    try {
      Output output = nodes[self].replica.step(input);
      carryOut(self, output);
      if (output.records().stream().anyMatch(LogRecord::requiresForce)) {
        step(self, new Input.Forced());
      }
    } catch (BrokenInvariant e) {
      halt(self);
      nodes[self].broken = e.getMessage();
    }
  }

  private void carryOut(int self, Output output) {
    effects.add(new Effects(self, output));
    for (LogRecord record : output.records()) {
      nodes[self].disk = nodes[self].disk.with(record);
    }
    for (Envelope envelope : output.messages()) {
      send(new MessageUnderWay(self, envelope.to(), envelope.message()));
    }
    for (ReplicaEvent event : output.events()) {
      if (event instanceof ReplicaEvent.LaggingBehind behind) {
        fetch(self, behind.peer());
      }
      steppedDown |= event instanceof ReplicaEvent.SteppedDown;
    }
  }

  private void send(MessageUnderWay sent) {
    if (!linked(sent.from, sent.to) || halted(sent.to)) {
      return;
    }
    boolean heartbeat =
        sent.message instanceof Message.Heartbeat
            || sent.message instanceof Message.HeartbeatResponse;
    (heartbeat ? heartbeats : underWay).add(sent);
  }

  /** A node that is far behind gets decided blocks from another one, at once. */
  private void fetch(int self, int from) {
    if (linked(self, from) && !halted(from)) {
      long held = replica(self).acceptorState().decided();
      long decided = replica(from).acceptorState().decided();
      List<Block> blocks = new ArrayList<>();
      for (long height = held + 1; height <= decided; height++) {
        blocks.add(replica(from).block(height));
      }
      if (!blocks.isEmpty()) {
        step(self, new Input.BlocksLearned(from, blocks));
      }
    }
  }
}
