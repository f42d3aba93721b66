package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import ariadne.settings.ClusterFile;
import ariadne.transport.Endpoint;
import java.net.Socket;
import java.nio.file.Path;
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
    Process up =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "up",
                "--nodes=2",
                "--dir=" + dir,
                "--port="
                    + IntStream.range(19_300, 19_400)
                        .filter(port -> UpCommand.portInUse(2, port).isEmpty())
                        .findFirst()
                        .orElseThrow())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(up.inputReader().lines().anyMatch(line -> line.contains("client --python")))
          .isTrue();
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
}
