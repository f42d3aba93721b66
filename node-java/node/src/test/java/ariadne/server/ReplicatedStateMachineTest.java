package ariadne.server;

import static ariadne.server.StateMachineCluster.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.Member;
import ariadne.kv.OperationId;
import ariadne.kv.Position;
import ariadne.kv.SessionLimits;
import ariadne.kv.SessionOpening;
import ariadne.kv.Store;
import ariadne.kv.Transaction;
import ariadne.paxos.Ballot;
import ariadne.paxos.Envelope;
import ariadne.paxos.Hash;
import ariadne.paxos.Input;
import ariadne.paxos.Message;
import ariadne.server.StateMachineCluster.TestReplica;
import ariadne.settings.NodeLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order of the event loop: write, force once, send, apply. */
class ReplicatedStateMachineTest {
  private static final long SESSION = 7;

  private final long seed = Long.getLong("ariadne.seed", System.nanoTime());
  private final Random random = new Random(seed);

  ReplicatedStateMachineTest() {
    System.out.println("ReplicatedStateMachineTest: replay with -Dariadne.seed=" + seed);
  }

  private static OperationId id(long sequence) {
    return new OperationId(SESSION, sequence);
  }

  @Test
  void acceptsAreSentBeforeTheForceAndResponsesAfterIt() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.leader();
    leader.trace.clear();
    leader.stateMachine.proposals.offer(proposal(SESSION, 1));
    leader.stateMachine.commit();
    assertThat(leader.trace)
        .containsSubsequence("send Accept", "send Accept", "flush", "write", "force");
    assertThat(leader.applied).isEmpty();

