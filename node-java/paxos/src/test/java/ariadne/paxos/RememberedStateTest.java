package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.promise;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What others remember of a member shows whether its directory is an old copy. */
class RememberedStateTest {
  private static final Incarnation FIRST = new Incarnation(1, 7);
  private static final Incarnation SECOND = new Incarnation(2, 8);

  private static RememberedState remembered(AcceptorState state) {
    return RememberedState.NOTHING
        .withIncarnation(FIRST)
        .merge(new Message.HeartbeatResponse(0, 0, state, Ballot.ZERO, true, true));
  }

  private static String staleReason(RememberedState remembered, AcceptorState now) {
    return remembered.staleReason(SECOND, now, false, false);
  }

  @Test
  void anUnchangedDirectoryIsNotStale() {
    AcceptorState now = stateOf(disk(B1, X, 2));
    assertThat(staleReason(remembered(now), now)).isEmpty();
    assertThat(staleReason(remembered(stateOf(disk(B1, X.subList(0, 2), 1))), now)).isEmpty();
  }

  @Test
  void anOldCopyIsStale() {
    AcceptorState old = stateOf(disk(B1, X.subList(0, 2), 1));
    assertThat(staleReason(remembered(stateOf(disk(B1, X, 3))), old))
        .isEqualTo("its decided block 3, here is 2");
    assertThat(staleReason(remembered(stateOf(disk(B1, X, 1))), old))
        .isEqualTo("its accepted block 4, here is 2");
    assertThat(
            staleReason(remembered(stateOf(disk(B1, X, 1).with(ReplicaTestbed.promised(B2)))), old))
        .isEqualTo("its promise 0.2.2, here is 0.1.1");
    assertThat(
            staleReason(remembered(old).merge(new Message.Accepted(B1, 3, X.get(2).hash())), old))
        .isEqualTo("its accepted block 3, here is 2");
  }

  @Test
  void aLaterOrSecondIncarnationIsRemembered() {
    AcceptorState now = stateOf(disk(B1, X, 2));
    assertThat(
            remembered(now)
                .withIncarnation(new Incarnation(3, 9))
                .staleReason(SECOND, now, false, false))
        .isEqualTo("start 3 of this member, here is start 2");
    assertThat(
            remembered(now)
                .withIncarnation(new Incarnation(2, 9))
                .staleReason(SECOND, now, false, false))
        .isEqualTo("another start 2 of this member");
  }

  /** A sync under a higher ballot may remove undecided blocks. So may learned blocks. */
  @Test
  void replacedBlocksAreNotMissed() {
    RememberedState before = remembered(stateOf(disk(B1, X, 1)));
    AcceptorState cut = stateOf(disk(B1, X.subList(0, 2), 2));
    assertThat(before.staleReason(SECOND, cut, false, true)).isEmpty();
    assertThat(
            staleReason(
                before, stateOf(disk(B1, X.subList(0, 2), 2).with(ReplicaTestbed.promised(B2)))))
        .isEmpty();
  }

