package ariadne.server;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.wire.StorageStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With the standard limits, a scrub reads a segment in several slices. */
class HistoryScrubberTest extends ThreeNodeFixture {
  private static final int VALUE_BYTES = 100_000;

  @Test
  void damageInTheLastSliceOfTheNewestSegmentIsFound() throws Exception {
    AriadneClient client = cluster.client(MemoryCluster.settings(List.of(cluster.leader())));
    long values = 3 * cluster.limits.messageBytes() / VALUE_BYTES;
    for (int i = 0; i <= values; i++) {
      cluster.ok(client.put(bytes("key"), bytes("<" + i + ">" + " ".repeat(VALUE_BYTES))));
    }
    cluster.settled();
    cluster.damage("n1", "<" + (values - 1) + "> ");
    Node node = cluster.nodes.get("n1");
    assertThat(node.chain.segmentCount()).isOne();

    cluster.ok(clientOf("n1").scrub(Long.MAX_VALUE));
    cluster.runUntil("the scrub", () -> !node.storage().isScrubbing());

    StorageStatus storage = node.storage();
    assertThat(storage.damagedLogFiles()).isOne();
    assertThat(storage.verified().size()).isEqualTo(node.stateMachine.applied() - 1);
  }
}
