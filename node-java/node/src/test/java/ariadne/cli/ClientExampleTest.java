package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.paxos.Block;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClientExampleTest {
  private static Path artifactOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  @Test
  void theManualsExampleRunsWithoutTheServerAndItsLibraries(@TempDir Path dir) throws Exception {
    assertThat(artifactOf(AriadneClient.class)).isNotEqualTo(artifactOf(UpCommand.class));
    String example =
        Files.readString(Path.of("../../docs/java-client.md")).split("```(java)?", -1)[1];
    assertThat(example).contains("127.0.0.1:7001");
    example = example.replace("play", FakeNode.CLUSTER);
    try (FakeNode node = new FakeNode()) {
      Path source =
          Files.writeString(
              dir.resolve("Example.java"), example.replace("127.0.0.1:7001", node.address));
      Path output = dir.resolve("output");
      Process java =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx128m",
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  artifactOf(AriadneClient.class) + File.pathSeparator + artifactOf(Block.class),
                  source.toString())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        assertThat(java.waitFor()).as(Files.readString(output)).isZero();
      } finally {
        java.destroyForcibly();
      }
      assertThat(Files.readAllLines(output)).endsWith("5");
      assertThat(node.valueOf("alice")).isEqualTo("5");
    }
  }
}
