package ariadne.server;

import static ariadne.server.MemoryCluster.address;
import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.ClusterConfig;
import ariadne.kv.Command;
import ariadne.kv.ExecutionRules;
import ariadne.kv.Member;
import ariadne.kv.Transaction;
import ariadne.server.ProposalQueue.Proposal;
import ariadne.transport.Connection;
import ariadne.transport.ConnectionHandler;
import ariadne.transport.Transport;
import ariadne.wire.ClientRequest;
import ariadne.wire.ClientResponse;
import ariadne.wire.Frame;
import ariadne.wire.FrameCodec;
import ariadne.wire.TransactionCodec;
import ariadne.wire.WireException;
import ariadne.wire.WireLimits;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Adding, removing and replacing members, and the reasons of refusals. */
class MemberChangesTest extends ThreeNodeFixture {
  @Test
  void aNodeThatHasCaughtUpBecomesAMember() throws Exception {
    addMember("n4", 4);
    cluster.settled();
    assertThat(members("n1")).containsExactly("n1", "n2", "n3", "n4");
    cluster.runUntil(
        "a majority has confirmed its directory",
        () -> cluster.nodes.get("n4").copyDetector.recognized());
    assertThat(status("n4", "votes")).isEqualTo("yes");
  }

  @ParameterizedTest
  @EnumSource(ClientRequest.ChangeMember.MemberChangeKind.class)
  void aClientWithoutTheSecretChangesNoMember(ClientRequest.ChangeMember.MemberChangeKind kind)
      throws Exception {
    AriadneClient stranger = cluster.client(MemoryCluster.settings(List.of("n1", "n2", "n3")));
    var change = new ClientRequest.ChangeMember(1, kind, "n3", address("n4"));
    assertThat(cluster.refusal(stranger.changeMember(change))).contains("cluster.secret");
    assertThat(cluster.refusal(stranger.refetch(1, 2))).contains("cluster.secret");
    assertThat(cluster.ok(stranger.members()).current().epoch()).isZero();
  }

  /** It may know only members that are removed soon, and could then never catch up. */
  @Test
  void aNodeThatDoesNotKnowTheMembersIsRefused() throws Exception {
    startFakeNode(
        Map.of(
            "node",
            "n4",
            "id",
            "4",
            "decided",
            "1",
            "epoch",
            "0",
            "known-rules",
            "" + ExecutionRules.NEWEST));
    cluster.changed(cluster.remove(follower()));
    assertThat(cluster.refusal(cluster.add("n4")))
        .contains("behind: try again when it has caught up");
  }

  @Test
  void allFirstMembersCanBeReplacedByOthers() throws Exception {
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1", "n4", "n5")));
    cluster.ok(client.put(bytes("key"), bytes("value")));
    for (int i = 1; i <= 3; i++) {
      addMember("n" + (3 + i), 3 + i);
      cluster.changed(cluster.remove("n" + i));
      cluster.stop("n" + i);
    }
    cluster.settled();
    assertThat(members("n5")).containsExactly("n4", "n5", "n6");
    assertThat(cluster.ok(client.get(bytes("key"))).entry().value()).isEqualTo(bytes("value"));
    cluster.known = List.of(address("n4"), address("n6"));
    addMember("n7", 7);
    assertThat(members("n7"))
        .as("fetched from later members")
        .containsExactly("n4", "n5", "n6", "n7");
  }

  @Test
  void aMemberThatMissedTheRemovalOfAllThatItKnowsCatchesUp() throws Exception {
    cluster.stop("n3");
    for (int i = 1; i <= 2; i++) {
      addMember("n" + (3 + i), 3 + i);
    }
    for (int i = 1; i <= 2; i++) {
      cluster.settled();
      cluster.rounds(2 * Node.SILENCE_TICKS);
      cluster.changed(cluster.remove("n" + i));
      cluster.stop("n" + i);
    }
    cluster.start("n3", 0);
    cluster.settled();
    assertThat(members("n3")).containsExactly("n3", "n4", "n5");
    cluster.stop("n4");
    cluster.leader();
    cluster.ok(cluster.client(MemoryCluster.settings(List.of("n3"))).put(bytes("k"), bytes("v")));
  }

  @Test
  void aLeaderCanRemoveItself() throws Exception {
    String leader = cluster.leader();
    cluster.changed(cluster.remove(leader));
    cluster.runUntil(
        "another leads",
        () ->
            cluster.nodes.values().stream()
                .anyMatch(node ->
                    node.stateMachine
                            .store
                            .clusterConfig()
                            .member(node.stateMachine.replica.knownLeader())
                        != null));
    assertThat(members(cluster.leader())).hasSize(2).doesNotContain(leader);
  }

