package ariadne.chaos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.hunt.HuntNumbers;
import ariadne.chaos.terminal.TestOutput;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HuntOutputTest {
  @Test
  void progressInAFileWrapsAtEightyColumns() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new HuntCommand.HuntOutput(TestOutput.plain(new PrintStream(bytes, true, UTF_8)))
        .status(2, new HuntNumbers(9, 120, 0, 0, Map.of("kill", 840L), 310, 0, 0, 0), 1);
    assertThat(bytes.toString(UTF_8).lines()).allMatch(line -> line.length() <= 80);
    assertThat(bytes.toString(UTF_8))
        .containsIgnoringWhitespaces(
            "clusters: 2, rounds: 120, faults: 840 (310 during a write), causes: 1");
  }
}
