package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.HASHER;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 7: members change by a reconfiguration block. */
class EpochRulesTest {
  /** A transaction that starts with a zero and then has ids is a change of members. */
  static final Reconfigurations RECONFIGURATIONS =
      block -> {
        List<Integer> next = new ArrayList<>();
        if (block.transactions().size() == 1 && block.transactions().getFirst()[0] == 0) {
          byte[] ids = block.transactions().getFirst();
          for (int i = 1; i < ids.length; i++) {
            next.add((int) ids[i]);
          }
        }
        return next;
      };

  private static final byte[] SWAP_3_FOR_4 = {0, 1, 2, 4};
  private static final byte[] WITHOUT_1 = {0, 2, 3};
  private static final VoterSet FIRST = VoterSet.first(List.of(1, 2, 3));
  private static final VoterSet SECOND = new VoterSet(1, List.of(1, 2, 4), 2);
  private static final Ballot NEXT = new Ballot(1, 1, 1);
  private static final Ballot NEXT2 = new Ballot(1, 2, 2);

  private static final Block ONE = HASHER.block(1, Hash.ZERO, List.of());
  private static final Block RECONFIGURATION = HASHER.block(2, ONE.hash(), List.of(SWAP_3_FOR_4));
  private static final Block REMOVAL_OF_1 = HASHER.block(2, ONE.hash(), List.of(WITHOUT_1));

  private static ReplicaTestbed testbed(int self, ModelDisk disk, VoterSet voters) {
    return new ReplicaTestbed(
        self, disk.persistedState(voters, false), disk, RECONFIGURATIONS, 100_000);
  }

  /** Node 1 leads under B1, and its first block is decided. */
  private static ReplicaTestbed leader() {
    ReplicaTestbed testbed = testbed(1, ModelDisk.EMPTY, FIRST);
    testbed.campaign();
    testbed.step(new Input.Forced());
    testbed.receive(2, ReplicaTestbed.promise(B1, new ModelDisk(B1, Ballot.ZERO, List.of(), 0)));
    testbed.step(new Input.Forced());
    return testbed.receive(2, new Message.Accepted(B1, 1, ONE.hash()));
  }

  private static ReplicaTestbed reconfiguring(byte[] transaction) {
    ReplicaTestbed testbed = leader();
    testbed.step(new Input.Propose(List.of(transaction)));
    return testbed.step(new Input.Forced());
  }

  /** Node 2 in the second epoch. */
  private static ReplicaTestbed second() {
    return testbed(2, new ModelDisk(B1, B1, List.of(ONE, RECONFIGURATION), 2), SECOND);
  }

