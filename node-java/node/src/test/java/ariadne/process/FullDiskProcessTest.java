package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.wire.ClientResponse;
import ariadne.wire.ClientResponse.StatusReport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real nodes on small disks that the test fills. The disks stay full under load for {@code
 * -Dariadne.full.seconds=N} (8).
 */
@Tag("slow")
class FullDiskProcessTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int KEYS = 300;
  private static final Bytes VALUE = Bytes.of(new byte[10_000]);

  private final long seconds = Long.getLong("ariadne.full.seconds", 8);

  @TempDir private Path dir;

  static boolean mount(Path at) throws IOException, InterruptedException {
    Files.createDirectories(at);
    return new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=48m", "tmpfs", "" + at)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }

  static void unmount(Path at) throws IOException, InterruptedException {
    new ProcessBuilder("umount", "" + at).start().waitFor();
  }

  @AfterEach
  void unmount() throws Exception {
    for (String node : NODES) {
      unmount(dir.resolve(node));
    }
  }

  /** Fills a disk. */
  static void fill(Path file) {
    try (OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (true) {
        out.write(new byte[4096]);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("space");
    }
  }

  @Test
  void readsAndDeletesWorkOnFullDisksAndWritesWorkAgainLater() throws Exception {
    for (String node : NODES) {
      assumeTrue(mount(dir.resolve(node)), "only root can mount a small disk");
    }
    try (ProcessCluster cluster =
        new ProcessCluster(
            dir, 3, List.of("disk.reserve.bytes=16777216", "snapshot.blocks=1000", "log=drop"))) {
      cluster.startAll();
      try (AriadneClient client = cluster.client(0)) {
        ProcessCluster.await(() -> put(client, 0), Outcome.Ok.class::isInstance);
        for (int i = 1; i < KEYS; i++) {
          assertThat(put(client, i)).isInstanceOf(Outcome.Ok.class);
        }

        int deleted = whileFull(client);
        for (int i = 0; i < 3; i++) {
          assertThat(cluster.runs(i)).as("n" + (i + 1)).isTrue();
          try (AriadneClient one = cluster.clientOf(i)) {
            assertThat(warning(one)).startsWith("the disk of " + NODES.get(i));
          }
          Files.delete(dir.resolve(NODES.get(i)).resolve("of-others"));
        }
        assertThat(ProcessCluster.await(() -> put(client, 0), Outcome.Ok.class::isInstance))
            .isInstanceOf(Outcome.Ok.class);
        assertThat(ProcessCluster.await(() -> warning(client), String::isEmpty)).isEmpty();
        for (int i = 1; i < KEYS; i++) {
          assertThat(get(client, i)).isEqualTo(i < deleted ? null : VALUE);
        }
      }
    }
  }

  /** Works on full disks. Returns the number of deleted keys. */
  private int whileFull(AriadneClient client) throws Exception {
    assertThat(putUntilRefused(client))
        .isInstanceOfSatisfying(
            Outcome.Failed.class,
            refused -> {
              assertThat(refused.reason()).isEqualTo(Outcome.FailureReason.FULL);
              assertThat(refused.why()).contains("the disk of n", "is full, ", "free some space");
            });
    int operations = 0;
    int deleted = 0;
    long end = System.nanoTime() + seconds * 1_000_000_000L;
    while (System.nanoTime() - end < 0) {
      int key = operations++ % (KEYS / 2);
      assertThat(AriadneClient.await(client.delete(bytes("key" + key))))
          .isInstanceOf(Outcome.Ok.class);
      deleted = Math.max(deleted, key + 1);
      assertThat(get(client, key)).isNull();
      assertThat(get(client, KEYS - 1 - key)).isEqualTo(VALUE);
      assertThat(putUntilRefused(client)).isInstanceOf(Outcome.Failed.class);
    }
    System.out.println(operations + " deletes on full disks, and twice as many reads");
    return deleted;
  }

  /** A full node drops its log to make room, so the disks are filled again after each success. */
  private Outcome<?> putUntilRefused(AriadneClient client) throws Exception {
    return ProcessCluster.await(
        () -> {
          Outcome<?> outcome = put(client, 0);
          if (outcome instanceof Outcome.Ok) {
            NODES.forEach(node -> fill(dir.resolve(node).resolve("of-others")));
          }
          return outcome;
        },
        Outcome.Failed.class::isInstance);
  }

  private static Outcome<?> put(AriadneClient client, int key) throws Exception {
    return AriadneClient.await(client.put(bytes("key" + key), VALUE));
  }

  private static Bytes get(AriadneClient client, int key) throws Exception {
    Outcome<ClientResponse.ReadResult> outcome =
        AriadneClient.await(client.get(bytes("key" + key)));
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    return ((Outcome.Ok<ClientResponse.ReadResult>) outcome).value().entry().value();
  }

  private static String warning(AriadneClient client) throws Exception {
    Outcome<StatusReport> outcome = AriadneClient.await(client.status());
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    Map<String, String> entries = ((Outcome.Ok<StatusReport>) outcome).value().entries();
    return entries.get("warning");
  }
}
