package ariadne.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One replica of three, stepped by a test that checks every effect. */
final class ReplicaTestbed {
  static final Ballot B1 = new Ballot(0, 1, 1);
  static final Ballot B2 = new Ballot(0, 2, 2);
  static final Ballot B3 = new Ballot(0, 3, 3);
  static final VoterSet FIRST = ModelDisk.FIRST_VOTERS;
  static final Hasher HASHER = SaltedHasher.PLAIN;
  static final int LARGE_BYTES = 1 << 20;

  /** A chain of empty blocks. {@link #Y} differs from it from height 2 on. */
  static final List<Block> X = chain(List.of(), 0, 0, 0, 0);

  static final List<Block> Y = chain(X.subList(0, 1), 1, 1, 1);

  final Replica replica;
  private final int self;

  Output output;

  ReplicaTestbed(
      int self,
      PersistedState saved,
      ModelDisk disk,
      Reconfigurations reconfigurations,
      long messageBytes) {
    this.self = self;
    replica =
        new Replica(
            new ReplicaSettings(self, 2, 5, 5, 4, messageBytes, 1000),
            saved,
            disk.archive(),
            HASHER,
            reconfigurations,
            bound -> 0);
  }

  ReplicaTestbed(int self, ModelDisk disk, long messageBytes) {
    this(self, disk.persistedState(FIRST), disk, Reconfigurations.none(), messageBytes);
  }

  ReplicaTestbed(int self, ModelDisk disk) {
    this(self, disk, 100_000);
  }

  /** A disk with blocks accepted under a ballot, which is also the promised one. */
  static ModelDisk disk(Ballot ballot, List<Block> chain, long decided) {
    return new ModelDisk(ballot, ballot, chain, decided);
  }

  private static List<Block> chain(List<Block> below, int... blockBytes) {
    List<Block> chain = new ArrayList<>(below);
    for (int bytes : blockBytes) {
      Hash parent = chain.isEmpty() ? Hash.ZERO : chain.getLast().hash();
      chain.add(
          HASHER.block(
              chain.size() + 1, parent, bytes == 0 ? List.of() : List.of(new byte[bytes])));
    }
    return List.copyOf(chain);
  }

  /** A chain of large blocks. One alone exceeds the limit for decided blocks in memory. */
  static List<Block> large(int count) {
    int[] blockBytes = new int[count];
    Arrays.fill(blockBytes, LARGE_BYTES);
    return chain(List.of(), blockBytes);
  }

  static AcceptorState stateOf(ModelDisk disk) {
    return new AcceptorState(
        disk.promised(),
        disk.accepted(),
        disk.chain().size(),
        disk.hashAt(disk.chain().size()),
        disk.decided());
  }

  /** Node 1 leads under B1, and has decided its first block with node 2. */
  static ReplicaTestbed leader() {
    ReplicaTestbed testbed = elected();
    testbed.step(new Input.Forced());
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash()));
    return testbed;
  }

  /** Node 1 has just been elected under B1, and has forced nothing since. */
  static ReplicaTestbed elected() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.campaign();
    testbed.step(new Input.Forced());
    testbed.receive(2, promise(B1, new ModelDisk(B1, Ballot.ZERO, List.of(), 0)));
    return testbed;
  }

  void campaign() {
    receive(
        self == 1 ? 2 : 1,
        new Message.HeartbeatResponse(
            0, replica.voters().epoch(), stateOf(ModelDisk.EMPTY), Ballot.ZERO, false, true));
    step(new Input.Campaign());
  }

  /** A promise with all blocks of the disk. */
  static Message.Promise promise(Ballot ballot, ModelDisk disk) {
    return new Message.Promise(ballot, stateOf(disk), disk.chain());
  }

  ReplicaTestbed step(Input input) {
    output = replica.step(input);
    return this;
  }

  ReplicaTestbed receive(int from, Message message) {
    return step(new Input.Received(from, message));
  }

  ReplicaTestbed persists(LogRecord... records) {
    assertThat(output.records()).containsExactly(records);
    return this;
  }

  ReplicaTestbed sends(Envelope... envelopes) {
    assertThat(output.messages()).containsExactly(envelopes);
    return this;
  }

  /** Checks that all messages go to one node. */
  ReplicaTestbed answers(int to, Message... messages) {
    return sends(Arrays.stream(messages).map(m -> to(to, m)).toArray(Envelope[]::new));
  }

  ReplicaTestbed decides(Block... blocks) {
    assertThat(output.decidedBlocks())
        .containsExactly(Arrays.stream(blocks).map(DecidedBlock::new).toArray(DecidedBlock[]::new));
    return this;
  }

  ReplicaTestbed reports(ReplicaEvent... events) {
    assertThat(output.events()).containsExactly(events);
    return this;
  }

  /** Checks that the input was the first to be rejected as a conflict. */
  ReplicaTestbed conflicts() {
    assertThat(output.events()).singleElement().isInstanceOf(ReplicaEvent.Conflict.class);
    assertThat(replica.conflictingMessages()).isOne();
    return sends();
  }

  /** Checks that there is no effect but messages. */
  ReplicaTestbed changesNothing() {
    return persists().decides().reports();
  }

  static Envelope to(int to, Message message) {
    return new Envelope(to, message);
  }

  static LogRecord promised(Ballot ballot) {
    return new LogRecord.BallotPromised(ballot);
  }

  static LogRecord accepted(Ballot ballot) {
    return new LogRecord.BallotAccepted(ballot);
  }

  static LogRecord appended(Block block) {
    return new LogRecord.BlockAppended(block);
  }

  static LogRecord truncated(long height) {
    return new LogRecord.ChainTruncated(height);
  }

  static LogRecord decided(long height) {
    return new LogRecord.HeightDecided(height);
  }

  static LogRecord learned(long height) {
    return new LogRecord.HeightLearned(height);
  }
}
