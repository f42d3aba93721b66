package ariadne.repair;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chain.ChainException;
import ariadne.chain.ChainStore;
import ariadne.client.AriadneClient;
import ariadne.kv.KeyValue;
import ariadne.server.MemoryCluster;
import ariadne.server.ThreeNodeFixture;
import ariadne.settings.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a damaged node has peers depends on the current members, not on the first ones. */
class RepairPeersTest extends ThreeNodeFixture {
  @BeforeEach
  void beginWithOneNode(@TempDir Path other) throws Exception {
    cluster.close();
    cluster = new MemoryCluster(other, 1, seed);
    cluster.leader();
  }

  private NodeConfig stopAndDamageABlock() throws Exception {
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1")));
    cluster.ok(client.put(bytes("key"), bytes("to be damaged")));
    cluster.ok(client.put(bytes("key"), bytes("later")));
    cluster.settled();
    NodeConfig config = cluster.nodes.get("n1").config;
    cluster.stop("n1");
    cluster.damage("n1", "to be damaged");
    return config;
  }

  private static ChainStore open(NodeConfig config) throws ChainException {
    return ChainStore.open(config.data(), config.cluster(), 1, RepairPeers::requireOtherMember);
  }

  @Test
  void theOnlyMemberRefusesItsDamagedLog() throws Exception {
    NodeConfig config = stopAndDamageABlock();
    assertThatThrownBy(() -> open(config)).hasMessageContaining("there is no other member");
    assertThatThrownBy(() -> InitialState.ofNode(config.data())).hasMessageContaining("is damaged");
  }

  @Test
  void theFirstMemberOfAClusterThatHasGrownAsksTheOthers() throws Exception {
    addMember("n2", 2);
    try (ChainStore chain = open(stopAndDamageABlock())) {
      assertThat(chain.lostBlocks()).hasSize(1);
    }
  }

  @Test
  void theOnlyMemberStartsIfASnapshotCoversTheDamage() throws Exception {
    cluster.settings.put("snapshot.blocks", "1");
    cluster.restartAll();
    NodeConfig config = stopAndDamageABlock();
    assertThat(InitialState.ofNode(config.data()).keyValues())
        .extracting(KeyValue::value)
        .containsExactly(bytes("later"));
    open(config).close();
    cluster.start("n1", 0);
    assertThat(cluster.leader()).isEqualTo("n1");
  }
}
