package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;

import ariadne.client.AriadneClient;
import ariadne.settings.NodeLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** Three nodes that keep their history, cache few blocks and take snapshots often. */
public abstract class HistoryFixture extends ThreeNodeFixture {
  protected static final List<String> ALL = List.of("n1", "n2", "n3");

  @BeforeEach
  protected void keepHistory() throws Exception {
    cluster.limits = NodeLimits.SHORT_LOG;
    cluster.settings.putAll(Map.of("log", "keep", "snapshot.blocks", "10"));
    cluster.restartAll();
  }

  /** Writes numbered values, each in a block of its own. */
  protected void put(int from, int to) throws Exception {
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of(cluster.leader())));
    for (int i = from; i <= to; i++) {
      cluster.ok(client.put(bytes("key"), bytes("<value " + i + ">" + " ".repeat(2000))));
    }
    cluster.settled();
  }

  protected void damage(String node, int value) throws Exception {
    cluster.damage(node, "<value " + value + ">");
  }

  protected long logStart(String node) {
    return cluster.nodes.get(node).chain.firstHeight();
  }
}
