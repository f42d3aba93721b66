package ariadne.chaos.clock;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.SystemTool;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A shell starts programs with vfork, whose child shares the parent's memory until its exec. */
@Tag("slow")
@Timeout(60)
final class VforkedProcessTest {
  private static final String PROGRAM =
      """
      #include <stdio.h>
      #include <sys/wait.h>
      #include <time.h>
      #include <unistd.h>
      int main(int count, char **words) {
        char line;
        while (count > 1) {
          dprintf(1, "%ld\\n", (long) time(NULL));
          if (read(0, &line, 1) < 1) return 0;
        }
        if (vfork() == 0) {
          dprintf(1, "%d\\n", getpid());
          if (read(0, &line, 1) == 1) execl(words[0], words[0], "child", NULL);
          _exit(1);
        }
        wait(NULL);
      }
      """;

  @Test
  void aChildThatWasPatchedBeforeItsExecIsPatchedAgain(@TempDir Path directory) throws IOException {
    Path source = Files.writeString(directory.resolve("vfork.c"), PROGRAM);
    String program = directory.resolve("vfork").toString();
    SystemTool.run("gcc", "-o", program, source.toString());
    Process parent = new ProcessBuilder(program).start();
    try (ProcessClocks clocks = ProcessClocks.open();
        Writer input = parent.outputWriter();
        BufferedReader output = parent.inputReader()) {
      long child = Long.parseLong(output.readLine());
      NodeWallClock clock = clocks.ofNode(() -> List.of(child));
      clock.look();
      input.append('\n').flush();
      long before = Long.parseLong(output.readLine());

      assertThat(clock.set(3_600_000, 1)).isEmpty();
      input.append('\n').flush();

      assertThat(Long.parseLong(output.readLine()) - before).isBetween(3_599L, 3_660L);
    } finally {
      parent.destroyForcibly();
    }
  }
}
