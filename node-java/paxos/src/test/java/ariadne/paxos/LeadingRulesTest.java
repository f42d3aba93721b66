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
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Rule 5: what a leader counts, and when it answers reads. Ongaro's thesis, section 6.4, for the
 * reads.
 */
class LeadingRulesTest {
  /** The leader's process may have ended. Then no node needs to wait for a timeout. */
  @Test
  void aFollowerThatLosesItsLeaderSaysSoAtOnce() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, ModelDisk.EMPTY);
    testbed.receive(1, new Message.Heartbeat(0, 0, B1, B1, true, 0));
    testbed.receive(
        1, new Message.HeartbeatResponse(0, 0, stateOf(ModelDisk.EMPTY), B1, true, true));
    testbed.step(new Input.Tick());
    assertThat(testbed.replica.knownLeader()).isEqualTo(1);
    testbed.step(new Input.Disconnected(2));
    assertThat(testbed.replica.knownLeader()).isEqualTo(1);
    assertThat(testbed.output.messages()).isEmpty();
    testbed.step(new Input.Disconnected(1));
    assertThat(testbed.replica.knownLeader()).isZero();
    assertThat(testbed.output.messages())
        .hasSize(2)
        .allMatch(envelope ->
            envelope.message() instanceof Message.Heartbeat beat && !beat.seesHealthyLeader());
  }

  @Test
  void aNewLeaderAppendsABlockOfItsOwnBallot() {
    ReplicaTestbed.elected()
        .persists(accepted(B1), appended(X.get(0)))
        .answers(2, new Message.Sync(B1, 0, Hash.ZERO, X.subList(0, 1), true, 0, 0))
        .decides()
        .reports();
  }

  @Test
  void aLeaderCountsItsOwnAcceptOnlyWhenForced() {
    ReplicaTestbed testbed = ReplicaTestbed.elected();
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash())).sends().changesNothing();
    testbed.step(new Input.Forced()).persists(decided(1)).decides(X.get(0));
  }

  @Test
  void aMajorityWithoutTheLeadersOwnForceDecides() {
    ReplicaTestbed testbed = ReplicaTestbed.elected();
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash())).decides();
    testbed.receive(3, new Message.Accepted(B1, 1, X.get(0).hash())).decides(X.get(0));
  }

  @Test
  void noOlderBlockIsDecidedByTheOwnMajorityBeforeTheOwnBlock() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, disk(B1, X.subList(0, 2), 0));
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(2, promise(own, new ModelDisk(own, Ballot.ZERO, List.of(), 0)));
    testbed.step(new Input.Forced());
    testbed.receive(2, new Message.Accepted(own, 2, X.get(1).hash())).decides();
    testbed
        .receive(2, new Message.Accepted(own, 3, X.get(2).hash()))
        .decides(X.get(0), X.get(1), X.get(2));
  }

  @Test
  void aLeaderStepsDownInTheStepInWhichItPromisesAHigherBallot() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed
        .receive(2, new Message.Prepare(B2, 1))
        .persists(promised(B2))
        .decides()
        .reports(new ReplicaEvent.SteppedDown(B1, B2));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
  }

  @Test
  void aLeaderStepsDownForASyncUnderAHigherBallot() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed
        .receive(2, new Message.Sync(B2, 1, X.get(0).hash(), Y.subList(1, 2), true, 1, 0))
        .reports(new ReplicaEvent.SteppedDown(B1, B2));
    testbed.step(new Input.Propose(List.of(new byte[1]))).persists().sends();
    Ballot own = new Ballot(0, 3, 1);
    Message prepare = new Message.Prepare(own, 1, List.of(Y.get(1).hash()), true);
    testbed
        .step(new Input.Campaign())
        .persists(promised(own))
        .sends(to(2, prepare), to(3, prepare));
  }

  @Test
  void aRestartedLeaderDoesNotLead() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, disk(B1, X.subList(0, 1), 0));
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash())).sends().changesNothing();
  }

  @Test
  void aReadWaitsForARoundThatStartedAfterIt() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed
        .step(new Input.ReadRequested(7))
        .sends(to(2, new Message.ReadIndexProbe(B1, 1)), to(3, new Message.ReadIndexProbe(B1, 1)));
    testbed.step(new Input.ReadRequested(8)).sends();
    testbed
        .receive(2, new Message.ReadIndexProbeResponse(B1, 1))
        .sends(to(2, new Message.ReadIndexProbe(B1, 2)))
        .reports(new ReplicaEvent.ReadReady(7, 1));
    testbed.receive(3, new Message.ReadIndexProbeResponse(B1, 1)).sends().changesNothing();
    testbed
        .receive(2, new Message.ReadIndexProbeResponse(B1, 2))
        .sends()
        .reports(new ReplicaEvent.ReadReady(8, 1));
  }

  @Test
  void theOthersAreAskedWhenTheFastestAreNotFastAnyMore() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.ReadRequested(7));
    testbed.receive(2, new Message.ReadIndexProbeResponse(B1, 1));
    testbed.step(new Input.ReadRequested(8)).sends(to(2, new Message.ReadIndexProbe(B1, 2)));
    testbed.step(new Input.Tick());
    assertThat(testbed.output.messages()).contains(to(3, new Message.ReadIndexProbe(B1, 2)));
    testbed
        .receive(3, new Message.ReadIndexProbeResponse(B1, 2))
        .reports(new ReplicaEvent.ReadReady(8, 1));
    testbed.step(new Input.ReadRequested(9)).sends(to(3, new Message.ReadIndexProbe(B1, 3)));
  }

  @Test
  void noReadIsAnsweredBeforeTheOwnBlock() {
    ReplicaTestbed testbed = ReplicaTestbed.elected();
    testbed.step(new Input.ReadRequested(7)).sends().changesNothing();
    testbed.step(new Input.Forced());
    testbed.receive(2, new Message.Accepted(B1, 1, X.get(0).hash()));
    assertThat(testbed.output.messages()).contains(to(3, new Message.ReadIndexProbe(B1, 1)));
  }

  /** Found by the lab with three nodes: a former leader asked itself for a read index. */
  @Test
  void aReadRightAfterSteppingDownIsDropped() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.receive(2, new Message.Prepare(B2, 1));
    testbed.step(new Input.ReadRequested(7)).sends().reports(new ReplicaEvent.ReadDropped(7));
  }

  @Test
  void readsAreDroppedWhenTheLeaderStepsDown() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.ReadRequested(7));
    testbed.receive(3, new Message.ReadIndexRequest(9)).sends();
    testbed
        .receive(2, new Message.Prepare(B2, 1))
        .reports(new ReplicaEvent.SteppedDown(B1, B2), new ReplicaEvent.ReadDropped(7));
    assertThat(testbed.output.messages()).contains(to(3, new Message.ReadIndexResponse(9, -1)));
    testbed.receive(3, new Message.ReadIndexProbeResponse(B1, 1)).sends().changesNothing();
  }

  @Test
  void aNodeConfirmsOnlyABallotNotBelowItsPromise() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B2, X, 0));
    testbed.receive(1, new Message.ReadIndexProbe(B1, 1)).sends().changesNothing();
    testbed
        .receive(2, new Message.ReadIndexProbe(B2, 1))
        .answers(2, new Message.ReadIndexProbeResponse(B2, 1))
        .changesNothing();
  }

  @Test
  void aFollowerDropsReadRequestsOfOthers() {
    new ReplicaTestbed(3, disk(B2, X, 0))
        .receive(1, new Message.ReadIndexRequest(7))
        .answers(1, new Message.ReadIndexResponse(7, -1))
        .changesNothing();
    new ReplicaTestbed(3, disk(B2, X, 0))
        .step(new Input.ReadRequested(7))
        .sends()
        .reports(new ReplicaEvent.ReadDropped(7));
  }

  @Test
  void onlyMessagesAboutTheOwnDiskWaitForTheForce() {
    AcceptorState s = stateOf(ModelDisk.EMPTY);
    assertThat(
            List.<Message>of(
                new Message.Prepare(B1, 0),
                new Message.Promise(B1, s, List.of()),
                new Message.Accepted(B1, 0, Hash.ZERO),
                new Message.SyncRequest(B1, s, 0, 0),
                new Message.ReadIndexProbeResponse(B1, 1),
                new Message.Heartbeat(0, 0, B1, B1, true, 0),
                new Message.HeartbeatResponse(0, 0, s, B1, true, true)))
        .allMatch(Message::requiresForce);
    assertThat(
            List.<Message>of(
                new Message.Sync(B1, 0, Hash.ZERO, List.of(), true, 0, 0),
                new Message.Accept(B1, 0, Hash.ZERO, List.of(), 0),
                new Message.Nack(B1, B2),
                new Message.ReadIndexProbe(B1, 1),
                new Message.ReadIndexRequest(1),
                new Message.Decided(B1, 1),
                new Message.StaleEpoch(1, 1)))
        .noneMatch(Message::requiresForce);
  }

  @Test
  void aFollowerGetsItsReadIndexFromTheLeader() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, ModelDisk.EMPTY);
    testbed.receive(
        1, new Message.HeartbeatResponse(0, 0, stateOf(ModelDisk.EMPTY), B1, true, true));
    testbed.step(new Input.Tick()).reports(new ReplicaEvent.LeaderChanged(1));
    testbed.step(new Input.ReadRequested(7)).answers(1, new Message.ReadIndexRequest(7));
    testbed
        .receive(1, new Message.ReadIndexResponse(7, 0))
        .reports(new ReplicaEvent.ReadReady(7, 0));
    testbed
        .receive(1, new Message.ReadIndexResponse(8, -1))
        .reports(new ReplicaEvent.ReadDropped(8));
  }

  @Test
  void lostProbesAreRepeatedWithTheHeartbeat() {
    ReplicaTestbed testbed = ReplicaTestbed.leader().step(new Input.ReadRequested(7));
    testbed.step(new Input.Tick()).sends();
    assertThat(testbed.step(new Input.Tick()).output.messages())
        .contains(to(2, new Message.ReadIndexProbe(B1, 1)));
  }

  @Test
  void leadershipIsReportedByWhicheverInputDecidesTheFirstBlock() {
    Message answer =
        new Message.HeartbeatResponse(
            0, 0, stateOf(disk(B1, X.subList(0, 1), 0)), Ballot.ZERO, true, true);
    for (ReplicaTestbed testbed :
        List.of(
            ReplicaTestbed.leader(),
            ReplicaTestbed.elected().receive(2, answer).step(new Input.Forced()),
            ReplicaTestbed.elected().step(new Input.Forced()).receive(2, answer))) {
      testbed.reports(new ReplicaEvent.LeaderChanged(1), new ReplicaEvent.BecameLeader(B1));
      testbed.step(new Input.Forced()).changesNothing();
    }
  }

  @Test
  void theSuccessorIsTheConnectedFollowerWithTheMostBlocks() {
    ReplicaTestbed testbed = ReplicaTestbed.leader().step(new Input.Propose(List.of()));
    testbed.receive(3, new Message.Accepted(B1, 2, X.get(1).hash()));
    assertThat(testbed.replica.isConnected(3)).isFalse();
    assertThat(testbed.replica.successor()).isEqualTo(2);
    testbed.receive(
        3, new Message.HeartbeatResponse(0, 0, stateOf(ModelDisk.EMPTY), Ballot.ZERO, true, true));
    assertThat(testbed.replica.isConnected(3)).isTrue();
    assertThat(testbed.replica.successor()).isEqualTo(3);
    assertThat(ReplicaTestbed.elected().replica.successor()).as("none is synced").isZero();
  }

  @Test
  void aLeaderWithoutAQuorumStepsDownAfterThePeerTimeout() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    for (int tick = 1; tick <= 5; tick++) {
      testbed.step(new Input.Tick()).reports();
    }
    assertThat(testbed.step(new Input.Tick()).replica.leadingBallot()).isEqualTo(Ballot.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"true, false, 1", "false, false, 1", "false, true, 11"})
  void anOutbidLeaderYieldsToAHealthyOneAndOtherwiseCampaigns(
      boolean healthyRival, boolean keepsQuorum, int ticks) {
    ReplicaTestbed testbed = ReplicaTestbed.leader().step(new Input.Tick());
    AcceptorState outbid = stateOf(new ModelDisk(B3, Ballot.ZERO, List.of(), 0));
    for (int tick = 1; tick <= ticks; tick++) {
      testbed.receive(
          2, new Message.HeartbeatResponse(tick, 0, outbid, Ballot.ZERO, healthyRival, true));
      if (keepsQuorum) {
        testbed.receive(
            3,
            new Message.HeartbeatResponse(
                tick, 0, stateOf(ModelDisk.EMPTY), Ballot.ZERO, true, true));
      }
      testbed.step(new Input.Tick());
    }
    assertThat(testbed.output.events())
        .contains(new ReplicaEvent.SteppedDown(B1, healthyRival ? B3 : new Ballot(0, 4, 1)));
  }

  @ParameterizedTest
  @CsvSource({"0", "1"})
  void aFollowerWithAnotherHashIsNeitherCountedNorSynced(long height) {
    Hash other = Y.get(1).hash();
    ReplicaTestbed.elected()
        .step(new Input.Forced())
        .receive(2, new Message.Accepted(B1, height, other))
        .conflicts()
        .decides();
    AcceptorState ahead = new AcceptorState(B1, B1, height, other, height);
    ReplicaTestbed.leader()
        .receive(3, new Message.SyncRequest(B1, ahead, height, 0))
        .sends()
        .reports(new ReplicaEvent.LaggingBehind(3, height));
  }

  @ParameterizedTest
  @CsvSource({"2", "3"})
  void aSyncCanBeginAtTheTipButNotAboveIt(int follower) {
    AcceptorState state = stateOf(disk(B1, X.subList(0, 1), 1));
    ReplicaTestbed testbed = ReplicaTestbed.leader().step(new Input.Tick()).step(new Input.Tick());
    testbed.receive(follower, new Message.SyncRequest(B1, state, 2, 0)).conflicts();
    testbed.receive(follower, new Message.SyncRequest(B1, state, 1, 0)).reports();
  }

  @Test
  void aLeaderDoesNotCampaignOnRequestAndAFollowerHasNoWindowOrSuccessor() {
    ReplicaTestbed.leader().step(new Input.Campaign()).sends().changesNothing();
    Replica follower = new ReplicaTestbed(3, ModelDisk.EMPTY).replica;
    assertThat(follower.freeWindow()).isZero();
    assertThat(follower.successor()).isZero();
  }
}
