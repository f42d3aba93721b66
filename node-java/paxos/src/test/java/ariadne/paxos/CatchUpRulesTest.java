package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.Y;
import static ariadne.paxos.ReplicaTestbed.decided;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.promise;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 4: decided blocks and snapshots from other nodes. */
class CatchUpRulesTest {
  private static final VoterSet FIRST = VoterSet.first(List.of(1, 2, 3));

  private static Input.BlocksLearned learned(List<Block> blocks) {
    return new Input.BlocksLearned(2, blocks);
  }

  @Test
  void decidedBlocksThatAreHeldKeepTheAcceptedSuffix() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 0));
    testbed.step(learned(X.subList(0, 2))).decides(X.get(0), X.get(1));
    assertThat(testbed.replica.acceptorState())
        .isEqualTo(new AcceptorState(B1, B1, 4, X.get(3).hash(), 2));
  }

  @Test
  void decidedBlocksReplaceAContradictingSuffixAndNoBallot() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 1));
    testbed.step(learned(Y)).decides(Y.get(1), Y.get(2), Y.get(3));
    assertThat(testbed.replica.acceptorState())
        .isEqualTo(new AcceptorState(B1, B1, 4, Y.get(3).hash(), 4));
  }

  @Test
  void blocksAboveAGapAreIgnored() {
    new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 1))
        .step(learned(X.subList(2, 4)))
        .changesNothing();
  }

  /** An old copy of a directory would send such blocks. */
  @Test
  void decidedBlocksThatDoNotLinkAreAConflict() {
    new ReplicaTestbed(3, disk(B1, X, 2))
        .step(learned(Y.subList(2, 4)))
        .persists()
        .decides()
        .reports(
            new ReplicaEvent.Conflict(
                2,
                "its decided block 3 has parent "
                    + Y.get(1).hash()
                    + ", decided here is "
                    + X.get(1).hash()));
  }

  @Test
  void anOldLeaderThatContradictsLearnedBlocksIsNoBrokenInvariant() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, Y.subList(0, 1), 1));
    testbed.step(learned(Y));
    AcceptorState state = testbed.replica.acceptorState();
    testbed
        .receive(1, new Message.Accept(B1, 1, X.get(0).hash(), X.subList(1, 2), 1))
        .answers(1, new Message.SyncRequest(B1, state, 4, 0));
    testbed.receive(2, new Message.Sync(B2, 1, X.get(0).hash(), X.subList(1, 3), true, 1, 0));
    assertThat(testbed.replica.acceptorState().tipHash()).isEqualTo(Y.get(3).hash());
    assertThat(testbed.replica.acceptorState().accepted()).isEqualTo(B1);
  }

  @Test
  void aSyncThatEndsBelowLearnedBlocksTruncatesNothing() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 1));
    testbed.step(learned(X.subList(1, 3)));
    testbed.receive(2, new Message.Sync(B2, 1, X.get(0).hash(), X.subList(1, 2), true, 1, 0));
    assertThat(testbed.replica.acceptorState().tip()).isEqualTo(3);
    assertThat(testbed.replica.acceptorState().accepted()).isEqualTo(B1);
  }

  @Test
  void aRestartKeepsTheDifferenceBetweenOwnDecisionsAndLearnedBlocks() {
    Message sync = new Message.Sync(B2, 1, X.get(0).hash(), Y.subList(1, 3), true, 1, 0);
    ModelDisk disk = disk(B1, X.subList(0, 3), 0);
    new ReplicaTestbed(3, disk.with(decided(2)))
        .receive(2, sync)
        .sends()
        .reports(
            new ReplicaEvent.Conflict(
                2, "its block 2 is " + Y.get(1).hash() + ", here it is " + X.get(1).hash()));
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk.with(ReplicaTestbed.learned(2)));
    testbed.receive(2, sync);
    assertThat(testbed.replica.acceptorState().tipHash()).isEqualTo(X.get(2).hash());
  }

  /** B2 leads and decides X while 3 fetches it; the promise to 3 brings an older chain. */
  @Test
  void aCandidateGivesUpWhenTheBestChainLacksWhatItLearned() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 1));
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.step(learned(X.subList(1, 3)));
    Ballot later = new Ballot(0, 1, 2);
    testbed.receive(1, promise(own, new ModelDisk(own, later, Y, 1)));
    assertThat(testbed.output.events()).contains(new ReplicaEvent.SteppedDown(own, own));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.candidateBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.acceptorState().tipHash()).isEqualTo(X.get(2).hash());
  }

  @Test
  void aLearnedTipIsNotReportedAsAccepted() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X.subList(0, 1), 1));
    testbed.step(learned(X.subList(1, 3)));
    testbed
        .receive(1, new Message.Accept(B1, 1, X.get(0).hash(), X.subList(1, 2), 1))
        .answers(1, new Message.Accepted(B1, 2, X.get(1).hash()));
  }

  @Test
  void aLeaderStepsDownWhenItLearnsBlocksThatItLacks() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.Propose(List.of(new byte[] {7})));
    testbed.step(learned(Y.subList(1, 3)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
  }

  /** This also holds for a snapshot at the height of the leader's tip. */
  @Test
  void aLeaderStepsDownForASnapshotOfAnotherChain() {
    for (long above = 0; above < 2; above++) {
      ReplicaTestbed testbed = ReplicaTestbed.leader();
      testbed.step(new Input.Propose(List.of(new byte[] {7})));
      long height = testbed.replica.acceptorState().tip() + above;
      testbed
          .step(new Input.SnapshotReceived(height, Y.get(2).hash(), FIRST))
          .persists(new LogRecord.SnapshotInstalled(height, Y.get(2).hash()));
      assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    }
  }

  @Test
  void aLeaderStaysForASnapshotOfItsOwnChain() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    Ballot leadingBallot = testbed.replica.leadingBallot();
    testbed.step(new Input.Propose(List.of(new byte[] {7})));
    AcceptorState state = testbed.replica.acceptorState();
    testbed.step(new Input.SnapshotReceived(state.tip(), state.tipHash(), FIRST));
    assertThat(testbed.replica.acceptorState().decided()).isEqualTo(state.tip());
    assertThat(testbed.replica.leadingBallot()).isEqualTo(leadingBallot);
  }

  @Test
  void aLeaderFetchesWhatAFollowerDecidedBeyondIt() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    AcceptorState beyond = stateOf(disk(B1, Y.subList(0, 3), 3));
    testbed.receive(3, new Message.HeartbeatResponse(0, 0, beyond, Ballot.ZERO, false, true));
    assertThat(testbed.output.messages()).isEmpty();
    assertThat(testbed.output.events()).contains(new ReplicaEvent.LaggingBehind(3, 3));
  }

  @Test
  void aSnapshotReplacesAChainThatDoesNotContainIt() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X.subList(0, 2), 1));
    testbed
        .step(new Input.SnapshotReceived(3, Y.get(2).hash(), FIRST))
        .persists(new LogRecord.SnapshotInstalled(3, Y.get(2).hash()));
    assertThat(testbed.replica.acceptorState())
        .isEqualTo(new AcceptorState(B1, B1, 3, Y.get(2).hash(), 3));
    assertThat(testbed.replica.firstHeight()).isEqualTo(4);
    testbed.step(learned(Y.subList(3, 4))).decides(Y.get(3));
  }

  @Test
  void aSnapshotOfTheOwnChainKeepsTheAcceptedSuffix() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 0));
    testbed.step(new Input.SnapshotReceived(2, X.get(1).hash(), FIRST)).decides(X.get(0), X.get(1));
    assertThat(testbed.replica.acceptorState().tip()).isEqualTo(4);
    assertThat(testbed.replica.firstHeight()).isEqualTo(1);
  }

  @Test
  void anOldSnapshotChangesNothing() {
    new ReplicaTestbed(3, disk(B1, X, 3))
        .step(new Input.SnapshotReceived(2, X.get(1).hash(), FIRST))
        .changesNothing();
  }

  @Test
  void aNodeThatLagsFarBehindReportsIt() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X, 1));
    testbed.receive(2, new Message.Heartbeat(0, 0, B1, Ballot.ZERO, false, 1001));
    assertThat(testbed.output.events()).doesNotContain(new ReplicaEvent.LaggingBehind(2, 1001));
    testbed.receive(2, new Message.Heartbeat(0, 0, B1, Ballot.ZERO, false, 1002));
    assertThat(testbed.output.events()).contains(new ReplicaEvent.LaggingBehind(2, 1002));
  }

  @Test
  void aPromiseWithoutCompactedBlocksDoesNotCount() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    AcceptorState far = new AcceptorState(own, B1, 4, X.get(3).hash(), 4);
    testbed.receive(2, new Message.Promise(own, far, List.of()));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.output.events()).contains(new ReplicaEvent.LaggingBehind(2, 4));
    testbed.step(learned(X));
    testbed.receive(2, new Message.Promise(own, far, List.of()));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(own);
  }

  /**
   * The leader has compacted the blocks. Without this the follower would wait for the next write.
   */
  @Test
  void aFollowerFetchesBlocksThatItsLeaderHasCompacted() {
    ReplicaTestbed leader = leaderWithSnapshot();
    Ballot own = leader.replica.leadingBallot();
    Message compacted = new Message.Sync(own, 3, Y.get(2).hash(), List.of(), false, 3, 0);
    assertThat(leader.output.messages()).contains(ReplicaTestbed.to(3, compacted));
    new ReplicaTestbed(3, ModelDisk.EMPTY)
        .receive(1, compacted)
        .reports(new ReplicaEvent.LaggingBehind(1, 3));
  }

  /** The syncs before that brought it nothing, so the leader pauses for seconds between them. */
  @Test
  void aFollowerThatHasFetchedTheSnapshotIsSyncedAtOnce() {
    ReplicaTestbed leader = leaderWithSnapshot();
    Ballot own = leader.replica.leadingBallot();
    AcceptorState empty = stateOf(new ModelDisk(own, Ballot.ZERO, List.of(), 0));
    for (int tick = 1; tick <= 32; tick++) {
      leader.step(new Input.Tick());
      leader.receive(3, new Message.HeartbeatResponse(tick, 0, empty, Ballot.ZERO, false, true));
    }
    leader.sends();
    AcceptorState fetched = new AcceptorState(own, Ballot.ZERO, 3, Y.get(2).hash(), 3);
    List<Block> next = List.of(leader.replica.block(4));
    leader
        .receive(3, new Message.HeartbeatResponse(32, 0, fetched, Ballot.ZERO, false, true))
        .answers(3, new Message.Sync(own, 3, Y.get(2).hash(), next, true, 3, 0));
  }

  /** Node 1 leads on top of a snapshot, and node 3 has nothing. */
  private static ReplicaTestbed leaderWithSnapshot() {
    ReplicaTestbed leader = new ReplicaTestbed(1, ModelDisk.EMPTY);
    leader.step(new Input.SnapshotReceived(3, Y.get(2).hash(), FIRST));
    leader.campaign();
    Ballot own = leader.replica.candidateBallot();
    leader.step(new Input.Forced());
    return leader.receive(3, promise(own, new ModelDisk(own, Ballot.ZERO, List.of(), 0)));
  }

  @Test
  void aBrokenLinkInsideLearnedBlocksRejectsThemAll() {
    List<Block> blocks = List.of(X.get(0), X.get(1), Y.get(2));
    new ReplicaTestbed(3, ModelDisk.EMPTY)
        .step(new Input.BlocksLearned(1, blocks))
        .conflicts()
        .persists();
  }

  @Test
  void aSnapshotAtTheDecidedHeightReplacesNothing() {
    ReplicaTestbed.leader()
        .step(new Input.SnapshotReceived(1, Hash.ZERO, ModelDisk.FIRST_VOTERS))
        .changesNothing();
  }

  @Test
  void aCandidateLeadsOnceItHasFetchedTheBestChain() {
    for (Input fetched :
        List.of(
            new Input.BlocksLearned(2, X),
            new Input.SnapshotReceived(4, X.get(3).hash(), ModelDisk.FIRST_VOTERS))) {
      ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
      testbed.campaign();
      testbed.receive(
          2, new Message.Promise(B1, stateOf(new ModelDisk(B1, Ballot.ZERO, X, 4)), List.of()));
      assertThat(testbed.step(fetched).replica.leadingBallot()).isEqualTo(B1);
    }
  }

  @Test
  void aNodeThatRestartsFromASnapshotHoldsNoBlockOfIt() {
    ModelDisk compacted = ModelDisk.EMPTY.with(new LogRecord.SnapshotInstalled(3, X.get(2).hash()));
    Replica replica = new ReplicaTestbed(3, compacted).replica;
    assertThat(replica.firstHeight()).isEqualTo(4);
    assertThat(replica.hashBelowFirst()).isEqualTo(X.get(2).hash());
  }

  @Test
  void aLeaderStaysForLearnedBlocksThatItHoldsOrIgnores() {
    ReplicaTestbed testbed = ReplicaTestbed.leader().step(new Input.Propose(List.of()));
    Block ignored = ReplicaTestbed.HASHER.block(1, Hash.ZERO, List.of(new byte[1]));
    testbed.step(learned(List.of(Y.get(3)))).changesNothing();
    testbed.step(learned(List.of(ignored, X.get(1)))).decides(X.get(1)).reports();
  }
}