  @Test
  void aChangeThatLeavesTooFewMembersUpIsRefusedWithTheirNames() throws Exception {
    String follower = follower();
    cluster.stop(follower);
    String leader = cluster.leader();
    String other =
        cluster.nodes.keySet().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
    cluster.rounds(2 * Node.SILENCE_TICKS);
    assertThat(cluster.refusal(cluster.remove(other)))
        .contains(
            "of the 2 members after it 2"
                + " must be up, and only 1 is; bring back "
                + follower
                + " before you remove "
                + other);
    assertThat(cluster.changed(cluster.remove(follower)))
        .as("a member that is down can be removed")
        .isEqualTo(1);
  }

  @Test
  void impossibleChangesAreRefusedInOneLine() throws Exception {
    assertThat(cluster.refusal(cluster.remove("n9"))).contains("there is no member n9");
    assertThat(cluster.refusal(cluster.add("n2"))).contains("n2 is already a member");
    assertThat(cluster.refusal(cluster.replace("n9", address("n9"))))
        .contains("there is no member n9");
    assertThat(cluster.refusal(cluster.add("n4")))
        .contains("n4 does not respond at " + address("n4"))
        .contains("start it first, with id=4 in its config file");
    cluster.changed(cluster.remove("n3"));
    cluster.changed(cluster.remove("n2"));
    assertThat(cluster.refusal(cluster.remove("n1"))).contains("n1 is the only member");
  }

  @Test
  void aNodeOfAnotherNameOrIdIsRefused() throws Exception {
    assertThat(cluster.refusal(cluster.replace("n2", address("n3"))))
        .contains("at 10.0.0.3:4000 there is n3, not n2");
    cluster.join("n5", 7);
    assertThat(cluster.refusal(cluster.add("n5")))
        .contains("n5 was formatted with id=7, the next member has id=4");
  }

  @Test
  void aMemberWithoutItsDiskComesBackUnderANewId() throws Exception {
    String lost = follower();
    cluster.stop(lost);
    cluster.join(lost, 4);
    assertThat(cluster.changed(cluster.replace(lost, ""))).isEqualTo(1);
    cluster.settled();
    assertThat(members(lost)).containsExactlyInAnyOrder("n1", "n2", "n3");
    assertThat(cluster.nodes.get(lost).stateMachine.store.clusterConfig().named(lost).address())
        .as("each node still uses the address in its own config file")
        .isEmpty();
    assertThat(status(lost, "id")).isEqualTo("4");
    assertThat(status(lost, "votes")).isEqualTo("yes");
  }

  @Test
  void changesAreDoneOneAtATime() throws Exception {
    cluster.join("n4", 4);
    List<CompletableFuture<Outcome<ClientResponse.Executed>>> both = new ArrayList<>();
    both.add(cluster.remove("n3"));
    both.add(cluster.remove("n2"));
    for (var each : both) {
      cluster.outcome(each);
    }
    long done = both.stream().filter(b -> b.join() instanceof Outcome.Ok).count();
    cluster.runUntil(
        "the remaining members know",
        () ->
            cluster.nodes.values().stream()
                .anyMatch(node -> node.stateMachine.store.clusterConfig().epoch() == done));
    assertThat(done).isPositive();
  }

  @Test
  void aSecondChangeAtTheSameTimeIsRefused() throws Exception {
    cluster.join("n4", 4);
    cluster.join("n5", 5);
    AriadneClient leader =
        cluster.operator(MemoryCluster.settings(List.of(cluster.leader())).withoutRetries());
    var four =
        leader.changeMember(
            new ClientRequest.ChangeMember(
                1, ClientRequest.ChangeMember.MemberChangeKind.ADD, "n4", address("n4")));
    var five =
        leader.changeMember(
            new ClientRequest.ChangeMember(
                2, ClientRequest.ChangeMember.MemberChangeKind.ADD, "n5", address("n5")));
    assertThat(cluster.refusal(five)).contains("another change of the members is in progress");
    assertThat(cluster.changed(four)).isEqualTo(1);
  }

  /** As if the leader had proposed two changes before the first one was decided. */
  @Test
  void ofTwoReconfigurationBlocksOfOneEpochTheSecondIsNeverProposed() throws Exception {
    cluster.close();
    cluster = new MemoryCluster(dir.resolve("one"), 1, seed); // It needs no votes of others.
    Node leader = cluster.nodes.get(cluster.leader());
    ClusterConfig now = leader.stateMachine.store.clusterConfig();
    TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
    for (int nonce = 1; nonce <= 2; nonce++) {
      Transaction request =
          new Transaction(
              0,
              nonce,
              0,
              new Command.Reconfigure(nonce, new ClusterConfig(1, now.members(), now.nextId())));
      leader.stateMachine.proposals.offer(
          new Proposal(
              request.id(), transactions.encode(request), leader.config.self().id(), nonce));
    }
    cluster.runUntil(
        "both are handled",
        () ->
            leader.stateMachine.store.clusterConfig().epoch() == 1
                && leader.stateMachine.proposals.size() == 0);
    cluster.rounds(50);
    assertThat(leader.stateMachine.store.clusterConfig().epoch()).isEqualTo(1);
  }

