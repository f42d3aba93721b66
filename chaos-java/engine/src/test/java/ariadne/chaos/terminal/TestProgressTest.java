package ariadne.chaos.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class TestProgressTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
  private final AtomicLong ok = new AtomicLong();

  @Test
  void aPipeGetsALineEveryTenSeconds() {
    assertThat(minute(TestOutput.plain(out)).lines())
        .hasSize(6)
        .startsWith(" 10/60 s  3,000 ok  300/s  pause n1; kill n2");
  }

  @Test
  void aTerminalIsUpdatedEachSecond() {
    assertThat(List.of(minute(TestOutput.terminal(out, false, () -> 80)).split("\r")))
        .hasSize(61)
        .last()
        .asString()
        .endsWith(" 60/60 s  18,000 ok  300/s  pause n1; kill n2");
  }

  private String minute(TestOutput output) {
    TestProgress progress =
        new TestProgress(output, () -> 60_000, ok::get, () -> List.of("pause n1", "kill n2"));
    for (int fifth = 0; fifth <= 300; fifth++) {
      ok.set(60 * fifth);
      progress.second(fifth / 5);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
