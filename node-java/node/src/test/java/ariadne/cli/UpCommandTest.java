package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import ariadne.settings.ClusterFile;
import ariadne.transport.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UpCommandTest {
  @Test
  @Timeout(120)
  void theClusterListensWhenItIsAnnounced(@TempDir Path dir) throws Exception {
    Process up = up(dir);
    try {
      awaitLine(up.inputReader(), "client --python");
      ClusterFile cluster = ClusterFile.load(dir.resolve(ClusterFile.NAME));
      for (String node : List.of("n1", "n2")) {
        for (String address : List.of(cluster.members().get(node), cluster.admins().get(node))) {
          try (Socket socket = new Socket()) {
            socket.connect(Endpoint.parse(node, address).socket());
          }
        }
      }
    } finally {
      up.destroy();
      up.waitFor();
    }
  }

  /** A write and a read each need a round trip of 4 s, so the usual timeouts would expire. */
  @Test
  @Timeout(180)
  void aDelayedClusterWorksAndPrintsItsMessages(@TempDir Path dir) throws Exception {
    Process up = up(dir, "--delay=2s", "--debug");
    try {
      BufferedReader printed = up.inputReader();
      awaitLine(printed, "client --python");
      String cluster = "--cluster-file=" + dir.resolve(ClusterFile.NAME);
      assertThat(output("put", cluster, "alice", "5")).isEqualTo("ok\n");
      long startNanos = System.nanoTime();
      assertThat(output("get", cluster, "alice")).isEqualTo("5\n");
      assertThat(System.nanoTime() - startNanos).isGreaterThan(4_000_000_000L);
      up.toHandle().destroy(); // Ends the output, so that a missing line does not block.
      for (String text : List.of("Promise: ", ": put alice 5", "Accepted: ", "ReadIndexProbe: ")) {
        awaitLine(printed, text);
      }
    } finally {
      up.destroy();
      up.waitFor();
    }
  }

  private static void awaitLine(BufferedReader printed, String text) {
    assertThat(printed.lines().anyMatch(line -> line.contains(text))).as(text).isTrue();
  }

  private static String output(String... words) throws IOException {
    return new String(
        start(List.of(words)).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static Process up(Path dir, String... options) throws IOException {
    int port =
        IntStream.range(19_300, 19_400)
            .filter(it -> UpCommand.portInUse(2, it).isEmpty())
            .findFirst()
            .orElseThrow();
    List<String> words =
        new ArrayList<>(List.of("up", "--nodes=2", "--dir=" + dir, "--port=" + port));
    words.addAll(List.of(options));
    return start(words);
  }

  private static Process start(List<String> words) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(words);
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
