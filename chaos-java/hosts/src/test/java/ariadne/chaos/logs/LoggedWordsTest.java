package ariadne.chaos.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LoggedWordsTest {
  @TempDir Path directory;

  @Test
  void whatIsLoggedSeldomIsFound() throws IOException {
    Path log = directory.resolve("node.log");
    Files.writeString(
        log,
        "12:00:01 INFO applied entry 7\n".repeat(500)
            + "12:00:02 INFO [raft] took a snapshot at 1200\n"
            + "\u001b[32m12:00:03\u001b[0m WARN became leader of term 9\n");
    assertThat(LoggedWords.seldom(log))
        .containsExactly("became leader of term", "took a snapshot at");
  }

  @Test
  void aNodeWithoutALogHasNone() {
    assertThat(LoggedWords.seldom(directory.resolve("none"))).isEmpty();
  }
}
