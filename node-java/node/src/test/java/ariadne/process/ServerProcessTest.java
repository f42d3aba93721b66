package ariadne.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ariadne.chain.ChainStore;
import ariadne.client.AriadneClient;
import ariadne.client.Outcome;
import ariadne.kv.Bytes;
import ariadne.server.NodeFactory;
import ariadne.settings.NodeClock;
import ariadne.settings.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ServerProcessTest {
  @Test
  void aBackgroundTaskEndsBeforeTheDirectoryIsUnlocked(@TempDir Path dir) throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 1)) {
      NodeConfig config = NodeConfig.load(cluster.config(0));
      CompletableFuture<Throwable> secondOpen = new CompletableFuture<>();
      Runnable task =
          () -> {
            assertThat(sleep(Duration.ofMinutes(1))).isInstanceOf(InterruptedException.class);
            sleep(Duration.ofMillis(200));
            secondOpen.complete(
                catchThrowable(() -> ChainStore.open(config.data(), config.cluster(), 1).close()));
          };
      int exitCode =
          ServerProcess.run(
              config,
              new NodeClock(),
              new NodeFactory(),
              node -> {
                node.environment.background().execute(task);
                node.stop();
                return () -> {};
              });
      assertThat(exitCode).isZero();
      assertThat(secondOpen).isCompleted();
      assertThat(secondOpen.get()).hasMessageContaining("in use");
    }
  }

  private static Throwable sleep(Duration time) {
    return catchThrowable(() -> Thread.sleep(time));
  }

  @Test
  void withSmallLogLimitsAnAbsentNodeNeedsASnapshot(@TempDir Path dir) throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(dir, 3, List.of("log.limits=small"))) {
      cluster.start(0);
      cluster.start(1);
      AriadneClient client = cluster.client(0);
      Bytes bytes = Bytes.of(new byte[1000]);
      for (int i = 0; i < 400; i++) {
        assertThat(AriadneClient.await(client.put(bytes, bytes))).isInstanceOf(Outcome.Ok.class);
        sleep(Duration.ofMillis(10)); // Fetches from before the first election must expire.
      }
      cluster.start(2);
      assertThat(
              ProcessCluster.await(
                  () -> Files.readString(cluster.log(2)),
                  log -> log.contains("installed snapshot")))
          .contains("installed snapshot");
    }
  }
}
