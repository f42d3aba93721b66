package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.process.ProcessScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PipedNodeTest {
  @TempDir private Path directory;

  /** As when each node passes on what it gets, without end. */
  @Test
  void aNodeThatReadsNothingDoesNotUseUpTheMemory() {
    List<String> problems = new ArrayList<>();
    try (ProcessScope scope = new ProcessScope(true, "");
        MessageNetwork network = new MessageNetwork(Latency.NONE, new Random(1), problems::add)) {
      PipedNode node =
          new PipedNode(
              "n1", List.of("sleep", "60"), directory, scope.family("n1"), network, problems::add);
      node.start();
      node.ready();
      for (int i = 0; i < 250_000; i++) {
        network.send(MaelstromMessage.of("n2", "n1", Map.of()));
      }
      node.kill();
      assertThat(network.journal().entries().getLast().lost())
          .isEqualTo("too many messages wait for n1");
      assertThat(problems).first().asString().startsWith("n1 reads too slowly: ");
    }
  }
}
