package ariadne.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Every command ends with an exit code, and with one line if it failed. */
final class MainTest {
  private String errorOutput;
  private List<String> receivedArguments;

  /** A command whose behaviour a test defines. */
  @Command(name = "work")
  private final class Work implements Subcommand {
    private final Callable<Integer> action;

    @Parameters(arity = "0..*")
    private List<String> words;

    @Option(names = {"-n", "--node-count"})
    private String count;

    Work(Callable<Integer> action) {
      this.action = action;
    }

    @Override
    public Integer call() throws Exception {
      receivedArguments = words;
      return action.call();
    }
  }

  private int run(Callable<Integer> action, String... args) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    try {
      return Main.run(new Work(action), args);
    } finally {
      System.setErr(before);
      errorOutput = err.toString(StandardCharsets.UTF_8).stripTrailing();
    }
  }

  @Test
  void commandReturnsItsExitCode() {
    assertThat(run(() -> Main.UNKNOWN, "work", "@nowhere")).isEqualTo(Main.UNKNOWN);
    assertThat(errorOutput).isEmpty();
    assertThat(receivedArguments).as("a text, no file to read").containsExactly("@nowhere");
  }

  @Test
  void badInputIsReportedInOneLine() {
    assertThat(
            run(
                () -> {
                  throw new BadInput("no such\nthing");
                },
                "work"))
        .isEqualTo(Main.BAD_INPUT);
    assertThat(errorOutput).isEqualTo("ariadne: no such?thing");
  }

  @Test
  void failureMessageNamesTheCause() {
    assertThat(
            run(
                () -> {
                  throw new IllegalStateException("n1 did not start");
                },
                "work"))
        .isEqualTo(Main.FAILED);
    assertThat(errorOutput).isEqualTo("ariadne: n1 did not start");
    assertThat(
            run(
                () -> {
                  throw new AccessDeniedException("/data");
                },
                "work"))
        .isEqualTo(Main.FAILED);
    assertThat(errorOutput).contains("no permission for /data");
  }

  /** The JVM's own exit code would be 1, which means "not done" or "not valid". */
  @Test
  void errorHasTheExitCodeOfAFailure() {
    assertThat(
            run(
                () -> {
                  throw new OutOfMemoryError("heap");
                },
                "work"))
        .isEqualTo(Main.FAILED);
    assertThat(errorOutput).startsWith("ariadne: failed: ").endsWith("heap; raise ARIADNE_HEAP");
  }

  @Test
  void misspelledCommandsGetASuggestion() {
    assertThat(run(() -> Main.DONE, "wrok")).isEqualTo(Main.BAD_INPUT);
    assertThat(errorOutput).isEqualTo("ariadne: unknown command wrok; did you mean work?");
    assertThat(run(() -> Main.DONE, "work", "a\ufffd")).isEqualTo(Main.BAD_INPUT);
    assertThat(errorOutput).contains("can't be read as").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "–-node-count, --node-count",
    "—node-count=3, --node-count",
    "−−node‑count, --node-count",
    "—node-cuont, --node-count",
    "–n, -n",
    "––other, --other"
  })
  void aTypographicDashGetsAWarningAndStaysAnArgument(String word, String option) {
    assertThat(run(() -> Main.DONE, "work", word)).isEqualTo(Main.DONE);
    assertThat(receivedArguments).containsExactly(word);
    assertThat(errorOutput)
        .startsWith("ariadne: warning: " + word.replace("=3", "") + " begins with a typographic")
        .endsWith("write " + option);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-- –-node-count", "-n –-node-count", "—hello", "−5", "—", "a–-n"})
  void otherWordsWithSuchADashGetNone(String words) {
    assertThat(run(() -> Main.DONE, ("work " + words).split(" "))).isEqualTo(Main.DONE);
    assertThat(errorOutput).isEmpty();
  }
}
