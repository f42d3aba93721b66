package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.ChainStore;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.TxnOperation.RangeRead;
import ariadne.settings.ClusterSecret;
import ariadne.settings.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peer port of nodes whose front end requires client certificates. */
class RestrictedPortTest {
  private static final Bytes KEY = Bytes.of(new byte[] {1});

  @TempDir private Path dir;
  private MemoryCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new MemoryCluster(dir, 3, 1);
    cluster.leader();
    for (String name : List.of("n1", "n2", "n3")) {
      restart(name, true);
    }
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private void restart(String name, boolean restricted) throws Exception {
    cluster.stop(name);
    startNode(cluster.config(name, 0).withRestricted(restricted));
    cluster.leader();
  }

  private void startNode(NodeConfig config) throws Exception {
    cluster.start(
        config.self().name(),
        config,
        ChainStore.open(config.data(), MemoryCluster.NAME, config.self().id()));
    cluster.rounds(300);
  }

  private <T> void assertRefused(CompletableFuture<Outcome<T>> request) throws Exception {
    assertThat(cluster.refusal(request)).contains("serves only members");
  }

  @Test
  void anAnonymousClientGetsOnlyTheStatusAndTheMembers() throws Exception {
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1")));
    assertRefused(client.put(KEY, KEY));
    assertRefused(client.get(KEY));
    assertRefused(client.read(new RangeRead(KeyRange.ALL), false));
    assertRefused(client.leases());
    assertRefused(client.blocks(1, 1000));
    assertRefused(client.blocksByHash(List.of(), 1000));
    assertRefused(client.snapshot(0, 0, 1000));
    assertRefused(client.nominate());
    assertThat(NodeHealth.of(cluster.ok(client.status())).problems()).isEmpty();
    assertThat(cluster.ok(client.members()).current().members()).hasSize(3);
  }

  @Test
  void onlyNodesWithTheSecretAreServed() throws Exception {
    cluster.ok(cluster.nodes.get("n2").client(MemoryCluster.settings(List.of("n1"))).put(KEY, KEY));
    cluster.format("n4", 4);
    startNode(
        cluster
            .config("n4", 4)
            .withSecret(new ClusterSecret(MemoryCluster.SECRET.id(), new byte[] {1})));
    assertThat(cluster.nodes.get("n4").status()).containsEntry("applied", "0");
    cluster.stop("n4");
    startNode(cluster.config("n4", 4));
    assertThat(cluster.nodes.get("n4").status()).containsEntry("keys", "1");
  }

  /** Otherwise whoever listens at the address of a stopped member could open all other ports. */
  @Test
  void aMemberWithAnOpenPortOpensNoOtherPort() throws Exception {
    restart("n3", false);
    assertRefused(cluster.client(MemoryCluster.settings(List.of("n1"))).blocks(1, 1000));
  }
}
