package ariadne.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uncaught exceptions of a real process, end to end. */
@Tag("slow")
final class RuntimeErrorTest {
  private static final String PYTHON = "/usr/bin/python3";

  @TempDir private Path store;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          uncaught         | 2   | Its stack trace says
          caught           | 2   | --may-exit pause
          in-calibration   | 1   | the workload did not begin
          before-listening | 254 | n1 crashed with a runtime error: IndexError
          """)
  void aTracebackIsQuotedAndProvesNothingByItself(String ending, int exitCode, String text)
      throws Exception {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "there is no Python");
    Path program = Path.of(getClass().getResource("crashing_store.py").toURI());
    Path faults =
        Files.writeString(store.resolve("faults"), "ariadne schedule 1\n0.1 pause n1 for 1.5\n");

    CommandOutput output =
        CommandOutput.of(
            "test",
            "--start=" + PYTHON + " " + program,
            "--env=ENDING=" + ending,
            "--nodes=1",
            "--lab=proxy",
            "--schedule=" + faults,
            "--time-limit=5",
            "--fail-fast",
            "--store=" + store);

    assertThat(output.exitCode()).as("%s", output).isEqualTo(exitCode);
    assertThat((output.out() + output.err()).replaceAll("\\s+", " "))
        .contains(text, "the log has a gap")
        .doesNotContain("--keep-stdin");
    if (exitCode <= 2) {
      assertThat(CommandOutput.of("analyze", store.resolve("latest").toString()).exitCode())
          .isEqualTo(exitCode);
    }
  }

  @ParameterizedTest
  @CsvSource({"not the leader, 2, never became available", "busy, 254, are the requests"})
  void aClusterWithoutALeaderIsUnknownIfItsRefusalIsDeclared(
      String refusal, int exitCode, String text) throws Exception {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "there is no Python");
    Path program = Path.of(getClass().getResource("crashing_store.py").toURI());

    CommandOutput output =
        CommandOutput.of(
            "test",
            "--start=" + PYTHON + " " + program,
            "--env=ENDING=no-leader",
            "--refusal=" + refusal,
            "--nodes=2",
            "--lab=proxy",
            "--start-seconds=4",
            "--store=" + store);

    assertThat(output.exitCode()).as("%s", output).isEqualTo(exitCode);
    assertThat((output.out() + output.err()).replaceAll("\\s+", " ")).contains(text);
    if (exitCode == 2) {
      CommandOutput again = CommandOutput.of("analyze", store.resolve("latest").toString());
      assertThat(again.exitCode()).isEqualTo(exitCode);
      assertThat(again.out().replaceAll("\\s+", " ")).contains(text).doesNotContain("no request");
    }
  }
}
