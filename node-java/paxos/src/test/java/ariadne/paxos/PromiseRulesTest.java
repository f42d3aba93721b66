package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.Y;
import static ariadne.paxos.ReplicaTestbed.accepted;
import static ariadne.paxos.ReplicaTestbed.appended;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.learned;
import static ariadne.paxos.ReplicaTestbed.promise;
import static ariadne.paxos.ReplicaTestbed.promised;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static ariadne.paxos.ReplicaTestbed.to;
import static ariadne.paxos.ReplicaTestbed.truncated;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 1; Lamport, <i>Paxos Made Simple</i>, phase 1. */
class PromiseRulesTest {
  private static final ModelDisk TWO = disk(B1, X.subList(0, 2), 1);

  @Test
  void aPromiseIsRecordedAndContainsTheUndecidedBlocks() {
    new ReplicaTestbed(3, TWO)
        .receive(2, new Message.Prepare(B2, 1))
        .persists(promised(B2))
        .answers(2, new Message.Promise(B2, stateOf(TWO.with(promised(B2))), X.subList(1, 2)))
        .decides()
        .reports();
  }

  @Test
  void aPromiserThatIsAheadSendsItsDecidedBlocksToo() {
    new ReplicaTestbed(3, TWO)
        .receive(2, new Message.Prepare(B2, 0))
        .answers(2, promise(B2, TWO.with(promised(B2))));
  }

  @Test
  void aRepeatedPrepareIsAnsweredAgainWithoutARecord() {
    new ReplicaTestbed(3, TWO.with(promised(B2)))
        .receive(2, new Message.Prepare(B2, 2))
        .answers(2, new Message.Promise(B2, stateOf(TWO.with(promised(B2))), List.of()))
        .changesNothing();
  }

  @Test
  void aPrepareBelowThePromiseIsRefused() {
    new ReplicaTestbed(3, TWO.with(promised(B2)))
        .receive(1, new Message.Prepare(B1, 0))
        .answers(1, new Message.Nack(B1, B2))
        .changesNothing();
  }