    TestReplica follower = cluster.replica(leader.id % 3 + 1);
    follower.trace.clear();
    for (Envelope envelope : leader.outbox) {
      if (envelope.to() == follower.id) {
        follower.stateMachine.step(new Input.Received(leader.id, envelope.message()));
      }
    }
    assertThat(follower.trace).doesNotContain("send Accepted");
    follower.stateMachine.commit();
    assertThat(follower.trace).containsSubsequence("write", "force", "send Accepted");
  }

  @Test
  void itIsDecidedAndAppliedOnTwoForcedAcceptsAlsoWhenTheLeadersOwnComesLast() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.leader();
    leader.stateMachine.proposals.offer(proposal(SESSION, 1));
    leader.stateMachine.commit();
    List<Envelope> accepts = List.copyOf(leader.outbox);
    leader.outbox.clear();
    leader.stateMachine.proposals.offer(proposal(SESSION, 2));
    for (Envelope envelope : accepts) {
      TestReplica follower = cluster.replica(envelope.to());
      follower.stateMachine.step(new Input.Received(leader.id, envelope.message()));
      follower.stateMachine.commit();
      follower.outbox.forEach(
          answer -> leader.stateMachine.step(new Input.Received(follower.id, answer.message())));
    }
    assertThat(leader.applied).as("only a commit applies").isEmpty();
    leader.trace.clear();
    leader.stateMachine.commit();
    assertThat(leader.applied).containsExactly(id(1));
    assertThat(leader.trace)
        .as("clients get the first result while the disks write the second block")
        .containsSubsequence("send Accept", "flush", "applied 7/1", "flush", "write", "force");

    Envelope second =
        leader.outbox.stream()
            .filter(e -> e.message() instanceof Message.Accept)
            .findFirst()
            .orElseThrow();
    TestReplica follower = cluster.replica(second.to());
    follower.trace.clear();
    follower.stateMachine.step(new Input.Received(leader.id, second.message()));
    follower.stateMachine.commit();
    assertThat(follower.trace)
        .as("the leader waits for the response, and nobody for the result")
        .containsSubsequence("write", "force", "send Accepted", "flush", "applied 7/1");
  }

  @Test
  void messagesThatArriveTogetherNeedOneForce() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.leader();
    leader.outbox.clear();
    for (int i = 1; i <= 3; i++) {
      leader.stateMachine.proposals.offer(proposal(SESSION, i));
      leader.stateMachine.commit();
    }
    TestReplica follower = cluster.replica(leader.id % 3 + 1);
    int before = follower.forces;
    leader.outbox.stream()
        .filter(e -> e.to() == follower.id)
        .forEach(e -> follower.stateMachine.step(new Input.Received(leader.id, e.message())));
    follower.stateMachine.commit();
    assertThat(follower.forces).isEqualTo(before + 1);
    assertThat(follower.operations()).containsExactly(id(1), id(2), id(3));
    assertThat(follower.outbox)
        .anyMatch(e -> e.message() instanceof Message.Accepted a && a.height() == 4);
  }

  @Test
  void manyProposalsShareOneBlockAndOneForce() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(1, random);
    TestReplica alone = cluster.leader();
    int forces = alone.forces;
    long height = alone.stateMachine.applied();
    for (int i = 1; i <= 100; i++) {
      alone.stateMachine.proposals.offer(proposal(SESSION, i));
    }
    alone.stateMachine.commit();
    assertThat(alone.forces).isEqualTo(forces + 1);
    assertThat(alone.stateMachine.applied()).isEqualTo(height + 1);
    assertThat(alone.applied).hasSize(100);
  }

  @Test
  void heartbeatsNeedNoForce() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.settled();
    int forces = leader.forces;
    for (int i = 0; i < 5 * Node.HEARTBEAT_TICKS; i++) {
      cluster.round();
    }
    assertThat(leader.forces).isEqualTo(forces);
  }

  @Test
  void queuedProposalsAreRefusedWhenTheNodeDoesNotLead() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica follower = cluster.replica(cluster.leader().id % 3 + 1);
    follower.stateMachine.proposals.offer(proposal(SESSION, 1));
    follower.stateMachine.commit();
    assertThat(follower.refused).extracting(ProposalQueue.Proposal::id).containsExactly(id(1));
    assertThat(follower.stateMachine.proposals.contains(id(1))).isFalse();
  }

  @Test
  void afterALostLeadershipOnlyQueuedProposalsAreRefused() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.leader();
    int window = NodeLimits.STANDARD.windowBlocks();
    for (int i = 1; i <= window; i++) {
      leader.stateMachine.proposals.offer(proposal(SESSION, i));
      leader.stateMachine.commit();
    }
    assertThat(leader.stateMachine.replica.freeWindow()).isZero();
    leader.stateMachine.proposals.offer(proposal(SESSION, window + 1));
    leader.stateMachine.commit();
    assertThat(leader.stateMachine.proposals.size())
        .as("it waits for a free place in the window")
        .isEqualTo(1);
    Ballot higher =
        new Ballot(0, leader.stateMachine.replica.leadingBallot().round() + 1, leader.id % 3 + 1);
    leader.stateMachine.step(new Input.Received(higher.node(), new Message.Prepare(higher, 1)));
    leader.stateMachine.commit();
    assertThat(leader.refused)
        .extracting(ProposalQueue.Proposal::id)
        .containsExactly(id(window + 1));
    assertThat(leader.stateMachine.proposals.contains(id(1)))
        .as("it may still be decided")
        .isTrue();
  }

  @Test
  void aRestartKnowsTheOperationsInUndecidedBlocks() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica leader = cluster.leader();
    leader.stateMachine.proposals.offer(proposal(SESSION, 1));
    leader.stateMachine.commit();
    leader.restart();
    assertThat(leader.stateMachine.proposals.contains(id(1))).isTrue();
    assertThat(leader.stateMachine.proposals.contains(id(2))).isFalse();
    cluster.leader();
    for (int i = 0; i < 200 && !leader.applied.contains(id(1)); i++) {
      cluster.round();
    }
    // The next leader decides or rewinds it.
    assertThat(leader.operations()).doesNotHaveDuplicates();
    assertThat(leader.stateMachine.proposals.contains(id(1))).isFalse();
  }

  @Test
  void eachTransactionOfALargeBlockIsAppliedAtItsPosition() throws Exception {
    TestReplica alone = new StateMachineCluster(1, random).leader();
    int sent = 0;
    for (int size : new int[] {31, 32, 33, 100}) {
      for (int i = 1; i <= size; i++) {
        alone.stateMachine.proposals.offer(proposal(SESSION, sent + i));
      }
      alone.stateMachine.commit();
      for (int i = 0; i < size; i++) {
        assertThat(alone.positions.get(id(++sent)))
            .isEqualTo(new Position(alone.stateMachine.applied(), i));
      }
    }
  }

  @Test
  void aRestartAppliesDecidedBlocksOnce() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(1, random);
    TestReplica alone = cluster.leader();
    alone.stateMachine.proposals.offer(proposal(SESSION, 1));
    alone.stateMachine.commit();
    long hash = alone.stateMachine.store.stateHash();
    long height = alone.stateMachine.applied();
    alone.applied.clear();
    alone.restart();
    cluster.leader();
    assertThat(alone.stateMachine.applied()).isGreaterThanOrEqualTo(height);
    assertThat(alone.stateMachine.store.stateHash()).isEqualTo(hash);
  }

  @Test
  void aRewoundBlockFreesItsOperations() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(3, random);
    TestReplica old = cluster.settled();
    cluster.isolate(old.id);
    old.stateMachine.proposals.offer(proposal(SESSION, 1));
    old.stateMachine.commit();
    TestReplica next = cluster.settled();
    assertThat(next.id).isNotEqualTo(old.id);
    next.stateMachine.proposals.offer(proposal(SESSION, 2));
    next.stateMachine.commit();
    cluster.heal();
    for (int i = 0; i < 200 && !old.applied.contains(id(2)); i++) {
      cluster.round();
    }
    assertThat(old.applied).containsExactly(id(2));
    assertThat(old.stateMachine.proposals.contains(id(1))).isFalse();
    assertThat(old.stateMachine.proposals.inFlight()).isZero();
  }

  /** Readers that wait for this height must see its state and its members. */
  @Test
  void aSnapshotIsInstalledBeforeItsHeightIsReported() throws Exception {
    Store store =
        new Store(
            SessionLimits.DEFAULT,
            ClusterConfig.first(
                IntStream.rangeClosed(1, 3).mapToObj(id -> new Member(id, "n" + id, "")).toList()));
    store.apply(
        new Position(7, 0),
        new Transaction(
            5, 1, 0, new Command.Delete(StateMachineCluster.bytes("k")), new SessionOpening(6)));
    store.apply(
        new Position(8, 0),
        new Transaction(
            0, 6, 0, new Command.Reconfigure(6, store.clusterConfig().withMember("n4", "d:4"))));
    TestReplica replica = new StateMachineCluster(3, random).replica(1);
    replica.stateMachine.installSnapshot(9, new Hash(1, 2, 3, 4), store.image());
    assertThat(replica.stateMachine.applied()).isEqualTo(9);
    assertThat(replica.states).isEqualTo(Map.of(9L, store.stateHash()));
    assertThat(replica.members).isEqualTo(store.clusterConfig());
    assertThat(replica.stateMachine.replica.voters().members()).containsExactly(1, 2, 3, 4);
  }

  /** Each replica checks the order all the time. In the end all chains must be equal. */
  @Test
  void theOrderHoldsThroughElectionsAndRestarts() throws Exception {
    StateMachineCluster cluster = new StateMachineCluster(5, random);
    long next = 1;
    for (int round = 0; round < 400; round++) {
      for (TestReplica replica : cluster.replicas) {
        if (replica.serves() && !replica.stateMachine.proposals.isFull()) {
          for (int i = random.nextInt(4); i > 0; i--) {
            replica.stateMachine.proposals.offer(proposal(SESSION, next++));
          }
        }
      }
      if (random.nextInt(40) == 0) {
        cluster.replica(1 + random.nextInt(5)).restart();
      } else if (random.nextInt(30) == 0) {
        cluster.heal();
        cluster.isolate(1 + random.nextInt(5));
      }
      cluster.round();
    }
    cluster.heal();
    TestReplica leader = cluster.leader();
    for (int i = 0; i < 200; i++) {
      cluster.round();
    }
    assertThat(leader.operations()).isNotEmpty().doesNotHaveDuplicates();
    for (TestReplica replica : cluster.replicas) {
      assertThat(replica.stateMachine.applied())
          .as("seed %d", seed)
          .isEqualTo(leader.stateMachine.applied());
      assertThat(replica.operations()).as("seed %d", seed).isEqualTo(leader.operations());
      assertThat(replica.stateMachine.store.stateHash())
          .isEqualTo(leader.stateMachine.store.stateHash());
      assertThat(new HashSet<>(replica.operations())).containsAll(replica.applied);
    }
  }
}
