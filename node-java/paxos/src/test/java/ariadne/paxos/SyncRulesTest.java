package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.Y;
import static ariadne.paxos.ReplicaTestbed.accepted;
import static ariadne.paxos.ReplicaTestbed.appended;
import static ariadne.paxos.ReplicaTestbed.decided;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.promise;
import static ariadne.paxos.ReplicaTestbed.promised;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static ariadne.paxos.ReplicaTestbed.to;
import static ariadne.paxos.ReplicaTestbed.truncated;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 2: how a follower's chain becomes equal to its leader's. */
class SyncRulesTest {
  /** An early retry would delay the answer further. */
  @Test
  void aSyncWithoutAnAnswerIsSentAgainAfterPausesThatDouble() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    List<Integer> ticks = new ArrayList<>();
    for (int tick = 1; tick <= 70; tick++) {
      testbed.receive(
          2,
          new Message.HeartbeatResponse(
              tick - 1,
              0,
              ReplicaTestbed.stateOf(disk(B1, X.subList(0, 1), 1)),
              Ballot.ZERO,
              true,
              true));
      testbed.receive(
          3,
          new Message.HeartbeatResponse(
              tick - 1, 0, ReplicaTestbed.stateOf(ModelDisk.EMPTY), Ballot.ZERO, true, true));
      if (testbed.output.messages().stream().anyMatch(e -> e.message() instanceof Message.Sync)) {
        ticks.add(tick);
      }
      testbed.step(new Input.Tick());
    }
    assertThat(ticks).containsExactly(5, 13, 29, 61);
  }

  private static final Message.Sync WHOLE =
      new Message.Sync(B2, 0, Hash.ZERO, Y.subList(0, 3), true, 1, 0);

  @Test
  void aSyncRecordsTheAcceptedBallotLast() {
    new ReplicaTestbed(3, disk(B1, X, 0))
        .receive(2, WHOLE)
        .persists(
            promised(B2),
            truncated(1),
            appended(Y.get(1)),
            appended(Y.get(2)),
            accepted(B2),
            decided(1))
        .answers(2, new Message.Accepted(B2, 3, Y.get(2).hash()))
        .decides(Y.get(0))
        .reports();
  }

  @Test
  void aFollowerThatHoldsTheWholeChainRecordsTheBallotBeforeItAnswers() {
    new ReplicaTestbed(3, disk(B1, Y.subList(0, 3), 1))
        .receive(2, WHOLE)
        .persists(promised(B2), accepted(B2))
        .answers(2, new Message.Accepted(B2, 3, Y.get(2).hash()));
  }

  @Test
  void aLongerChainIsTruncatedToTheLeaders() {
    new ReplicaTestbed(3, disk(B1, Y, 1))
        .receive(2, WHOLE)
        .persists(promised(B2), truncated(3), accepted(B2));
  }

  @Test
  void aPartIsPutInPlaceAndAcceptsNothing() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 1));
    testbed
        .receive(2, new Message.Sync(B2, 1, X.get(0).hash(), Y.subList(1, 2), false, 1, 0))
        .persists(promised(B2), truncated(1), appended(Y.get(1)))
        .answers(2, new Message.SyncRequest(B2, testbed.replica.acceptorState(), 2, 0))
        .decides()
        .reports();
    assertThat(testbed.replica.acceptorState().accepted()).isEqualTo(B1);
    testbed
        .receive(2, new Message.Sync(B2, 2, Y.get(1).hash(), Y.subList(2, 3), true, 2, 0))
        .persists(appended(Y.get(2)), accepted(B2), decided(2))
        .answers(2, new Message.Accepted(B2, 3, Y.get(2).hash()));
  }

  /** A node that had been down for long ended with an OutOfMemoryError at each start. */
  @Test
  void decidedBlocksOfALongSyncDoNotStayInMemory() {
    List<Block> chain = ReplicaTestbed.large(20);
    ReplicaTestbed testbed =
        new ReplicaTestbed(
            3,
            ModelDisk.EMPTY.persistedState(ReplicaTestbed.FIRST),
            disk(B2, chain, 0),
            Reconfigurations.none(),
            1);
    for (int i = 0; i < 18; i++) {
      Hash parent = i == 0 ? Hash.ZERO : chain.get(i - 1).hash();
      testbed.receive(2, new Message.Sync(B2, i, parent, chain.subList(i, i + 1), false, 17, 0));
      assertThat(testbed.replica.acceptorState().tip()).isEqualTo(i + 1);
      assertThat(testbed.replica.acceptorState().accepted()).isEqualTo(Ballot.ZERO);
      testbed.step(new Input.Forced());
      assertThat(testbed.replica.heldBytes()).isLessThanOrEqualTo(ReplicaTestbed.LARGE_BYTES);
    }
    assertThat(testbed.replica.acceptorState().decided()).isEqualTo(17);
    testbed
        .receive(
            2, new Message.Sync(B2, 18, chain.get(17).hash(), chain.subList(18, 20), true, 18, 0))
        .persists(appended(chain.get(18)), appended(chain.get(19)), accepted(B2), decided(18))
        .answers(2, new Message.Accepted(B2, 20, chain.get(19).hash()));
  }

  @Test
  void aPartWhoseParentIsNotHeldIsAnsweredWithTheState() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 1));
    testbed
        .receive(2, new Message.Sync(B2, 2, Y.get(1).hash(), Y.subList(2, 3), true, 2, 0))
        .persists(promised(B2))
        .answers(2, new Message.SyncRequest(B2, testbed.replica.acceptorState(), 1, 0));
  }

  @Test
  void aRepeatedSyncIsAnsweredAgainAndNeverShortens() {
    ModelDisk disk = disk(B2, Y, 1);
    new ReplicaTestbed(3, disk)
        .receive(2, WHOLE)
        .answers(2, new Message.Accepted(B2, 4, Y.get(3).hash()))
        .changesNothing();
  }

  @Test
  void aSyncBelowThePromiseIsRefused() {
    new ReplicaTestbed(3, disk(B1, X, 0).with(promised(B3)))
        .receive(2, WHOLE)
        .answers(2, new Message.Nack(B2, B3))
        .changesNothing();
  }

  @Test
  void aSyncThatContradictsDecidedBlocksIsAConflict() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 0));
    testbed.receive(1, new Message.Decided(B1, 2)).decides(X.get(0), X.get(1));
    testbed
        .receive(2, WHOLE)
        .persists(promised(B2))
        .sends()
        .decides()
        .reports(
            new ReplicaEvent.Conflict(
                2, "its block 2 is " + Y.get(1).hash() + ", here it is " + X.get(1).hash()));
  }

  @Test
  void theLeaderSendsALongSyncInParts() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, disk(B1, X.subList(0, 3), 1), 1);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed
        .receive(2, promise(own, new ModelDisk(own, Ballot.ZERO, List.of(), 0)))
        .sends(to(2, new Message.Sync(own, 0, Hash.ZERO, X.subList(0, 1), false, 1, 0)));
    AcceptorState part = stateOf(new ModelDisk(own, Ballot.ZERO, X.subList(0, 1), 0));
    testbed
        .receive(2, new Message.SyncRequest(own, part, 1, 0))
        .sends(to(2, new Message.Sync(own, 1, X.get(0).hash(), X.subList(1, 2), false, 1, 0)));
    // Otherwise each repeated answer doubles the parts.
    testbed.receive(2, new Message.SyncRequest(own, part, 1, 0)).sends();
  }

  @Test
  void aFollowerThatFellBehindIsSyncedInParts() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY, 1);
    testbed.campaign();
    testbed.receive(2, promise(B1, new ModelDisk(B1, Ballot.ZERO, List.of(), 0)));
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash()));
    testbed.step(new Input.Reconnected(2));
    testbed.step(new Input.Propose(List.of(new byte[1]))).sends();
    testbed.step(new Input.Propose(List.of(new byte[2]))).sends();
    testbed.receive(
        2,
        new Message.HeartbeatResponse(
            0, 0, stateOf(disk(B1, X.subList(0, 1), 0)), Ballot.ZERO, false, true));
    Block second = testbed.replica.block(2);
    testbed.sends(to(2, new Message.Sync(B1, 1, X.get(0).hash(), List.of(second), false, 0, 0)));
    testbed
        .receive(2, new Message.Accepted(B1, 2, second.hash()))
        .sends(
            to(
                2,
                new Message.Sync(
                    B1, 2, second.hash(), List.of(testbed.replica.block(3)), true, 0, 0)));
  }

  @Test
  void aSyncMayEndAtTheOwnDecisionsButNotBelowThem() {
    Message sync = new Message.Sync(B2, 1, X.get(0).hash(), List.of(), true, 1, 0);
    new ReplicaTestbed(3, new ModelDisk(B1, B1, null, X, 1, 1, 0))
        .receive(2, sync)
        .persists(promised(B2), truncated(1), accepted(B2));
    new ReplicaTestbed(3, new ModelDisk(B1, B1, null, X, 2, 1, 0))
        .receive(2, sync)
        .persists(promised(B2))
        .reports();
    new ReplicaTestbed(3, new ModelDisk(B1, B1, null, X, 2, 2, 0)).receive(2, sync).conflicts();
  }

  @Test
  void theIdOfAnEarlierRecoveryDoesNotBlockASync() {
    new ReplicaTestbed(3, disk(B2, X.subList(0, 1), 0))
        .receive(2, new Message.Sync(B2, 0, Hash.ZERO, X, true, 0, 7))
        .answers(2, new Message.Accepted(B2, 4, X.get(3).hash()));
  }

  @Test
  void aPartBelowTheLearnedBlocksIsAcknowledgedAtItsEnd() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 3));
    testbed
        .receive(2, new Message.Sync(B2, 0, Hash.ZERO, X.subList(0, 1), false, 1, 0))
        .answers(2, new Message.SyncRequest(B2, testbed.replica.acceptorState(), 1, 0));
  }
}
