package ariadne.process;

import static ariadne.server.StateMachineCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.settings.ClusterSecret;
import ariadne.wire.ClientResponse.StatusReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, one of which loses its disk: rule 8c of the protocol. */
@Tag("slow")
class RejoinTest {

  @TempDir private Path dir;

  @Test
  void aNodeWithoutItsDirectoryComesBackAsANewMember() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3, List.of("rejoin=auto"))) {
      cluster.startAll();
      try (AriadneClient client = cluster.client(0);
          AriadneClient third = cluster.clientOf(2)) {
        for (int i = 0; i < 50; i++) {
          assertThat(AriadneClient.await(client.put(bytes("key" + i), bytes("one"))))
              .isInstanceOf(Outcome.Ok.class);
        }
        cluster.kill(List.of(2));
        Files.move(cluster.data(2), dir.resolve("gone"));
        cluster.start(2);
        Map<String, String> status = voting(third);
        assertThat(status)
            .containsEntry("id", "4")
            .containsEntry("epoch", "1")
            .containsEntry("members", "n1, n2, n3");
        assertThat(AriadneClient.await(third.get(bytes("key49")))).isInstanceOf(Outcome.Ok.class);
        cluster.kill(List.of(2));
        cluster.start(2);
        assertThat(voting(third)).as("it keeps its new id").containsEntry("id", "4");
      }
    }
  }

  /** The new disk is full, also after a restart. */
  @Test
  void itWaitsForSpaceBeforeItComesBack() throws Exception {
    Path disk = dir.resolve("disk");
    assumeTrue(FullDiskProcessTest.mount(disk), "only root can mount a small disk");
    try (ProcessCluster cluster =
        new ProcessCluster(dir, 3, List.of("rejoin=auto", "disk.reserve.bytes=16777216"))) {
      Files.writeString(
          cluster.config(2),
          "data=" + disk.resolve("n3") + "\nsecret=" + dir.resolve(ClusterSecret.NAME) + "\n",
          StandardOpenOption.APPEND);
      FullDiskProcessTest.fill(disk.resolve("of-others"));
      cluster.startAll();
      String waits = "can't start yet, the disk is full: ";
      waits(cluster, waits, 1);
      cluster.kill(List.of(2));
      cluster.start(2);
      waits(cluster, waits, 2);
      Files.delete(disk.resolve("of-others"));
      try (AriadneClient third = cluster.clientOf(2)) {
        assertThat(voting(third)).containsEntry("id", "4");
      }
      assertThat(times(waits, read(cluster.log(2)))).as("logged once at each start").isEqualTo(2);
      assertThat(disk).isDirectoryNotContaining("glob:**lost*");
    } finally {
      FullDiskProcessTest.unmount(disk);
    }
  }

  private static void waits(ProcessCluster cluster, String words, int times) throws Exception {
    ProcessCluster.await(
        () -> read(cluster.log(2)), log -> times(words, log) >= times || !cluster.runs(2));
    assertThat(cluster.runs(2)).as(() -> read(cluster.log(2))).isTrue();
  }

  private static int times(String words, String text) {
    return text.split(Pattern.quote(words), -1).length - 1;
  }

  private Map<String, String> voting(AriadneClient client) throws Exception {
    Map<String, String> status =
        ProcessCluster.await(
            () ->
                AriadneClient.await(client.status()) instanceof Outcome.Ok<StatusReport> ok
                    ? ok.value().entries()
                    : Map.of(),
            entries -> "yes".equals(entries.get("votes")));
    assertThat(status).as(() -> read(dir.resolve("n3.log"))).containsEntry("votes", "yes");
    return status;
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