  @Test
  void aLeaderIgnoresConnectionsOfNonMembers() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed.step(new Input.Reconnected(9)).changesNothing();
  }

  @Test
  void noBlockFollowsAnUndecidedReconfigurationBlock() {
    ReplicaTestbed testbed = reconfiguring(SWAP_3_FOR_4);
    assertThat(testbed.replica.freeWindow()).isZero();
    byte[] more = {7};
    testbed.step(new Input.Propose(List.of(more)));
    assertThat(testbed.output.events())
        .singleElement()
        .isInstanceOf(ReplicaEvent.ProposalDropped.class);
  }

  @Test
  void theLeaderStepsDownAndCampaignsInTheNewEpoch() {
    ReplicaTestbed testbed = reconfiguring(SWAP_3_FOR_4);
    testbed.step(new Input.ReadRequested(9));
    testbed
        .receive(2, new Message.Accepted(B1, 2, RECONFIGURATION.hash()))
        .decides(RECONFIGURATION);
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.voters()).isEqualTo(SECOND);
    assertThat(testbed.output.events())
        .contains(new ReplicaEvent.NewEpoch(SECOND), new ReplicaEvent.ReadDropped(9));
    assertThat(testbed.output.messages())
        .contains(
            to(3, new Message.Decided(B1, 2)),
            to(2, new Message.Decided(B1, 2)),
            to(2, new Message.Prepare(NEXT, 2)),
            to(4, new Message.Prepare(NEXT, 2)));
    assertThat(testbed.replica.candidateBallot()).isEqualTo(NEXT);
  }

  @Test
  void aRemovedLeaderTellsTheOthersAndDoesNotCampaign() {
    ReplicaTestbed testbed = reconfiguring(WITHOUT_1);
    testbed.receive(2, new Message.Accepted(B1, 2, REMOVAL_OF_1.hash()));
    assertThat(testbed.replica.candidateBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.output.messages())
        .contains(to(2, new Message.Decided(B1, 2)), to(3, new Message.Decided(B1, 2)));
    for (int i = 0; i < 100; i++) {
      testbed.step(new Input.Tick()).sends();
    }
    testbed.campaign();
    assertThat(testbed.output.events())
        .isNotEmpty()
        .allMatch(event -> event instanceof ReplicaEvent.CannotCampaign);
  }

  @Test
  void aSenderOfAnOlderEpochIsToldTheNewOne() {
    Message.StaleEpoch over = new Message.StaleEpoch(1, 2);
    ReplicaTestbed testbed = second();
    Ballot old = new Ballot(0, 9, 3);
    testbed.receive(3, new Message.Prepare(old, 1)).answers(3, over).changesNothing();
    testbed
        .receive(3, new Message.Accept(B1, 1, ONE.hash(), List.of(RECONFIGURATION), 1))
        .answers(3, over)
        .changesNothing();
    testbed
        .receive(3, new Message.Sync(old, 1, ONE.hash(), List.of(RECONFIGURATION), true, 1, 0))
        .answers(3, over)
        .changesNothing();
    testbed.receive(1, new Message.ReadIndexProbe(B1, 1)).answers(1, over).changesNothing();
    testbed
        .receive(3, new Message.Heartbeat(0, 0, old, old, true, 1))
        .answers(3, over)
        .changesNothing();
  }

  @Test
  void aNodeFetchesTheBlocksOfANewerEpochFirst() {
    ReplicaTestbed testbed = testbed(2, new ModelDisk(B1, B1, List.of(ONE), 1), FIRST);
    testbed
        .receive(1, new Message.StaleEpoch(1, 2))
        .sends()
        .reports(new ReplicaEvent.LaggingBehind(1, 2));
    testbed
        .receive(1, new Message.Prepare(NEXT, 2))
        .sends()
        .reports(new ReplicaEvent.LaggingBehind(1, 0));
    assertThat(testbed.replica.acceptorState().promised()).isEqualTo(B1);
    testbed.step(new Input.BlocksLearned(1, List.of(RECONFIGURATION))).decides(RECONFIGURATION);
    testbed
        .receive(1, new Message.Prepare(NEXT, 2))
        .answers(1, new Message.Promise(NEXT, testbed.replica.acceptorState(), List.of()));
  }

  @Test
  void aNewMemberVotesOnlyOnceItHoldsTheReconfigurationBlock() {
    ReplicaTestbed testbed = testbed(4, ModelDisk.EMPTY, FIRST);
    testbed.receive(1, new Message.Prepare(NEXT, 2)).sends();
    testbed.step(new Input.BlocksLearned(1, List.of(ONE)));
    testbed.receive(1, new Message.Prepare(NEXT, 2)).sends();
    testbed.receive(1, new Message.ReadIndexProbe(NEXT, 1)).sends();
    testbed.step(new Input.BlocksLearned(1, List.of(RECONFIGURATION)));
    testbed
        .receive(1, new Message.Prepare(NEXT, 2))
        .answers(1, new Message.Promise(NEXT, testbed.replica.acceptorState(), List.of()));
  }

  @Test
  void messagesOfNonMembersAreIgnored() {
    ReplicaTestbed testbed = second();
    testbed.receive(3, new Message.Prepare(new Ballot(1, 1, 3), 2)).sends().changesNothing();
    testbed.receive(4, new Message.Prepare(new Ballot(1, 1, 4), 2));
    assertThat(testbed.output.messages()).hasSize(1);
  }

  @Test
  void anAdoptedReconfigurationBlockIsDecidedFirst() {
    ReplicaTestbed testbed =
        testbed(2, new ModelDisk(B1, B1, List.of(ONE, RECONFIGURATION), 1), FIRST);
    testbed.campaign();
    testbed.step(new Input.Forced());
    testbed.receive(3, ReplicaTestbed.promise(B2, new ModelDisk(B2, B1, List.of(ONE), 1)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(B2);
    assertThat(testbed.replica.acceptorState().tip()).isEqualTo(2);
    testbed.step(new Input.Forced()).decides();
    testbed
        .receive(3, new Message.Accepted(B2, 2, RECONFIGURATION.hash()))
        .decides(RECONFIGURATION);
    assertThat(testbed.replica.voters()).isEqualTo(SECOND);
  }

  @Test
  void acceptsOfNonMembersAreNotCounted() {
    ReplicaTestbed testbed =
        testbed(1, new ModelDisk(B1, B1, List.of(ONE, RECONFIGURATION), 2), SECOND);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.step(new Input.Forced());
    testbed.receive(
        3, ReplicaTestbed.promise(own, new ModelDisk(own, B1, List.of(ONE, RECONFIGURATION), 2)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    testbed.receive(
        4,
        ReplicaTestbed.promise(
            own, new ModelDisk(own, Ballot.ZERO, List.of(ONE, RECONFIGURATION), 2)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(own);
  }

  @Test
  void aCandidateThatLearnsTheReconfigurationBlockFromAPromiseAdoptsNothing() {
    ReplicaTestbed testbed = testbed(1, new ModelDisk(B1, B1, List.of(ONE), 1), FIRST);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.step(new Input.Forced());
    testbed.receive(
        2, ReplicaTestbed.promise(own, new ModelDisk(own, B1, List.of(ONE, RECONFIGURATION), 2)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.candidateBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.voters()).isEqualTo(SECOND);
  }

  @Test
  void aSnapshotBringsItsEpoch() {
    ReplicaTestbed testbed = testbed(4, ModelDisk.EMPTY, FIRST);
    testbed.step(new Input.SnapshotReceived(2, RECONFIGURATION.hash(), SECOND));
    testbed
        .receive(2, new Message.Prepare(NEXT2, 2))
        .answers(2, new Message.Promise(NEXT2, testbed.replica.acceptorState(), List.of()));
  }

  @Test
  void aRestartAboveTheReconfigurationBlockStaysInItsEpoch() {
    ReplicaTestbed testbed = second();
    testbed.campaign();
    assertThat(testbed.replica.candidateBallot().epoch()).isEqualTo(1);
    assertThat(testbed.output.messages()).allMatch(e -> e.to() == 1 || e.to() == 4);
  }

  @Test
  void aBlockAboveAReconfigurationCanBeLearnedButNotAccepted() {
    Block change =
        ReplicaTestbed.HASHER.block(1, Hash.ZERO, List.of(MembershipChanges.to(List.of(2, 3))));
    Block next = ReplicaTestbed.HASHER.block(2, change.hash(), List.of());
    ReplicaTestbed testbed =
        new ReplicaTestbed(
            3,
            ModelDisk.EMPTY.persistedState(ModelDisk.FIRST_VOTERS),
            ModelDisk.EMPTY,
            new MembershipChanges(),
            1000);
    testbed
        .receive(1, new Message.Sync(B1, 0, Hash.ZERO, List.of(change, next), true, 0, 0))
        .conflicts();
    assertThatThrownBy(() -> testbed.replica.acceptor.chain.append(next))
        .isInstanceOf(BrokenInvariant.class);
    testbed.step(new Input.BlocksLearned(1, List.of(change, next))).decides(change, next);
  }

  @Test
  void aSingleMemberLeadsAtOnceAndStopsWhenItIsRemoved() {
    ReplicaTestbed testbed =
        new ReplicaTestbed(
            1,
            PersistedState.fresh(Hash.ZERO, List.of(1)),
            ModelDisk.EMPTY,
            new MembershipChanges(),
            1000);
    assertThat(testbed.step(new Input.Campaign()).replica.leadingBallot()).isEqualTo(B1);
    assertThat(testbed.replica.canVote()).isTrue();
    testbed.step(new Input.Propose(List.of(MembershipChanges.to(List.of(2)))));
    assertThat(testbed.step(new Input.Forced()).replica.leadingBallot()).isEqualTo(Ballot.ZERO);
    assertThat(testbed.replica.canVote()).isFalse();
  }

  @Test
  void aCampaignNeedsAQuorumOfTheNewMembers() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.campaign();
    VoterSet next = new VoterSet(1, List.of(1, 4, 5), 1);
    testbed
        .step(new Input.SnapshotReceived(1, X.get(0).hash(), next))
        .reports(new ReplicaEvent.NewEpoch(next), new ReplicaEvent.SteppedDown(B1, B1));
    testbed.step(new Input.Campaign()).persists();
  }

  @Test
  void aLateNoticeOfAStaleEpochIsNotAnswered() {
    var base = new ModelDisk.Base(2, Hash.ZERO, new VoterSet(2, List.of(1, 2, 3), 2));
    new ReplicaTestbed(3, new ModelDisk(B1, B1, base, List.of(), 2, 2, 0))
        .receive(2, new Message.StaleEpoch(1, 1))
        .sends();
  }
}
