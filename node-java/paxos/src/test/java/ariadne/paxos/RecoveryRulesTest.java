package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.Y;
import static ariadne.paxos.ReplicaTestbed.disk;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 8b: a node that may lack accepted blocks does not vote before a whole sync. */
class RecoveryRulesTest {
  private static final long RECOVERY_ID = 1;

  /** Node 3 had accepted more of X under B1, and is recovering. */
  private static ReplicaTestbed recovering() {
    ModelDisk disk = disk(B1, X.subList(0, 2), 1);
    return new ReplicaTestbed(
        3,
        disk.persistedState(VoterSet.first(List.of(1, 2, 3)), true),
        disk,
        Reconfigurations.none(),
        100_000);
  }

  private static Message.SyncRequest syncRequest(
      ReplicaTestbed testbed, Ballot ballot, long matchHeight) {
    return new Message.SyncRequest(
        ballot, testbed.replica.acceptorState(), matchHeight, RECOVERY_ID);
  }

  @Test
  void aRecoveringNodePromisesAcceptsAndConfirmsNothing() {
    ReplicaTestbed testbed = recovering();
    testbed.receive(2, new Message.Prepare(B2, 1)).sends().changesNothing();
    testbed.receive(1, new Message.ReadIndexProbe(B1, 1)).sends().changesNothing();
    testbed
        .receive(1, new Message.Accept(B1, 2, X.get(1).hash(), X.subList(2, 3), 1))
        .answers(1, syncRequest(testbed, B1, 1))
        .changesNothing();
    testbed
        .receive(1, new Message.Accept(B1, 0, Hash.ZERO, X.subList(0, 1), 1))
        .answers(1, syncRequest(testbed, B1, 1))
        .changesNothing();
  }

  @Test
  void aRecoveringNodeIgnoresDecidedHeights() {
    ReplicaTestbed testbed = recovering();
    testbed.receive(1, new Message.Decided(B1, 2)).sends().changesNothing();
    testbed.receive(1, new Message.Heartbeat(0, 0, B1, B1, true, 2)).decides();
    assertThat(testbed.replica.acceptorState().decided()).isEqualTo(1);
  }

  @Test
  void aRecoveringNodeIsNoConnectedPeerAndDoesNotCampaign() {
    ReplicaTestbed testbed = recovering();
    testbed
        .receive(1, new Message.Heartbeat(0, 0, B1, B1, true, 1))
        .answers(
            1,
            new Message.HeartbeatResponse(
                0, 0, testbed.replica.acceptorState(), Ballot.ZERO, false, false));
    testbed.campaign();
    assertThat(testbed.output.events())
        .singleElement()
        .isInstanceOf(ReplicaEvent.CannotCampaign.class);
    ReplicaTestbed other = new ReplicaTestbed(1, ModelDisk.EMPTY);
    other.receive(
        3,
        new Message.HeartbeatResponse(
            0, 0, testbed.replica.acceptorState(), Ballot.ZERO, false, false));
    assertThat(other.replica.isConnected(3)).isFalse();
  }

  @Test
  void aSyncUnderAHigherBallotEndsRecovery() {
    ReplicaTestbed testbed = recovering();
    testbed
        .receive(2, new Message.Sync(B2, 1, X.get(0).hash(), Y.subList(1, 3), true, 1, 0))
        .answers(2, new Message.Accepted(B2, 3, Y.get(2).hash()));
    assertThat(testbed.output.records())
        .endsWith(new LogRecord.BallotAccepted(B2), new LogRecord.RecoveryCompleted());
    testbed.receive(3, new Message.Prepare(B3, 1));
    assertThat(testbed.replica.recovering()).isFalse();
  }