  @Test
  void aCandidatePromisesItselfBeforeItAsks() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
    testbed.campaign();
    testbed
        .persists(promised(B1))
        .sends(to(2, new Message.Prepare(B1, 0)), to(3, new Message.Prepare(B1, 0)));
    assertThat(new Message.Prepare(B1, 0).requiresForce()).isTrue();
  }

  @Test
  void aCandidateTakesABallotAboveAllThatItPromised() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, TWO.with(promised(B3)));
    testbed.campaign();
    testbed.persists(promised(new Ballot(0, 4, 1)));
  }

  @Test
  void theGreatestAcceptedBallotIsAdoptedBeforeALongerChain() {
    ReplicaTestbed testbed = candidate(disk(B1, X.subList(0, 3), 0));
    testbed.receive(
        1,
        promise(
            testbed.replica.candidateBallot(),
            new ModelDisk(
                testbed.replica.candidateBallot(), new Ballot(0, 1, 3), Y.subList(0, 2), 0)));
    Ballot own = testbed.replica.leadingBallot();
    testbed.persists(
        truncated(1), appended(Y.get(1)), accepted(own), appended(testbed.replica.block(3)));
  }

  @Test
  void theLongerChainIsAdoptedUnderEqualAcceptedBallots() {
    ReplicaTestbed testbed = candidate(disk(B1, X.subList(0, 1), 0));
    testbed.receive(
        1,
        promise(
            testbed.replica.candidateBallot(),
            new ModelDisk(testbed.replica.candidateBallot(), B1, X.subList(0, 3), 0)));
    testbed.persists(
        appended(X.get(1)),
        appended(X.get(2)),
        accepted(testbed.replica.leadingBallot()),
        appended(X.get(3)));
  }

  @Test
  void theOwnChainIsComparedToo() {
    ReplicaTestbed testbed = candidate(disk(B1, X.subList(0, 2), 0));
    testbed.receive(
        1,
        promise(
            testbed.replica.candidateBallot(),
            new ModelDisk(testbed.replica.candidateBallot(), B1, X.subList(0, 1), 0)));
    testbed.persists(accepted(testbed.replica.leadingBallot()), appended(X.get(2)));
  }

  @Test
  void decidedBlocksAreLearnedBeforeTheChainsAreCompared() {
    ReplicaTestbed testbed = candidate(disk(B1, X.subList(0, 3), 0));
    testbed.receive(
        1,
        promise(
            testbed.replica.candidateBallot(),
            new ModelDisk(testbed.replica.candidateBallot(), B1, X.subList(0, 2), 2)));
    testbed
        .persists(learned(2), accepted(testbed.replica.leadingBallot()), appended(X.get(3)))
        .decides(X.get(0), X.get(1));
  }

  @Test
  void aPromiseAfterTheAdoptionIsSyncedAndNotAdopted() {
    ReplicaTestbed testbed = ReplicaTestbed.leader();
    testbed
        .receive(3, promise(B1, new ModelDisk(B1, new Ballot(0, 0, 3), Y.subList(0, 2), 0)))
        .answers(3, new Message.Sync(B1, 0, Hash.ZERO, X.subList(0, 1), true, 1, 0))
        .changesNothing();
  }

  @Test
  void aCandidateGivesUpForAHigherBallotOfItsOwnEpochOnly() {
    for (int epoch = 0; epoch <= 1; epoch++) {
      ReplicaTestbed testbed = candidate(ModelDisk.EMPTY);
      Ballot ballot = testbed.replica.candidateBallot();
      testbed.receive(1, new Message.Nack(ballot, new Ballot(epoch, 9, 1)));
      testbed.receive(3, promise(ballot, new ModelDisk(ballot, Ballot.ZERO, List.of(), 0)));
      assertThat(testbed.replica.leadingBallot()).isEqualTo(epoch == 0 ? Ballot.ZERO : ballot);
    }
  }

  @Test
  void aPromiseOfAnotherBallotIsIgnored() {
    ReplicaTestbed testbed = candidate(TWO);
    testbed
        .receive(3, promise(B3, new ModelDisk(B3, Ballot.ZERO, List.of(), 0)))
        .sends()
        .changesNothing();
  }

  @Test
  void aRestartedCandidateIgnoresEarlierPromises() {
    new ReplicaTestbed(2, disk(B1, X, 0).with(promised(B2)))
        .receive(3, promise(B2, new ModelDisk(B2, Ballot.ZERO, List.of(), 0)))
        .sends()
        .changesNothing();
  }

  @Test
  void aPromiseContainsNoBlockThatTheCandidateHolds() {
    ModelDisk disk = disk(B1, X.subList(0, 3), 0);
    List<Hash> held = List.of(X.get(2).hash(), Y.get(1).hash(), X.get(0).hash());
    new ReplicaTestbed(3, disk)
        .receive(2, new Message.Prepare(B2, 0, held, true))
        .answers(2, new Message.Promise(B2, stateOf(disk.with(promised(B2))), X.subList(1, 3)));
  }

  @Test
  void aRepeatedPrepareAsksForTheStateAlone() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY);
    testbed.campaign();
    Message.Prepare again =
        new Message.Prepare(testbed.replica.candidateBallot(), 0, List.of(), false);
    testbed.step(new Input.Tick()).step(new Input.Tick());
    assertThat(testbed.output.messages()).contains(to(1, again), to(3, again));
    new ReplicaTestbed(3, disk(B1, X, 0))
        .receive(2, again)
        .answers(
            2,
            new Message.Promise(
                again.ballot(), stateOf(new ModelDisk(again.ballot(), B1, X, 0)), List.of()));
  }

  /** The blocks of node 1 are not needed, since its chain is not adopted. */
  @Test
  void aPromiseCountsWithoutItsBlocksAndOnlyTheBestChainIsFetched() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, disk(B2, X.subList(0, 1), 0), 1);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(1, new Message.Promise(own, stateOf(new ModelDisk(own, B1, X, 0)), List.of()));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(own);
  }

  @Test
  void missingBlocksAreRequestedAgainAfterPausesThatDouble() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(3, new Message.Promise(own, stateOf(new ModelDisk(own, B1, X, 0)), List.of()));
    List<Integer> ticks = new ArrayList<>();
    for (int tick = 1; tick <= 28 && testbed.replica.candidateBallot().equals(own); tick++) {
      testbed.step(new Input.Tick());
      if (testbed.output.messages().contains(to(3, new Message.Prepare(own, 0)))) {
        ticks.add(tick);
      }
    }
    assertThat(ticks).containsExactly(4, 12, 28);
  }

  /** On a slow link one campaign may be too short for all of them. */
  @Test
  void receivedBlocksAreKeptForTheNextCampaign() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY, 1);
    testbed.campaign();
    testbed.receive(
        3,
        new Message.Promise(
            testbed.replica.candidateBallot(),
            stateOf(new ModelDisk(testbed.replica.candidateBallot(), B1, X, 0)),
            X.subList(0, 1)));
    testbed.campaign();
    Message.Prepare prepare =
        new Message.Prepare(testbed.replica.candidateBallot(), 0, List.of(X.get(0).hash()), true);
    testbed.sends(to(1, prepare), to(3, prepare));
  }

  /**
   * A candidate that lagged far behind kept all fetched blocks in memory, in this campaign and the
   * next.
   */
  @Test
  void decidedBlocksOfALongPromiseDoNotStayInMemory() {
    List<Block> chain = ReplicaTestbed.large(20);
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY, 1);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    AcceptorState state = stateOf(new ModelDisk(own, B1, chain, 19));
    for (int i = 0; i < 19; i++) {
      testbed
          .receive(3, new Message.Promise(own, state, chain.subList(i, i + 1)))
          .decides(chain.get(i))
          .answers(3, new Message.Prepare(own, i + 1));
      testbed.step(new Input.Forced());
      assertThat(testbed.replica.heldBytes()).isLessThanOrEqualTo(ReplicaTestbed.LARGE_BYTES);
    }
    testbed.receive(3, new Message.Promise(own, state, chain.subList(19, 20)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(own);
  }

  @Test
  void theLatestStateOfAPromiserCounts() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(3, new Message.Promise(own, stateOf(new ModelDisk(own, B1, X, 0)), List.of()));
    testbed.receive(3, promise(own, new ModelDisk(own, B1, Y.subList(0, 2), 2)));
    assertThat(testbed.replica.leadingBallot()).isEqualTo(own);
    assertThat(testbed.replica.block(2)).isEqualTo(Y.get(1));
  }

  @Test
  void anUndecidedChainTooLongForOneMessageComesInParts() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY, 1);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    AcceptorState state = stateOf(new ModelDisk(own, B1, X.subList(0, 2), 0));
    testbed
        .receive(3, new Message.Promise(own, state, X.subList(0, 1)))
        .answers(3, new Message.Prepare(own, 0, List.of(X.get(0).hash()), true))
        .changesNothing();
    testbed.receive(3, new Message.Promise(own, state, X.subList(0, 1))).sends().changesNothing();
    testbed
        .receive(3, new Message.Promise(own, state, X.subList(1, 2)))
        .persists(appended(X.get(0)), appended(X.get(1)), accepted(own), appended(X.get(2)));
  }

  /** Between the two parts node 3 learned a decided block that replaced its chain. */
  @Test
  void aPartOfAReplacedChainIsNotBelievedToBeDecided() {
    ReplicaTestbed testbed = new ReplicaTestbed(2, ModelDisk.EMPTY, 1);
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(
        3,
        new Message.Promise(
            own, stateOf(new ModelDisk(own, B1, X.subList(0, 3), 0)), X.subList(0, 2)));
    testbed
        .receive(
            3,
            new Message.Promise(
                own, stateOf(new ModelDisk(own, B1, Y.subList(0, 2), 2)), Y.subList(0, 2)))
        .decides(Y.get(0), Y.get(1));
  }

  /** Node 2 campaigns under a ballot above all on its disk. */
  private static ReplicaTestbed candidate(ModelDisk disk) {
    ReplicaTestbed testbed = new ReplicaTestbed(2, disk);
    testbed.campaign();
    return testbed;
  }

  @Test
  void aShorterBestChainTruncatesTheOwn() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, new ModelDisk(B2, B1, X, 0));
    testbed.campaign();
    Ballot own = testbed.replica.candidateBallot();
    testbed
        .receive(2, promise(own, new ModelDisk(own, B2, X.subList(0, 2), 0)))
        .persists(truncated(2), accepted(own), appended(X.get(2)));
  }

  @Test
  void aCandidateReportsItsDefeatAndThenOutbidsIt() {
    for (Message higher : List.of(new Message.Nack(B1, B3), new Message.Prepare(B3, 0))) {
      ReplicaTestbed testbed = new ReplicaTestbed(1, ModelDisk.EMPTY);
      testbed.campaign();
      testbed.receive(3, higher).reports(new ReplicaEvent.SteppedDown(B1, B3));
      testbed.step(new Input.Campaign()).persists(promised(new Ballot(0, 4, 1)));
      testbed.receive(3, new Message.Heartbeat(0, 0, new Ballot(0, 8, 3), Ballot.ZERO, false, 0));
      testbed.step(new Input.Campaign()).persists(promised(new Ballot(0, 9, 1)));
    }
  }

  @Test
  void aCandidateBelowTheLogGetsAPromiseWithoutBlocks() {
    var base = new ModelDisk.Base(2, X.get(1).hash(), ReplicaTestbed.FIRST);
    var testbed = new ReplicaTestbed(3, new ModelDisk(B1, B1, base, X.subList(2, 4), 2, 2, 0));
    testbed
        .receive(2, new Message.Prepare(B2, 0))
        .answers(2, new Message.Promise(B2, testbed.replica.acceptorState(), List.of()));
  }

  @Test
  void aNackOfAnotherBallotOrALaterEpochEndsNoCampaign() {
    ReplicaTestbed testbed = new ReplicaTestbed(1, disk(B2, X, 0));
    testbed.campaign();
    testbed.receive(2, new Message.Nack(B1, B2)).changesNothing();
    Ballot own = testbed.replica.candidateBallot();
    testbed.receive(2, new Message.Nack(own, new Ballot(1, 9, 2))).changesNothing();
    assertThat(testbed.replica.nextBallot()).isEqualTo(new Ballot(0, own.round() + 1, 1));
  }
}
