package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.client.AriadneClient;
import ariadne.paxos.Block;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClientExampleTest {
  private static Path artifactOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /** Returns the page's program, with all later snippets appended to its try block. */
  private static String program() throws IOException {
    List<String> snippets =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(Files.readString(Path.of("../../docs/database/java-client.md")))
            .results()
            .map(snippet -> snippet.group(1))
            .toList();
    String end = "    }\n  }\n}\n";
    assertThat(snippets.getFirst()).endsWith(end);
    String later = String.join("", snippets.subList(1, snippets.size()));
    return "import ariadne.kv.*;\n" + snippets.getFirst().replace(end, later + end);
  }

  @Test
  void theManualsExampleRunsWithoutTheServerAndItsLibraries(@TempDir Path dir) throws Exception {
    assertThat(artifactOf(AriadneClient.class)).isNotEqualTo(artifactOf(UpCommand.class));
    String example = program();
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
      List<String> lines = Files.readAllLines(output);
      assertThat(lines).containsSequence("5", "moved");
      assertThat(lines.getLast()).contains("Committed[succeeded=true");
      assertThat(node.valueOf("bob")).isEqualTo("5");
      assertThat(node.valueOf("alice")).isEqualTo("5");
    }
  }
}
