package ariadne.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.command.Main;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The output and the exit code of a command. */
public record CommandOutput(int code, String out, String err) {
  /** Runs a command in this process. */
  public static CommandOutput of(String... args) {
    return withInput("", args);
  }

  static CommandOutput withInput(String input, String... args) {
    return withInput(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), args);
  }

  static CommandOutput withInput(InputStream input, String... args) {
    InputStream in = System.in;
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream newOut = new ByteArrayOutputStream();
    ByteArrayOutputStream newErr = new ByteArrayOutputStream();
    System.setIn(input);
    System.setOut(new PrintStream(newOut, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(newErr, true, StandardCharsets.UTF_8));
    try {
      int code = Main.run(args);
      return new CommandOutput(
          code, newOut.toString(StandardCharsets.UTF_8), newErr.toString(StandardCharsets.UTF_8));
    } finally {
      System.setIn(in);
      System.setOut(out);
      System.setErr(err);
    }
  }

  /** Checks that there is one error line with these words, and exit code 254. */
  void assertBadInput(String... words) {
    assertThat(code).as(toString()).isEqualTo(254);
    assertThat(err.strip().lines()).as(err).hasSize(1);
    assertThat(err).startsWith("ariadne: ").contains(words).doesNotContain("Exception");
  }
}
