package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.command.Main;
import ariadne.kv.Bytes;
import ariadne.wire.ClientResponse;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ReopenLoopTest {
  private static final Bytes KEY = Bytes.of(new byte[] {1});
  private static final String CLOSE = "";

  @TempDir private Path dir;

  @Test
  void eachDirectoryHasItsOwnDataAndARefusedOneEndsTheProcess() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 1)) {
      start(cluster);
      try (AriadneClient client = cluster.client(0)) {
        assertThat(AriadneClient.await(client.put(KEY, KEY))).isInstanceOf(Outcome.Ok.class);
      }
      Path other = Files.createDirectory(dir.resolve("other"));
      assertThat(request(other.toString())).as("while one is open").isFalse();

      reopen(other);
      assertThat(read(cluster)).isNull();
      reopen(cluster.data(0));
      assertThat(read(cluster)).isEqualTo(KEY);

      Path foreign = Files.createDirectory(dir.resolve("foreign"));
      Files.writeString(foreign.resolve("file"), "");
      reopen(foreign);
      assertThat(ProcessCluster.await(() -> cluster.runs(0), runs -> !runs)).isFalse();
      assertThat(cluster.exitCode(0)).isEqualTo(Main.BAD_INPUT);
    }
  }

  @Test
  void aFewLargeWritesRollTheLogOverAndCompactIt() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 1, List.of("snapshot.blocks=12"))) {
      start(cluster);
      try (AriadneClient client = cluster.client(0)) {
        for (int i = 0; i < 24; i++) {
          assertThat(AriadneClient.await(client.put(KEY, Bytes.of(new byte[28_000]))))
              .isInstanceOf(Outcome.Ok.class);
        }
      }
      Path archived = cluster.data(0).resolve("archive/00000001.seg");
      ProcessCluster.await(() -> Files.exists(archived), exists -> exists);
      assertThat(archived).exists();
    }
  }

  @Test
  void aFetchDoesNotDelayCompaction() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 1, List.of("snapshot.blocks=12"))) {
      start(cluster);
      try (AriadneClient client = cluster.client(0)) {
        writeUntilArchived(client, cluster.data(0).resolve("archive/00000001.seg"));
        assertThat(AriadneClient.await(client.snapshot(0, 0, 100))).isInstanceOf(Outcome.Ok.class);
        writeUntilArchived(client, cluster.data(0).resolve("archive/00000020.seg"));
      }
    }
  }

  private static void writeUntilArchived(AriadneClient client, Path segment) {
    for (int i = 0; i < 500 && !Files.exists(segment); i++) {
      assertThat(AriadneClient.await(client.put(KEY, Bytes.of(new byte[28_000]))))
          .isInstanceOf(Outcome.Ok.class);
    }
    assertThat(segment).exists();
  }

  private void start(ProcessCluster cluster) throws IOException {
    cluster.start(0, List.of("sh", "-c", "exec \"$@\" --lab-reopen \"$0\"", socket().toString()));
  }

  private Path socket() {
    return dir.resolve("socket");
  }

  private void reopen(Path directory) throws IOException {
    assertThat(request(CLOSE)).isTrue();
    assertThat(request(CLOSE)).as("while none is open").isTrue();
    assertThat(request(directory.toString())).isTrue();
  }

  private boolean request(String request) throws IOException {
    try (SocketChannel node = SocketChannel.open(UnixDomainSocketAddress.of(socket()))) {
      new DataOutputStream(Channels.newOutputStream(node)).writeUTF(request);
      return Channels.newInputStream(node).read() == 1;
    }
  }

  private static Bytes read(ProcessCluster cluster) {
    try (AriadneClient client = cluster.client(0)) {
      Outcome<ClientResponse.ReadResult> outcome = AriadneClient.await(client.get(KEY));
      return ((Outcome.Ok<ClientResponse.ReadResult>) outcome).value().entry().value();
    }
  }
}
