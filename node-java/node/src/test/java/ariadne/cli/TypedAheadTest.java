package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.ShellQuotes;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** On a terminal a line counts that was typed before the prompt appeared. */
class TypedAheadTest {
  @TempDir private Path dir;

  /** The shell, on the terminal that {@code script} makes. */
  public static void main(String[] args) throws Exception {
    new Shell("> ", Path.of(args[0]), List.of(), System.out)
        .loop(line -> System.out.println("read " + line), System.out::println);
  }

  @Test
  @Timeout(60)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the program script of util-linux")
  void aLineTypedAheadIsRead() throws Exception {
    String shell =
        ShellQuotes.words(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx64m",
                "-Dariadne.terminal=true",
                "-cp",
                System.getProperty("java.class.path"),
                TypedAheadTest.class.getName(),
                dir.resolve("history").toString()));
    ProcessBuilder script = new ProcessBuilder("script", "-qec", shell, "/dev/null");
    script.environment().put("TERM", "xterm");
    Process process = script.redirectErrorStream(true).start();
    try (OutputStream keys = process.getOutputStream()) {
      keys.write("early\nquit\n".getBytes(StandardCharsets.UTF_8));
      keys.flush();
      assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("read early");
    } finally {
      process.destroy();
    }
  }
}
