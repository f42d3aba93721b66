package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chain.Sha256Hasher;
import ariadne.chaos.lab.Lab;
import ariadne.chaos.lab.LabSettings;
import ariadne.chaos.workload.Database;
import ariadne.client.ClientNetwork;
import ariadne.client.ClientSettings;
import ariadne.wire.FrameCodec;
import ariadne.wire.WireLimits;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkerConnectionsTest {
  private static final List<String> NODES = LabSettings.nodeNames(5);

  @ParameterizedTest
  @ValueSource(ints = {20, 1000})
  void aProcessContactsItsNodeFirstWithOwnAndSharedClients(int concurrency) throws Exception {
    try (ClientNetwork network =
        new ClientNetwork(new FrameCodec(WireLimits.STANDARD, new Sha256Hasher()))) {
      WorkerConnections connections = new WorkerConnections(lab(), network, concurrency, true);
      for (long process = 0; process < 3L * concurrency; process += 7) {
        try (Database database = connections.open(process)) {
          assertThat(database.node()).isEqualTo("n" + (process % 5 + 1));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyNodeGetsBothKindsOfClientsOnlyOnRequest(boolean asksEveryNode) {
    WorkerConnections connections = new WorkerConnections(lab(), null, 150, asksEveryNode);
    for (int node = 0; node < NODES.size(); node++) {
      assertThat(connections.settings(node).retries()).isTrue();
      ClientSettings second = connections.settings(node + NODES.size());
      assertThat(second.retries()).isEqualTo(!asksEveryNode);
      assertThat(second.endpoints()).hasSize(asksEveryNode ? 1 : NODES.size());
      assertThat(second.endpoints().getFirst().name()).isEqualTo(NODES.get(node));
    }
  }

  /** A lab with names and addresses only. The test sends nothing. */
  private static Lab lab() {
    return (Lab)
        Proxy.newProxyInstance(
            Lab.class.getClassLoader(),
            new Class<?>[] {Lab.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "nodes" -> NODES;
                  case "clusterId" -> "test";
                  case "clientAddress" -> "127.0.0.1:1";
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
