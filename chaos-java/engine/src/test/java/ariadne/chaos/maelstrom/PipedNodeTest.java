package ariadne.chaos.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.process.ProcessScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class PipedNodeTest {
  @TempDir private Path directory;

  /** As when each node passes on what it gets, without end. */
  @Test
  void aNodeThatReadsNothingDoesNotUseUpTheMemory() {
    List<String> problems = new ArrayList<>();
    try (ProcessScope scope = new ProcessScope(true, "");
        MessageNetwork network = new MessageNetwork(random -> 0, new Random(1), problems::add)) {
      PipedNode node =
          new PipedNode("n1", List.of("sleep", "60"), directory, scope.family("n1"), network);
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

  @Test
  @Timeout(60)
  void quotesAMessageThatGetsNoNewline() {
    List<String> problems = new CopyOnWriteArrayList<>();
    try (ProcessScope scope = new ProcessScope(true, "");
        MessageNetwork network = new MessageNetwork(random -> 0, new Random(1), problems::add)) {
      List<String> command =
          List.of("sh", "-c", "printf 'a%9000s\\r\\n\\nb\\n{}' .; exec sleep 60");
      PipedNode node = new PipedNode("n1", command, directory, scope.family("n1"), network);
      long start = System.nanoTime();
      long later = start + TimeUnit.HOURS.toNanos(1);
      node.start();
      while (node.missingNewline(later).isEmpty() && node.isRunning()) {
        Thread.yield();
      }
      assertThat(node.missingNewline(later).orElseThrow()).endsWith("newline, but printed: {}");
      assertThat(node.missingNewline(start + TimeUnit.SECONDS.toNanos(1))).isEmpty();
      assertThat(problems).hasSize(2).last().asString().endsWith(": b");
      node.kill();
    }
  }
}