  /** A block with a change and other transactions would not be a reconfiguration block. */
  @Test
  void aChangeOfMembersIsAloneInItsBlock() {
    ProposalQueue proposals = new NodeFactory().proposalQueue(100);
    TransactionCodec transactions = new TransactionCodec(WireLimits.STANDARD);
    ClusterConfig first = ClusterConfig.first(List.of(new Member(1, "n1", "")));
    Transaction change =
        new Transaction(0, 7, 0, new Command.Reconfigure(7, first.withMember("n2", "h:1")));
    Proposal stop = new Proposal(change.id(), transactions.encode(change), 1, 1);
    Proposal before = StateMachineCluster.proposal(5, 1);
    Proposal after = StateMachineCluster.proposal(5, 2);
    List.of(before, stop, after).forEach(proposals::offer);
    assertThat(proposals.takeBlock(10, 1 << 20)).containsExactly(before);
    assertThat(proposals.takeBlock(10, 1 << 20)).containsExactly(stop);
    assertThat(proposals.takeBlock(10, 1 << 20)).containsExactly(after);
  }

  @Test
  void aNodeThatIsNotAMemberRefusesClients() throws Exception {
    String gone = follower();
    cluster.join("n4", 4);
    assertThat(cluster.refusal(clientOf("n4").get(bytes("key"))))
        .contains("n4 is not a member of tried yet");
    cluster.changed(cluster.remove(gone));
    cluster.runUntil(gone + " knows", () -> !members(gone).contains(gone));
    assertThat(cluster.refusal(clientOf(gone).get(bytes("key"))))
        .contains(gone + " was removed from tried");
    assertThat(cluster.refusal(clientOf(gone).put(bytes("key"), bytes("value"))))
        .contains(gone + " was removed from tried");
    assertThat(status(gone, "votes")).isEqualTo("no: not a member");
  }

  /** An operator may type the address of any other server. */
  @Test
  void aNodeWithAnInvalidStatusIsRefused() throws Exception {
    startFakeNode(Map.of("node", "n4", "id", "4", "decided", "many"));
    assertThat(cluster.refusal(cluster.add("n4"))).contains("n4");
    assertThat(cluster.stopReasons).isEmpty();
    startFakeNode(Map.of());
    assertThat(cluster.refusal(cluster.add("n4"))).contains("n4");
  }

  @Test
  void aRecoveringNodeIsRefused() throws Exception {
    startFakeNode(Map.of("node", "n4", "id", "4", "decided", "-3000", "votes", "no: not a member"));
    assertThat(cluster.refusal(cluster.add("n4"))).doesNotContain("caught up");
    startFakeNode(Map.of("node", "n4", "id", "4", "decided", "9", "votes", "no: recovering"));
    assertThat(cluster.refusal(cluster.add("n4"))).contains("n4 is recovering from a damaged disk");
  }

  @Test
  void aNodeThatDoesNotKnowTheRulesIsRefused() throws Exception {
    startFakeNode(
        Map.of("node", "n4", "id", "4", "decided", "9", "epoch", "0", "known-rules", "1"));
    assertThat(cluster.refusal(cluster.add("n4")))
        .contains("n4 does not know rules " + ExecutionRules.NEWEST + " of execution");
  }

  /** A node that responds to every request with this status. */
  private void startFakeNode(Map<String, String> status) throws Exception {
    FrameCodec codec = new FrameCodec(WireLimits.STANDARD, new Sha256Hasher());
    Transport transport = cluster.network.transport();
    transport.listen(
        new InetSocketAddress("10.0.0.4", 4000),
        new ConnectionHandler() {
          @Override
          public void onFrame(Connection from, ByteBuffer payload) {
            try {
              from.send(
                  codec.encode(
                      switch (codec.decode(payload)) {
                        case Frame.Hello hello -> hello.responseFrom(hello.cluster(), 4, 0);
                        case Frame.Request request ->
                            new Frame.Response(
                                request.requestId(), new ClientResponse.StatusReport(status));
                        default -> throw new WireException("unexpected frame");
                      }));
            } catch (WireException e) {
              throw new AssertionError(e);
            }
          }

          @Override
          public void onClosed(Connection connection, String reason) {}
        });
    cluster.addFakeNode(transport);
  }
}