  @Test
  void aNodeDoesNotVoteBeforeItsDirectoryIsConfirmed() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, disk(B1, X.subList(0, 2), 1));
    testbed.step(new Input.DirectoryConfirmed(false));
    testbed.receive(2, new Message.Prepare(B2, 0)).sends().changesNothing();
    testbed
        .receive(2, new Message.Sync(B2, 2, X.get(1).hash(), X.subList(2, 3), true, 1, 0))
        .sends()
        .changesNothing();
    testbed
        .receive(1, new Message.Accept(B1, 2, X.get(1).hash(), X.subList(2, 3), 1))
        .sends()
        .changesNothing();
    testbed.receive(1, new Message.ReadIndexProbe(B1, 1)).sends().changesNothing();
    testbed.step(new Input.DirectoryConfirmed(true));
    testbed.receive(2, new Message.Prepare(B2, 0)).persists(ReplicaTestbed.promised(B2));
  }

  @Test
  void lateMessagesNeverLowerWhatIsRemembered() {
    RememberedState state = remembered(stateOf(disk(B2, X.subList(0, 3), 1)));
    assertThat(state.merge(new Message.Accepted(B1, 4, Hash.ZERO))).isEqualTo(state);
    assertThat(state.merge(new Message.Decided(B3, 9))).isSameAs(state);
    assertThat(state.merge(promise(B2, disk(B2, X.subList(0, 3), 1)))).isSameAs(state);
    assertThat(state.merge(promise(B2, disk(B2, X.subList(0, 2), 2))))
        .isEqualTo(new RememberedState(FIRST, B2, B2, 3, 2));
    assertThat(state.merge(promise(B3, new ModelDisk(B3, B2, X.subList(0, 2), 0))))
        .isEqualTo(new RememberedState(FIRST, B3, B2, 2, 1));
  }

  @Test
  void aLostAcceptedBallotIsStaleButADecidedTipIsNot() {
    RememberedState state = remembered(stateOf(disk(B2, X, 4)));
    assertThat(staleReason(state, stateOf(disk(B2, X, 0)))).isEmpty();
    assertThat(staleReason(state, stateOf(new ModelDisk(B2, B1, X, 0))))
        .contains("accepted ballot");
  }

  @ParameterizedTest
  @CsvSource({"1, 0, true", "0, 0, false", "1, 7, false"})
  void onlyLearnedBlocksOrARecoveryExcuseAShorterChain(
      int decidedByOwnAccepts, int recoveryId, boolean stale) {
    RememberedState longer = remembered(stateOf(disk(B1, X, 1)));
    ModelDisk disk =
        new ModelDisk(B1, B1, null, X.subList(0, 2), 1, decidedByOwnAccepts, recoveryId);
    Replica replica = new ReplicaTestbed(3, disk).replica;
    PersistedState.Summary started = disk.persistedState(ReplicaTestbed.FIRST).summary();
    assertThat(started.acceptorState()).isEqualTo(stateOf(disk));
    assertThat(replica.staleReason(longer, SECOND, null))
        .isEqualTo(replica.staleReason(longer, SECOND, started))
        .isEqualTo(stale ? "its accepted block 4, here is 2" : "");
  }

  @Test
  void anUnconfirmedNodeExchangesHeartbeatsButCannotVote() {
    ReplicaTestbed testbed = new ReplicaTestbed(3, ModelDisk.EMPTY);
    AcceptorState empty = stateOf(ModelDisk.EMPTY);
    testbed
        .step(new Input.DirectoryConfirmed(false))
        .receive(1, new Message.Heartbeat(0, 0, B1, B1, true, 0))
        .answers(1, new Message.HeartbeatResponse(0, 0, empty, Ballot.ZERO, false, false));
    testbed.receive(1, new Message.HeartbeatResponse(0, 0, empty, B1, true, true));
    assertThat(testbed.replica.isConnected(1)).isTrue();
  }

  @Test
  void aSyncUnderThePromisedBallotMayShortenTheChain() {
    RememberedState before = remembered(stateOf(new ModelDisk(B2, B1, X, 1)));
    AcceptorState halfSynced = stateOf(new ModelDisk(B2, B1, X.subList(0, 2), 1));
    assertThat(before.staleReason(FIRST, halfSynced, false, false)).isEmpty();
    assertThat(before.merge(new Message.Accepted(B2, 2, X.get(1).hash())))
        .isEqualTo(new RememberedState(FIRST, B2, B2, 2, 1));
  }

  @Test
  void anOldCopyStaysStaleAfterItHasCaughtUp() {
    ModelDisk current = disk(B1, X, 4);
    var started = disk(B1, X.subList(0, 2), 2).persistedState(ReplicaTestbed.FIRST).summary();
    Replica replica = new ReplicaTestbed(3, current).replica;
    assertThat(replica.staleReason(remembered(stateOf(current)), SECOND, started))
        .isEqualTo("its decided block 4, here is 2");
  }
}
