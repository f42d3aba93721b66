package ariadne.paxos;

import static ariadne.paxos.ReplicaTestbed.B1;
import static ariadne.paxos.ReplicaTestbed.B2;
import static ariadne.paxos.ReplicaTestbed.B3;
import static ariadne.paxos.ReplicaTestbed.X;
import static ariadne.paxos.ReplicaTestbed.disk;
import static ariadne.paxos.ReplicaTestbed.stateOf;
import static ariadne.paxos.ReplicaTestbed.to;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the messages that a leader sends for each state of a follower. */
class FollowerProgressTest {
  private Leader leader;

  private void lead(ModelDisk disk) {
    Replica replica = new ReplicaTestbed(1, disk).replica;
    leader = replica.newLeader(disk.accepted());
  }

  private List<Message> sent() {
    return leader.out.take().messages().stream().map(Envelope::message).toList();
  }

  /** The follower answers a heartbeat after the pause for a retry has passed. */
  private List<Message> afterHeartbeat(ModelDisk follower) {
    leader.out.take();
    leader.tick(leader.now + 1000);
    leader.onHeartbeatResponse(2, stateOf(follower), true);
    return sent();
  }

  @Test
  void aHeartbeatRepairsALostSyncOrAcceptAndNothingElse() {
    ModelDisk synced = disk(B2, X.subList(0, 2), 0);
    ModelDisk unsynced = disk(B1, X.subList(0, 2), 0);
    lead(synced);
    leader.sync(2, stateOf(unsynced), 0);
    assertThat(afterHeartbeat(unsynced)).singleElement().isInstanceOf(Message.Sync.class);
    leader.onAccepted(2, 2, X.get(1).hash());
    assertThat(afterHeartbeat(synced)).isEmpty();

    leader.append(List.of());
    leader.flush();
    assertThat(sent()).singleElement().isInstanceOf(Message.Accept.class);
    assertThat(afterHeartbeat(synced))
        .containsExactly(new Message.Sync(B2, 2, X.get(1).hash(), X.subList(2, 3), true, 0, 0));
  }

  @Test
  void onlyFollowersAtTheSameHeightShareAnAccept() {
    lead(disk(B1, List.of(), 0));
    for (int follower : List.of(2, 3)) {
      leader.sync(follower, stateOf(ModelDisk.EMPTY), 0);
      leader.append(List.of());
    }
    leader.out.take();
    leader.flush();
    assertThat(leader.out.take().messages())
        .containsExactlyInAnyOrder(
            to(2, new Message.Accept(B1, 0, Hash.ZERO, X.subList(0, 2), 0)),
            to(3, new Message.Accept(B1, 1, X.get(0).hash(), X.subList(1, 2), 0)));

    leader.append(List.of());
    leader.flush();
    List<Message> accepts = sent();
    assertThat(accepts.get(0)).isSameAs(accepts.get(1));
  }

  @Test
  void aFollowerBelowTheLogIsToldToFetchASnapshot() {
    Hash base = X.get(1).hash();
    lead(
        new ModelDisk(
            B1, B1, new ModelDisk.Base(2, base, ReplicaTestbed.FIRST), List.of(), 2, 2, 0));
    assertThat(afterHeartbeat(disk(B1, X.subList(0, 1), 1)))
        .containsExactly(new Message.Sync(B1, 2, base, List.of(), false, 2, 0));
  }

  @Test
  void aFollowerWithALaterBallotOrDecisionIsNotSynced() {
    lead(disk(B2, X.subList(0, 2), 0));
    assertThat(afterHeartbeat(disk(B3, List.of(), 0))).isEmpty();
    assertThat(afterHeartbeat(disk(B1, X, 3))).isEmpty();
  }

  @Test
  void aLateAcknowledgementDoesNotUndoANewerOne() {
    lead(disk(B1, X, 0));
    leader.onAccepted(2, 3, X.get(2).hash());
    leader.onAccepted(2, 1, X.get(0).hash());
    leader.onForced();
    assertThat(leader.acceptor.chain.decided()).isEqualTo(3);
  }
}
