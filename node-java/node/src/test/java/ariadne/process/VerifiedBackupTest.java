package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.client.AriadneClient;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.kv.KeyValue;
import ariadne.repair.InitialState;
import ariadne.server.MemoryCluster;
import ariadne.settings.NodeConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class VerifiedBackupTest {
  private static final RestoreCheck CHECK = new RestoreCheck(false, warning -> {});

  @TempDir private Path dir;
  private Path export;
  private Path config;
  private NodeConfig old;
  private long deleted;

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  @BeforeEach
  void exportACluster() throws Exception {
    try (MemoryCluster cluster = new MemoryCluster(dir, 1, 1)) {
      cluster.leader();
      AriadneClient client = cluster.client(MemoryCluster.settings(List.of("n1")));
      for (String key : List.of("a", "gone", "z")) {
        cluster.ok(client.put(bytes(key), bytes("1")));
      }
      deleted = cluster.ok(client.delete(bytes("gone"))).position().height();
      cluster.ok(client.cas(bytes("a"), bytes("other"), bytes("2")));
      cluster.ok(client.put(bytes("z"), bytes("1"))); // Records that the cas is decided.
      old = cluster.config("n1", 0);
    }
    export = export(old.data(), "backup");
    config =
        Files.writeString(
            dir.resolve("config"),
            "cluster=c\nnode=n1\nmember.n1=127.0.0.1:1\ndata=" + dir.resolve("new/data"));
  }

  private Path export(Path data, String name) {
    Path file = dir.resolve(name);
    assertThat(Main.run("chain", "export", file.toString(), data.toString())).isZero();
    return file;
  }

  @Test
  void theNewClusterHasTheKeysAndNamesItsOrigin() {
    ServerProcess.format(config, export, CHECK);
    assertThat(InitialState.ofNode(dir.resolve("new/data")).keyValues())
        .flatExtracting(KeyValue::key, KeyValue::value)
        .containsExactly(
            bytes("a"),
            bytes("1"),
            bytes(VerifiedBackup.ORIGIN_KEY),
            bytes(old.cluster() + " " + VerifiedBackup.read(export, CHECK).head()),
            bytes("z"),
            bytes("1"));
  }

  /** Without etcd's API, nothing would ever compact old versions. */
  @Test
  void aRestoreDoesNotTurnOnVersionsAndCanBeBackedUpAgain() {
    ServerProcess.format(config, export, CHECK);
    InitialState again =
        VerifiedBackup.read(export(dir.resolve("new/data"), "again"), CHECK).state();
    assertThat(again.keepsVersions()).isFalse();
    assertThat(again.keyValues()).hasSize(3);
  }

  @Test
  void aDamagedBackupCreatesNothing() throws Exception {
    byte[] bytes = Files.readAllBytes(export);
    bytes[bytes.length / 2] ^= 1;
    Files.write(export, bytes);
    assertThatThrownBy(() -> ServerProcess.format(config, export, CHECK))
        .hasMessageStartingWith("nothing was restored");
    assertThat(dir.resolve("new")).doesNotExist();
  }

  private int restore(String... options) {
    return Main.run(
        Stream.concat(
                Stream.of("format", "--config=" + config, "--restore=" + export),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void aRestoreStopsBeforeADeleteInATruncatedBackup() throws Exception {
    Files.write(export, Arrays.copyOf(Files.readAllBytes(export), (int) Files.size(export) - 80));
    assertThat(restore("--height=" + (deleted - 1))).isEqualTo(Main.BAD_INPUT);
    assertThat(restore("--salvage", "--height=99")).isEqualTo(Main.BAD_INPUT);
    assertThat(restore("--salvage", "--height=" + (deleted - 1))).isZero();
    assertThat(InitialState.ofNode(dir.resolve("new/data")).keyValues())
        .extracting(KeyValue::key)
        .contains(bytes("gone"));
  }

  @Test
  void dataAndTheOldClusterIdAreRefused() {
    ServerProcess.format(config);
    assertThatThrownBy(() -> ServerProcess.format(config, export, CHECK))
        .hasMessageContaining("has data");
    assertThatThrownBy(
            () -> VerifiedBackup.read(export, CHECK).restore(old.withData(dir.resolve("empty"))))
        .hasMessageContaining("cluster.secret is the old one");
  }
}
