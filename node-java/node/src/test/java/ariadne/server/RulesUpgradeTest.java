package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.client.AriadneClient;
import ariadne.kv.Bytes;
import ariadne.kv.ClusterConfig;
import ariadne.kv.ExecutionRules;
import ariadne.kv.NewerRulesException;
import ariadne.kv.SessionLimits;
import ariadne.kv.Store;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.paxos.Hasher;
import ariadne.wire.ClientRequest.ChangeMember;
import ariadne.wire.ClientRequest.ChangeMember.MemberChangeKind;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chain goes on by new rules once all nodes know them. */
class RulesUpgradeTest {
  private static final int SECONDS = (int) (1000 / Node.TICK_MILLIS);

  /** A node of a later release, which offers the next version of the frames. */
  private static final NodeFactory LATER_NODE =
      new NodeFactory() {
        @Override
        public FrameCodec frames(WireLimits limits, Hasher hasher) {
          return super.frames(limits, hasher).ofVersion(FrameCodec.VERSION + 1);
        }
      };

  /** A node that knows the first rules only. */
  private static final NodeFactory OLD_NODE =
      new NodeFactory() {
        @Override
        public Store store(SessionLimits limits, ClusterConfig first) {
          return new Store(limits, first) {
            @Override
            public int knownRules() {
              return 1;
            }
          };
        }
      };

  @TempDir Path dir;
  private MemoryCluster cluster;

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private void startAs(NodeFactory program, String node) throws Exception {
    cluster.factory = program;
    cluster.start(node, 0);
  }

  private int rules(String node) {
    return cluster.nodes.get(node).stateMachine.store.rules();
  }

  /** Three nodes, of which these know the first rules only. */
  private void startWithOld(String... old) throws Exception {
    cluster = new MemoryCluster(dir, 3, 5);
    for (String node : List.of("n1", "n2", "n3")) {
      cluster.stop(node);
      startAs(List.of(old).contains(node) ? OLD_NODE : new NodeFactory(), node);
    }
    cluster.leader();
  }

  @Test
  void theFirstTransactionOfANewClusterHasTheNewestRules() throws Exception {
    cluster = new MemoryCluster(dir, 1, 5);
    cluster.ok(cluster.client(MemoryCluster.settings(List.of("n1"))).put(key(), key()));
    assertThat(rules("n1")).isEqualTo(ExecutionRules.NEWEST);
    assertThat(cluster.nodes.get("n1").stateMachine.store.image().rules().changes().getFirst())
        .satisfies(change ->
            assertThat(change.since())
                .isLessThan(cluster.nodes.get("n1").stateMachine.store.get(key()).written()));
  }

  private static Bytes key() {
    return StateMachineCluster.bytes("key");
  }

  @Test
  void rulesChangeWhenTheLastMemberKnowsThem() throws Exception {
    startWithOld("n2", "n3");
    cluster.rounds(5 * SECONDS);
    cluster.stop("n2");
    startAs(new NodeFactory(), "n2");
    cluster.rounds(5 * SECONDS);
    cluster.stop("n3");
    cluster.rounds(5 * SECONDS);
    assertThat(rules("n1")).as("n3 is away, and may come back as it was").isEqualTo(1);
    startAs(OLD_NODE, "n3");
    cluster.rounds(5 * SECONDS);
    assertThat(List.of(rules("n1"), rules("n2"), rules("n3"))).containsOnly(1);
    cluster.stop("n3");
    startAs(new NodeFactory(), "n3");
    cluster.runUntil("n3 has the new rules", () -> rules("n3") == ExecutionRules.NEWEST);
    cluster.settled();
    cluster.stop("n3");
    assertThatThrownBy(() -> startAs(OLD_NODE, "n3"))
        .as("there is no way back")
        .isInstanceOf(NewerRulesException.class)
        .hasMessageContaining("rules " + ExecutionRules.NEWEST + " of execution");
  }

  /** Nodes of the first release would take it for the present lease of the key. */
  @Test
  void aPutToLeaseMinusOneWaitsForTheNewRules() throws Exception {
    startWithOld("n3");
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1")));
    cluster.ok(client.grantLease(-1, 600));
    Txn nested = Txn.of(Txn.of(new KeyPut(key(), key(), -1, false)));
    assertThat(cluster.refusal(client.txn(nested)))
        .contains("a put with lease -1 needs newer rules; they count once all members run this");
    cluster.ok(client.txn(Txn.of(new KeyPut(key(), key()))));
    cluster.ok(client.txn(Txn.of(new KeyPut(key(), key(), 0, true, false))));
    assertThat(cluster.ok(client.leaseStatus(-1, true)).status().keys()).isEmpty();
    cluster.stop("n3");
    startAs(new NodeFactory(), "n3");
    cluster.runUntil("n1 has the new rules", () -> rules("n1") == ExecutionRules.NEWEST);
    cluster.ok(client.txn(nested));
    cluster.ok(client.txn(Txn.of(new KeyPut(key(), key(), 0, true, false))));
    assertThat(cluster.ok(client.leaseStatus(-1, true)).status().keys()).containsExactly(key());
  }

  @Test
  void clientsAndNodesOfBothVersionsServeTogether() throws Exception {
    startWithOld("n1", "n2");
    cluster.stop("n3");
    startAs(LATER_NODE, "n3");
    FrameCodec current = cluster.clientCodec;
    for (FrameCodec codec : List.of(current, current.ofVersion(FrameCodec.VERSION + 1))) {
      cluster.clientCodec = codec;
      for (String node : List.of("n1", "n2", "n3")) {
        AriadneClient client = cluster.client(MemoryCluster.settings(List.of(node)));
        cluster.ok(client.put(key(), key()));
        assertThat(cluster.ok(client.get(key())).entry().value()).isEqualTo(key());
      }
    }
  }

  @Test
  void aLearnerMustKnowThemToo() throws Exception {
    startWithOld("n3");
    cluster.changed(
        cluster
            .operator(MemoryCluster.settings(List.of("n1", "n2", "n3")))
            .changeMember(
                new ChangeMember(
                    5, MemberChangeKind.ANNOUNCE_LEARNER, "", MemoryCluster.address("n4"))));
    cluster.stop("n3");
    startAs(new NodeFactory(), "n3");
    cluster.rounds(5 * SECONDS);
    assertThat(rules(cluster.leader())).isEqualTo(1);
    cluster.join("n4", 4);
    cluster.runUntil("n4 has the new rules", () -> rules("n4") == ExecutionRules.NEWEST);
  }

  @Test
  void aNodeThatDoesNotKnowThemStopsAndSaysWhy() throws Exception {
    startWithOld();
    cluster.runUntil("the rules change", () -> rules("n1") == ExecutionRules.NEWEST);
    cluster.factory = OLD_NODE;
    cluster.join("n4", 4);
    cluster.runUntil("n4 stops", () -> cluster.stopReasons.containsKey("n4"));
    assertThat(cluster.stopReasons.get("n4"))
        .contains("rules " + ExecutionRules.NEWEST + " of execution", "run the newest version");
  }
}
