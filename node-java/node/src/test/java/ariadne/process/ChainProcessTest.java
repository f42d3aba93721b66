package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.audit.ChainReplay;
import ariadne.audit.ExportedChain;
import ariadne.cli.CommandOutput;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.wire.ClientResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The chain commands and receipts on a running cluster that compacts its log. */
@Tag("slow")
@Timeout(180)
class ChainProcessTest {
  @TempDir private Path dir;

  private String expect(int code, String... words) {
    CommandOutput output =
        CommandOutput.of(
            Stream.concat(
                    Stream.of(words), Stream.of("--cluster-file=" + dir.resolve("n1.properties")))
                .toArray(String[]::new));
    assertThat(output.code()).as("%s", output).isEqualTo(code);
    return output.out() + output.err();
  }

  @Test
  void aLaggingMinorityDoesNotPassForTheCluster() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3, List.of())) {
      cluster.startAll();
      assertThat(cluster.clientOf(2).put(bytes("a"), bytes("old")).join().why()).isEmpty();
      cluster.kill(List.of(2));
      assertThat(cluster.client(0).put(bytes("a"), bytes("new")).join().why()).isEmpty();
      cluster.kill(List.of(0, 1));
      cluster.start(2);
      AriadneClient lagging = cluster.clientOf(2);
      ProcessCluster.await(() -> lagging.status().join(), it -> it instanceof Outcome.Ok);
      Path export = dir.resolve("export");
      Path backups = dir.resolve("backups");
      assertThat(expect(0, "chain", "head", "--allow-stale")).contains("may be missing");
      assertThat(expect(2, "chain", "export", export.toString())).contains("no quorum");
      assertThat(expect(2, "chain", "backup", backups.toString())).contains("no quorum");
      assertThat(expect(2, "chain", "history", "a")).doesNotContain("old");
      assertThat(export).doesNotExist();
      assertThat(backups.resolve("latest.chain")).doesNotExist();

      cluster.start(0);
      assertThat(cluster.client(0).members().join().why()).isEmpty();
      expect(0, "chain", "export", export.toString());
      assertThat(CommandOutput.of("chain", "history", "a", export.toString()).out())
          .contains("new");
    }
  }

  @Test
  void gapsAreFilledByOtherNodesOrBridgedByASnapshot() throws Exception {
    try (ProcessCluster cluster =
        new ProcessCluster(dir, 3, List.of("log.limits=small", "archive.serve=no"))) {
      Files.writeString(
          cluster.config(2), "log=keep\narchive.serve=yes\n", StandardOpenOption.APPEND);
      cluster.startAll();
      AriadneClient keeper = cluster.clientOf(2);
      for (int i = 0; i < 250; i++) {
        assertThat(keeper.put(bytes("key" + i), bytes("v".repeat(2000))).join().why()).isEmpty();
      }
      for (AriadneClient node : List.of(cluster.clientOf(0), cluster.clientOf(1))) {
        ProcessCluster.await(
            () -> node.blocks(1, 1).join(),
            part ->
                part instanceof Outcome.Ok<ClientResponse.ChainPart> ok
                    && ok.value().decided() > 0
                    && ok.value().blocks().isEmpty());
      }
      assertThat(expect(0, "chain", "verify")).contains("verified blocks 1 to");

      cluster.kill(List.of(2));
      assertThat(cluster.client(0).members().join().why()).isEmpty();
      Path export = dir.resolve("export");
      assertThat(expect(1, "chain", "export", export.toString()))
          .contains("n3 is unavailable", "lacks blocks 1 to");
      assertThat(ChainReplay.of(new ExportedChain(export)).store().keys()).isEqualTo(250);

      Path receipt = dir.resolve("receipt");
      Path key = Files.writeString(cluster.data(1).resolve("signing.key"), "garbage");
      assertThat(expect(3, "put", "a", "1", "--receipt=" + receipt))
          .contains("the write succeeded", "no receipt");
      assertThat(receipt).doesNotExist();
      Files.delete(key);
      expect(254, "put", "a", "2", "--receipt=" + dir.resolve("no/receipt"));
      assertThat(expect(1, "cas", "a", "2", "3", "--receipt=" + receipt)).contains("a holds 1");
      assertThat(Files.readString(receipt)).contains("outcome mismatch");
      assertThat(expect(0, "put", "a", "4", "--receipt=" + receipt)).contains("receipt.1");
      assertThat(dir.resolve("receipt.1")).content().contains("outcome mismatch");
      assertThat(receipt).content().contains("value 4");
    }
  }
}
