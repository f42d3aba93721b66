package ariadne.server;

import static ariadne.server.MemoryCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.Outcome;
import ariadne.kv.ClusterConfig;
import ariadne.wire.ClientRequest.ChangeMember;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.ClientResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes that are announced before they run, and members that move. */
class LearnersTest extends ThreeNodeFixture {
  private long nonce = seed;

  private CompletableFuture<Outcome<ClientResponse.Executed>> change(
      MemberChangeKind kind, String name, String address) {
    return cluster
        .operator(MemoryCluster.settings(List.of("n1", "n2", "n3")))
        .changeMember(new ChangeMember(nonce++, kind, name, address));
  }

  private ClusterConfig config() throws Exception {
    return cluster.nodes.get(cluster.leader()).stateMachine.store.clusterConfig();
  }

  @Test
  void anAnnouncedNodeBecomesAMemberByItself() throws Exception {
    cluster.changed(change(MemberChangeKind.ANNOUNCE, "", address("n5")));
    assertThat(members(cluster.leader())).as("it does not vote yet").hasSize(3);
    addMember("n6", 5); // The announced id stays reserved.
    cluster.join("n5", 4);
    cluster.runUntil("n5 is a member", () -> members("n5").contains("n5"));
    assertThat(config().named("n5").id()).isEqualTo(4);
    assertThat(config().learners()).isEmpty();
    assertThat(config().nextId()).isEqualTo(6);
  }

  @Test
  void aLearnerWaitsUntilItIsPromoted() throws Exception {
    cluster.changed(change(MemberChangeKind.ANNOUNCE_LEARNER, "", address("n4")));
    cluster.join("n4", 4);
    cluster.rounds(300);
    assertThat(members("n4")).as("it knows the members").containsExactly("n1", "n2", "n3");
    assertThat(cluster.refusal(clientOf("n4").get(StateMachineCluster.bytes("key"))))
        .contains("n4 is not a member of tried yet");
    cluster.changed(cluster.add("n4"));
    cluster.runUntil("n4 is a member", () -> members("n4").contains("n4"));
  }

  @Test
  void aLearnerThatNeverCameIsForgotten() throws Exception {
    cluster.changed(change(MemberChangeKind.ANNOUNCE, "", address("n4")));
    cluster.changed(change(MemberChangeKind.REMOVE_LEARNER, "", address("n4")));
    assertThat(config().learners()).isEmpty();
    assertThat(cluster.refusal(change(MemberChangeKind.REMOVE_LEARNER, "", address("n4"))))
        .contains("no learner is expected at " + address("n4"));
  }

  @Test
  void twoNodesCannotHaveOneAddress() throws Exception {
    assertThat(cluster.refusal(change(MemberChangeKind.ANNOUNCE, "", address("n2"))))
        .contains("another member is at " + address("n2"));
    assertThat(cluster.refusal(change(MemberChangeKind.MOVE, "n1", address("n2"))))
        .contains("another member is at " + address("n2"));
  }

  /** As if the machine of a follower had got another address. */
  @Test
  void aMemberKeepsItsIdWhenItMoves() throws Exception {
    String moved = follower();
    int id = config().named(moved).id();
    cluster.changed(change(MemberChangeKind.MOVE, moved, address("n8")));
    assertThat(config().named(moved).id()).isEqualTo(id);
    Node leader = cluster.nodes.get(cluster.leader());
    assertThat(leader.directory.member(id).address()).isEqualTo(address("n8"));
    cluster.rounds(2 * Node.SILENCE_TICKS);
    assertThat(leader.stateMachine.replica.isConnected(id)).as("nobody listens there").isFalse();
  }
}