  @Test
  void anOldSyncOfTheSameBallotDoesNotEndRecovery() {
    ReplicaTestbed testbed = recovering();
    testbed
        .receive(1, new Message.Sync(B1, 1, X.get(0).hash(), X.subList(1, 2), true, 1, 0))
        .answers(1, syncRequest(testbed, B1, 1))
        .changesNothing();
    testbed
        .receive(1, new Message.Sync(B1, 1, X.get(0).hash(), X.subList(1, 2), true, 1, 77))
        .answers(1, syncRequest(testbed, B1, 1))
        .changesNothing();
    assertThat(testbed.replica.recovering()).isTrue();
  }

  @Test
  void theAnswerToItsOwnRequestEndsRecovery() {
    ReplicaTestbed testbed = recovering();
    testbed
        .receive(1, new Message.Sync(B1, 1, X.get(0).hash(), X.subList(1, 4), true, 1, RECOVERY_ID))
        .answers(1, new Message.Accepted(B1, 4, X.get(3).hash()));
    assertThat(testbed.replica.recovering()).isFalse();
  }

  @Test
  void onlyTheLastPartEndsRecovery() {
    ReplicaTestbed testbed = recovering();
    testbed
        .receive(
            1, new Message.Sync(B1, 1, X.get(0).hash(), X.subList(1, 3), false, 1, RECOVERY_ID))
        .answers(1, syncRequest(testbed, B1, 3));
    assertThat(testbed.output.records()).doesNotContain(new LogRecord.RecoveryCompleted());
    testbed.receive(2, new Message.Prepare(B2, 1)).sends();
    testbed.receive(
        1, new Message.Sync(B1, 3, X.get(2).hash(), X.subList(3, 4), true, 1, RECOVERY_ID));
    assertThat(testbed.output.records()).contains(new LogRecord.RecoveryCompleted());
  }

  @Test
  void aSyncBelowThePromiseDoesNotEndRecovery() {
    ModelDisk disk = new ModelDisk(B3, B1, X.subList(0, 2), 1);
    ReplicaTestbed testbed =
        new ReplicaTestbed(
            3,
            disk.persistedState(VoterSet.first(List.of(1, 2, 3)), true),
            disk,
            Reconfigurations.none(),
            100_000);
    testbed
        .receive(2, new Message.Sync(B2, 1, X.get(0).hash(), Y.subList(1, 3), true, 1, 0))
        .answers(2, new Message.Nack(B2, B3))
        .changesNothing();
  }

  @Test
  void theLeaderRepeatsTheRecoveryId() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    AcceptorState state = new AcceptorState(B1, B1, 0, Hash.ZERO, 0);
    testbed.receive(3, new Message.SyncRequest(B1, state, 0, 4711));
    assertThat(testbed.output.messages())
        .contains(
            ReplicaTestbed.to(
                3, new Message.Sync(B1, 0, Hash.ZERO, X.subList(0, 1), true, 1, 4711)));
  }

  @Test
  void theHeartbeatOfARecoveringNodeIsNoAccept() {
    ReplicaTestbed testbed = ReplicaTestbed.elected();
    testbed.step(new Input.Forced());
    AcceptorState holds = new AcceptorState(B1, B1, 1, X.get(0).hash(), 0);
    testbed
        .receive(3, new Message.HeartbeatResponse(0, 0, holds, Ballot.ZERO, false, false))
        .decides();
    testbed
        .receive(3, new Message.HeartbeatResponse(0, 0, holds, Ballot.ZERO, false, true))
        .decides(X.get(0));
  }

  /** A sync that answers no request has the id 0. */
  @Test
  void aRecoveryIdIsNeverZero() {
    for (int drawn : List.of(0, 1)) {
      Replica replica =
          new Replica(
              new ReplicaSettings(1, 2, 5, 5, 4, 1000, 1000),
              ModelDisk.EMPTY.persistedState(ModelDisk.FIRST_VOTERS, true),
              BlockArchive.empty(),
              ReplicaTestbed.HASHER,
              Reconfigurations.none(),
              bound -> drawn);
      assertThat(replica.acceptor.recoveryId).isPositive();
      assertThat(replica.firstHeight()).isOne();
    }
  }
}
