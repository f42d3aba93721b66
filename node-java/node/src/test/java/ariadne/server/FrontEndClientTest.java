package ariadne.server;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.kv.Bytes;
import ariadne.kv.ExecutedRequest;
import ariadne.kv.KeyRange;
import ariadne.kv.OperationResult.RangeDeleteResult;
import ariadne.kv.OperationResult.RangeReadResult;
import ariadne.kv.Result;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation.KeyPut;
import ariadne.kv.TxnOperation.RangeDelete;
import ariadne.kv.TxnOperation.RangeRead;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client that a front end gets from the node in its process. */
class FrontEndClientTest {
  private static final Bytes KEY = Bytes.of(new byte[] {1});

  @TempDir private Path dir;

  /** They don't fit into a frame between nodes. */
  @Test
  void resultsOfAnyLengthAreWhole() throws Exception {
    try (MemoryCluster cluster = new MemoryCluster(dir, 1, 1)) {
      cluster.leader();
      AriadneClient client = cluster.nodes.get("n1").client(MemoryCluster.settings(List.of("n1")));
      Bytes value = Bytes.of(new byte[1_000_000]);
      for (byte i = 1; i <= 9; i++) {
        cluster.ok(client.txn(Txn.of(new KeyPut(Bytes.of(new byte[] {i}), value))));
      }
      RangeRead all = new RangeRead(KeyRange.ALL);
      Txn delete = Txn.of(all, new RangeDelete(KeyRange.ALL, true), all);
      ExecutedRequest read = cluster.ok(client.read(all, true));
      assertThat(lengths(read.whole(Txn.of(all), 1 << 30))).containsExactly(9);
      assertThat(read.whole(Txn.of(all), 1 << 20))
          .isEqualTo(new Result.Committed(true, false, 10, null));
      ExecutedRequest deleted = cluster.ok(client.txn(delete));
      cluster.ok(client.compact(11)); // The result was taken before.
      assertThat(lengths(deleted.whole(delete, 1 << 30))).containsExactly(9, 9, 0);
    }
  }

  private static List<Integer> lengths(Result result) {
    return ((Result.Committed) result)
        .result().results().stream()
            .map(each ->
                each instanceof RangeDeleteResult deleted
                    ? deleted.previous().size()
                    : ((RangeReadResult) each).keyValues().size())
            .toList();
  }

  @Test
  void otherNodesAnswerWhenItsOwnNodeIsCutOff() throws Exception {
    try (MemoryCluster cluster = new MemoryCluster(dir, 3, 1)) {
      cluster.leader();
      AriadneClient client =
          cluster.nodes.get("n1").client(MemoryCluster.settings(List.of("n1", "n2", "n3")));
      cluster.ok(client.put(KEY, Bytes.of(new byte[] {2})));
      cluster.cutOff("n1");
      cluster.rounds(100);
      cluster.ok(client.put(KEY, Bytes.of(new byte[] {3})));
      assertThat(cluster.ok(client.get(KEY)).entry().value()).isEqualTo(Bytes.of(new byte[] {3}));
    }
  }
}
