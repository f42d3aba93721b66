package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.chain.Identity;
import ariadne.chain.MemoryFileSystem;
import ariadne.chain.Sha256Hasher;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Envelope;
import ariadne.paxos.Input;
import ariadne.paxos.LogRecord;
import ariadne.paxos.Reconfigurations;
import ariadne.paxos.Replica;
import ariadne.paxos.ReplicaEvent;
import ariadne.paxos.ReplicaSettings;
import ariadne.paxos.VoterSet;
import ariadne.repair.LogReplay;
import ariadne.server.ProposalQueue.Proposal;
import ariadne.settings.NodeLimits;
import ariadne.transport.ThreadConfinement;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Replicated state machines with disks in memory and without a network: messages wait in outboxes.
 * Each replica checks that nothing that depends on a force is sent or applied before it.
 */
public final class StateMachineCluster {
  private static final String CLUSTER = "cores";
  private static final Path DATA = Path.of("/data");
  private static final int SEGMENT_BYTES = 1 << 20;
  static final TransactionCodec TRANSACTIONS = new TransactionCodec(WireLimits.STANDARD);

  final List<TestReplica> replicas = new ArrayList<>();
  private final Set<Integer> isolate = new HashSet<>();
  private final Random random;

  StateMachineCluster(int nodes, Random random) throws ChainException {
    this.random = random;
    for (int id = 1; id <= nodes; id++) {
      replicas.add(new TestReplica(id, nodes));
    }
  }

  static byte[] put(long session, long sequence) {
    return TRANSACTIONS.encode(
        new Transaction(
            session, sequence, 1, new Command.Put(bytes("key"), bytes("value " + sequence))));
  }

  public static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  static Proposal proposal(long session, long sequence) {
    return new Proposal(new OperationId(session, sequence), put(session, sequence), 1, sequence);
  }

  TestReplica replica(int id) {
    return replicas.get(id - 1);
  }

  /** Isolates a node. */
  void isolate(int id) {
    isolate.add(id);
  }

  void heal() {
    isolate.clear();
  }

  /** One tick of all nodes, then delivers messages until there are none. */
  void round() throws ChainException {
    for (TestReplica replica : replicas) {
      replica.stateMachine.step(new Input.Tick());
      replica.stateMachine.commit();
    }
    while (deliver() > 0) {
      for (TestReplica replica : replicas) {
        replica.stateMachine.commit();
      }
    }
  }

  private int deliver() {
    int delivered = 0;
    for (TestReplica replica : replicas) {
      List<Envelope> sent = replica.outbox;
      replica.outbox = new ArrayList<>();
      for (Envelope envelope : sent) {
        if (!isolate.contains(replica.id) && !isolate.contains(envelope.to())) {
          replica(envelope.to())
              .stateMachine
              .step(new Input.Received(replica.id, envelope.message()));
          delivered++;
        }
      }
    }
    return delivered;
  }

  /** Runs until there is a leader. */
  TestReplica leader() throws ChainException {
    for (int rounds = 0; rounds < 1000; rounds++) {
      for (TestReplica replica : replicas) {
        if (!isolate.contains(replica.id) && replica.serves()) {
          return replica;
        }
      }
      round();
    }
    throw new AssertionError("no leader after 1000 rounds");
  }

  /** The leader, once no other node campaigns any more. */
  TestReplica settled() throws ChainException {
    leader();
    for (int rounds = 0; rounds < 10 * Node.ELECTION_TICKS; rounds++) {
      round();
    }
    return leader();
  }

  /** One replicated state machine with its disk and its listener. */
  final class TestReplica implements ReplicatedStateMachine.Listener {
    final int id;
    private final VoterSet voters;
    final List<String> trace = new ArrayList<>();
    final List<Proposal> refused = new ArrayList<>();
    final List<OperationId> applied = new ArrayList<>();
    final Map<OperationId, Position> positions = new HashMap<>();

    /** Hash of the state at each applied height. */
    final Map<Long, Long> states = new HashMap<>();

    ClusterConfig members;
    List<Envelope> outbox = new ArrayList<>();
    ReplicatedStateMachine stateMachine;
    int forces;
    private final ReplicaSettings settings;
    private final MemoryFileSystem files = new MemoryFileSystem(random);
    private ChainStore chain;
    private int unforced;
    private boolean leads;

