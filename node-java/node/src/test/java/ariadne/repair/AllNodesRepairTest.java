package ariadne.repair;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.ClientSettings;
import ariadne.kv.Entry;
import ariadne.server.MemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node has lost a different block, so the others can repair it. */
class AllNodesRepairTest {
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  @TempDir private Path dir;

  @Test
  void allNodesStartWhenEachBlockIsReadableOnOneNode() throws Exception {
    try (MemoryCluster cluster = new MemoryCluster(dir, 3, 1)) {
      ClientSettings settings = MemoryCluster.settings(ALL);
      AriadneClient client = cluster.client(settings);
      for (int i = 1; i <= 9; i++) {
        cluster.ok(client.put(bytes("key" + i), bytes("value" + i)));
      }
      cluster.settled();
      for (String name : ALL) {
        cluster.stop(name);
        cluster.damage(name, "value" + (2 * ALL.indexOf(name) + 2));
      }
      for (String name : ALL) {
        cluster.start(name, 0);
      }
      assertThat(cluster.repairs).hasSize(3);
      cluster.runUntil("all logs are repaired", () -> cluster.nodes.size() == 3);
      cluster.settled();
      assertThat(cluster.nodes.values()).noneMatch(node -> node.chain.recovering());
      for (int i = 1; i <= 9; i++) {
        Entry entry = cluster.ok(cluster.client(settings).get(bytes("key" + i))).entry();
        assertThat(entry.value()).isEqualTo(bytes("value" + i));
      }
    }
  }
}
