package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.audit.ForgedState;
import ariadne.cli.CommandOutput;
import ariadne.client.AriadneClient;
import ariadne.kv.Bytes;
import ariadne.kv.KeyRange;
import ariadne.kv.Txn;
import ariadne.kv.TxnOperation;
import ariadne.settings.NodeConfig;
import ariadne.wire.WireLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code chain verify --state} on running nodes, while a client writes. */
@Tag("slow")
@Timeout(180)
class LiveStateAuditTest {
  @TempDir private Path dir;

  private String verify(int code) {
    CommandOutput output =
        CommandOutput.of(
            "chain", "verify", "--state", "--cluster-file=" + dir.resolve("n1.properties"));
    assertThat(output.code()).as("%s", output).isEqualTo(code);
    return output.out();
  }

  private String verifyUnderLoad(AriadneClient client, int code) throws Exception {
    ProcessCluster.await(() -> client.put(bytes("a"), bytes("")).join().why(), String::isEmpty);
    CompletableFuture<String> audit = CompletableFuture.supplyAsync(() -> verify(code));
    for (int i = 0; !audit.isDone(); i++) {
      client.put(bytes(i % 2 == 0 ? "a" : "zz"), bytes("" + i)).join();
    }
    return audit.join();
  }

  @Test
  void aForgedValueOnOneFollowerIsNamed() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(dir, 3, List.of("log=keep", "snapshot.blocks=20"))) {
      cluster.startAll();
      AriadneClient client = cluster.client(0);
      ProcessCluster.await(
          () -> client.put(bytes("z"), bytes("100")).join().why(), String::isEmpty);
      for (int i = 0;
          i < 60;
          i++) { // Two pages, of which the first ends with a key of maximum length.
        Bytes key = bytes("k".repeat(WireLimits.STANDARD.keyBytes() - 2) + (10 + i));
        assertThat(client.put(key, Bytes.of(new byte[80_000])).join().why()).isEmpty();
      }
      assertThat(verifyUnderLoad(client, 0))
          .containsPattern("n3, live state at height \\d+: matches")
          .containsPattern("n3, snapshot at height \\d+: matches");

      cluster.kill(List.of(2));
      assertThat(verifyUnderLoad(client, 2)).contains("n3, live state: not checked");

      ForgedState.inDirectory(NodeConfig.load(cluster.config(2)), "z", "999");
      cluster.start(2);
      AriadneClient forged = cluster.clientOf(2);
      ProcessCluster.await(
          () -> Files.readString(cluster.log(2)), log -> log.contains("no longer votes"));
      assertThat(verifyUnderLoad(client, 1))
          .containsPattern("n3, live state at height \\d+: differs .* z is 999, expected 100")
          .containsPattern("n3, snapshot at height \\d+: differs")
          .doesNotContainPattern("n[12], .*: differs");
      var read = forged.query(Txn.of(new TxnOperation.RangeRead(KeyRange.of(bytes("z")))), false);
      assertThat(forged.snapshot(0, 0, 1).join().why()).contains("does not serve");
      assertThat(read.join().why()).contains("does not serve");
    }
  }
}