    TestReplica(int id, int nodes) throws ChainException {
      this.id = id;
      Map<Integer, String> members = new HashMap<>();
      IntStream.rangeClosed(1, nodes).forEach(member -> members.put(member, "n" + member));
      this.voters = VoterSet.first(List.copyOf(members.keySet()));
      ChainStore.format(files, DATA, Identity.of(CLUSTER, id, members));
      NodeLimits limits = NodeLimits.STANDARD;
      this.settings =
          new ReplicaSettings(
              id,
              Node.HEARTBEAT_TICKS,
              Node.SILENCE_TICKS,
              Node.ELECTION_TICKS,
              limits.windowBlocks(),
              limits.messageBytes(),
              limits.catchUpBlocks());
      restart();
    }

    /** Restarts as after a crash that lost nothing. */
    void restart() throws ChainException {
      leads = false;
      outbox = new ArrayList<>();
      files.endProcess();
      chain = ChainStore.open(files, DATA, CLUSTER, id, SEGMENT_BYTES);
      Store store = new Store(SessionLimits.DEFAULT);
      new LogReplay(NodeLimits.STANDARD.wire()).replay(store, chain);
      stateMachine =
          new ReplicatedStateMachine(
              new Replica(
                  settings,
                  chain.persistedState(voters),
                  chain.blockArchive(),
                  new Sha256Hasher(),
                  Reconfigurations.none(),
                  random::nextInt),
              store,
              new NodeFactory().proposalQueue(NodeLimits.STANDARD.queuedProposals()),
              new TracedDisk(),
              NodeLimits.STANDARD,
              new ThreadConfinement(Thread::currentThread),
              this);
    }

    /** Notes what is written and forced. */
    private final class TracedDisk extends ChainDisk {
      TracedDisk() {
        super(TestReplica.this.chain);
      }

      @Override
      public void write(List<LogRecord> records) throws ChainException {
        trace.add("write");
        unforced += (int) records.stream().filter(LogRecord::requiresForce).count();
        super.write(records);
      }

      @Override
      public void force() throws ChainException {
        trace.add("force");
        forces++;
        unforced = 0;
        super.force();
      }
    }

    boolean serves() {
      return leads && !stateMachine.replica.leadingBallot().equals(Ballot.ZERO);
    }

    /** All operations in the chain, in order, with duplicates. */
    List<OperationId> operations() throws Exception {
      List<OperationId> ids = new ArrayList<>();
      for (long height = 1; height <= chain.tip(); height++) {
        for (byte[] transaction : chain.block(height).transactions()) {
          ids.add(TransactionCodec.id(transaction));
        }
      }
      return ids;
    }

    @Override
    public void send(Envelope envelope) {
      trace.add("send " + envelope.message().getClass().getSimpleName());
      if (envelope.message().requiresForce()) {
        assertThat(unforced).as("unforced records at %s", envelope).isZero();
      }
      outbox.add(envelope);
    }

    @Override
    public void flush() {
      trace.add("flush");
    }

    @Override
    public void onEvent(ReplicaEvent event) {
      trace.add("note " + event.getClass().getSimpleName());
      leads =
          event instanceof ReplicaEvent.BecameLeader
              || leads && !(event instanceof ReplicaEvent.SteppedDown);
    }

    @Override
    public void onApplied(Transaction transaction, ExecutedRequest result) {
      OperationId id = transaction.id();
      assertThat(unforced).as("unforced records when %s is applied", id).isZero();
      trace.add("applied " + id);
      applied.add(id);
      positions.put(id, result.position());
    }

    @Override
    public void onStateReplaced() {
      trace.add("replaced");
    }

    @Override
    public void onHeightApplied(long height) {
      assertThat(stateMachine.applied()).isEqualTo(height);
      trace.add("reached");
      states.putIfAbsent(height, stateMachine.store.stateHash());
    }

    @Override
    public void onMembersChanged(ClusterConfig clusterConfig) {
      members = clusterConfig;
    }

    @Override
    public void onProposalRefused(Proposal proposal, String reason) {
      refused.add(proposal);
    }
  }
}
