package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.Y;
import static ariadne.paxos.ReplicaTestbed.appended;
import static ariadne.paxos.ReplicaTestbed.decided;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.promised;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static ariadne.paxos.ReplicaTestbed.to;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 3; Lamport, <i>Paxos Made Simple</i>, phase 2. */
class AcceptRulesTest {
  private static final Message.Accept SECOND =
      new Message.Accept(B1, 1, X.get(0).hash(), X.subList(1, 2), 1);

  @Test
  void aBlockOnTopOfItsParentIsTaken() {
    new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 0))
        .receive(1, SECOND)
        .persists(appended(X.get(1)), decided(1))
        .answers(1, new Message.Accepted(B1, 2, X.get(1).hash()))
        .decides(X.get(0))
        .reports();
  }

  @Test
  void aRepeatedAcceptIsAnsweredAgainAndDoesNotShortenTheChain() {
    new ReplicaTestbed(3, disk(B1, X, 1))
        .receive(1, SECOND)
        .answers(1, new Message.Accepted(B1, 4, X.get(3).hash()))
        .changesNothing();
  }

  @Test
  void anotherBlockAtAHeldHeightUnderTheSameBallotIsAConflict() {
    new ReplicaTestbed(3, disk(B1, X, 1))
        .receive(1, new Message.Accept(B1, 1, X.get(0).hash(), Y.subList(1, 2), 1))
        .persists()
        .sends()
        .decides()
        .reports(
            new ReplicaEvent.Conflict(
                1, "its block 2 is " + Y.get(1).hash() + ", here it is " + X.get(1).hash()));
  }

  @Test
  void aGapIsAnsweredWithTheTip() {
    ModelDisk disk = disk(B1, X.subList(0, 1), 0);
    new ReplicaTestbed(3, disk)
        .receive(1, new Message.Accept(B1, 2, X.get(1).hash(), X.subList(2, 3), 1))
        .answers(1, new Message.SyncRequest(B1, stateOf(disk), 0, 0))
        .changesNothing();
  }

  @Test
  void aBlockOnAnotherParentIsAnsweredWithTheTip() {
    ModelDisk disk = disk(B1, X.subList(0, 2), 0);
    new ReplicaTestbed(3, disk)
        .receive(1, new Message.Accept(B1, 2, Y.get(1).hash(), Y.subList(2, 3), 1))
        .answers(1, new Message.SyncRequest(B1, stateOf(disk), 0, 0))
        .changesNothing();
  }

  @Test
  void aFollowerRefusesAcceptsBeforeItsSync() {
    ModelDisk disk = disk(B1, X.subList(0, 1), 0).with(promised(B2));
    new ReplicaTestbed(3, disk)
        .receive(2, new Message.Accept(B2, 1, X.get(0).hash(), X.subList(1, 2), 1))
        .answers(2, new Message.SyncRequest(B2, stateOf(disk), 0, 0))
        .changesNothing();
  }

  @Test
  void anAcceptBelowThePromiseIsRefused() {
    new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 0).with(promised(B2)))
        .receive(1, SECOND)
        .answers(1, new Message.Nack(B1, B2))
        .changesNothing();
  }

  @Test
  void theLeaderSyncsAgainWhenAnAcceptWasLost() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.Propose(List.of(new byte[1])));
    Block block = testbed.replica.block(2);
    testbed
        .persists(appended(block))
        .sends(to(2, new Message.Accept(B1, 1, X.get(0).hash(), List.of(block), 1)));
    testbed.step(new Input.Tick()).step(new Input.Tick());
    testbed
        .receive(2, new Message.SyncRequest(B1, stateOf(disk(B1, X.subList(0, 1), 1)), 1, 0))
        .sends(to(2, new Message.Sync(B1, 1, X.get(0).hash(), List.of(block), true, 1, 0)));
  }

  @Test
  void afterAReconnectTheLeaderSyncsBeforeItSendsAccepts() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.Reconnected(2)).sends();
    testbed.step(new Input.Propose(List.of(new byte[1]))).sends();
    testbed.receive(
        2,
        new Message.HeartbeatResponse(
            0, 0, stateOf(disk(B1, X.subList(0, 1), 1)), Ballot.ZERO, true, true));
    testbed.sends(
        to(
            2,
            new Message.Sync(
                B1, 1, X.get(0).hash(), List.of(testbed.replica.block(2)), true, 1, 0)));
    testbed.step(new Input.Propose(List.of(new byte[2])));
    testbed.sends(
        to(
            2,
            new Message.Accept(
                B1, 2, testbed.replica.block(2).hash(), List.of(testbed.replica.block(3)), 1)));
  }

  @Test
  void aBlockHoldsAllThatWasProposedAndManyAreInFlight() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    List<byte[]> transactions = List.of(new byte[1], new byte[2], new byte[3]);
    for (int height = 2; height <= 5; height++) {
      testbed.step(new Input.Propose(transactions));
      testbed.persists(appended(testbed.replica.block(height)));
      assertThat(testbed.replica.block(height).transactions()).isEqualTo(transactions);
    }
    assertThat(testbed.replica.freeWindow()).isZero();
    testbed
        .step(new Input.Propose(transactions))
        .reports(new ReplicaEvent.ProposalDropped(transactions, 1, "the window is full"));
  }

  @Test
  void theLowestHeldBlockIsComparedToo() {
    Block other = ReplicaTestbed.HASHER.block(1, Hash.ZERO, List.of(new byte[1]));
    assertThat(other).isNotEqualTo(X.get(0));
    Message accept = new Message.Accept(B1, 0, Hash.ZERO, List.of(other), 0);
    new ReplicaTestbed(3, disk(B1, X, 0)).receive(1, accept).conflicts();
    new ReplicaTestbed(3, disk(B1, X, 1))
        .receive(1, accept)
        .answers(1, new Message.SyncRequest(B1, stateOf(disk(B1, X, 1)), 1, 0));
  }
}
